// No way of running claims more than it checked. Each rule has one table.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runExperiment } from '../../src/library/run-experiment.ts';
import { zablab, type Ran } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode } from '../support/node-process.ts';

const WRITE = 'clients: [a]\nscript: [until: all serving, a: create /x 1';
const FILES = {
  'idle.yaml': 'start: none',
  'map.yaml': 'outages: [power]',
  'write.yaml': `${WRITE}]`,
  'idle-script.yaml': 'start: none\nscript: [wait: 1s]',
  'stopped.yaml': 'start: none\nscript: [check: all are down]',
  'checked.yaml': `${WRITE}, check: /x exists on leader]`,
  'five.yaml': `ensemble: { servers: 5 }\n${WRITE}]`,
  'four.yaml': `ensemble: { servers: 4 }\n${WRITE}]`,
  'no-quorum.yaml': `${WRITE}, kill: followers, a: set /x 2, a: set /x 3]`,
  'expected.yaml': `${WRITE}, { a: create /x 2, expect: NODEEXISTS }]`,
  'refused.yaml': `${WRITE}, workload: { clients: a, do: create /x, rate: 2/s, for: 2s }]`,
  'timeout.yaml': 'script: [until: all serving, { until: no leader, within: 1s }]',
  'late.yaml': `${WRITE}, isolate: s1, wait: 30s, heal]\nuntil: 30.9s`,
  'paused.yaml': 'always: [leader elected]\nscript: [until: all serving, pause: all, wait: 5min]',
  'loss.yaml': `vary: { loss: [0%, 5%] }\nnetwork: { loss: $loss }\n${WRITE}, workload: { clients: a, do: set /x y, rate: 5/s }, wait: 5s]`,
  'same-tree.yaml': `mode: coarse\n${WRITE}]\nexpect: [same tree on all]`,
  'different-trees.yaml': `mode: coarse\n${WRITE}]\nexpect: [different trees on all]`,
  'down.yaml': `problem: { kind: winners, down: s3 }
ensemble: { servers: [{ name: s1, log: [1.1] }, { name: s2, log: [1.1, 1.2] }, { name: s3, log: [1.1, 1.2, 1.3] }] }
expect: [leader is s2, s3 is down]`,
  'missing.yaml':
    'clients: [a]\nscript: [until: all serving, workload: { clients: a, do: set /x y, rate: 2/s }, wait: 3s]',
  'ephemeral.yaml': `mutations: ephemerals-not-deleted
clients: [a]
script: [until: all serving, a: create -e /x, expire: a, wait: 3s, check: not /x exists on leader]`,
  'one-down.yaml': `ensemble: { servers: 5 }
clients: [{ name: a, servers: s5 }]
script: [until: all serving, a: create /x 1, kill: s1, a: set /x 2]`,
  'busy.yaml': `ensemble: { servers: 5 }
clients: [{ name: a, servers: s5 }]
script: [until: all serving, a: create /x 1, kill: s1, workload: { clients: a, do: set /x y, rate: 2/s }, wait: 8s]`,
  'false.yaml': `${WRITE}]\nexpect: [no leader]`,
  'deposed.yaml': `ensemble: { servers: 5 }
always: [leader elected]
script: [until: all serving, { cut: "s5 > s1, s5 > s2, s5 > s3, s5 > s4" }]`,
  'led.yaml': 'always: [leader elected]\nscript: [until: all serving, kill: follower]',
  'lesson.yaml': `script: [until: all serving]
beats: [{ say: We kill two servers., do: [kill: followers, until: all serving] }]`,
  'all-acks.mjs': 'export const commits = (isQuorum, acks) => acks.length >= 5;',
  'stay.mjs': 'export const stepsDownWithoutQuorum = false;',
  'two-acks.mjs': 'export const commits = (isQuorum, acks) => acks.length >= 2;',
};

type Row = readonly [command: string, code: number, firstLine: RegExp];

async function check([command, code, firstLine]: Row): Promise<void> {
  const folder = newFolder();
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);

  const words = command.split(' ').map((word) => (word in FILES ? join(folder, word) : word));
  const ran = words.includes('--seeds') ? runBuilt(words) : await zablab(words);
  expect({ code: ran.code, out: ran.out }, ran.err).toEqual({ code, out: expect.stringMatching(firstLine) });
}

/** An experiment's threads need the built command. */
function runBuilt(words: readonly string[]): Ran {
  const { status, stdout, stderr } = runNode(['src/cli/zablab.mjs', ...words, '--jobs', '1']);
  return { code: status ?? -1, out: stdout, err: stderr };
}

const AGAINST = '--bug two-acks.mjs --against original';
const ALL_ACKS = '--bug all-acks.mjs --against original';
const HUNT = '--jobs 1 --no-shrink';

