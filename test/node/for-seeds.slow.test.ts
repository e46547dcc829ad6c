// Many seeds with an application's own client. Faults are drawn for its servers and for the application itself.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Violation } from '../../src/index.ts';
import type { TakenOver } from '../../src/node/take-over-types.d.ts';
import { forSeeds } from '../../src/node/take-over.ts';
import { Candidate } from '../real/clients/candidate.ts';

/** A candidate that never reconnects after its session expires. The first version of the example had this bug. */
class OneLife extends Candidate {
  #hasStarted = false;

  override start(): void {
    if (!this.#hasStarted) super.start();
    this.#hasStarted = true;
  }
}

/** The test from the manual. */
function electionTest(Kind: typeof Candidate): (sim: TakenOver) => Promise<void> {
  return async (sim) => {
    const leading = new Set<string>();
    for (const name of ['alice', 'bob']) {
      sim.program(name, () => {
        leading.delete(name);
        const onChange = (isLeader: boolean): unknown => (isLeader ? leading.add(name) : leading.delete(name));
        new Kind(sim.connectString, '/election', onChange).start();
      });
    }

    await sim.advance(30_000);
    sim.fault('calm: all');
    const inLine = (): number => Object.keys(sim.tree('s1')).filter((path) => path.startsWith('/election/')).length;
    await sim.until(() => leading.size === 1 && inLine() === 2);
  };
}

test(
  "a correct election passes, and one that does not survive session expiry fails with the manual's message",
  { tags: ['release'] },
  async () => {
    const options = { faults: ['crash', 'pause'] as const };
    await forSeeds(3, options, electionTest(Candidate));
    const violation = await forSeeds([2], options, electionTest(OneLife)).then(
      () => null,
      (error: unknown) => error as Violation,
    );

    const [, shown = 'nothing'] =
      /```\n(timed out after [\s\S]*?)```/.exec(readFileSync('docs/reference/clients.md', 'utf8')) ?? [];
    expect(violation?.message ?? 'none').toContain(shown);
  },
);

test('a program that reads a real clock gets an error naming the packet that differed', async () => {
  const { hrtime } = process;
  const test = (sim: TakenOver): Promise<void> => {
    sim.program('alice', () => new Candidate(sim.connectString, `/${hrtime.bigint()}`, () => undefined).start());
    return sim.advance(1000);
  };
  await expect(forSeeds(1, {}, test)).rejects.toThrow(/differ at call \d+\n.*"tcp-packet"/);
});
