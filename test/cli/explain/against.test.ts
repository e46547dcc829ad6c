import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findDifferingField } from '../../../src/base/differing-field.ts';
import { findExecutedEdits } from '../../../src/cli/explain/against/changed-code.ts';
import { formatBuildComparison } from '../../../src/cli/explain/against/output.ts';
import { withWatchpoint } from '../../../src/cli/explain/against/watchpoint.ts';
import { newFolder } from '../../support/folder.ts';

test('differingField names the first nested field that differs, and ignores the order of keys', () => {
  expect(findDifferingField({ a: 1, b: { c: NaN } }, { b: { c: NaN }, a: 1 })).toBeNull();
  expect(findDifferingField({ a: [{ b: 1 }, { b: 2 }] }, { a: [{ b: 1 }, { b: 3 }] })).toMatchObject({
    path: 'a[1].b',
    here: '2',
    there: '3',
  });
  expect(findDifferingField({}, { a: null })).toMatchObject({ path: 'a', here: null, there: 'null' });
  expect(findDifferingField({ nodes: new Map([['/a', 1]]) }, { nodes: new Map() })).toMatchObject({
    path: 'nodes["/a"]',
    there: null,
  });
});

test.for([
  ['a zxid', { zxid: 2 ** 32 + 3 }, { zxid: 2 ** 32 + 4 }],
  ['an infinite deadline', { deadline: Infinity }, { deadline: null }],
  ['long data that differs at its end', { data: `${'x'.repeat(500)}a` }, { data: `${'x'.repeat(500)}b` }],
] as const)('the two builds never get identical lines: %s', ([, mine, theirs]) => {
  const [happens, field] = [
    's3.Sender: send COMMIT',
    { ...findDifferingField(mine, theirs)!, writtenHere: [], writtenThere: [] },
  ];

  const outcome = {
    comparesState: true,
    state: null,
    changedCode: [],
    client: null,
    violatedHere: [],
    violatedThere: [],
    crashedHere: false,
    crashedThere: false,
  };

  const text = formatBuildComparison({
    folder: 'old',
    event: 7,
    atUs: 1000,
    here: happens,
    there: happens,
    field,
    ...outcome,
  });

  const sides = [...text.matchAll(/^ {2}(?:this|other) build +(.*)$/gm)].map(([, said]) => said);
  expect(sides).toHaveLength(2);
  expect(sides[0]).not.toBe(sides[1]);
  expect(text).toContain(`both builds  ${happens}`);
});

test('a watchpoint reports the writes to its field, through Maps, arrays, and replaced parents', () => {
  const seen: string[] = [];
  let doing = '';
  const root = withWatchpoint({ peers: new Map([[1, { acks: [1] }]]), other: 0 }, ['peers', 1, 'acks', 1], () =>
    seen.push(doing),
  );
  const writes = {
    elsewhere: () => (root.other = 1),
    push: () => root.peers.get(1)?.acks.push(2),
    same: () => root.peers.set(1, { acks: [7, 2] }),
    assigned: () => (root.peers.get(1)!.acks[1] = 2),
    iterated: () => [...root.peers.values()].map(({ acks }) => acks.pop()),
    replaced: () => (root.peers = new Map([[1, { acks: [1, 3] }]])),
  };

  for (const [name, write] of Object.entries(writes)) {
    doing = name;
    write();
  }

  expect(seen).toEqual(['push', 'assigned', 'iterated', 'replaced']);
});

test('changedCode lists only the edits in functions that ran, and ignores comments', () => {
  const version = (...lines: string[]): Parameters<typeof findExecutedEdits>[0] => {
    const folder = newFolder();
    writeFileSync(join(folder, 'a.ts'), lines.join('\n'));
    return { folder, functions: [{ file: 'a.ts', first: 1, last: 4 }] };
  };
  const [here, there] = [
    version('f {', '// new', 'one()', '}', 'g { a }'),
    version('f {', 'one()', 'two()', '}', 'g { b }'),
  ];
  expect(findExecutedEdits(here, there)).toEqual([{ file: 'a.ts', here: [], there: [{ line: 3, text: 'two()' }] }]);
});
