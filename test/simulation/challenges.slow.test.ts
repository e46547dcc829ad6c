// Guesses at the course's challenges, as a reader who hasn't understood them would.

import { expect, test } from 'vitest';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { checkAnswers, guessAnswers } from '../support/guessed-answers.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const lessons = SHIPPED.filter(([file]) => file.startsWith('scenarios/lessons/'));

function openChallenge(name: string): readonly [scenario: Scenario, index: number] {
  const [file, text] = lessons.find(([each]) => each.includes(name))!;
  const scenario = parseScenario(text, file);
  return [scenario, scenario.document.beats!.length - 1];
}

test.for(lessons.map(([file]) => file))('%s gives a readable reason for each rejected guess, and clicking around rarely wins', (file) => {
  const [scenario, index] = openChallenge(file);
  const beat = scenario.document.beats![index]!;
  const hasOnlyClicks = beat.allow!.every((verb) => verb === 'kill' || verb === 'start');
  const results = checkAnswers(scenario, index, guessAnswers(beat, hasOnlyClicks ? 16 : 3, 10));
  expect(results.length).toBeGreaterThan(0);
  const reasons = results.filter(({ outcome }) => outcome === 'rejected').map(({ why }) => why);
  expect(reasons.filter((why) => /^$|: $|null|undefined|&&|BROADCAST|couldn't be tested/.test(why))).toEqual([]);
  // A guess can hit on the real solution, which may be just two clicks.
  expect(results.filter(({ outcome }) => hasOnlyClicks && outcome === 'accepted').length).toBeLessThanOrEqual(4);
});

test.for([
  ['01-', 'You only have 2 moves', [{ kill: 's1, s2' }, { start: 's2, s3' }]],
  ['05-', 'alice is cut off from s1 and s3', [{ partition: [['s1', 's3']] }, { wait: '15s' }, { alice: 'set /note "Meet at 9"' }]],
  ['06-', 'quorum of the 4 voters without s2 and s3', [{ carol: 'reconfig -remove 1' }, { kill: 's3' }]],
  ['04-', '(there is no leader;', [{ kill: 's1, s2' }]],
  ['07-', 'carol only connects to s3, which is down', [{ kill: 's3' }, { carol: 'set /kitchen x' }]],
  ['07-', 'without s2 and s3)', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { kill: 's3' }]],
  ['07-', '(s3 has "x")', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { 'power-loss': 's1' }, { start: 's1' }]],
  ['11-', 'in line twice', [{ alice: 'create -e -s /booth/a' }, { alice: 'create -e -s /booth/b' }]],
  ['11-', 'wake a herd', [{ alice: 'ls -w /booth' }, { carol: 'delete /booth/x-0000000000' }]],
  ['your-own', 'wake a herd', [{ carol: 'ls -w /dj' }, { kill: 'alice, bob' }]],
  ['three-more', 'Watch /claim itself', [{ alice: 'ls -w /' }]],
  ['three-more', "still Bob's claim", [{ alice: 'multi { set /claim alice }' }]],
  ['counting', 'in lowercase', [{ alice: 'multi { create /receipts/Gina }' }]],
  ['02-', 'expired session', [{ cut: 'alice <> all' }]],
  ['07-', 'already said', [{ carol: 'set /kitchen "Soup for two"' }]],
  ['07-', 'Only a power loss', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { kill: 's1, s3' }, { start: 's1, s2' }]],
  ['12-', 'already said', [{ alice: 'set /note "Meet Bob at 7"' }]],
  ['why-not', 'without -e', [{ alice: 'create -e /table' }]],
  ['on-two', 'missing: s1 has discarded', [{ start: 's1' }]],
  ['on-two', 'missing: s3 has discarded', [{ start: 's1, s2' }, { wait: '3s' }, { kill: 's1, s2' }, { start: 's3' }]],
  ['a-moment', '(s1 has /dave)', [{ alice: 'create /dave' }]],
  ['soup', 'has "Alice", but capital letters matter', [{ alice: 'set /party/dishes/pie/cook Alice' }]],
  ['soup', "alice's last command ended in NONODE", [{ alice: 'set /pie alice' }]],
] as const)('a reader who is stuck in %s is told: %s', ([name, reason, lines]) => {
  expect(checkAnswers(...openChallenge(name), [[...lines]])[0]!.why).toContain(reason);
});

