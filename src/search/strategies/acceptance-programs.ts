/**
 * Programs for the acceptance phase (hunt/acceptance.ts). In each round every client runs one, and all of them finish
 * on a correct ensemble however they interleave.
 */

import type { Action } from '../../actions/action.ts';
import { bytesOfUtf8 } from '../../base/bytes.ts';
import type { World } from '../../kernel/world.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import { drawFocusedWorkload, drawGeneratedOperation, drawWorkload } from './generated-operations.ts';
import { pickFrom, type RandomInt } from './plan.ts';
import { drawLikelyValidCall } from './valid-operations.ts';

/** One step of a client's program. It's drawn when it's due, so that it can fit the tree. */
export type ProgramStep = (world: World, node: number) => Action | null;

export interface AcceptanceRound {
  /** What one client does before the others start. */
  readonly setup: readonly ProgramStep[];
  readonly drawProgram: () => ProgramStep[];
}

interface RoundContext {
  readonly below: RandomInt;
  /** A znode that only this round uses. */
  readonly path: string;
  readonly clients: number;
  readonly servers: number;
}

export const OPEN_SESSION: ProgramStep = (_, node) => ({ type: 'open-client', node });

export function drawAcceptanceRound(context: RoundContext): AcceptanceRound {
  const { below, path } = context;
  if (below(2) === 0) return drawRequestRound(context);
  const drawRecipe = pickFrom(below, [drawLockProgram, drawLockProgram, drawQueueProgram, drawBarrierProgram]);
  return {
    setup: [call({ op: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' })],
    drawProgram: () => drawRecipe(context),
  };
}

function call(operation: Submission): ProgramStep {
  return (world, node) => ({ type: 'invoke', node, call: world.events + 1, operation });
}

/**
 * Takes a lock or wins an election, and gives it up. Sometimes the session ends in between, which deletes the client's
 * znode.
 */
function drawLockProgram({ below, path }: RoundContext): ProgramStep[] {
  const [acquire, release] = below(3) === 0 ? (['elect', 'resign'] as const) : (['lock', 'unlock'] as const);
  const write = call({ op: 'guarded-set', path, target: path, data: bytesOfUtf8(`g${below(1000)}`) });
  return [
    call({ op: acquire, path }),
    ...(below(4) === 0 ? [call({ op: 'closeSession' }), OPEN_SESSION] : []),
    ...(below(2) === 0 ? [write] : []),
    call({ op: release, path }),
    ...(below(6) === 0 ? [pickFrom(below, [write, call({ op: release, path })])] : []),
  ];
}

function drawQueueProgram({ below, path }: RoundContext): ProgramStep[] {
  const offers = Array.from({ length: below(3) }, () =>
    call({ op: 'offer', path, data: bytesOfUtf8(`q${below(1000)}`) }),
  );
  return [...offers, call({ op: 'take', path })];
}

function drawBarrierProgram({ path, clients }: RoundContext): ProgramStep[] {
  return [call({ op: 'enter', path, size: clients }), call({ op: 'leave', path })];
}

/** Requests that end the connection or change the roles. */
const DISRUPTIVE_OPERATIONS: readonly string[] = ['closeSession', 'check', 'deleteContainer', 'reconfig'];

/** Sends random requests to the znodes that the rest of the run has used. */
export function drawRequestRound({ below, servers }: Pick<RoundContext, 'below' | 'servers'>): AcceptanceRound {
  const drawn = (below(4) === 0 ? drawWorkload : drawFocusedWorkload)(below, servers);
  const workload = { ...drawn, operations: drawn.operations.filter((op) => !DISRUPTIVE_OPERATIONS.includes(op)) };
  const request: ProgramStep = (world, node) => {
    const action = drawLikelyValidCall(world, servers, [node], below, () =>
      drawGeneratedOperation(workload, below, below(1_000_000)),
    );
    return action?.type === 'invoke' ? { ...action, call: world.events + 1 } : action;
  };
  return { setup: [], drawProgram: () => Array.from({ length: 4 + below(6) }, () => request) };
}
