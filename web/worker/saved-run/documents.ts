/** Rewrites the open run, up to one of its events, as a scenario that needs no workbench. */
import { isVerb } from '../../../src/actions/catalog.ts';
import { formatDuration } from '../../../src/base/duration.ts';
import { parseClickLine } from '../../../src/search/from-script/hunted-script.ts';
import {
  asText,
  clientName,
  clientsOf,
  lineVerb,
  readRunKeys,
  scriptLinesOf,
  withKey,
  type PlainMapping,
} from '../../../src/search/shrink/document.ts';
import { scriptStateOf } from '../../../src/simulation/driver.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { seek } from '../../../src/simulation/timeline.ts';
import { latestResults } from '../../../src/view/live/fault-results.ts';
import { liveViewModel } from '../../../src/view/live/view-model.ts';
import { headlineText } from '../../text/fault-result.ts';
import { SAVED_RUN_TEXT } from '../../text/share.ts';
import type { Branch, Cursor } from '../session.ts';

const MILLISECOND_US = 1000;
const TENTH_US = 100_000;

export const roundUp = (us: number, unitUs: number): string => formatDuration(Math.ceil(us / unitUs) * unitUs);

/**
 * Returns ways to write the run, the most readable first. Script lines can shift its timing, while clicks repeat it exactly. The last way
 * also drops the script's own checks, which weren't written for the user's faults.
 */
export function listRunDocuments(branch: Branch, end: Cursor): PlainMapping[] {
  const { run, overrides, simulation, eventLog } = branch;
  const { events, now } = end.ensemble.world;
  const [result] = latestResults(eventLog.live.faults, events, 1);
  const violated = end.monitor.checker.violations[0]?.property ?? null;
  const { name, seed: _, clicks: __, ...own } = readRunKeys(run.scenario);
  const about = SAVED_RUN_TEXT.about(result === undefined ? '' : headlineText(result, violated));
  const base = { name, about, seed: run.seed, ...own, ...overrides };
  const inputs = simulation.log.flatMap(({ at, after, behind, what, written }) =>
    written === undefined || what === null || behind >= events ? [] : { at, after, behind, line: parseClickLine(written) },
  );
  const clicks = inputs.map(({ at, after, line }) => ({ at: formatDuration(at), after, ...line }));
  const exact = { ...base, clicks, until: formatDuration(now) };
  const unchecked = { ...exact, eventually: [], script: uncheckedScript(branch, scriptLinesOf(base), end) };
  if (!seek(checkpointsOf(simulation), inputs[0]?.behind ?? events).monitor.outcome.scriptDone) return [exact, unchecked];
  const lines = inputs.map(({ at, line }) => ({ at: roundUp(at, MILLISECOND_US), ...withoutWaiting(line) }));
  const unused = liveViewModel(end.ensemble, eventLog, now).clients.flatMap((client) => (client.spare === 'unused' ? client.name : []));
  const clients = clientsOf(base).filter((client) => !unused.includes(clientName(client)));
  const readable = { ...base, clients, script: [...scriptLinesOf(base), ...lines], until: roundUp(now, TENTH_US) };
  // A fault that's still active may keep `eventually` from holding.
  return [readable, ...('eventually' in base ? [{ ...readable, eventually: [] }] : []), exact, unchecked];
}

const isRequest = (line: PlainMapping): boolean => !isVerb(lineVerb(line)) && asText(line[lineVerb(line)]) !== null && !('do' in line);

function withoutWaiting(line: PlainMapping): PlainMapping {
  return isRequest(line) ? { ...line, async: true } : line;
}

/** The lines that the script had begun by the end. With `measure`, a wait that times out isn't a failure. */
function uncheckedScript({ run }: Branch, lines: readonly PlainMapping[], { ensemble }: Cursor): PlainMapping[] {
  const reached = Number(run.scenario.lines[scriptStateOf(ensemble.world).line]?.path[1] ?? lines.length);
  const current = lines.slice(reached, reached + 1).filter((line) => isRequest(line) && !('at' in line));
  return [...lines.slice(0, reached), ...current.map(withoutWaiting)]
    .filter((line) => lineVerb(line) !== 'check')
    .map((line) => (lineVerb(line) === 'until' ? { ...line, measure: line['measure'] ?? 'waited' } : withKey(line, 'expect', null)));
}
