/** Reads why a program gave no response. A trace stores that only as text, which quotes the language's own error output. */

import type { SourceLine } from '../../../programs/program.ts';
import { messageName } from '../payloads.ts';
import type { LabTrace } from '../schema.ts';
import type { Moment } from './history.ts';
import { code } from './phrases.ts';
import type { Citation, Verdict } from './rows.ts';

interface Breakdown {
  readonly outcome: string;
  readonly citation: Citation | null;
  readonly verdict: Partial<Verdict>;
}

/** The event is quoted as JSON, which ends with a brace unless it was cut at 200 characters. */
const REPORT = /^\S+ received (?:\{.{0,198}?\}|.{200}) and (.*)/;
const ERROR_LINE = /^(?:Exception in thread "[^"]*" )?((?:[\w.$]*(?:Error|Exception)|panic|fatal error)\b.*)/;
const PLACE = /(?<![\w.-])([\w.-]{1,80}\.(?:py|[cm]?[jt]s|java|go))(?:", line |:)(\d{1,7})/g;

/** Returns null if the program did respond, but with an invalid action. */
export function readBreakdown(trace: LabTrace, end: Moment, text: string): Breakdown | null {
  const [first = '', ...output] = text.split('\n');
  const deed = REPORT.exec(first)?.[1];
  if (deed === undefined) return null;

  const isPython = output.some((line) => line.startsWith('Traceback'));
  const errors = output.flatMap((line) => ERROR_LINE.exec(line)?.[1] ?? []);
  const error =
    /^threw (?:an error: )?(.*)/.exec(deed)?.[1] ?? (isPython ? (errors.at(-1) ?? output.at(-1)) : errors[0]);
  const lead = `While ${activityText(end)}, ${end.node}`;
  if (error === undefined) {
    return {
      outcome: deed.startsWith('exited') ? 'exits' : 'gives no valid response',
      citation: null,
      verdict: { text: `${lead} ${deed}` },
    };
  }

  const places = ownPlaces(trace, [deed, ...output].join('\n'));
  const [line, ...outer] = isPython ? places.reverse() : places;
  const caller = outer.find((each) => each.file !== line?.file || each.line !== line.line) ?? null;
  return {
    outcome: `throws ${code(error)}`,
    citation: line === undefined ? null : { deed: 'threw the exception', line, helper: null, caller },
    verdict: {
      headline: `${end.node} threw an exception`,
      text: `${lead} threw ${code(error)}.`,
      rule: null,
      output: output.filter((each) => !/^\s+at .*\bnode:internal|^Node\.js v|^$/.test(each)),
    },
  };
}

function activityText({ event, arrival }: Moment): string {
  if (event.type === 'timer') return `handling its timer ${code(event.name)}`;
  if (arrival?.action.do === 'request') return `handling ${code(arrival.action.command)} from ${arrival.sender.node}`;
  return arrival?.action.do === 'send'
    ? `handling ${code(messageName(arrival.action.message))} from ${arrival.sender.node}`
    : 'starting';
}

/** Leaves out the frames of the language's library. */
function ownPlaces({ sources = [] }: LabTrace, output: string): SourceLine[] {
  const places = [...output.matchAll(PLACE)].map(([, file = '', line]) => ({ file, line: Number(line) }));
  return places.filter(({ file }) => file.startsWith('log.') || sources.some(([name]) => name === file));
}
