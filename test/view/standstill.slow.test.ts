import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { describeStandstill } from '../../src/view/facts/standstill-text.ts';
import { findStandstill, makeElectionHistory, recordElectionNote } from '../../src/view/facts/standstill.ts';

const SITES = `ensemble: { servers: 5 }
sites: { east: [s1, s2], mid: [s3], west: [s4, s5] }
network: { between: { east - west: 30ms, east - mid: 15ms, west - mid: 20ms } }`;

function explain(keys: string, ...lines: string[]): string | null {
  const script = ['until: all serving', 'alice: create /k', 'until: /k exists on all', ...lines, 'wait: 100s']
    .map((line) => `  - ${line}`)
    .join('\n');
  const run = openRun(parseScenario(`clients: [alice]\n${keys}\nscript:\n${script}`, 'own.yaml'), {
    traced: true,
  });

  const history = makeElectionHistory();
  runToEnd(run, ({ world: { record } }) => {
    for (const note of notesOf(record)) recordElectionNote(history, record.node, note);
  });

  const cause = findStandstill(run.ensemble, history);
  return cause && describeStandstill(cause);
}

const stall = (server: string): string => `stall: { server: ${server}, thread: SyncThread }`;

test("a winner that can't hear its voters is named with them, and with whoever passes its vote on", () => {
  expect(explain(SITES, 'cut: east <> west', 'power-loss: s5')).toBe(
    "s3 passes on the vote for s4, and s1, s2, and s3 choose s4. But s4 can't hear s1 or s2, so it has too few votes to take office.",
  );
});

test('a leader whose log is stalled stays in office, and commits nothing', () => {
  expect(explain('', 'check: leader is s3', 'cut: s1 <> s3', stall('s3'))).toBe(
    "s2 answers s3's pings, so s3 stays in office. But s3 can't log, so a write gets only 1 ack, which is no quorum.",
  );
});

test('a server without followers needs no acks, and one whose followers are stalled too gets none', () => {
  expect(explain('ensemble: { servers: 1 }', stall('s1'))).toBe("s1 can't log writes.");
  expect(explain('', stall('all'))).toMatch(/ s3 can't log, so a write gets no acks\.$/);
});

test.for([
  ['a stall that leaves a quorum of disks', '', [stall('s3')]],
  ['a stall that has ended', '', ['cut: s1 <> s3', 'stall: { server: s3, thread: SyncThread, for: 1s }']],
  ['too few running servers', '', ['kill: s2, s3']],
  ['a cut that leaves the next winner its voters', SITES, ['cut: east <> mid', 'power-loss: s5']],
  ['a repair', SITES, ['cut: east <> west', 'power-loss: s5', 'wait: 60s', 'start: s5']],
] as const)('%s is no standstill', ([, keys, lines]) => {
  expect(explain(keys, ...lines)).toBeNull();
});
