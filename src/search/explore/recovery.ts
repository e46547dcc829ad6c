/**
 * Takes a world through the recovery from a fault, without branching inside the election. It runs by its clock, as in
 * an ordinary run, so the recovery has one timing. At each change that a client could notice, a request or another
 * fault may come.
 */

import { hashPlain, makeHash } from '../../base/hash.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { specOfServer } from '../../ensemble/server-program.ts';
import { clientView, logView, processStatus } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { nextTime, runNext } from '../../kernel/run.ts';
import { DURATION_DEFAULTS } from '../../scenario/defaults.ts';
import type { ExternalMove } from './actions.ts';
import { applyMove, beginWait, endWait, forkBranch, type Branch } from './branch.ts';
import type { PathUsage } from './budget.ts';
import type { ExplorationModel } from './model.ts';
import { isFaultMove, possibleExternalMoves, readinessOf } from './moves.ts';
import { isFaultLine } from './written-script.ts';

/** A world that never calms down is left as it is after this many changes. */
const CHANGES_MAX = 200;
/** Time for the messages of the last change to arrive, so that the exploration needn't order them. */
const SETTLE_US = 10_000;
const TIME_FIELDS: ReadonlySet<string> = new Set(['timeMs', 'digest']);

/**
 * Yields the quiet worlds that can follow, ready to be explored, and null after each bit of work. `isNew` is true once
 * for each key. A request is tried when it becomes possible, and again once all is quiet. `earlier` are the moves that
 * were possible before `start`.
 */
export function* recover(
  start: Branch,
  isNew: (key: string) => boolean,
  earlier = listMoves(start),
): Generator<Branch | null> {
  const ownKeys = new Set<string>();
  let branch = start;
  let before = earlier;

  for (let changes = 0; changes < CHANGES_MAX; changes++) {
    const key = recoveryKey(branch.model, branch.spent);
    const hasJoinedAnother = changes > 0 && !ownKeys.has(key) && !isNew(`change ${key}`);
    if (hasJoinedAnother) return;

    if (changes > 0) ownKeys.add(key);

    const moves = listMoves(branch);
    for (const move of moves) {
      const isWorthTrying = isFaultMove(move) || !before.includes(move);
      if (isWorthTrying && isNew(`${move.name} ${key}`)) yield* recoverAfterMove(branch, move, isNew);
    }

    const changed = runToNextChange(branch);
    yield null;
    if (changed === null) break;

    branch = changed;
    before = moves;
  }

  settle(branch);
  if (isNew(`quiet ${recoveryKey(branch.model, branch.spent)}`)) yield branch;
}

function* recoverAfterMove(
  branch: Branch,
  move: ExternalMove,
  isNew: (key: string) => boolean,
): Generator<Branch | null> {
  const fork = forkBranch(branch);
  endWait(fork);

  // Ending the wait can deliver a reply, which takes its line away.
  if (fork.spent !== branch.spent) return;

  applyMove(fork, move);
  yield* recover(fork, isNew, listMoves(branch));
}

function listMoves({ model, spent }: Branch): ExternalMove[] {
  return possibleExternalMoves(model, spent, (node) => readinessOf(model, node));
}

/** Returns a fork at the next change; null if none comes. The time spent in finding that out stays out of the schedule. */
export function runToNextChange(from: Branch): Branch | null {
  const branch = forkBranch(from);
  const { ensemble } = branch.model.run;
  const { world } = ensemble;
  const { spent } = branch;
  const before = describeAvailability(ensemble);
  const hasChanged = (): boolean =>
    branch.spent !== spent || (world.record.notes.length > 0 && describeAvailability(ensemble) !== before);

  beginWait(branch);
  const end = world.now + quietUs(ensemble);
  while (nextTime(world) < end && runNext(world)) if (hasChanged()) return branch;
  return null;
}

/** Equal for states that probably recover alike. Merging too much can lose a result, but never invents one. */
export function recoveryKey({ run: { ensemble }, bounds, scenario }: ExplorationModel, spent: PathUsage): string {
  const mayRestart = bounds.restarts > 0 || scenario.lines.some(isFaultLine);
  const relevant = ensemble.servers.filter(({ node }) => mayRestart || processStatus(ensemble.world, node) === 'up');

  const logs = makeHash();
  for (const { node } of relevant) hashPlain(logView(ensemble, node), TIME_FIELDS, logs);
  return `${spent.lanes.lo} ${spent.lanes.hi} ${logs.lo} ${logs.hi} ${describeAvailability(ensemble)}`;
}

function settle(branch: Branch): void {
  const { world } = branch.model.run.ensemble;
  beginWait(branch);
  const end = world.now + SETTLE_US;
  while (nextTime(world) < end) runNext(world);
  endWait(branch);
}

/** Which servers serve, in which role and with which transactions, and where each client is connected. */
function describeAvailability({ world, servers, clients }: Ensemble): string {
  const roles = servers.map(({ node, refs }) => {
    if (processStatus(world, node) !== 'up') return 'down';
    const { serving, state } = peek(world.parts, refs.peer);
    return serving ? `${state} ${peek(world.parts, refs.database).lastProcessedZxid}` : 'waiting';
  });
  const seats = clients.map(({ client }) => {
    const { state, server } = peek(world.parts, client);
    return state === 'CONNECTED' ? server : state;
  });
  return [...roles, ...seats].join();
}

/** Returns how long nothing must change until every timeout that a fault started has run out, even by the slowest clock. */
function quietUs(ensemble: Ensemble): number {
  const { world, servers, clients } = ensemble;
  const ticksMs = servers
    .map(({ node }) => specOfServer(world, node).zoo)
    .map(({ syncLimit, tickTimeMs }) => (syncLimit + 2) * tickTimeMs);
  const sessionsMs = clients.map(({ client }) => 1.5 * peek(world.parts, client).timeoutMs);
  const percents = world.nodes.map(({ index }) => peek(world.parts, nodeOf(world, index).part).clock?.percent ?? 100);
  const timeoutUs = (1000 * Math.max(...ticksMs, ...sessionsMs) * 100) / Math.min(100, ...percents);

  const isWaiting = clients.some(({ node }) => clientView(ensemble, node).pending > 0);
  return Math.min(Math.max(timeoutUs, isWaiting ? DURATION_DEFAULTS.operationUs : 0), DURATION_DEFAULTS.runUs);
}
