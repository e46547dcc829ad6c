import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { base64OfBytes } from '../../src/base/base64.ts';
import { bytesOfArray, bytesOfUtf8 } from '../../src/base/bytes.ts';
import { replaceClicksSection } from '../../src/scenario/click.ts';
import { detailRowText } from '../../src/view/inspector/details.ts';
import { findDifferences } from '../../src/view/znodes/differences.ts';
import { overlayTrees } from '../../src/view/znodes/overlay.ts';
import { textOfPieces } from '../../src/view/znodes/value-diff.ts';
import { znodeVariants } from '../../src/view/znodes/versions.ts';
import type { TreeRequest } from '../../src/view/znodes/view-model.ts';
import { dumpTree, nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';
import { excerptText } from '../../web/text/znodes.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { describeZnode, findWriteEvent, searchZnodes, writeEditCommand } from '../../web/worker/znode.ts';
import { repeats } from '../support/sample.ts';
import { scenarioText, sessionAt, treeOf } from '../web/moment.ts';
import { largeTree } from './large-tree.ts';
import { sessionOf } from './partitioned.ts';

const STATE = '/brokers/topics/users/partitions/2/state';
const KAFKA = scenarioText('services/kafka-tree');

function openAt(text: string, seconds: number): Session {
  const session = sessionOf(text, 0);
  while (session.time < seconds * 1e6) moveTo(session, { time: seconds * 1e6 });
  return session;
}

function send(session: Session, line: object): void {
  performClick(session, JSON.stringify(line), session.time);
  moveTo(session, { time: session.time + 100_000 });
}

const onLeader = ({ cursor: { ensemble } }: Session, path: string) =>
  nodeAt(ensemble.world.parts, ensemble.servers[2]!.refs, path)!;
const keysOf = (session: Session, request: Partial<TreeRequest> = {}): string[] =>
  treeOf(session, -1, request).rows.map(({ key }) => key);
const kafka = openAt(KAFKA, 5);

test.for([false, true])(
  'the rows fill the room, with the differences first and names on every fold (wide: %s)',
  (isWide) => {
    for (let room = 8; room < 50; room++) {
      const { rows } = treeOf(kafka, -1, { room, isWide });
      const lines = rows.reduce((sum, row) => sum + (isWide && row.isOpen ? 0 : row.lines), 0);
      expect(lines).toBeLessThanOrEqual(room);
      expect(lines).toBeGreaterThan(0.8 * room);
      expect(rows.filter(({ isDiffering }) => isDiffering).map(({ key }) => key)).toEqual(['/brokers/ids/3', STATE]);
      expect(rows.filter(({ folded, hiddenNames }) => folded > 0 && hiddenNames.length === 0)).toEqual([]);
    }
  },
);

test('any selection gets a row, and neither selecting nor opening a row removes another', () => {
  for (const selected of searchZnodes(kafka, { node: -1, text: 's', selected: null }).paths) {
    expect(keysOf(kafka, { room: 3, selected })).toContain(selected);
  }

  const before = keysOf(kafka);
  const paths = before.filter((key) => !key.endsWith('//'));
  for (const path of paths) {
    expect(keysOf(kafka, { selected: path })).toEqual(before);
    expect(keysOf(kafka, { opened: [{ path, count: 25 }] })).toEqual(expect.arrayContaining(paths));
  }

  expect(keysOf(kafka, { room: 3, opened: [{ path: '/brokers/topics', count: 25 }] })).toContain(
    '/brokers/topics/tickets',
  );
});

test('a row that skips its ancestors says which one has other children', () => {
  expect(treeOf(kafka, -1, { room: 6 }).rows.flatMap(({ skipped }) => skipped ?? [])).toEqual([
    '/brokers/ids',
    '/brokers/topics',
  ]);
});

test('a write on its way counts as a difference, but moves no row', () => {
  const session = openAt(KAFKA.replace('- isolate: s1', '- wait: 1s'), 7);
  const shape = (): string =>
    treeOf(session, -1)
      .rows.map(({ key, lines }) => key + lines)
      .join();

  const shapes = new Set([shape()]);
  const counts = new Set<number>();
  performClick(
    session,
    JSON.stringify({ kafka1: `multi { set ${STATE} x; set /controller y; create ${STATE}/z }` }),
    session.time,
  );

  for (let i = 0; i < 100; i++) {
    moveTo(session, { step: 1, node: -1 });
    shapes.add(shape());
    counts.add(treeOf(session, -1).differences.count);
  }

  expect(counts).toContain(3);
  expect(shapes.size).toBe(1);
});

test.for([
  'bugs/zookeeper-4643',
  'failures/leader-in-minority',
  'basics/quotas',
  'basics/access-control',
  'basics/multi',
])('the differences in %s are those that a comparison of every znode finds', (id) => {
  const session = sessionAt(id, 0);
  const wrong: number[] = [];
  for (let event = 0; event < 2500; event += repeats(3, 17)) {
    moveTo(session, { event });
    const { eventLog } = activeBranch(session);
    const { ensemble, copies } = overlayTrees(session.cursor.ensemble, eventLog, -1);
    const paths = new Set(copies.flatMap(([{ refs }]) => dumpTree(ensemble.world.parts, refs).map(({ path }) => path)));
    const expected = [...paths].filter((path) => znodeVariants(ensemble, copies, path).length > 1);
    if (expected.sort().join() !== [...findDifferences(ensemble, eventLog.commits, copies).all].sort().join()) {
      wrong.push(event);
    }
  }
  expect(wrong).toEqual([]);
});

test('Find matches part of a path on any server, leaves out descendants, and wraps around', () => {
  const find = (text: string, selected: string | null = null) => searchZnodes(kafka, { node: -1, text, selected });
  const paths = ['/brokers/topics/payments', '/brokers/topics/payouts'];
  expect(find('PAY')).toMatchObject({ paths, position: 0, next: paths[0] });
  expect(find('topics/pay', paths[1])).toMatchObject({ position: 2, next: paths[0] });
  expect(find('ids/').paths).toEqual(['/brokers/ids/1', '/brokers/ids/2', '/brokers/ids/3']);
  for (const text of ['paym 2 state', 'state  2 paym']) {
    expect(find(text).paths).toEqual([`${paths[0]}/partitions/2/state`]);
  }

  expect(find('.*').count).toBe(0);
  expect(keysOf(kafka, { room: 6, matches: paths })).toEqual(expect.arrayContaining(paths));
  expect(treeOf(kafka, -1, { selected: '/brokers/ids/3' }).differences).toMatchObject({ position: 1, next: STATE });
});

test("the details begin with the leader's version, show the stale fields, and lead to the write", () => {
  const session = openAt(KAFKA, 5);
  const { facts, values, rows, stats } = describeZnode(session, STATE, false);
  expect(facts.versions).toMatchObject([{ nodes: [1, 2] }, { nodes: [0], state: { status: 'stale' } }]);
  expect(excerptText(facts.versions[1]!.state!)).toBe('…"leader_epoch":0,"leader":3,"isr":[1,2,3]}');
  expect(textOfPieces(values[1]!.pieces)).toBe('"leader_epoch": 0\n"leader": 3\n"isr": [1, 2, 3]');
  expect(rows.map(detailRowText)).toEqual(['persistent', 'world:anyone:cdrwa', 'kafka1 on s3']);
  expect(stats.map(({ names }) => names)).toEqual([['s2', 's3'], ['s1']]);

  expect(describeZnode(session, '/brokers/ids/3', false).facts.versions).toMatchObject([
    { state: null },
    { state: { status: 'stale' } },
  ]);

  const written = findWriteEvent(session, STATE, facts.versions[0]!.state!.mzxid)!;
  const counts = [written - 1, written].map((event) => {
    moveTo(session, { event });
    return describeZnode(session, STATE, false).values.length;
  });

  expect(counts).toEqual([1, 2]);
});

test('a match gets a row whatever is selected, and before any difference', () => {
  for (const text of ['pay', 'config', '4/state']) {
    const { paths: matches } = searchZnodes(kafka, { node: -1, text, selected: null });
    for (let room = 1; room < 12; room++) {
      const keys = keysOf(kafka, { room, matches, selected: STATE });
      expect(keys).toContain(matches[0]);
      expect(keys.includes('/brokers/ids/3') && matches.some((path) => !keys.includes(path))).toBe(false);
    }
  }
});

test.for([
  ['/brokers/ids/1', '{"version":5,"host":"kafka-1.example.com","port":9093}', '…"port":9093}'],
  ['/admin', '\0\0\0A', '00 00 00 41'],
] as const)('a proposed write to %s shows what it changes', ([path, value, data]) => {
  const session = openAt(KAFKA, 5);
  send(session, { isolate: 's2' });
  send(session, { kafka1: `set -b ${path} ${base64OfBytes(bytesOfUtf8(value))}` });
  expect(describeZnode(session, path, false).facts.pending).toMatchObject([{ data }]);
});

test('an unchanged Set keeps every byte', async () => {
  const path = "/名前 <b>'";
  const session = openAt(
    'name: Edits\nclients: [alice]\nscript:\n  - until: all serving\n  - { alice: create /a, as: mine }\n',
    3,
  );

  send(session, { alice: `create "${path}"` });
  const unit = fc.constantFrom(
    ...'"\' \n\r\t\\$#;{}-é\u00a0\ufeff'.split(''),
    '😀',
    '$mine',
    '$it',
    ', for: 5s',
    '12345678901234567890',
  );

  const values = fc.oneof(
    { weight: 4, arbitrary: fc.string({ unit, minLength: 1, maxLength: 5 }).map(bytesOfUtf8) },
    fc.uint8Array().map(bytesOfArray),
  );

  await fc.assert(
    fc.property(values, (data) => {
      send(session, { alice: `set -b "${path}" "${base64OfBytes(data)}"` });
      const { version } = onLeader(session, path);
      send(session, { alice: writeEditCommand(session, path, 'set').text!.trim() });
      expect(onLeader(session, path)).toMatchObject({ data, version: version + 1 });
    }),
    { numRuns: repeats(100, 30) },
  );

  for (const text of ['set -n /a', 'set /a ""', `set /a '{"cost":"$5",\n"id":12345678901234567890}'`]) {
    send(session, { alice: text });
    expect(writeEditCommand(session, '/a', 'set').text).toBe(text);
  }
});

test('an edit keeps its bytes when saved clicks are replayed', () => {
  const session = openAt(KAFKA, 5);
  const line = JSON.stringify({ kafka1: `set /admin '{"a":"$5",\n"b":"東京"}'` });
  const clicks = [{ line, at: session.time, after: session.cursor.ensemble.world.events }];
  const shared = openSession({
    text: replaceClicksSection(KAFKA, clicks),
    file: 'shared.yaml',
    seed: '1',
    event: clicks[0]!.after + 100,
  });

  expect(JSON.stringify({ kafka1: writeEditCommand(shared, '/admin', 'set').text })).toBe(line);
});

test('a value of 1 MB is cut until all of it is asked for, and binary data is in hex', () => {
  const session = openAt(KAFKA, 5);
  send(session, { kafka1: 'set /admin x', size: '1000000B' });
  send(session, { kafka1: 'set -b /config /wAQ' });
  expect(JSON.stringify([treeOf(session, -1), describeZnode(session, '/admin', false)]).length).toBeLessThan(30_000);
  expect(textOfPieces(describeZnode(session, '/admin', true).values[0]!.pieces)).toHaveLength(1_000_000);
  expect(writeEditCommand(session, '/admin', 'set')).toEqual({ text: 'set /admin ', remark: 'tooLong' });
  expect(() => send(session, { kafka1: 'set /admin' })).toThrow(/data/);
  expect(textOfPieces(describeZnode(session, '/admin', false).values[0]!.pieces).length).toBeLessThan(300);
  expect(describeZnode(session, '/config', false).values[0]).toMatchObject({
    isBinary: true,
    pieces: [{ text: 'ff 00 10' }],
  });
});

test('among 10,000 children, a frame finds the stale one without going through the tree', { tags: ['release'] }, () => {
  const session = openAt(largeTree(10), 6);
  expect(searchZnodes(session, { node: -1, text: 'd0/', selected: null }).count).toBe(10_000);

  const { world, servers } = session.cursor.ensemble;
  for (const chunk of servers.flatMap(({ refs }) => refs.chunks)) {
    Object.assign(world.parts.values[chunk]!, { forEach: null, keys: null });
  }

  const { rows } = treeOf(session, -1);
  expect(rows.map(({ key }) => key)).toContain('/d0/n2-77');
  expect(rows.filter(({ parent }) => parent === '/d0').reduce((sum, { folded }) => sum + (folded || 1), 0)).toBe(
    10_000,
  );
});