const alice = (...commands: string[]): { alice: string }[] => commands.map((command) => ({ alice: command }));
const TWO_LEADERS = [{ clock: { server: 's3', speed: '10%' } }, { partition: [['s3', 'bob']] }];
const STALE_LEADER = [...TWO_LEADERS, { wait: '15s' }];
const [SYNC, READ, WRITE] = [{ bob: 'sync /' }, { bob: 'get /note' }, { alice: 'set /note x' }];
const SLOW_DISK = { disk: { server: 's2', slow: '100' } };
const BLACKOUT = [{ 'power-loss': 'all' }, { start: 's1, s2' }];
const HANDOVER = [{ alice: 'stat -w /booth/x-0000000000' }, { carol: 'delete /booth/x-0000000000' }];
const TAKE_NUMBER = { alice: 'create -e -s /booth/x-' };
const REJOIN = [TAKE_NUMBER, { alice: 'multi { delete /booth/x-0000000001 }' }, TAKE_NUMBER];
const WATCH_DJ = [{ carol: 'sync /' }, { carol: 'stat -w /dj/alice-0000000000' }];
const BECOME_DJ = [
  { kill: 'alice, bob' },
  { wait: '6s' },
  { carol: 'ls /dj' },
  { carol: 'multi { check /dj/carol-0000000002; set /music jazz }' },
];

const ANSWERS: Record<string, [verdict: string, lines: Record<string, unknown>[]][]> = {
  '07-': [
    ['accepted', [{ kill: 's2' }, { carol: 'multi { set /kitchen x }' }, ...BLACKOUT]],
    ["missing: Carol's write", [{ kill: 's2' }, { carol: 'setAcl /kitchen world:anyone:r' }, ...BLACKOUT]],
  ],
  '08-': [
    ['accepted', [...STALE_LEADER, ...alice('multi { set /note x }'), SYNC, { bob: 'multiread { get /nope; get /note }' }]],
    ['Bob has moved', [{ clock: { server: 's3', speed: '10%' } }, { partition: [['s3']] }]],
    ['already said', [...STALE_LEADER, ...alice('set /note "Meet Bob at 9"'), SYNC, READ]],
    ['already said', [WRITE, ...STALE_LEADER, WRITE, SYNC, READ]],
    ['accepted', [WRITE, ...STALE_LEADER, ...alice('set /note "Meet Bob at 9"'), SYNC, READ]],
    ['accepted', [...STALE_LEADER, ...alice('delete /note'), SYNC, READ]],
    ['missing: Alice changes', [WRITE, ...STALE_LEADER, SYNC, READ]],
    ['missing: After that', [...STALE_LEADER, SYNC, WRITE, READ]],
    ['missing: Then he reads', [READ, ...STALE_LEADER, WRITE, SYNC, { bob: 'get /' }]],
    ["alice's last command ended in CONNECTIONLOSS", [...TWO_LEADERS, WRITE, SYNC]],
  ],
  '09-': [['An ACL', alice('create /gift x world:anyone:c', 'delete /gift')]],
  '11-': [
    [
      'accepted',
      [
        ...alice('sync /', 'create -e -s /booth/x-', 'create /tables'),
        ...HANDOVER,
        ...alice('multi { check /booth/x-0000000001; set /table Alice }'),
      ],
    ],
    ["isn't in line", [...HANDOVER, ...alice('create -e -s /booth/x-')]],
    ['in line twice', [...REJOIN, TAKE_NUMBER]],
    ['in line twice', [...REJOIN, ...HANDOVER, TAKE_NUMBER]],
    ['accepted', [...REJOIN, ...HANDOVER, ...alice('multi { check /booth/x-0000000002; set /table Alice }')]],
    ['beside /booth', alice('create -e -s /booth')],
    ['missing: Alice takes a number', alice('create /a "-s /booth/x"')],
    [
      'Make it ephemeral',
      [
        ...alice('create -s /booth/x-', 'create -e /me'),
        ...HANDOVER,
        ...alice('multi { check /me; delete /booth/x-0000000001; set /table Alice }'),
      ],
    ],
  ],
  '12-': [
    ['accepted', [SLOW_DISK, ...alice('multi { set /note x; create /other }'), ...BLACKOUT]],
    ['without the bug', [{ disk: { server: 's2', lying: 'true' } }, WRITE, ...BLACKOUT]],
    ['page cache', [SLOW_DISK, WRITE, { kill: 's2, s3' }, { start: 's1, s2' }]],
    ['The new leader has her write', [...alice('create /a'), WRITE, ...BLACKOUT]],
    ['lost another write', [...alice('create /a'), WRITE, { wait: '1s' }, SLOW_DISK, ...alice('create /b'), ...BLACKOUT]],
  ],
  counting: [['overwrote his count', alice('multi { set /guests 8 }', 'multi { create /receipts/gina; set -v 9 /guests 9 }')]],
  'three-more': [['Create /claim itself', alice('create -e -s /claim')]],
  'your-own': [
    ['accepted', [...WATCH_DJ, { carol: 'stat -w /dj/bob-0000000001' }, ...BECOME_DJ]],
    ['Bob is just ahead', [...WATCH_DJ, ...BECOME_DJ]],
  ],
};

test.for(Object.entries(ANSWERS))('%s checks what the commands do and their order, however they are spelled', ([name, answers]) => {
  const results = checkAnswers(
    ...openChallenge(name),
    answers.map(([, lines]) => lines),
  );
  expect(results.map(({ outcome, why }) => `${outcome}: ${why}`)).toEqual(answers.map(([verdict]) => expect.stringContaining(verdict)));
});
