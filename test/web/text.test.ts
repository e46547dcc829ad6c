import { expect, test } from 'vitest';
import { sufficientSpanText, shortTimeText, timeSpanText, speedText, timeText } from '../../src/text/time.ts';
import { formatFieldsInline, formatFieldValue } from '../../src/view/inspector/field-text.ts';
import { LESSON_SPEED, SPEEDS } from '../../web/store/speeds.ts';
import { scriptLineText } from '../../web/text/branches.ts';

test('virtual time is written to the microsecond, in groups', () => {
  expect(timeText(0)).toBe('0.000000 s');
  expect(timeText(1_527_307)).toBe('1.527307 s');
  expect(timeText(61_000_001.9)).toBe('61.000001 s');
  expect(shortTimeText(1_527_307)).toBe('1.527 s');
});

test('durations and speeds use a suitable unit', () => {
  expect([20, 1500, 2000, 200_000, 10_000_000].map(timeSpanText)).toEqual([
    '20 µs',
    '1.5 ms',
    '2 ms',
    '200 ms',
    '10 s',
  ]);
  expect(speedText(2000)).toBe('2 ms/s');
});

test("speeds rise by about the same factor, and a lesson's is one of them", () => {
  for (let i = 1; i < SPEEDS.length; i++) expect(SPEEDS[i]! / SPEEDS[i - 1]!).toBeGreaterThanOrEqual(2);
  expect(SPEEDS).toContain(LESSON_SPEED);
});

test('plain data becomes short text, zxids as epoch and counter', () => {
  expect(formatFieldValue(4_294_967_299, 'zxid')).toBe('1.3');
  expect(formatFieldValue(4_294_967_299, 'count')).toBe('4294967299');
  expect(formatFieldValue(-1, 'lastZxid')).toBe('-1');
  expect(formatFieldValue(null)).toBe('–');
  expect(formatFieldValue([1, 2, 3, 4, 5, 6, 7])).toBe('1, 2, 3, 4, 5, 6, … (7)');
  expect(formatFieldValue({ items: [0, { item: { type: 'PING', zxid: 4_294_967_296 } }], head: 1 })).toBe('PING 1.0');
  expect(formatFieldValue(new Map([['a', 1]]))).toBe('1 entry');
  expect(formatFieldsInline({ type: 'x', mode: 'DIFF', zxid: 4_294_967_297 })).toBe('mode DIFF, zxid 1.1');
});

test('a click is described as a line without syntax characters, and its text stays intact', () => {
  expect(scriptLineText('{"partition":[["s1"],["s2","s3"]]}')).toBe('partition s1 s2 s3');
  expect(scriptLineText('{"disk":{"server":"s1","slow":100}}')).toBe('disk server s1 slow 100');
  expect(scriptLineText('{"alice":"reconfig -add server.4=s4:2888:3888;2181"}')).toBe(
    'alice reconfig -add server.4=s4:2888:3888;2181',
  );
});

test('a time that has to be enough is rounded up', () => {
  const texts = [0, 1001, 6_342_700, 10_003_500, 7_000_000, 120_000_001].map(sufficientSpanText);
  expect(texts).toEqual(['1 µs', '1.1 ms', '6.4 s', '10.1 s', '7 s', '121 s']);
});
