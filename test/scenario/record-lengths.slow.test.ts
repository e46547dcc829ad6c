// A rehearsal fails, or warns, where real servers refuse.

import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';

const RAISED = 'ensemble: { jute.maxbuffer: 8MB, snapCount: 10 }\nclients: [{ name: a, servers: s3 }]';
const LOWER_S1 = ['restart: { server: s1, jute.maxbuffer: 1048575 }', 'wait: 3s'];
const createBig = (size: string) => `{ a: create /big x, size: ${size} }`;
const joinBySnapshot = (size: string) => ['until: all serving', 'kill: s1', createBig(size), 'wipe: s1', ...LOWER_S1];
const stateOfS1 = ({ result }: ReturnType<typeof runText>) => result.servers[0]?.state;

test("a server can't join from a snapshot with a znode that's too long for it", () => {
  const run = runText(RAISED, [...joinBySnapshot('3MB'), 'check: not s1 serving']);
  expect(run.result.ok).toBe(true);
  expect(run.narration.join('\n')).toMatch(
    /s1 .*a znode in the leader's snapshot is too long for jute.maxbuffer \(Unreasonable length = 3\d{6}\)/,
  );
});

test.each([
  ['3.5.6', false],
  ['3.5.7', true],
  ['3.8.0', true],
])('in %s, the margin lets a znode of 1.5 MB through: %s', (preset, serves) => {
  const { result } = runText(RAISED, [...joinBySnapshot('1500KB'), `check: ${serves ? '' : 'not '}s1 serving`], {
    preset,
  });
  expect(result.expectations.map(({ ok }) => ok)).not.toContain(false);
});

test("a server can't start from its own snapshots with such a znode, and that isn't a violation", () => {
  const writes = ['a: create /k', 'workload: { clients: a, do: set /k x, rate: 20/s, for: 3s }', 'wait: 4s'];
  // Otherwise it would fall back on the first snapshot, and fail on the log instead.
  const purging = RAISED.replace('snapCount: 10', 'snapCount: 10, autopurge.purgeInterval: 1s');
  const run = runText(purging, ['until: all serving', createBig('3MB'), ...writes, ...LOWER_S1]);
  expect(run.result.ok).toBe(true);
  expect(stateOfS1(run)).toBe('down');
  expect(run.notes.find((note) => note.type === 'refused-to-start')).toMatchObject({ why: 'oversized-snapshot' });
});

const watchMany = (count: number) => [
  'until: all serving',
  `{ repeat: ${count}, do: [{ alice: stat -w /a-rather-long-name-for-a-znode-$it, expect: NONODE }] }`,
  '{ disconnect: alice, async: true }',
  'wait: 20s',
];
const withLimit = (limit: string) => `ensemble: { jute.maxbuffer: ${limit} }\nclients: [alice]`;

test.each([
  [100, false],
  [200, true],
])('restoring %i watches exceeds a limit of 4 KB: %s', (count, exceeds) => {
  const { result, narration } = runText(withLimit('4KB'), watchMany(count));
  expect(result).toMatchObject({ violation: null, warnings: [] });
  expect(narration.some((line) => /a SetWatches request of \d+ bytes exceeds jute.maxbuffer/.test(line))).toBe(exceeds);
});

test('at the limit that hunts draw, restoring too many watches gets a warning instead', () => {
  const { result } = runText(withLimit('1024'), [...watchMany(50), '{ alice: ls /, expect: ok }']);
  expect(result.ok).toBe(true);
  expect(result.warnings.map(({ text }) => text)).toEqual([
    expect.stringContaining('whose watches take more than jute.maxbuffer (1024)'),
  ]);
});

const RAISE_AND_READ = [
  'until: all serving',
  '{ repeat: all, do: [restart: { server: $it, jute.maxbuffer: 8MB }, until: all serving] }',
  'wait: 3s',
  createBig('2MB'),
  '{ a: get /big, expect: ok }',
];

test("a reply that's too long names the client's own limit, with both figures", () => {
  const { result, narration } = runText('clients: [a]', RAISE_AND_READ);
  expect(result.ok).toBe(false);
  expect(narration.join('\n')).toMatch(
    /a reply of 2,\d{3},\d{3} bytes exceeded the client's own jute.maxbuffer \(1,048,575\)/,
  );
});

test('a client with a higher limit of its own reads that reply', () => {
  expect(runText('clients: [{ name: a, jute.maxbuffer: 8MB }]', RAISE_AND_READ).result.ok).toBe(true);
});

const RECONFIGURABLE =
  'ensemble: { servers: 4, reconfigEnabled: true, skipACL: true }\nclients: [{ name: admin, servers: s4 }]';

test.each([
  ['s1', ['a real s1 exits with "My id 1 not in the peer list"']],
  ['s2', []],
])("restarting %s after s1's removal warns only if its own file omits it", (server, warnings) => {
  const script = ['until: all serving', 'admin: reconfig -remove 1', 'wait: 2s', `restart: ${server}`, 'wait: 5s'];
  const texts = runText(RECONFIGURABLE, script).result.warnings.map(({ text }) => text);
  expect(texts).toEqual(warnings.map((text) => expect.stringContaining(text)));
});
