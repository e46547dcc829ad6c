/** Wraps a client so that it runs a program. Other clients skip the wrapper, so they have no extra state or events. */

import { allocate, peek, type Ref } from '../base/parts.ts';
import { threadId } from '../base/step.ts';
import { nodeOf, threadRef } from '../kernel/node-index.ts';
import { isUp } from '../kernel/node.ts';
import { MAIN } from '../kernel/thread-state.ts';
import type { Program, World } from '../kernel/world.ts';
import { makeProgramHistory, NO_TURN, snapshotPositions, type ProgramHistory } from '../programs/history.ts';
import { mainFileOf, type ClientProgram, type Report, type SourceLine } from '../programs/program.ts';
import { makeProgramState, PROGRAM, type ProgramState } from '../programs/state.ts';
import { stepProgram } from '../programs/thread.ts';
import type { Ensemble } from './ensemble.ts';
import { clientRefAt } from './memory.ts';
import type { EnsembleSpec } from './spec.ts';

const histories = new WeakMap<Program, ProgramHistory>();

/** Returns the wrapper for the clients of one ensemble. */
export function makeProgramWrapper({
  servers,
  clients,
}: EnsembleSpec): (client: Program, program: ClientProgram | undefined) => Program {
  const owner = { processes: clients.filter(({ program }) => program !== undefined).length };
  const peers = [...servers.map(() => null), ...clients.map(({ name }) => name)];
  return (client, program) => {
    if (program === undefined) return client;
    const history = makeProgramHistory(program, owner);
    const wrapped: Program = {
      ...client,
      allot: (parts, ...rest) =>
        Object.assign({ program: allocate(parts, PROGRAM, makeProgramState(0)) }, client.allot(parts, ...rest)),
      context: (base, refs) =>
        Object.assign(client.context(base, refs), { app: { step: stepProgram }, history, peers }),
    };

    histories.set(wrapped, history);
    return wrapped;
  };
}

/** Returns a function that makes the next fork of the world's current state cheaper to run. */
export function snapshotPrograms(world: World): () => void {
  const positions = world.nodes.flatMap(({ program }, node) => {
    const history = histories.get(program);
    if (history === undefined) return [];

    const turn = programStateAt(world, node)?.turn ?? NO_TURN;
    return turn === NO_TURN ? [] : { history, turn };
  });
  return snapshotPositions(positions);
}

/** Returns the state of a client's program; null if it has none, or its process is down. */
export function programStateAt(world: World, node: number): Readonly<ProgramState> | null {
  const { program } = nodeOf(world, node).memory as { readonly program?: Ref<ProgramState> };
  return program === undefined || !hasBooted(world, node) ? null : peek(world.parts, program);
}

/** Returns the line at which a client's program waits, in its main file if that's known. */
export function waitingLineAt({ world, spec }: Ensemble, node: number): SourceLine | null {
  const main = mainFileOf(spec.clients[node - spec.servers.length]?.program?.files ?? {});
  const lines = programStateAt(world, node)?.waitsAt ?? [];
  return lines.find(({ file }) => file === main) ?? lines[0] ?? null;
}

/** Returns what a client's process reports. One that's down reports nothing, and a paused one keeps its report. */
export function reportAt(world: World, node: number): Report {
  return hasBooted(world, node) ? peek(world.parts, clientRefAt(world, node)).report : [];
}

/** Until its main thread has run, a new process still has the old one's memory. */
function hasBooted(world: World, node: number): boolean {
  return isUp(world, node) && threadRef(world, node, threadId(MAIN, 0)) === null;
}
