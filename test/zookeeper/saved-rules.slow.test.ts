// Runs in which `fixed` would have one of ZooKeeper's bugs if it broke one of its rules.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

const kept = (name: string): string => readFileSync(`test/kept/${name}`, 'utf8');

const play = (text: string) => runToEnd(openRun(parseScenario(text, 'run')));
const violationIn = (text: string): string | null => play(text).violation?.id ?? null;

async function linkedText(name: string): Promise<string> {
  const { link } = (await readFragment(kept(`${name}.fragment`).trim()))!;
  return 'text' in link.scenario ? link.scenario.text : '';
}

test.for(['unlogged-write', 'promoted-observer'])('the counterexample %s violates nothing', (name) => {
  expect(violationIn(kept(`${name}-0.10.0.yaml`))).toBeNull();
});

test.for([
  'unlogged-write-0.10.0',
  'promoted-observer-0.10.0',
  'moved-during-upgrade-0.10.0',
  'ended-session-0.10.0',
  'joiner-list-0.15.0',
])('the link %s violates nothing', async (name) => {
  expect(violationIn(await linkedText(name))).toBeNull();
});

test("a leader reads across a crash's hole in its log only with the bug", () => {
  const text = kept('crash-hole-0.11.0.yaml');
  expect([text, `${text}mutations: log-read-across-holes`].map(violationIn)).toEqual([null, 'I-PO']);
});

test.for(['trunc-forgets-fsync', 'purge-meets-snap'])('%s passes on `fixed`', (name) => {
  const text = readFileSync(`test/zookeeper/zab/unsaved-history/${name}.yaml`, 'utf8');
  expect(play(text)).toMatchObject({ ok: true, violation: null });
});

const BROKEN_PREMISES = 'test/zookeeper/zab/broken-premises';

/** These scripts wait for the mistake itself, which never comes. */
const AWAIT_THE_MISTAKE = [
  'activation-during-shutdown.yaml',
  'reload-fsync-fails.yaml',
  'trunc-during-activation.yaml',
];

test.for(readdirSync(BROKEN_PREMISES))('%s violates nothing on `fixed`', (file) => {
  const text = readFileSync(`${BROKEN_PREMISES}/${file}`, 'utf8');
  const check = ['I-PREM', 'I-DUR', 'I-CAUSE', 'I-SPEC', 'I-STUCK'];
  expect(runToEnd(openRun(parseScenario(text, file), { check }))).toMatchObject({
    ok: !AWAIT_THE_MISTAKE.includes(file),
    violation: null,
  });
});

test.for([
  'test/zookeeper/zab/missed-votes/observer-that-missed-the-vote.yaml',
  'test/zookeeper/zab/missed-votes/joiner-that-missed-the-vote.yaml',
  'scenarios/bugs/acked-write-never-commits.yaml',
])("%s doesn't hang on `fixed`", (file) => {
  const text = readFileSync(file, 'utf8').replace(/^mutations: .*/m, '');
  expect(violationIn(text)).toBeNull();
});

test("a release's leader that can't write its snapshot exits", async () => {
  expect(play(`${await linkedText('full-leader-0.14.0')}\nexpect: [s3 is down]`).ok).toBe(true);
});

test("a link in which 0.14.0's prompt moved a session with `connect` keeps its run", async () => {
  const { code, err } = await zablab(['run', kept('connect-moves-0.14.0.link').trim(), '--json']);
  expect([code, err]).toEqual([0, expect.stringMatching(/^zablab: Zablab 0.14.0 .* may differ\.\n$/)]);
});

test('the last of a thousand clients registers', () => {
  const text = `clients: [{ name: w, count: 1000, registers: /online/$client, start: none }]
script: [until: all serving, start: w1, start: w998, start: w1000, wait: 3s, check: /online has 3 children]`;
  expect(play(text).ok).toBe(true);
});

/** The lists of "Adding servers" in ZooKeeper's guide. */
const JOINER_LISTS = ['voters: all, observer: true', 'voters: all', 'voters: "leader, s9"'];

/** Returns the invariants that a run violates in which s9 starts with that list, and then the lines follow. */
function violatedAfterJoining(head: string, list: string, lines: string): string[] {
  const text = `${head}
clients: [{ name: ann, servers: s2, timeout: 30s }]
script: [until: all serving, until: ann is connected, add: { server: s9, ${list} }, ${lines}]`;
  const { properties } = play(text);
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
