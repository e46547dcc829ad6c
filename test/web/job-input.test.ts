// runKey: the key by which a worker recognizes a run. It stays the same as long as no input of the run changes.

import { expect, test } from 'vitest';
import { runKey } from '../../web/run/job-input.ts';

const RUN = {
  name: '',
  about: '',
  isDemonstration: false,
  isAboutRepair: false,
  hasPrograms: false,
  switches: [],
  hasGuide: false,
  ask: null,
  answer: null,
  ownSeed: '1',
  preset: 'fixed',
  mutations: [],
  bugs: [],
  release: '',
  breaks: [],
  nodes: [],
  recorded: null,
};
const stateOf = (seed: string, ...clicks: readonly number[]): Parameters<typeof runKey>[0] => ({
  scenario: { id: null, text: 'name: x\n', overrides: {}, isOwn: false },
  run: { ...RUN, seed, beats: [], points: [], tries: [], next: [], mark: null, change: null },
  clicks: clicks.map((after) => ({ after, at: after, line: '{"kill":"s1"}' })),
});

test("a run's key at an event depends on the seed and on earlier actions only", () => {
  const requested = runKey(stateOf('1', 20), 100);
  expect(runKey(stateOf('1', 20, 100, 120), 100)).toBe(requested);
  expect(runKey(stateOf('2', 20), 100)).not.toBe(requested);
  expect(runKey(stateOf('1', 30), 100)).not.toBe(requested);
  expect(runKey(stateOf('1', 20, 100))).not.toBe(runKey(stateOf('1', 20)));
});
