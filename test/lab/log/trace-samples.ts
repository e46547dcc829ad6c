// Small programs for tests of lab 7's traces.

import { generateRunPlan } from '../../../src/lab/replicated-log/plan.ts';
import type { JsonObject, StudentProcessProvider } from '../../../src/lab/replicated-log/protocol.ts';
import { executePlan } from '../../../src/lab/replicated-log/run.ts';
import type { RunOutcome } from '../../../src/lab/replicated-log/state.ts';

export function programOf(respond: (event: JsonObject) => JsonObject[]): StudentProcessProvider {
  return {
    take: () => ({ ask: (line) => ({ actions: respond(JSON.parse(line) as JsonObject) }) }),
    giveBack: () => {},
  };
}

/** The first failed run of a single server that doesn't recognize a retried request. */
export function appliedTwice(): RunOutcome {
  let store: Record<string, string> = {};
  const program = programOf((line) => {
    if (line['event'] === 'start') {
      store = { ...(line['disk'] as Record<string, string>) };
      return [];
    }

    const { client, n, op, key, value } = line as { client: string; n: number; op: string; key: string; value: string };
    if (op === 'get') return [{ do: 'reply', client, n, value: store[key] ?? '' }];

    const next = (op === 'put' ? '' : (store[key] ?? '')) + value;
    store[key] = next;
    return [
      { do: 'log', text: `<b>${op}</b> number ${n} of ${client}` },
      { do: 'persist', values: { [key]: next } },
      { do: 'reply', client, n },
    ];
  });
  for (let seed = 1; ; seed++) {
    const outcome = executePlan(generateRunPlan(2, seed), program);
    if (outcome.violation?.text.includes('twice') === true) return outcome;
  }
}
