import { expect, test } from 'vitest';
import { makeZxid } from '../../src/base/zxid.ts';
import { rangeSplitPoints, splitRanges } from '../../src/view/logs/collapse.ts';
import type { LogViewModel, LogsRequest } from '../../src/view/logs/view-model.ts';
import { buildLogGridRows } from '../../web/panes/logs/rows.ts';
import { cellText, zxidRangeText, describeLogStatus } from '../../web/text/logs.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { expectTexts } from '../support/messages.ts';
import { NOTHING, sessionAt, stepUntil } from '../web/moment.ts';
import { PARTITIONED, sessionOf, TWO_LEADERS } from './partitioned.ts';

function logsOf(session: Session, request: Partial<LogsRequest> = {}): LogViewModel {
  return frameAt(session, { ...NOTHING, logs: { width: 3400, limit: 60, cuts: [], pinned: [], ...request } }).logs!;
}

function zxidsWhere(
  { columns, rows }: LogViewModel,
  row: number,
  isIt: (cell: LogViewModel['rows'][0]['cells'][0]) => boolean,
): string[] {
  return columns.filter((_, i) => isIt(rows[row]!.cells[i]!)).map(zxidRangeText);
}

test('a record is logged, fsynced, committed, and applied', async () => {
  const session = sessionAt('basics/first-steps', 0);
  const seen = new Set<string>();
  stepUntil(session, () => {
    const cell = logsOf(session).rows[2]!.cells[0];
    if (cell !== undefined) seen.add(cellText(cell));
    return cell?.applied === true && cell.storage === 'fsynced';
  });
  await expectTexts('view/log-cells.txt', { 'a transaction on its way to s3': [...seen] });
});

test("the minority's uncommitted records are marked as diverged, and as obsolete once a snapshot replaces them", async () => {
  const session = sessionOf(PARTITIONED, TWO_LEADERS);
  const logs = logsOf(session, { width: 220 });
  expect(logs.columns.map(zxidRangeText)).toEqual([
    '1.1–1.3',
    '1.4',
    '1.5',
    '1.6',
    '1.7',
    '1.8',
    '1.9',
    '2.1',
    '2.2',
    '2.3',
  ]);

  expect(logs.epochs).toEqual([
    { epoch: 1, lastEpoch: 1, start: 0, leader: 's5', columns: 7 },
    { epoch: 2, lastEpoch: 2, start: 7, leader: 's3', columns: 3 },
  ]);

  const diverged = (viewModel: LogViewModel): string[] =>
    viewModel.rows.map((_, i) => zxidsWhere(viewModel, i, (cell) => cell.isDiverged).join());
  expect(diverged(logs)).toEqual(['', '', '', '1.8,1.9', '1.8,1.9']);
  expect(logs.rows.map(({ remark }) => remark?.kind)).toEqual([
    'unsynced',
    'ack-in-flight',
    'acks',
    'diverged',
    'diverged',
  ]);

  await expectTexts('view/log-remarks.txt', {
    'two leaders': logs.rows.map(({ remark }) => describeLogStatus(remark!, 3).join(' ').trim()),
  });

  moveTo(session, { end: true });
  const healed = logsOf(session);
  expect(diverged(healed).join('')).toBe('');
  expect(zxidsWhere(healed, 4, ({ storage }) => storage === 'obsolete')).toEqual(['1.8', '1.9']);
});

test('truncated records stay visible on both servers that had them (SYNC-03)', () => {
  const session = sessionAt('sync/sync-03-one-too-many', 0);
  moveTo(session, { end: true });
  expect(
    logsOf(session).rows.flatMap(({ cells }) => cells.filter(({ storage }) => storage === 'truncated')),
  ).toHaveLength(2);
});

test('a committed write that the new leader lacks is a divergence on the disk that still has it', () => {
  const session = sessionAt('bugs/zookeeper-4643', 872);
  expect(logsOf(session).rows[1]!.remark).toMatchObject({
    kind: 'diverged',
    how: 'lost',
    from: makeZxid(1, 3),
    newest: 's1',
  });
});

