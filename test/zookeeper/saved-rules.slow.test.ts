// Runs that earlier versions saved on `fixed`, which then still had several of ZooKeeper's bugs.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mayHaveRunDifferently } from '../../src/base/corrections.ts';
import { resolveLinkedName } from '../../src/scenario/legacy-names.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readFragment } from '../../src/scenario/share/fragment.ts';
import { parseScenarioOrRecording } from '../../src/simulation/recording-run.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

const kept = (name: string): string => readFileSync(`test/kept/${name}`, 'utf8');
const asCurrent = (text: string): string => text.replace('traceVersion: 0.10.0', '');

function play(text: string) {
  const { scenario, options } = parseScenarioOrRecording(text, 'run');
  const { traceHash, violation } = runToEnd(openRun(scenario, options));
  return { traceHash, violated: violation?.id ?? null };
}

test.for([
  ['unlogged-write', 'I-LOG'],
  ['promoted-observer', 'I-LOSS'],
])('the counterexample %s violates %s only because of its version', ([name, property]) => {
  const text = kept(`${name}-0.10.0.yaml`);
  const { traceHash, violated } = play(text);
  expect(text).toContain(traceHash);
  expect([violated, play(asCurrent(text)).violated]).toEqual([property, null]);
});

test.for([
  ['unlogged-write', 'I-LOG'],
  ['promoted-observer', 'I-LOSS'],
  ['moved-during-upgrade', 'I-CAUSE'],
  ['ended-session', null],
])('the link %s keeps its trace and its verdict, and its script passes today', async ([name, violated]) => {
  const { link } = (await readFragment(kept(`${name}-0.10.0.fragment`).trim()))!;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(play(text)).toEqual({ traceHash: link.hash, violated });

  const today = play(asCurrent(text));
  expect(today.traceHash).not.toBe(link.hash);
  expect(today.violated).toBeNull();
});

test("a leader reads across a crash's hole in its log only with the bug, or as 0.11.0 ran it", () => {
  const text = kept('crash-hole-0.11.0.yaml');
  expect(text).toContain(play(text).traceHash);
  expect(mayHaveRunDifferently('0.11.0', text)).toBe(true);

  const today = text.replace('traceVersion: 0.11.0', '');
  const versions = [text, today, `${today}mutations: log-read-across-holes`];
  expect(versions.map((each) => play(each).violated)).toEqual(['I-PO', null, 'I-PO']);
});

test.for([
  ['hole-after-purge', 'I-LOG'],
  ['write-during-activation', 'I-LOSS'],
  ['unsaved-config', 'I-LEAD'],
  ['joiner-unsaved-config', 'I-LEAD'],
  ['skipped-config', 'I-CFG'],
  ['uninformed-voter', 'I-LOSS'],
  ['late-reconfig', 'I-LOSS'],
  ['ping-commit-overtaken', 'I-AGR'],
  ['stale-handler-forgets-ack', 'I-STUCK'],
  ['unsaved-first-config', 'I-LOSS'],
  ['first-config-twice', 'I-LIVE'],
  ['reload-fsync-fails', 'I-REC'],
  ['burst-of-loss', null],
])('the link %s from 0.12.0 keeps its trace and its verdict', async ([name, violated]) => {
  const { link } = (await readFragment(kept(`${name}-0.12.0.fragment`).trim()))!;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(play(text)).toEqual({ traceHash: link.hash, violated });
  expect(play(text.replace('traceVersion: 0.12.0', '')).traceHash).not.toBe(link.hash);
});

test.for(['trunc-forgets-fsync', 'purge-meets-snap'])('the link %s from 0.13.0 still loses its write', async (name) => {
  const { link } = (await readFragment(kept(`${name}-0.13.0.fragment`).trim()))!;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(play(text)).toEqual({ traceHash: link.hash, violated: 'I-LOSS' });
});

test.for(['trunc-forgets-fsync', 'purge-meets-snap'])(
  '%s passes on `fixed`, and runs on a release as it did in 0.13.0',
  (name) => {
    const text = readFileSync(`test/zookeeper/zab/unsaved-history/${name}.yaml`, 'utf8');
    expect(runToEnd(openRun(parseScenario(text, name), {}))).toMatchObject({ ok: true, violation: null });
    expect(play(`${text}preset: 3.9.5`)).toEqual(play(`${text}preset: 3.9.5\ntraceVersion: 0.13.0`));
  },
);

test("a link to ZOOKEEPER-3231's scenario from 0.13.0 keeps its trace, in which a sync overlaps the purge", () => {
  const text = readFileSync(`scenarios/${resolveLinkedName('bugs/zookeeper-3231', '0.13.0')}.yaml`, 'utf8');
  expect(play(text)).toEqual({ traceHash: '779fb7e752497a5c', violated: 'I-BOOT' });
});

const BROKEN_PREMISES = 'test/zookeeper/zab/broken-premises';

/** These scripts wait for the mistake itself, which never comes. */
const AWAIT_THE_MISTAKE = [
  'activation-during-shutdown.yaml',
  'reload-fsync-fails.yaml',
  'trunc-during-activation.yaml',
];

test.for(readdirSync(BROKEN_PREMISES))('%s fails only as 0.12.0 ran it', (file) => {
  const text = readFileSync(`${BROKEN_PREMISES}/${file}`, 'utf8');
  const run = (source: string, check: readonly string[]) => runToEnd(openRun(parseScenario(source, file), { check }));
  const awaitsMistake = AWAIT_THE_MISTAKE.includes(file);
  expect(mayHaveRunDifferently('0.12.0', text)).toBe(true);

  const before = run(`${text}traceVersion: 0.12.0`, []);
  expect(awaitsMistake ? before.violation !== null : !before.ok).toBe(true);
  expect(run(text, ['I-PREM', 'I-DUR', 'I-CAUSE', 'I-SPEC', 'I-STUCK'])).toMatchObject({
    ok: !awaitsMistake,
    violation: null,
  });
});

