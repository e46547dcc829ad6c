import { expect, test } from 'vitest';
import { parseProperties } from '../../../../src/zookeeper/server/config/java-properties.ts';

const pairs = (text: string): [string, string][] => parseProperties(text).map(({ key, value }) => [key, value]);

test('a key ends at the first =, :, or space, but a value may contain them', () => {
  expect(pairs('a=1\nb: 2\nc 3\nd = e = f\n g=h:i\nempty=\nalone\n')).toEqual([
    ['a', '1'],
    ['b', '2'],
    ['c', '3'],
    ['d', 'e = f'],
    ['g', 'h:i'],
    ['empty', ''],
    ['alone', ''],
  ]);
});

test('comments and blank lines are skipped, but a # inside a value is kept', () => {
  expect(pairs('# a=1\n  ! b=2\n\n \t\nc=3 # not a comment\n')).toEqual([['c', '3 # not a comment']]);
});

test('a trailing backslash continues the line without its indent, and a doubled one is literal', () => {
  expect(pairs('a=1,\\\n   2,\\\r\n\t3\nb=x\\\\\nc=y\n')).toEqual([
    ['a', '1,2,3'],
    ['b', 'x\\'],
    ['c', 'y'],
  ]);
  expect(pairs('a=1\\')).toEqual([['a', '1']]);
});

test('escape sequences are decoded', () => {
  expect(pairs('a\\=b=\\u0041\\tz\\q\na\\ key=1')).toEqual([
    ['a=b', 'A\tzq'],
    ['a key', '1'],
  ]);
});

test('the later of two duplicate keys wins and keeps its own position', () => {
  expect(parseProperties('a=1\n  a=2\n')).toEqual([{ key: 'a', value: '2', isMalformed: false, line: 2, column: 3 }]);
});

test('a byte-order mark belongs to the first key, and blanks at the end to the value', () => {
  expect(pairs('\ufeffa=1 \nb=2')).toEqual([
    ['\ufeffa', '1 '],
    ['b', '2'],
  ]);
});

test('a \\u without four digits is malformed unless its backslash is escaped', () => {
  expect(parseProperties('a=C:\\users\nb=C:\\\\users\nc=\\u0041').map(({ isMalformed }) => isMalformed)).toEqual([
    true,
    false,
    false,
  ]);
});
