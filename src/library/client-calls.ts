/**
 * Calls between the library's clients. They take the delays and losses that the network gives a sandboxed program's
 * calls, but they aren't events, so that the run still replays without the programs.
 */

import { datagramDelays } from '../kernel/datagram.ts';
import { isBlocked, isOff } from '../kernel/link-path.ts';
import { LOOKUP_US, refusalFailure, timeoutFailure, unknownPeerFailure } from '../programs/calls.ts';
import type { CallOutcome } from '../programs/program.ts';
import type { ProgramRuntime } from './runtime.ts';

export type CallHandler = (message: never, from: string) => unknown;

interface Peer {
  readonly name: string;
  readonly node: number;
}

export class ClientCalls {
  /** The handlers of the running processes, by node. */
  readonly handlers = new Map<number, CallHandler>();
  readonly #runtime: ProgramRuntime;
  #sent = 0;

  constructor(runtime: ProgramRuntime) {
    this.#runtime = runtime;
  }

  async call<Reply>(caller: Peer, name: string, message: unknown, timeoutUs: number): Promise<Reply> {
    const { timers, now, ensemble } = this.#runtime;
    if (ensemble.spec.clients.some((client) => client.name === name && client.program !== undefined)) {
      throw new TypeError(
        `call: ${name} runs the scenario's program, so only the scenario's other programs can call it`,
      );
    }

    const json = JSON.stringify(message) ?? '';
    const peer = ensemble.clients.find((client) => client.name === name);
    const outcome = await new Promise<CallOutcome>((resolve) => {
      if (peer === undefined) {
        const known = ensemble.clients.map((client) => client.name);
        timers.add(now + LOOKUP_US, caller.node, () => resolve(unknownPeerFailure(name, known)));
        return;
      }
      const timeout = timers.add(now + timeoutUs, caller.node, () => resolve(timeoutFailure(name, timeoutUs)));
      // The timeout is gone if the caller's process has ended, and then the call must never settle.
      const answer = (ended: CallOutcome): void =>
        this.#send(peer, caller, () => timers.cancel(timeout) && resolve(ended));
      this.#send(caller, peer, () => void this.#handle(peer, caller.name, json).then(answer));
    });
    if ('reply' in outcome) return parseJson(outcome.reply);

    throw Object.assign(new Error(outcome.message), { code: outcome.code });
  }

  #send(from: Peer, to: Peer, onArrival: () => unknown): void {
    const runtime = this.#runtime;
    const [delayUs] = datagramDelays(runtime.ensemble.world, from.node, to.node, this.#sent++);
    if (delayUs === undefined) return;
    runtime.timers.add(runtime.now + Math.max(delayUs, 1), -1, () => {
      const { world } = runtime.ensemble;
      // The receiver's own timer waits while its process is paused.
      if (!isBlocked(world, from.node, to.node) && !isOff(world, to.node)) {
        runtime.timers.add(runtime.now, to.node, onArrival);
      }
    });
  }

  async #handle({ name, node }: Peer, from: string, json: string): Promise<CallOutcome> {
    const handler = this.handlers.get(node);
    if (handler === undefined) return refusalFailure(name);
    try {
      return { reply: JSON.stringify(await handler(parseJson(json), from)) ?? '' };
    } catch (error) {
      const { name: type, code, message = error } = Object(error) as Record<string, unknown>;
      if (type === 'TypeError' || type === 'ReferenceError') this.#runtime.failProgram(name, error);
      return { code: typeof code === 'string' ? code : 'FAILED', message: String(message) };
    }
  }
}

/** As with any JSON, the receiver decides which type it has. */
function parseJson(json: string): never {
  return (json === '' ? undefined : JSON.parse(json)) as never;
}
