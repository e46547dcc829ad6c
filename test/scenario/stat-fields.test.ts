import { expect, test } from 'vitest';
import { matchesResult } from '../../src/scenario/result-match.ts';
import { statRows } from '../../src/zookeeper/client/zkcli-result.ts';

const stat = {
  czxid: 2,
  mzxid: 0x1_0000_0003,
  pzxid: 4,
  ctime: 5,
  mtime: 6,
  version: 7,
  cversion: 8,
  aversion: 9,
  ephemeralOwner: '00000000000000ab',
  dataLength: 10,
  numChildren: 11,
};

test.for(statRows(stat))('a result can be expected as zkCli prints it: %s = %s', ([name, value]) => {
  const answer = { error: 'OK', result: { op: 'getData', data: null, stat } } as const;

  expect(matchesResult(`${name} = ${value}`, answer)).toBe(true);
  expect(matchesResult(`${name} = 99`, answer)).toBe(false);
});
