/** Rewrites the open run, up to one of its events, as a scenario that needs no workbench. */
import { isVerb } from '../../../src/actions/catalog.ts';
import { formatDuration } from '../../../src/base/duration.ts';
import { DURATION_DEFAULTS } from '../../../src/scenario/defaults.ts';
import { parseClickLine } from '../../../src/search/from-script/hunted-script.ts';
import {
  clientName,
  clientsOf,
  lineVerb,
  readRunKeys,
  scriptLinesOf,
  withKey,
  type PlainMapping,
} from '../../../src/search/shrink/document.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { replayTo, seek } from '../../../src/simulation/timeline.ts';
import { latestResults } from '../../../src/view/live/fault-results.ts';
import { liveViewModel } from '../../../src/view/live/view-model.ts';
import { headlineText } from '../../text/fault-result.ts';
import { SAVED_RUN_TEXT } from '../../text/share.ts';
import type { Branch, Cursor } from '../session.ts';
import { actionToScriptLine } from '../../../src/actions/line.ts';
import { affectsRun, notesOf } from '../../../src/actions/note.ts';
import { findAnswers, type Answer } from './answers.ts';

interface WrittenInput {
  readonly at: number;
  /** The event before it. */
  readonly behind: number;
  readonly line: PlainMapping;
}

const MILLISECOND_US = 1000;
const TENTH_US = 100_000;

export const roundUp = (us: number, unitUs: number): string => formatDuration(Math.ceil(us / unitUs) * unitUs);

/**
 * Yields ways to write the run, the most readable first. Script lines can shift its timing, while clicks repeat it
 * exactly. The last way replaces the script with what it did, because its waits and checks weren't written for the
 * user's faults. Only script lines can check a command's answer.
 */
export function* listRunDocuments(branch: Branch, end: Cursor, checksAnswers: boolean): Generator<PlainMapping> {
  const { run, overrides, simulation, eventLog } = branch;
  const { events, now } = end.ensemble.world;
  const [result] = latestResults(eventLog.live.faults, events, 1);
  const violated = end.monitor.checker.violations[0]?.property ?? null;
  const { name, seed: _, clicks: __, ...own } = readRunKeys(run.scenario);
  const about = SAVED_RUN_TEXT.about(result === undefined ? '' : headlineText(result, violated));
  const base = { name, about, seed: run.seed, ...own, ...overrides };
  const inputs = simulation.log.flatMap(({ at, after, behind, what, written }) =>
    written === undefined || what === null || behind >= events
      ? []
      : { at, after, behind, line: parseClickLine(written) },
  );

  const clicks = inputs.map(({ at, after, line }) => ({ at: formatDuration(at), after, ...line }));
  const commands = checksAnswers ? inputs.filter(({ line }) => !isVerb(lineVerb(line))) : [];
  const answers = findAnswers(branch, commands[0]?.behind ?? events, events);
  const unchecked = { about: answers.size === 0 ? about : `${about} ${SAVED_RUN_TEXT.uncheckedAnswers}` };
  const exact = { ...base, ...unchecked, clicks, until: formatDuration(now) };
  if (seek(checkpointsOf(simulation), inputs[0]?.behind ?? events).monitor.outcome.scriptDone) {
    // A message may be sent in the click's own microsecond, and arrive before the next millisecond.
    const isOnMessages = eventLog.live.faults.actions.some(
      ({ isClick, action }) => isClick && action.type === 'packets',
    );
    const unused = liveViewModel(end.ensemble, eventLog, now).clients.flatMap((client) =>
      client.spare === 'unused' ? client.name : [],
    );
    const clients = clientsOf(base).filter((client) => 'sites' in base || !unused.includes(clientName(client)));
    const write = (isPrecise: boolean, known: ReadonlyMap<number, Answer>): PlainMapping => {
      const script = [...scriptLinesOf(base), ...writeLines(inputs, isPrecise, known)];
      return { ...base, clients, script, until: roundUp(now, TENTH_US) };
    };

    const fallbacks =
      answers.size === 0 ? [] : [write(true, answers), { ...write(isOnMessages, new Map()), ...unchecked }];
    for (const readable of [write(isOnMessages, answers), ...fallbacks]) {
      yield readable;
      // A fault that's still active may keep `eventually` from holding.
      if ('eventually' in base) yield { ...readable, eventually: [] };
    }
  }

  yield exact;
  yield { ...exact, eventually: [], script: [], clicks: performedActions(branch, end) };
}

function writeLines(
  inputs: readonly WrittenInput[],
  isPrecise: boolean,
  answers: ReadonlyMap<number, Answer>,
): PlainMapping[] {
  return inputs.map(({ at, behind, line }, i) => {
    const timed = { at: isPrecise ? formatDuration(at + 1) : roundUp(at, MILLISECOND_US), ...preferIsolate(line) };
    if (isVerb(lineVerb(line))) return timed;

    const answer = answers.get(behind + 1);
    if (answer === undefined) return { ...timed, async: true };

    const canWait = answer.at <= Math.min(inputs[i + 1]?.at ?? Infinity, at + DURATION_DEFAULTS.operationUs);
    return { ...timed, ...(!canWait && { async: true }), expect: answer.expect };
  });
}

/** The menus isolate a server with a partition that lists one group. */
function preferIsolate(line: PlainMapping): PlainMapping {
  const { partition, ...others } = line;
  if (!Array.isArray(partition) || partition.length !== 1) return line;

  const group: unknown[] = partition.flat();
  return { isolate: group.length === 1 ? group[0] : group, ...others };
}

/** Every action of the script and the user, as a click. */
function performedActions({ simulation }: Branch, { ensemble: { world } }: Cursor): PlainMapping[] {
  const past = checkpointsOf(simulation);
  const names = world.nodes.map(({ name }) => name);
  const state = seek(past, 0);
  const clicks: PlainMapping[] = [];

  // Events are counted as in the new run, where the script has none and each click has one.
  let after = 0;
  for (let id = 1; id <= world.events; id++) {
    replayTo(past, state, id);
    const { record } = state.ensemble.world;
    if (record.actor !== 'driver' && record.actor !== 'input') after += 1;
    for (const note of notesOf(record)) {
      const line =
        note.type === 'acted' && affectsRun(note) && note.isEnding !== true
          ? actionToScriptLine(note.action, names)
          : null;
      if (line !== null) {
        clicks.push({ at: formatDuration(record.at), after: after++, ...withKey(line, 'async', null) });
      }
    }
  }

  return clicks;
}
