// The rules themselves, checked exhaustively within small bounds. A changed count means that the rules allow something
// else: say why in the commit.

import { expect, test } from 'vitest';
import type { Bounds } from '../../scripts/specification/model.ts';
import { search } from '../../scripts/specification/search.ts';
import { makeZxid } from '../../src/base/zxid.ts';
import { brokenGuarantees, PAPER_PROPERTIES } from '../../src/spec/guarantees.ts';
import { makeEmptyEnsemble, replaySteps } from '../../src/spec/replay.ts';
import { parseStep } from '../../src/spec/step-text.ts';
import { CORRECT_RUN } from '../../web/pages/zab/conditions.ts';

test.for<[Bounds, number]>([
  [{ servers: 3, epochs: 1, transactions: 1, rules: 'core' }, 8124],
  [{ servers: 3, epochs: 2, transactions: 1, rules: 'core', isReduced: true }, 22_840],
  [{ servers: 2, epochs: 1, transactions: 1, rules: 'all' }, 17_868],
])('the rules keep every guarantee within %j', { tags: ['release'] }, ([bounds, states]) => {
  expect(search(bounds)).toMatchObject({ states, isExhausted: true, failure: null });
});

test('the reduction reaches the same disks and commits as the full search', () => {
  const visibleStates = (isReduced: boolean): string[] => {
    const found = new Set<string>();
    search(
      { servers: 2, epochs: 2, transactions: 1, rules: 'core', isReduced },
      {
        onState: ({ servers, epochs }) => {
          const disks = servers.map(
            ({ acceptedEpoch, currentEpoch, history }) => `${acceptedEpoch} ${currentEpoch} ${history}`,
          );
          found.add(JSON.stringify([disks.sort(), epochs.map((e) => [e?.initial, e?.proposed, e?.committed])]));
        },
      },
    );
    return [...found].sort();
  };
  expect(visibleStates(true)).toEqual(visibleStates(false));
});

test("each of the paper's properties rejects deliveries that violate it, and accepts the real ones", () => {
  // Epoch 1 proposed 1.1 and 1.2. Epoch 2 starts from 1.1, and has proposed 2.1.
  const { zab } = replaySteps([...CORRECT_RUN, 's2 propose(epoch 2, 2.1)'].map(parseStep)).at(-1)!;
  const [a, b, c] = [makeZxid(1, 1), makeZxid(1, 2), makeZxid(2, 1)];
  const violating: Record<keyof typeof PAPER_PROPERTIES, number[][]> = {
    Integrity: [[a, c, c + 1]],
    'Local primary order': [[b]],
    'Global primary order': [[c, a]],
    'Total order': [[a, c], [c]],
    Agreement: [
      [a, b],
      [a, c],
    ],
    'Primary integrity': [[a, b]],
  };

  const verdicts = Object.entries(violating).map(([name, delivered]) => {
    const { holds } = PAPER_PROPERTIES[name as keyof typeof violating];
    return [name, holds(delivered, zab), holds([[a, c], [a], []], zab)];
  });

  expect(verdicts).toEqual(Object.keys(violating).map((name) => [name, false, true]));
  const empty = makeEmptyEnsemble(3);
  expect(brokenGuarantees({ before: empty, step: { rule: 'stop', server: 0 }, zab: empty })).toEqual([]);
});
