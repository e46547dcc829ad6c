/**
 * Follows the recovery phase that the verb `recover` begins. Once every timeout has had time to expire, a final window
 * opens, in which the application must work. Its times come from the run alone, so they also fit a minimized run or an
 * edited program.
 */

import { faultEffectOf } from '../../actions/action-effect.ts';
import { affectsRun, notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { programStateAt } from '../../ensemble/with-program.ts';
import { isUp } from '../../kernel/node.ts';
import type { CheckState } from '../check-state.ts';
import { changesRoles, findServingLeader, settlingUs } from './settling.ts';

type MeasuredRequest = Extract<EventNote, { readonly type: 'measure-began' }>;

interface WorkloadClient {
  readonly node: number;
  readonly workload: string;
}

/** Times are in microseconds. Its arrays are replaced, never modified. */
export interface Recovery {
  /** `abandoned`: the ensemble never settled, so the application can't be checked. */
  phase: 'none' | 'settling' | 'window' | 'over' | 'abandoned';
  beganAt: number;
  /** While settling, the last change of the servers' roles. Then, the start of the window. */
  since: number;
  longestSessionUs: number;
  longestTimerUs: number;
  /** The clients that have ever measured a request, and those that have completed one in the window. */
  measuring: readonly WorkloadClient[];
  completed: readonly WorkloadClient[];
  /** Unfinished requests of live processes. */
  requests: readonly (MeasuredRequest & WorkloadClient & { readonly at: number })[];
}

/** `ended`: the window is over, and `stuck` is a live client that completed no request in it, and isn't a standby. */
export type RecoveryOutcome =
  | { readonly type: 'failed'; readonly request: MeasuredRequest; readonly error: string }
  | { readonly type: 'ended'; readonly stuck: number | null };

const WINDOW_US = 10_000_000;
/** A longer sleep is taken to mean forever. */
export const TIMER_MAX_US = 300_000_000;

export function makeRecovery(): Recovery {
  return {
    phase: 'none',
    beganAt: 0,
    since: 0,
    longestSessionUs: 0,
    longestTimerUs: 0,
    measuring: [],
    completed: [],
    requests: [],
  };
}

export function isUnderway({ phase }: Recovery): boolean {
  return phase === 'settling' || phase === 'window';
}

/** Takes in the latest event. Returns an outcome if that ends the phase. */
export function followRecovery(recovery: Recovery, check: CheckState, ensemble: Ensemble): RecoveryOutcome | null {
  let outcome: RecoveryOutcome | null = null;
  for (const note of notesOf(ensemble.world.record)) outcome ??= observeNote(recovery, note, check, ensemble);
  if (!isUnderway(recovery)) return null;

  observeTimers(recovery, ensemble);
  if (recovery.phase === 'settling') openWindowIfDue(recovery, check, ensemble);
  else outcome ??= closeWindowIfDue(recovery, check, ensemble);
  if (outcome !== null) recovery.phase = 'over';
  return outcome;
}

function observeNote(
  recovery: Recovery,
  note: EventNote,
  { ghost }: CheckState,
  { world, spec }: Ensemble,
): RecoveryOutcome | null {
  const { node } = world.record;
  if (note.type === 'acted' && affectsRun(note)) {
    if (note.action.type === 'recover') {
      Object.assign(recovery, { phase: 'settling', beganAt: world.now, since: world.now });
    } else if (faultEffectOf(note.action) === 'fault') recovery.phase = 'none';
  } else if (note.type === 'client-session') {
    recovery.longestSessionUs = Math.max(recovery.longestSessionUs, 1000 * note.timeoutMs);
  } else if (note.type === 'measure-began') {
    recovery.measuring = withClient(recovery.measuring, { node, workload: note.workload });
    recovery.requests = [...recovery.requests, { ...note, node, at: world.now }];
  } else if (note.type === 'node-down' && ghost.servers[node] === undefined) {
    recovery.requests = recovery.requests.filter((each) => each.node !== node);
  } else if (note.type === 'measure-ended') {
    const request = recovery.requests.find(({ call }) => call === note.call);
    recovery.requests = recovery.requests.filter((each) => each !== request);
    if (request === undefined || recovery.phase !== 'window') return null;
    if (note.error === null) recovery.completed = withClient(recovery.completed, request);
    else if (request.at > recovery.since) return { type: 'failed', request, error: note.error };
  } else if (isUnderway(recovery) && ghost.servers[node] !== undefined && changesRoles(note, spec)) {
    Object.assign(recovery, { phase: 'settling', since: world.now });
  }
  return null;
}

function withClient(clients: readonly WorkloadClient[], { node, workload }: WorkloadClient): readonly WorkloadClient[] {
  return clients.some((each) => each.node === node && each.workload === workload)
    ? clients
    : [...clients, { node, workload }];
}

/** A standby isn't stuck: it has no request pending, and others do its work. */
function isStuck({ measuring, completed, requests }: Recovery, node: number): boolean {
  const isOwn = (each: WorkloadClient): boolean => each.node === node;
  if (completed.some(isOwn)) return false;
  return (
    requests.some(isOwn) ||
    !measuring.filter(isOwn).some(({ workload }) => completed.some((each) => each.workload === workload))
  );
}

/** A program that polls or backs off needs that much longer to notice that the faults have ended. */
function observeTimers(recovery: Recovery, { world }: Ensemble): void {
  const { node } = world.record;
  if (world.nodes[node]?.id !== -1) return;
  const latest = programStateAt(world, node)?.timers.findLast(({ at }) => at - world.now <= TIMER_MAX_US);
  if (latest !== undefined) recovery.longestTimerUs = Math.max(recovery.longestTimerUs, latest.at - world.now);
}

function openWindowIfDue(recovery: Recovery, { ghost, live }: CheckState, ensemble: Ensemble): void {
  const { world } = ensemble;
  const { spec } = ghost.reader ?? ensemble;
  const { longestSessionUs, longestTimerUs, since, beganAt } = recovery;

  // A client may take one session timeout to give up its session, and the leader another one to expire it.
  const expiryUs = 2 * longestSessionUs + 1000 * spec.zoo.tickTimeMs;
  const waitUs = Math.max(settlingUs(spec), expiryUs) + 2 * longestTimerUs;
  if (world.now >= since + waitUs && findServingLeader(ghost, spec) !== null) {
    Object.assign(recovery, { phase: 'window', since: world.now, completed: [] });
  } else if (world.now >= beganAt + waitUs + 2 * live.withinUs) recovery.phase = 'abandoned';
}

function closeWindowIfDue(recovery: Recovery, { rules }: CheckState, ensemble: Ensemble): RecoveryOutcome | null {
  const { world, clients } = ensemble;
  const { since, measuring, longestTimerUs } = recovery;
  if (world.now < since + WINDOW_US) return null;

  const stuck = measuring.find(({ node }) => isUp(world, node) && isStuck(recovery, node))?.node ?? null;
  const isWorking = stuck === null && rules.every(({ kind, holds }) => kind !== 'eventually' || holds(ensemble));

  // Clients may take turns, so each gets the time for two of the longest sleeps.
  return isWorking || world.now >= since + WINDOW_US + 2 * clients.length * longestTimerUs
    ? { type: 'ended', stuck }
    : null;
}
