/** Draws the actions with which a move begins. */

import type { Action } from '../../actions/action.ts';
import { unreachable } from '../../base/assert.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { drawGeneratedOperation } from '../strategies/generated-operations.ts';
import { pickFrom, type RandomInt } from '../strategies/plan.ts';
import { isUp } from '../strategies/roles.ts';
import { drawLikelyValidCall } from '../strategies/valid-operations.ts';
import type { Move, Vocabulary } from './vocabulary.ts';
import { clientAt, listServers, pickSeveral, type Walk } from './walk.ts';

export function drawMoveActions(walk: Walk, vocabulary: Vocabulary, move: Move, below: RandomInt): Action[] {
  const servers = listServers(walk).map(({ node }) => node);
  const crash = (node: number): Action => crashAction(vocabulary, node);

  switch (move) {
    case 'request':
    case 'reconfig':
    case 'close':
    case 'move':
      return drawClientActions(walk, vocabulary, move, below);
    case 'wait':
      return [];
    case 'thaw':
      return thawThreads(walk, pickFrom(below, walk.frozen).kind);
    case 'kill':
      return [crash(pickFrom(below, servers))];
    case 'start': {
      const down = servers.filter((node) => !isUp(walk.ensemble.world, node));
      return [{ type: 'heal' }, ...pickSeveral(below, down, Math.min(1, down.length)).map(startAction)];
    }
    case 'restart': {
      // A server that outlasts all others enters the election with whatever its last role left in memory.
      const chosen = pickFrom(below, [...servers, ...walk.frozen.map(({ node }) => node)]);
      const restarted = below(2) === 0 ? [chosen] : servers.filter((node) => node !== chosen);
      return [...restarted.map(crash), ...restarted.map(startAction)];
    }
    case 'quorum': {
      const majority = drawMajority(walk, below);
      const crashed = below(3) === 0 ? servers : servers.filter((node) => !majority.includes(node));
      return [...crashed.map(crash), { type: 'heal' }, ...majority.map(startAction)];
    }
    case 'split': {
      const group = [...drawMajority(walk, below), ...walk.clients.filter(() => below(2) === 0)];
      return [{ type: 'heal' }, { type: 'partition', groups: [group] }];
    }
    default:
      return unreachable(move);
  }
}

export function crashAction({ losesPower }: Vocabulary, node: number): Action {
  return losesPower ? { type: 'power-loss', node, keep: 'none', torn: false } : { type: 'kill', node };
}

/** Returns the actions that release the frozen threads of one kind, or of all. The walk no longer counts them as frozen. */
export function thawThreads(walk: Walk, onlyKind?: number): Action[] {
  const thawed = walk.frozen.filter(({ kind }) => onlyKind === undefined || kind === onlyKind);
  walk.frozen = walk.frozen.filter((thread) => !thawed.includes(thread));
  return thawed.map(({ node, kind }) => ({ type: 'unstall', node, kind }));
}

/** A call is usually named after the last event's record, but a fork's record starts empty. */
export function callAction({ ensemble }: Walk, node: number, operation: Submission): Action {
  return { type: 'invoke', node, call: ensemble.world.events, operation };
}

function startAction(node: number): Action {
  return { type: 'start', node };
}

function drawClientActions(
  walk: Walk,
  { activeClients, homes, workload }: Vocabulary,
  move: Move,
  below: RandomInt,
): Action[] {
  const clients = walk.clients.slice(0, activeClients);
  if (clients.length === 0) return [];

  const node = pickFrom(below, clients);
  if (move === 'move') {
    return [{ type: 'move-client', node, server: clientAt(walk, node).server === homes[0] ? homes[1] : homes[0] }];
  }

  if (move === 'close' && below(2) === 0) return [{ type: 'expire', client: { node } }];

  const action = drawLikelyValidCall(walk.ensemble.world, walk.setup.servers, clients, below, () => {
    if (move === 'close') return { op: 'closeSession' };
    return move === 'reconfig' ? drawReconfig(walk, below) : drawGeneratedOperation(workload, below, walk.turns.length);
  });
  if (action === null) return [];
  return [action.type === 'invoke' ? callAction(walk, action.node, action.operation) : action];
}

/** Any server may become a voter, become an observer, or leave, whatever it is now. */
function drawReconfig(walk: Walk, below: RandomInt): Submission {
  const lines = listServers(walk).flatMap(({ sid }) => {
    if (below(4) > 0) return [`server.${sid}=s${sid}:2888:3888;2181`];
    return below(2) === 0 ? [`server.${sid}=s${sid}:2888:3888:observer;2181`] : [];
  });
  return { op: 'reconfig', joiningServers: null, leavingServers: null, newMembers: lines.join(','), curConfigId: -1 };
}

/**
 * Returns a bare majority of the voters and some other servers, or a bare majority of all, which a pending
 * configuration may need.
 */
function drawMajority(walk: Walk, below: RandomInt): number[] {
  const servers = listServers(walk);
  const pool = below(2) === 0 ? servers.filter(({ isVoter }) => isVoter) : servers;

  const majority = [...pool];
  while (2 * (majority.length - 1) > pool.length) majority.splice(below(majority.length), 1);

  const others = servers.filter((server) => !pool.includes(server) && below(2) === 0);
  return [...majority, ...others].map(({ node }) => node);
}
