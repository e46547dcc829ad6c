// The search in the list of events, as the page's worker answers it.

import { expect, test } from 'vitest';
import { listZxidsInHex } from '../../src/text/zxid.ts';
import { searchEvents } from '../../web/worker/search-events.ts';
import { sessionAt } from './moment.ts';

const session = sessionAt('bugs/zookeeper-2845', 1000);
const search = (text: string, within: [number, number] | null = null) =>
  searchEvents(session, { text, within }, Infinity);
const textsOf = (text: string): string[] => search(text).rows.map((row) => `${row.subject} ${row.text}`);

test("searching for a zxid finds that write's history, from its proposal to the server that discards it", () => {
  const life = textsOf('1.3');
  expect(life.some((text) => text.includes('proposes 1.3'))).toBe(true);
  expect(life.some((text) => text.includes('appends 1.3 to its log'))).toBe(true);
  expect(life.some((text) => text.includes('loads its database'))).toBe(true);
  expect(life.every((text) => /(^|[^\d.])1\.3(?!\d)/.test(text))).toBe(true);
});

test("a search accepts a zxid in the server log's format", () => {
  expect(search('0x100000003')).toEqual(search('1.3'));
  expect(listZxidsInHex('s3 proposes 1.3 at 0.781 s in 3.8.4')).toBe('1.3 = 0x100000003');
});

test("a search within a range finds only that range's events", () => {
  const { rows, total } = search('', [490, 519]);
  expect(total).toBe(rows.length);
  expect(rows[0]!.event).toBe(491);
  expect(rows.at(-1)!.event).toBe(519);
});

test("a packet's type finds the events that send it, and no other word does", () => {
  const sends = (text: string): string[] => textsOf(text).filter((row) => / sends PROPOSAL 1\.2\b/.test(row));
  expect(sends('PROPOSAL')).toHaveLength(2);
  expect(sends('proposal 1.2')).toHaveLength(2);
  expect(sends('1.2')).toEqual([]);
});

test('every search word must match the start of a word', () => {
  const found = textsOf('S3 trunc');
  expect(found.length).toBeGreaterThan(0);
  expect(found.every((text) => /\bs3\b/.test(text) && /\btrunc/i.test(text))).toBe(true);
  expect(textsOf('runcat')).toEqual([]);
});

test('a long search continues with each reply, from the first event to the last', () => {
  // Without time for more, an answer searches 500 events.
  const other = sessionAt('bugs/zookeeper-2845', 1000);
  const ask = (text: string) => searchEvents(other, { text, within: null }, 0);
  const first = ask('s3');
  expect(first).toMatchObject({ searched: 500, of: 1000 });
  const last = ask('s3');
  expect(last.searched).toBe(1000);
  expect(last.total).toBeGreaterThan(first.total);

  // The next search uses what the first one has read.
  expect(ask('starts')).toEqual(search('starts'));
  expect(ask('starts').rows[0]!.event).toBeLessThan(10);
});
