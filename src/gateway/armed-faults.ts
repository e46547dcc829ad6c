/**
 * The faults of a served ensemble that wait for a packet: the network's rules, and lines that `after` runs once a
 * request has its reply.
 */

import * as z from 'zod/mini';
import type { Action } from '../actions/action.ts';
import { findAppName } from '../ensemble/real-clients.ts';
import { matchesOperation, OPERATION_NAMES } from '../ensemble/request-pattern.ts';
import { formatInlineValue } from '../scenario/inline-value.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { armRule, dropFiredRules, type ArmedRules } from '../simulation/warnings/armed-faults.ts';
import { describeUnfiredRule } from '../simulation/warnings/unfired-faults.ts';
import { watchRequests } from './client-requests.ts';
import { controlError, parseControlInput } from './control-input.ts';
import type { Gateway } from './gateway.ts';
import type { Done } from './library-types.d.ts';

interface UnfiredFault {
  readonly text: string;
  readonly isCleared: boolean;
}

const TRIGGER = z.strictObject({
  after: z.strictObject({
    client: z.string().check(z.minLength(1)),
    op: z.optional(z.enum(OPERATION_NAMES.filter((name) => name !== 'ping'))),
    path: z.optional(z.string()),
    skip: z.optional(z.string().check(z.regex(/^\d+$/))),
  }),
  do: z.array(z.unknown()).check(z.minLength(1)),
});
const USAGE = 'For example: { after: { client: w, op: create, path: /lock/*, skip: 1 }, do: [expire: w] }';

export class ArmedFaults {
  readonly #gateway: Gateway;
  readonly #rules: ArmedRules = { unfired: [] };
  readonly #triggers = new Map<object, UnfiredFault>();

  constructor(gateway: Gateway) {
    this.#gateway = gateway;
    gateway.watch(() => {
      if (this.#rules.unfired.length > 0) dropFiredRules(this.#rules, gateway.ensemble.world);
    });
  }

  /** A fault keeps its key for as long as it's listed. */
  unfired(): Map<unknown, UnfiredFault> {
    const faults = new Map<unknown, UnfiredFault>(this.#triggers);
    for (const rule of this.#rules.unfired) {
      faults.set(rule.source, {
        text: describeUnfiredRule(rule, this.#gateway.ensemble.world),
        isCleared: rule.isCleared,
      });
    }
    return faults;
  }

  onActed(action: Action, line: ScriptLine | null): void {
    armRule(this.#rules, this.#gateway.ensemble.world, action, line);
  }

  /** `prepare` checks a script, and returns a function that plays it. Throws InputError. */
  armTrigger(value: unknown, prepare: (script: string) => () => Promise<Done>): Done {
    const trigger = parseControlInput(TRIGGER, value, USAGE);
    const { after } = trigger;
    const client = findAppName(this.#gateway.ensemble, after.client);
    if (client === null) {
      throw controlError(`there is no application "${after.client}". Add it with --app ${after.client}.`);
    }

    const play = prepare(JSON.stringify(trigger.do));
    const name = `"after: ${formatInlineValue(after)}"`;
    const report = (problem: string): void =>
      void this.#triggers.set(trigger, { text: `${name} ${problem}`, isCleared: false });
    const fire = async (): Promise<void> => {
      const { missed } = await play();
      if (missed.length > 0) report(`didn't run as written: ${missed.join('; ')}`);
    };

    report('never fired, because no such request got a reply');
    let toSkip = Number(after.skip ?? 0);
    const unwatch = watchRequests(this.#gateway, 'answered', ({ app, operation }) => {
      if (app !== client || !matchesOperation(operation, after) || toSkip-- > 0) return;
      unwatch();
      this.#triggers.delete(trigger);
      // This runs once the pacer's turn has sent the reply, and before the client's next request is read.
      queueMicrotask(() => void fire().catch((error: unknown) => report(`failed: ${String(error)}`)));
    });

    return { did: [`${name} is armed`], missed: [], applied: true, already: false };
  }
}
