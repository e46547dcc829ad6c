/** Holds back a request that a test makes as a wait ends, for as long as a script would. */

import type { Ensemble } from '../ensemble/ensemble.ts';
import type { Condition } from '../scenario/condition.ts';
import { holdsRequest } from '../simulation/conditions/request-readiness.ts';

interface HeldRequest {
  readonly node: number;
  readonly awaited: Condition;
  readonly send: () => void;
}

export class HeldRequests {
  /** The latest wait that ended, and when. */
  lastWait: { readonly condition: Condition; readonly at: number } | null = null;
  #held: readonly HeldRequest[] = [];

  /** Returns false if the request can be sent now. A client's requests stay in order. */
  hold(ensemble: Ensemble, node: number, send: () => void): boolean {
    const earlier = this.#held.find((each) => each.node === node);
    const awaited = earlier?.awaited ?? (this.lastWait?.at === ensemble.world.now ? this.lastWait.condition : null);
    if (awaited === null) return false;

    const request = { node, awaited, send };
    if (earlier === undefined && isReady(ensemble, request)) return false;

    this.#held = [...this.#held, request];
    return true;
  }

  hasReady(ensemble: Ensemble): boolean {
    return this.#held.some((request) => isReady(ensemble, request));
  }

  sendReady(ensemble: Ensemble): void {
    for (const { send } of this.#take((request) => isReady(ensemble, request))) send();
  }

  /** Call this before the client's session is closed or replaced. */
  flush(node: number): void {
    for (const { send } of this.#take((request) => request.node === node)) send();
  }

  /** Call this when the client's process has ended. */
  drop(node: number): void {
    this.#take((request) => request.node === node);
  }

  #take(isDue: (request: HeldRequest) => boolean): HeldRequest[] {
    const due = this.#held.filter(isDue);
    this.#held = this.#held.filter((request) => !due.includes(request));
    return due;
  }
}

function isReady(ensemble: Ensemble, { node, awaited }: HeldRequest): boolean {
  return !ensemble.clients.some((client) => client.node === node && holdsRequest(ensemble, client, awaited));
}
