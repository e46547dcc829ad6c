import { expect, test } from 'vitest';
import type { TreeViewModel } from '../../src/view/znodes/view-model.ts';
import { znodeCaption } from '../../web/text/znodes.ts';
import { expectTexts } from '../support/messages.ts';
import { sessionAt, treeOf } from '../web/moment.ts';
import { PARTITIONED, sessionOf, TWO_LEADERS } from './partitioned.ts';

const outline = ({ rows }: TreeViewModel): string[] =>
  rows.map((row) =>
    `${row.folded > 0 ? `${row.folded} znodes` : row.key} ${znodeCaption(row, (node) => `s${node + 1}`)}`.trim(),
  );

const partitioned = sessionOf(PARTITIONED, TWO_LEADERS);

test('the trees of all servers show differences, ephemerals, watches, and the pending writes of both leaders', async () => {
  const tree = treeOf(partitioned, -1);
  await expectTexts('view/znodes.txt', { 'all servers': outline(tree), s4: outline(treeOf(partitioned, 3)) });
  expect(tree.differences.count).toBe(2);
  expect(tree.rows.find(({ isDiffering }) => isDiffering)?.facts).toMatchObject({
    path: '/app/config',
    watchers: ['bob'],
    pending: [{ data: 'v2' }],
    versions: [
      { nodes: [0, 1, 2], state: { excerpt: [{ text: 'v3' }], status: 'current' } },
      { nodes: [3, 4], state: { excerpt: [{ text: 'v1' }], status: 'stale' } },
    ],
  });
});

test("a write that was replayed but never committed doesn't make the committed version stale", () => {
  const tree = treeOf(sessionAt('failures/leader-in-minority', 2067, '1'), -1);
  expect(tree.rows.find(({ key }) => key === '/a')?.facts.versions).toMatchObject([
    { nodes: [1, 2, 3], state: { excerpt: [{ text: '1' }], status: 'current' } },
    { nodes: [0, 4], state: { excerpt: [{ text: 'minority' }], status: 'abandoned' } },
  ]);
  expect(outline(tree)).toContain('/a “minority” never committed on s1 and s5');
});

test("one server's tree is compared with the leader's", () => {
  expect(treeOf(partitioned, 3)).toMatchObject({ comparedWith: 's3', differences: { count: 2 } });
  expect(treeOf(partitioned, 0)).toMatchObject({ comparedWith: 's3', differences: { count: 0 } });
  expect(treeOf(partitioned, 2)).toMatchObject({ comparedWith: '', differences: { count: 0 } });
});

test('a closed znode counts the differences below it, and a pinned path appears even if no server has it', () => {
  const { rows } = treeOf(partitioned, -1, { closed: ['/app'], pinned: ['/gone/child'] });
  expect(rows.map(({ key }) => key)).toEqual(['/', '/app', '/gone', '/gone/child', '/zookeeper']);
  expect(rows[1]).toMatchObject({ isOpen: false, differBelow: 2, children: 5 });
});

test('a server that is down has no tree and causes no differences', () => {
  const session = sessionAt('failures/leader-crash', 520);
  expect(treeOf(session, 2).rows).toEqual([]);
  expect(treeOf(session, -1).rows.flatMap(({ facts }) => facts.versions.flatMap(({ nodes }) => nodes))).not.toContain(
    2,
  );
});
