// A server that resumes after a pause expires overdue sessions before it reads from its sockets.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

/** The client connects only to the old leader, so its ConnectRequest is the first packet that the leader finds. */
const text = `name: A leader sleeps
timing: simple
ensemble: { servers: 3, tickTime: 200ms }
clients: [{ name: alice, servers: s3, timeout: 4s }]
script:
  - until: all serving
  - until: alice is connected
  - pause: s3
  - until: leader is not s3
    within: 20s
  - wait: 8s
  - resume: s3
  - until: alice is closed
    within: 1500ms
`;

test('a client that reconnects to a leader after its pause learns that its session expired', () => {
  for (let seed = 1; seed <= 10; seed++) {
    const { expectations } = runToEnd(openRun(parseScenario(text, 'x.yaml'), { seed: String(seed) }));
    expect([seed, ...expectations.filter(({ ok }) => !ok).map(({ text: requested }) => requested)]).toEqual([seed]);
  }
});