describe('a result that rests on nothing is no pass', () => {
  test.for<Row>([
    ['run idle.yaml', 2, /^INCONCLUSIVE/],
    ['run idle.yaml --json', 2, /"ok": ?false/],
    ['run idle.yaml write.yaml', 2, /^1 passed, 0 failed, 1 invalid/],
    ['run idle.yaml --seeds 1..2', 2, /^.*\nInconclusive/],
    [`run map.yaml ${AGAINST}`, 2, /^Inconclusive/],
    [`run map.yaml ${AGAINST} --json`, 2, /"ok": ?false/],
    [`run map.yaml write.yaml ${AGAINST}`, 0, /can't tell them apart/],
    [`hunt write.yaml --runs 1 --invariant I-MUTEX --from-script ${HUNT}`, 2, /Inconclusive/],
    ['hunt idle-script.yaml --sweep', 2, /^$/],
    ['hunt stopped.yaml --sweep --seed 1 --budget 1ms', 2, /^Inconclusive/],
    ['hunt write.yaml --sweep --budget 1ms', 0, /stopped early/],
    ['explore write.yaml --depth 0', 2, /^Inconclusive/],
    ['explore write.yaml --states 5', 0, /^Search incomplete/],
  ])('%s', check);

  test('runExperiment', async () => {
    expect(await runExperiment(FILES['idle.yaml'])).toMatchObject({
      ok: false,
      answer: expect.stringMatching(/^Inconclusive/),
    });
  });
});

describe('an option switches no check off', () => {
  test.for<Row>([
    [`run five.yaml ${AGAINST} --invariant I-SPEC`, 1, /^Your change breaks[^]*I-DUR/],
    [`run five.yaml ${AGAINST} --invariant none`, 1, /^Your change breaks[^]*I-DUR/],
    ['run lesson.yaml write.yaml --seeds 1..2', 2, /an experiment can't use "beats"/],
    [`run four.yaml ${AGAINST} --invariant I-SPEC`, 0, /^Nothing now fails/],
    [`hunt four.yaml ${AGAINST} --runs 3 --invariant I-SPEC ${HUNT}`, 1, /^Your change departs/],
  ])('%s', check);

  test.for<Row>([
    [`hunt four.yaml ${AGAINST} --runs 3 ${HUNT}`, 0, /^Your change departs[^]*showed no harm/],
    [`hunt four.yaml ${AGAINST} --runs 3 --budget 1ms ${HUNT}`, 1, /^Your change departs/],
    [`hunt five.yaml ${AGAINST} --runs 3 ${HUNT}`, 1, /I-DUR|I-LOSS/],
    [`hunt --bug ZOOKEEPER-4643 --against original --runs 3 ${HUNT}`, 1, /ZOOKEEPER-4643/],
    [`hunt --bug no-discovery --against original --runs 3 ${HUNT}`, 1, /no-discovery/],
  ])('after a whole search: %s', { tags: ['release'] }, check);
});

describe('the first line names what it covers', () => {
  test.for<Row>([
    ['run write.yaml', 0, /^OK: no invariant was violated\.\n/],
    ['run checked.yaml', 0, /^OK: every expectation was met, and no invariant was violated\.\n/],
    ['run no-quorum.yaml --quiet', 0, /^OK: no invariant was violated, but 2 of 3 requests failed\.\n/],
    ['run expected.yaml', 0, /^OK: every expectation was met, and no invariant was violated\.\n/],
    ['run refused.yaml', 0, /^OK: no invariant was violated, but 4 of 5 requests failed\.\n/],
    ['run timeout.yaml', 1, /^FAILED: the script, on line 1\.\n/],
    ['run late.yaml', 0, /^OK.*\n {2}s1 hadn’t rejoined when the run ended/],
    ['run paused.yaml', 1, /^FAILED: an invariant was violated\.\n/],
    ['run deposed.yaml', 0, /^OK: .*, but "leader elected" is only a belief at the end \(s5 hasn't noticed/],
    ['run led.yaml', 0, /^OK: no invariant was violated\.\n/],
    [`run one-down.yaml ${ALL_ACKS}`, 0, /^1 of 2 requests failed with your change, and 0 of 2 with (?!.*apart)/],
    [`run busy.yaml ${ALL_ACKS} --seeds 3..4`, 0, /^With your change, a throughput falls to zero\. \d+ of (?!.*apart)/],
    ['run false.yaml --bug stay.mjs --against original', 0, /^A check fails on both sides in 1 of 1 run\./],
    ['run loss.yaml --seeds 1..3', 0, /^.*\nThe median "a p99" latency ranges/],
    ['hunt write.yaml --sweep --budget 1ms', 0, /^The sweep broke no invariant/],
    ['hunt checked.yaml --sweep --budget 1ms', 0, /^The sweep broke no expectation/],
  ])('%s', check);
});

describe('a true claim is checked, and a failure is explained', () => {
  test.for<Row>([
    ['run down.yaml', 0, /^OK: every expectation was met/m],
    ['explore same-tree.yaml', 0, /^Search complete/],
    ['explore different-trees.yaml', 1, /^FAILED/],
    ['explain missing.yaml', 0, /Why\? Nothing had created \/x/],
    [`hunt ephemeral.yaml --from-script --runs 1 ${HUNT}`, 1, /I-EPH/],
  ])('%s', check);
});

describe('every way of running notices a pause under "always"', () => {
  test.for<Row>([
    ['run paused.yaml --seeds 1..2', 1, /I-APP/],
    [`hunt paused.yaml --runs 1 ${HUNT}`, 1, /outlasts syncLimit/],
  ])('%s', check);
});
