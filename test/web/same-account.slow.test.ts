// The workbench and the narration say what a scenario's clients really got.

import { expect, test } from 'vitest';
import { peek } from '../../src/base/parts.ts';
import { clientRefAt } from '../../src/ensemble/memory.ts';
import { clientTraffic } from '../../src/view/live/traffic.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { extendBranch, headEnsemble } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';

test.for([
  ['s4', ['s4']],
  ['s1', ['s9', 's4']],
] as const)("a click can't take the place of an added server that a client lists (%s)", ([listed, added]) => {
  const session = openSession({
    text: `name: t\nclients: [{ name: a, servers: ${listed} }]\nscript: [wait: 5s, add: s4]`,
    file: 't',
    event: 9,
  });
  performClick(session, 'add: s9', session.time);
  extendBranch(session, 6e6, Infinity);
  expect(
    headEnsemble(session)
      .servers.slice(3)
      .map(({ name }) => name),
  ).toEqual(added);
});

test("a client's rate covers all its workloads", () => {
  const lines = ['x', 'y'].map((name) => `workload: { clients: a, do: ls /, rate: 2/s, as: ${name} }`);
  const session = openSession({ text: `name: t\nclients: [a]\nscript: [wait: 1s, ${lines.join(', ')}]`, file: 't' });
  extendBranch(session, 2e6, Infinity);
  const { world, clients } = headEnsemble(session);
  expect(clientTraffic(peek(world.parts, clientRefAt(world, clients[0]!.node)), world.now)?.totalRate).toBe(4);
});

test('the narration says why a read-only server refuses a client', async () => {
  const keys = 'name: t\nensemble: { readOnlyModeEnabled: true }\nclients: [{ name: a, canBeReadOnly: true }]';
  const { out } = await zablab(['run', '-', '--level', 'detail'], {
    stdin: `${keys}\nscript: [wait: 3s, kill: [s2, s3], wait: 9s]`,
  });
  expect(out).toMatch(/enters read-only mode.*can't resume a global session/s);
});
