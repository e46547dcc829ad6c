/** Prints a run's narration in color. It's held back so that the verdict can come first. */

import { deserialize, serialize } from 'node:v8';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { joinWithAnd } from '../../base/english.ts';
import { compareText } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import type { ExplanationStep } from '../../explain/steps/explanation.ts';
import type { RunResult } from '../../simulation/result.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { makeTranscriber, type TranscriptLine } from '../../simulation/transcript.ts';
import { contrastLines, describeDeed } from '../../text/decisive-step.ts';
import type { NarrationLevel } from '../../text/narration/narrate.ts';
import { shortTimeText } from '../../text/time.ts';
import { makeCauseEvidence, recordCauseEvidence, type CauseEvidence } from '../../view/causes/evidence.ts';
import { explainExpiry } from '../../view/causes/session-expiry.ts';
import type { Terminal } from '../io/terminal.ts';
import { makeBriefNarration } from './brief/brief-narration.ts';
import { withHoldups } from './brief/holdups.ts';
import { formatNarratedLine, type NarratedLine } from './narrated-line.ts';
import { formatRunHeader } from './run-report.ts';

/** `brief` is what `zablab run` prints without `--level`. */
export type NarratorLevel = NarrationLevel | 'brief';

export interface Narrator {
  readonly onEvent: (ensemble: Ensemble) => void;
  /** Prints what's held back, after `opening`. Only a run that has ended, and that the caller has judged, has an ending. */
  readonly finish: (opening: string, ending: NarrationEnding | null) => void;
}

export interface NarrationEnding {
  readonly result: RunResult;
  /** The step at which a bug takes effect. */
  readonly strike: ExplanationStep | null;
  /** Whether the caller prints a violation's steps instead of the events. */
  readonly isReplaced: boolean;
}

/** Chooses the lines of one level. */
export interface Narration {
  readonly names: NameLookup;
  readonly next: (ensemble: Ensemble) => NarratedLine[];
  /** Returns the lines that follow the last event, and what to do to each stretch of lines before it's printed. */
  readonly finish: (result: RunResult | null) => {
    readonly last: readonly NarratedLine[];
    readonly fold: (lines: readonly NarratedLine[]) => readonly NarratedLine[];
  };
}

export type Reasons = (line: TranscriptLine, ensemble: Ensemble) => readonly string[];

/** A long narration is compressed in chunks of this many lines, so that it fits into memory. */
const CHUNK_LINES = 5000;

export function makeNarrator(run: Run, level: NarratorLevel, terminal: Terminal): Narrator {
  const memory = makeCauseEvidence();
  const reasonsOf: Reasons = (line, ensemble) => {
    const { facts, history } = expiryReasons(line, ensemble, memory, narration.names);
    return level === 'brief' ? facts : [...facts, ...history];
  };

  const narration =
    level === 'brief'
      ? withHoldups(makeBriefNarration(run, reasonsOf), run, memory)
      : makeFullNarration(run, level, reasonsOf);
  const chunks: Buffer[] = [];
  const held: NarratedLine[] = [];
  const onEvent = (ensemble: Ensemble): void => {
    recordCauseEvidence(memory, ensemble);
    for (const line of narration.next(ensemble)) held.push(line);
    if (held.length >= CHUNK_LINES) chunks.push(deflateRawSync(serialize(held.splice(0)), { level: 1 }));
  };

  const finish: Narrator['finish'] = (opening, ending) => {
    const header = opening + formatRunHeader(run, terminal);
    if (ending?.isReplaced === true) return terminal.out(header.slice(0, -1));

    const { last, fold } = narration.finish(ending?.result ?? null);
    terminal.out(header);
    let pending = ending?.strike ?? null;
    for (const [i, chunk] of [...chunks, null].entries()) {
      let lines: readonly NarratedLine[] =
        chunk === null ? [...held, ...last] : (deserialize(inflateRawSync(chunk)) as NarratedLine[]);
      if (pending !== null && (chunk === null || (lines.at(-1)?.event ?? 0) >= pending.event)) {
        // The violation's steps follow, with the same question and answers.
        lines = withStrike(
          lines,
          level === 'brief' ? { ...pending, text: '', contrast: null } : pending,
          narration.names,
        );
        pending = null;
      }
      if (i === 0 && level !== 'detail') lines = foldUneventfulStart(lines, level, narration.names);
      terminal.out(
        fold(lines)
          .map((line) => formatNarratedLine(line, terminal.colors))
          .join(''),
      );
    }
  };

  return { onEvent, finish };
}

