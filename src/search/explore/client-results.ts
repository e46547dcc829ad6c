/** The results of an exploration as its clients see them. */

import { describeExpectedReply, evaluateStateExpectation } from '../../simulation/outcome.ts';
import { operationText } from '../../text/narration/operations.ts';
import type { PathUsage } from './budget.ts';
import type { ExplorationModel } from './model.ts';
import { hasSeenEvents } from './observations.ts';

export interface ClientResult {
  /** For each client in the scenario's order, its replies and watch events, and then the calls that got no reply. */
  readonly clients: readonly { readonly name: string; readonly sees: readonly string[] }[];
  /** Whether a call got no reply, or was never sent. */
  readonly isPending: boolean;
  /** The waits for watch events that didn't end. */
  readonly openWaits: readonly string[];
  /** The expectations that it misses. An open wait is one, unless a call is pending. */
  readonly misses: readonly string[];
}

/** Describes the final state that the model's world is in. */
export function describeClientResult(
  { run, lines, expectations, waits }: ExplorationModel,
  { seen, done }: PathUsage,
): ClientResult {
  const calls = lines.flatMap((sequence, i) =>
    sequence.flatMap(({ line: { line, call } }, at) =>
      line.verb === 'operation'
        ? { line, reply: seen.find((each) => each.call === call), isSent: at < (done[i] ?? 0) }
        : [],
    ),
  );

  const pending = calls.filter(({ reply }) => reply === undefined);
  const clients = run.ensemble.clients.map(({ name }) => ({
    name,
    sees: [
      ...seen.flatMap(({ client, text }) => (client === name ? text : [])),
      ...pending.flatMap(({ line, isSent }) =>
        line.client === name ? `${operationText(line.operation)} (${isSent ? 'pending' : 'not sent'})` : [],
      ),
    ],
  }));

  const place = run.scenario.placeOf(['expect']);
  const unmet =
    pending.length > 0
      ? []
      : expectations.filter(
          ({ text, condition }) => !evaluateStateExpectation(run.ensemble, condition, text, place).ok,
        );

  const openWaits = waits.flatMap(({ text, events }) =>
    events.every((each) => hasSeenEvents(seen, each)) ? [] : text,
  );

  return {
    clients: clients.filter(({ sees }) => sees.length > 0),
    isPending: pending.length > 0,
    openWaits,
    misses: [
      ...calls.flatMap(({ line, reply }) => (reply?.isUnexpected === true ? describeExpectedReply(line) : [])),
      ...unmet.map(({ text }) => text),
      ...(pending.length > 0 ? [] : openWaits),
    ],
  };
}

/** Equal for results that the clients can't tell apart. */
export const resultKey = ({ clients }: ClientResult): string => JSON.stringify(clients);
