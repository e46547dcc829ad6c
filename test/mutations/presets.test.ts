// Mutations are lists of edits that can be combined. The resulting decisions of each preset are pinned, and
// contradictory mutations are rejected.

import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { findMutation, MUTATIONS } from '../../src/mutations/catalog.ts';
import { applyMutations, MutationConflict, type DecisionTable, type Mutation } from '../../src/mutations/mutation.ts';
import { presetMutations, RELEASE_PRESETS } from '../../src/mutations/presets.ts';
import { LAYERS, safetyOf } from '../generated/rules.ts';
import { UNEDITED } from './exceptions.ts';

/** Returns the entries in which two tables differ, as `layer.name: value`. Functions appear by name. */
function differences(table: DecisionTable): string[] {
  const lines: string[] = [];
  for (const layer of ['zab', 'server', 'client', 'kernel'] as const) {
    const base: Readonly<Record<string, unknown>> = { ...BUG_FREE_DECISIONS[layer] };
    for (const [name, value] of Object.entries(table[layer])) {
      if (value === base[name]) continue;
      lines.push(`${layer}.${name}: ${typeof value === 'function' ? 'another function' : JSON.stringify(value)}`);
    }
  }
  return lines.toSorted((a, b) => (a < b ? -1 : 1));
}

function taken(name: string): Mutation {
  const mutation = findMutation(name);
  if (mutation === null) throw new Error(`no mutation ${name}`);
  return mutation;
}

test("each preset's decision changes match the golden file", async () => {
  const blocks = RELEASE_PRESETS.map((preset) => {
    const mutations = presetMutations(preset) ?? [];
    const lines = differences(applyMutations(BUG_FREE_DECISIONS, mutations)).map((line) => `  ${line}`);
    return [`${preset}: ${mutations.length} mutations`, ...lines].join('\n');
  });
  await expect(`${blocks.join('\n\n')}\n`).toMatchFileSnapshot('golden/presets.txt');
});

test("each mutation's decision changes match the golden file", async () => {
  const blocks = MUTATIONS.map((mutation) =>
    [mutation.id, ...differences(applyMutations(BUG_FREE_DECISIONS, [mutation])).map((line) => `  ${line}`)].join('\n'),
  );
  await expect(`${blocks.join('\n')}\n`).toMatchFileSnapshot('golden/edits.txt');
});

test('exactly the rules in which fixed departs from master say why that is safe', () => {
  const departures = differences(applyMutations(BUG_FREE_DECISIONS, presetMutations('master') ?? [])).map(
    (line) => line.split(':')[0],
  );
  const argued = LAYERS.flatMap((layer) =>
    Object.keys(BUG_FREE_DECISIONS[layer])
      .filter((name) => safetyOf(layer, name) !== null)
      .map((name) => `${layer}.${name}`),
  );
  expect(new Set(argued)).toEqual(new Set(departures));
});

test('every mutation changes at least one decision', () => {
  const idle = MUTATIONS.filter((mutation) => differences(applyMutations(BUG_FREE_DECISIONS, [mutation])).length === 0);
  expect(idle.map(({ id }) => id)).toEqual([]);
});

test('the fixed preset changes no decisions', () => {
  expect(differences(applyMutations(BUG_FREE_DECISIONS, presetMutations('fixed') ?? []))).toEqual([]);
});

test('each ID and slug identifies one mutation', () => {
  const names = MUTATIONS.flatMap(({ id, slug }) => [...new Set([id, slug].map((name) => name.toLowerCase()))]);
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
});

test('slugs are aliases, in any case', () => {
  expect(findMutation('EPOCH-BEFORE-HISTORY')).toBe(taken('ZOOKEEPER-4643'));
  expect(findMutation('nothing-of-the-kind')).toBeNull();
});

test('a mutation can be found by any of its issue numbers, and no two share a number', () => {
  expect(findMutation('ZOOKEEPER-4541')).toBe(taken('ZOOKEEPER-4712'));
  const numbers = MUTATIONS.flatMap(({ id, issues }) => [id, ...issues.map((number) => `ZOOKEEPER-${number}`)]);
  expect(numbers.filter((number, i) => numbers.indexOf(number) !== i)).toEqual([]);
});

test('every decision point is edited by a mutation or has a listed exception', () => {
  const edited = new Set(
    MUTATIONS.flatMap(({ edits }) =>
      edits.map((edit) => ('set' in edit ? `${edit.layer}.${edit.set}` : `zab.${edit.plan}`)),
    ),
  );
  const points = Object.entries(BUG_FREE_DECISIONS).flatMap(([layer, decisions]) =>
    Object.keys(decisions).map((name) => `${layer}.${name}`),
  );
  expect(points.filter((point) => !edited.has(point)).toSorted()).toEqual(Object.keys(UNEDITED).toSorted());
});

test('the edits of one mutation can build on those of another', () => {
  const generation3 = ['ZOOKEEPER-4646', 'ZOOKEEPER-4643', 'ZOOKEEPER-4685'].map(taken);
  const plan = ['snapshot', 'write-current-epoch', 'start-processors', 'enqueue-to-sync', 'ack'];
  expect(applyMutations(BUG_FREE_DECISIONS, generation3).zab.newLeaderPlan).toEqual(plan);
  expect(applyMutations(BUG_FREE_DECISIONS, [...generation3, taken('ZOOKEEPER-4646')]).zab.newLeaderPlan).toEqual(plan);
});

test('an atomic group is split by moving a step out of it', () => {
  const [first, second] = applyMutations(BUG_FREE_DECISIONS, [taken('ZOOKEEPER-962')]).zab.learnerSyncPlan;
  expect([first, second]).toEqual([['queue-sync'], 'start-forwarding']);
});

test.each([
  ['vote-without-epoch', 'ZOOKEEPER-1419', 'both change zab.voteBeats'],
  ['ZOOKEEPER-3911', 'ZOOKEEPER-4646', 'edits step append-synced, which another bug has removed from newLeaderPlan'],
  ['ZOOKEEPER-3911', 'ZOOKEEPER-4394', 'edits step append-synced'],
])('%s conflicts with %s', (first, second, message) => {
  expect(() => applyMutations(BUG_FREE_DECISIONS, [taken(first), taken(second)])).toThrow(MutationConflict);
  expect(() => applyMutations(BUG_FREE_DECISIONS, [taken(first), taken(second)])).toThrow(message);
});

test('two mutations that contradict one another are refused', () => {
  const other: Mutation = {
    ...taken('ack-before-fsync'),
    id: 'other',
    edits: [{ plan: 'flushPlan', remove: 'fsync' }],
  };
  const moves: Mutation = { ...other, id: 'moves', edits: [{ plan: 'flushPlan', move: 'fsync', before: 'pass-on' }] };
  expect(() => applyMutations(BUG_FREE_DECISIONS, [other, moves])).toThrow(MutationConflict);
});