function makeFullNarration(run: Run, level: NarrationLevel, reasonsOf: Reasons): Narration {
  const names = makeNameLookup(run.ensemble);
  const transcriber = makeTranscriber(run.monitor.measurements, level, names);
  return {
    names,
    next: (ensemble) => transcriber.next(ensemble).map((line) => ({ ...line, reasons: reasonsOf(line, ensemble) })),
    finish: () => ({ last: transcriber.finish().map((line) => ({ ...line, reasons: [] })), fold: (lines) => lines }),
  };
}

/** Adds a line for the decision that causes the violation, before whatever that event did. */
function withStrike(lines: readonly NarratedLine[], step: ExplanationStep, names: NameLookup): NarratedLine[] {
  const { event, at, node, text: question } = step;
  const strike: NarratedLine = {
    event,
    at,
    subject: node < 0 ? '' : names.node(node),
    note: null,
    isStrike: true,
    text: describeDeed(step),
    reasons: [question, ...contrastLines(step)].filter((reason) => reason !== ''),
  };
  return [...lines.filter((line) => line.event < event), strike, ...lines.filter((line) => line.event >= event)];
}

/**
 * Replaces a first election in which nothing else happens with its last line, unless the election is all there is to
 * tell.
 */
function foldUneventfulStart(
  lines: readonly NarratedLine[],
  level: NarratorLevel,
  { list = joinWithAnd }: NameLookup,
): readonly NarratedLine[] {
  const from = lines.findIndex(({ note }) => note?.type === 'recovered');
  const to = lines.findIndex(({ note }) => note?.type === 'established');
  const [start, established] = [lines.slice(from, to), lines[to]];
  const rest = lines.slice(to + 1);
  const isAll = rest.every(({ note }) => note === null) && (level === 'brief' || rest.length === 0);
  if (from === -1 || established === undefined || isAll || !start.every(isRoutineAtStart)) return lines;

  const servers = start
    .flatMap(({ note, subject }) => (note?.type === 'recovered' ? [subject] : []))
    .toSorted(compareNames);
  if (servers.length < 2) return lines;

  const text = `${established.text}, after ${list(servers)} start with no data`;
  // Servers that weren't needed for the quorum join a moment later.
  const late =
    level === 'brief' ? rest.findIndex((line) => line.note?.type === 'recovered' || !isRoutineAtStart(line)) : 0;
  return [...lines.slice(0, from), { ...established, text }, ...rest.slice(Math.max(0, late))];
}

function isRoutineAtStart({ note }: NarratedLine): boolean {
  if (note?.type === 'recovered') return note.snapshot < 0 && note.replayed === 0;
  return note?.type === 'sync-plan' ? note.proposals === 0 : note?.type === 'elected';
}

function compareNames(a: string, b: string): number {
  return a.length - b.length || compareText(a, b);
}

/** Returns the reasons for an expired session, such as the ping that did not arrive; nothing for other events. */
function expiryReasons(
  { event, at, note }: TranscriptLine,
  ensemble: Ensemble,
  memory: CauseEvidence,
  names: NameLookup,
): { readonly facts: readonly string[]; readonly history: readonly string[] } {
  if (note?.type !== 'session-expired') return { facts: [], history: [] };
  const { node } = ensemble.world.record;
  const { facts, steps } = explainExpiry(ensemble, { event, at, node, session: note.session }, memory, names);
  return {
    facts,
    history: steps.map(
      (step) => `  ${shortTimeText(step.at)}  ${step.subject}${step.subject === '' ? '' : ' '}${step.text}`,
    ),
  };
}