test("a recording of an ended session's write replays without an objection", () => {
  const text = kept('ended-session-0.10.0.ndjson');
  const { traceHash, violated } = play(text);
  expect(text).toContain(traceHash);
  expect(violated).toBeNull();
  expect(play(text.replace('0.10.0', '0.11.0')).traceHash).not.toBe(traceHash);
});

test.for([
  ['test/zookeeper/zab/missed-votes/observer-that-missed-the-vote.yaml', 'I-STUCK'],
  ['test/zookeeper/zab/missed-votes/joiner-that-missed-the-vote.yaml', 'I-STUCK'],
  ['scenarios/bugs/acked-write-never-commits.yaml', 'I-LIVE'],
] as const)('%s hangs on `fixed` only as 0.10.0 ran it', ([file, property]) => {
  const text = readFileSync(file, 'utf8').replace(/^mutations: .*/m, '');
  expect([play(`${text}traceVersion: 0.10.0`).violated, play(text).violated]).toEqual([property, null]);
});

test("a release's leader that can't write its snapshot exits, except in a link from 0.14.0", async () => {
  const { link } = (await readFragment(kept('full-leader-0.14.0.fragment').trim()))!;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(play(text)).toEqual({ traceHash: link.hash, violated: null });

  const isDown = (source: string): boolean =>
    runToEnd(openRun(parseScenario(`${source}\nexpect: [s3 is down]`, 'run'))).ok;
  expect([isDown(text), isDown(text.replace('traceVersion: 0.14.0', ''))]).toEqual([false, true]);
});

test("a link in which 0.14.0's prompt moved a session with `connect` keeps its run", async () => {
  const { code, err } = await zablab(['run', kept('connect-moves-0.14.0.link').trim(), '--json']);
  expect([code, err]).toEqual([0, '']);
});

test('`write` still takes the reply to a read in a link from 0.15.0', async () => {
  const link = (await readFragment(kept('write-takes-a-read-0.15.0.fragment').trim()))!.link;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(play(text).traceHash).toBe(link.hash);
  expect(play(text.replace('traceVersion: 0.15.0', '')).traceHash).not.toBe(link.hash);
});

test('the last of a thousand clients registers, except in a run from 0.14.0', () => {
  const text = `clients: [{ name: w, count: 1000, registers: /online/$client, start: none }]
script: [until: all serving, start: w1, start: w998, start: w1000, wait: 3s, check: /online has 3 children]`;
  const passes = (source: string): boolean => runToEnd(openRun(parseScenario(source, 'run'))).ok;
  expect([passes(text), passes(`${text}\ntraceVersion: 0.14.0`)]).toEqual([true, false]);
  expect(mayHaveRunDifferently('0.14.0', text)).toBe(true);
});

test("a joiner's list violates I-CFG only in a link from 0.15.0", async () => {
  const { link } = (await readFragment(kept('joiner-list-0.15.0.fragment').trim()))!;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(play(text)).toEqual({ traceHash: link.hash, violated: 'I-CFG' });
  expect(play(text.replace('traceVersion: 0.15.0', '')).violated).toBeNull();
});

/** The lists of "Adding servers" in ZooKeeper's guide. */
const JOINER_LISTS = ['voters: all, observer: true', 'voters: all', 'voters: "leader, s9"'];

/** Returns the invariants that a run violates in which s9 starts with that list, and then the lines follow. */
function violatedAfterJoining(head: string, list: string, lines: string): string[] {
  const text = `${head}
clients: [{ name: ann, servers: s2, timeout: 30s }]
script: [until: all serving, until: ann is connected, add: { server: s9, ${list} }, ${lines}]`;
  const { properties } = runToEnd(openRun(parseScenario(text, 'run')));
  return properties.filter(({ status }) => status === 'violated').map(({ id }) => id);
}

const ensembleOf = (servers: number): string =>
  `ensemble: { servers: ${servers}, reconfigEnabled: true, skipACL: true }`;
const ADD_JOINER = 'ann: reconfig -add server.9=s9:2888:3888:participant;2181';

test.for([
  ['after it has met the leader', `until: s9 serving, stop: s1, ${ADD_JOINER} -remove 1`],
  ['before it meets the leader', `isolate: s9, stop: s1, ann: reconfig -remove 1, heal: all, wait: 3s, ${ADD_JOINER}`],
  ["beside a voter's list", 'restart: { server: s1, voters: "s1, s9" }, kill: s1, ann: reconfig -remove 1'],
] as const)("a joiner's list raises no alarm %s", ([, lines]) => {
  const heads = [3, 5].flatMap((servers) => [1, 2, 3].map((seed) => `seed: ${seed}\n${ensembleOf(servers)}`));
  const violated = heads.flatMap((head) => JOINER_LISTS.flatMap((list) => violatedAfterJoining(head, list, lines)));
  expect(violated).toEqual([]);
});

test("lists that a quorum has dropped aren't the old voters", () => {
  const lines = `until: s9 serving, restart: { server: "s1, s2", voters: all }, until: all serving, until: ann is connected,
  stop: s9, stop: s1, ann: reconfig -remove 1`;
  expect(violatedAfterJoining(ensembleOf(3), 'voters: all', lines)).toEqual([]);
});

test.for(JOINER_LISTS)("a commit without the new voters' quorum is still reported beside a joiner with %s", (list) => {
  const lines = `until: s9 serving, stop: s1, pause: s9, ${ADD_JOINER}`;
  expect(violatedAfterJoining(`mutations: old-quorum-only\n${ensembleOf(3)}`, list, lines)).toContain('I-CFG');
});