test.for(['failures/leader-crash', 'sync/sync-07-log-too-long'])('%s never shows a divergence', (scenario) => {
  const session = sessionAt(scenario, 0);
  moveTo(session, { end: true });
  const { keyEvents } = session.branches[0]!.eventLog;
  const wrong = keyEvents.filter(({ event }) => {
    moveTo(session, { event });
    return logsOf(session).rows.some(({ remark }) => remark?.kind === 'diverged');
  });

  expect(wrong).toEqual([]);
});

test('a power loss marks the records that were only in the page cache as lost, until they are logged again', () => {
  const session = sessionAt('basics/first-steps', 0);
  stepUntil(session, () => logsOf(session).rows[0]!.cells[0]?.storage === 'logged');
  performClick(session, '{"power-loss":"s1"}', 0);
  expect(logsOf(session).rows[0]).toMatchObject({ role: 'down', cells: [{ storage: 'lost', applied: false }] });
  performClick(session, '{"start":"s1"}', 0);
  moveTo(session, { time: 8_000_000 });
  expect(zxidsWhere(logsOf(session), 0, ({ storage }) => storage === 'lost')).toEqual([]);
});

test('records that arrived in a snapshot count as present', () => {
  const session = sessionAt('sync/sync-07-log-too-long', 0);
  moveTo(session, { end: true });
  const { rows } = logsOf(session);
  expect(rows.flatMap(({ cells }) => cells).map(({ storage }) => storage)).toContain('snapshot');
  expect(rows.map(({ remark }) => remark?.kind)).not.toContain('behind');
});

test('folded ranges still break where servers disagree, and a pinned zxid keeps its own column', () => {
  const session = sessionOf(PARTITIONED, TWO_LEADERS);
  expect(logsOf(session, { width: 68 }).columns.map(zxidRangeText)).toEqual(['1.1–1.7', '1.8–1.9', '2.1–2.2', '2.3']);
  const pinned = logsOf(session, { width: 68, limit: 6, pinned: [makeZxid(1, 4), makeZxid(3, 1)] });
  expect(pinned.columns.map(zxidRangeText)).toEqual(['1.4', '1.5–1.7', '1.8–1.9', '2.1–2.2', '2.3', '3.1']);
  expect(pinned.earlier).toBe(1);
});

test.for([
  [7, 7, '1.1'],
  [122, 13, '1.1–1.10'],
  [10_000, 10, '1.1–1.1000'],
] as const)('a range of %i records unfolds into %i columns', ([records, columns, first]) => {
  const range = { from: makeZxid(1, 1), to: makeZxid(1, records) };
  const unfolded = splitRanges([range], rangeSplitPoints(range));
  expect([unfolded.length, zxidRangeText(unfolded[0]!), unfolded.at(-1)!.to]).toEqual([columns, first, range.to]);
});

test('above six servers, identical rows merge unless their server is selected', () => {
  const session = sessionOf(
    'name: Nine\nensemble: { servers: 9 }\nclients: [alice]\nscript:\n  - alice: create /a\n  - kill: s2\n',
    0,
  );

  moveTo(session, { time: 2_000_000 });
  const sizes = (selected: number): number[] =>
    buildLogGridRows(logsOf(session), [], [], (node) => node === selected).map(({ names }) => names.length);
  expect(sizes(-1)).toEqual([7, 1, 1]);
  expect(sizes(3)).toEqual([6, 1, 1, 1]);
});

test('the line at which the logs stop agreeing never follows a column in which they differ', () => {
  const session = sessionAt('bugs/truncation-across-epochs', 0);
  moveTo(session, { end: true });
  moveTo(session, { event: frameAt(session, NOTHING).invariants.first!.event });
  const { columns, repair } = logsOf(session, { width: 290 });
  expect(columns[repair!.agreed - 1]!.to).toBe(makeZxid(1, 3));
});
