/**
 * Puts Story's past rows in order, each at the step that it quotes. It imports only types, because the page loads it
 * without the simulator.
 */

import type { StepRow } from './progress.ts';
import type { Step } from './steps.ts';

export interface StoryRow extends StepRow {
  /** Stays the same while the row grows. */
  readonly key: string;
  /**
   * Where it's listed: at the event that the quoted step tells, or where a process's acts or a server's departure
   * began.
   */
  readonly event: number;
  readonly at: number;
  /** The step that sums up the row. For a request, that's where it was made. */
  readonly quoted: Step;
  readonly last: Step;
}

const CHARTED_TOPICS: readonly Step['sequence']['topic'][] = ['election', 'sync', 'request', 'watch', 'expiry'];
const SETUP_TOPICS: readonly Step['sequence']['topic'][] = ['election', 'sync', 'request'];

/**
 * Returns the step whose exchange Story opens as a chart. A takeover stays open through its repairs, and through what
 * clients notice.
 */
export function findChartedStep(rows: readonly StepRow[], current: Step | null, phase: Step | null): Step | null {
  const own = current !== null && CHARTED_TOPICS.includes(current.sequence.topic) ? current : phase;
  const election = rows.findLast(({ steps }) => steps[0].sequence.topic === 'election')?.steps.at(-1);
  if (election === undefined || own === null) return own;

  const isUnderWay = phase !== null && election.index < election.sequence.count;
  const isItsRepair =
    own.sequence.topic === 'sync' &&
    election.sequence.first < own.sequence.first &&
    own.sequence.first < election.event;

  return isUnderWay || isItsRepair ? election : own;
}

export function listStoryRows(rows: readonly StepRow[]): StoryRow[] {
  const hasProcesses = rows.some(({ steps }) => steps[0].facts.kind === 'process');
  return foldGroupSetup(rows)
    .filter((row) => !isSetupDetail(row, hasProcesses))
    .flatMap((row) => divide(row.steps).map((steps, i) => describeRow({ ...row, steps }, i)))
    .sort((a, b) => a.event - b.event)
    .filter((row, i, all) => !isRetriedAlike(row, all[i + 1]));
}

/** Whether a synchronization broke off, and the next row would say the same about another attempt. */
function isRetriedAlike({ quoted }: StoryRow, next: StoryRow | undefined): boolean {
  const later = next?.quoted.facts;
  const { facts, sequence } = quoted;
  return (
    sequence.topic === 'sync' && facts.kind === 'event' && later?.kind === 'event' && later.sentence === facts.sentence
  );
}

/**
 * If clients register during the setup, one row for all of them stands for the ensemble's start and the script's
 * requests too.
 */
function foldGroupSetup(rows: readonly StepRow[]): readonly StepRow[] {
  const joined = rows.filter(({ isSetup, steps }) => isSetup && memberOf(steps[0]) !== null);
  const [first, ...later] = joined;
  if (first === undefined) return rows;

  const others = [...new Set(later.flatMap(({ steps }) => memberOf(steps[0]) ?? []))].filter(
    (name) => name !== memberOf(first.steps[0]),
  );
  const isFolded = (row: StepRow): boolean =>
    later.includes(row) || (row.isSetup && SETUP_TOPICS.includes(row.steps[0].sequence.topic));
  return rows.filter((row) => !isFolded(row)).map((row) => (row === first ? { ...row, others } : row));
}

function memberOf({ facts }: Step): string | null {
  return facts.kind === 'registration' && facts.outcome.is === 'registered' ? facts.client : null;
}

/**
 * The setup is background, so it leaves out reconnections and the like. An application's story begins with its
 * processes.
 */
function isSetupDetail({ isSetup, steps: [{ facts, isQuiet, sequence }] }: StepRow, hasProcesses: boolean): boolean {
  return isSetup && ((isQuiet === true && facts.kind === 'event') || (hasProcesses && sequence.topic === 'election'));
}

/** The loss of a leader or a connection is a fact of its own, which may come long before what it leads to. */
function divide(steps: StepRow['steps']): StepRow['steps'][] {
  const [first, second, ...rest] = steps;
  const isLoss = first.sequence.topic === 'connection' || (first.facts.kind === 'trigger' && first.facts.why !== null);
  return isLoss && second !== undefined ? [[first], [second, ...rest]] : [steps];
}

function describeRow(row: StepRow, part: number): StoryRow {
  const { first, steps } = row;
  const last = steps.at(-1) ?? steps[0];
  const quoted = findQuotedStep(steps, last);
  const { event, at } = placeRow(quoted, first);
  return { ...row, key: `${first} ${part}`, event, at, quoted, last };
}

function placeRow(quoted: Step, first: number): Pick<StoryRow, 'event' | 'at'> {
  const { facts } = quoted;
  if (facts.kind === 'process') return { event: first, at: facts.since };
  // A script can react to a server's departure before the picture shows it.
  return facts.kind === 'trigger' ? facts.left : (quoted.happened ?? quoted);
}

function findQuotedStep(steps: StepRow['steps'], last: Step): Step {
  if (last.sequence.topic === 'request') return steps[0];
  if (last.facts.kind === 'called-off') return last;
  if (last.facts.kind === 'up-to-date') return steps.findLast(isGistOfSync) ?? last;
  return steps.findLast(({ facts }) => facts.kind === 'winner') ?? last;
}

/** What the server discarded or got wrong, or else what it was sent. */
function isGistOfSync({ facts }: Step): boolean {
  return (
    facts.kind === 'sync' ||
    (facts.kind === 'synced' && (facts.end.discarded.length > 0 || facts.end.outcome === 'differs'))
  );
}
