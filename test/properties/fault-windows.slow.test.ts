// A server's fault must not count as a fault of the network, whatever is in flight when it strikes.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runText } from '../support/run-text.ts';

const HEAD = `
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients: [{ name: dora, servers: s5 }]`;

/** Returns every time at which something happens while Dora's session opens, in microseconds. */
function momentsOfOpening(): number[] {
  const times = new Set<number>();
  const { notes } = runText(HEAD, ['until: dora is connected'], {}, ({ world }) => times.add(world.now));
  const proposedAt = notes.find(({ type }) => type === 'broadcast')!.atUs;
  return [...times].filter((at) => at >= proposedAt && at <= proposedAt + 5000);
}

function networkFaultsEndAt(lines: readonly string[]): number {
  const run = openRun(parseScenario(`name: test${HEAD}\nscript: [${lines.join(', ')}]`, 'test.yaml'));
  runToEnd(run);
  return run.monitor.checker.state.ghost.faults.network;
}

test.for(['remove', 'power-loss', 'kill'])("%s at any moment of a session's opening spares the network", (verb) => {
  const moments = momentsOfOpening();
  const blamed = moments.filter((at) => networkFaultsEndAt([`{ ${verb}: [s2, s3], at: ${at}us }`]) !== -Infinity);
  expect(moments.length).toBeGreaterThan(10);
  expect(blamed).toEqual([]);
});

test("a cut ends with its repair, although a removed server's packets never arrive", () => {
  const lines = ['until: dora is connected', 'cut: s5 > s2', 'remove: s2', 'wait: 3s'];
  expect(networkFaultsEndAt(lines)).toBe(Infinity);
  expect(networkFaultsEndAt([...lines, 'calm: all'])).toBeLessThan(Infinity);
});
