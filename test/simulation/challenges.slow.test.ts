// Answers the course's challenges as an honest but clumsy reader would.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import { isActionAllowed, toScriptLineList } from '../../src/scenario/lesson/beats.ts';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { checkAnswers } from '../support/challenge-answers.ts';
import { repeats, sampleOf, sampleWhere } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const lessons = SHIPPED.filter(([file]) => file.startsWith('scenarios/lessons/'));

/** CI tries the lessons that have had a trap for an honest reader. */
const sampled = sampleWhere(lessons, ([file]) => /08-|11-|13-|three-more/.test(file));

function openChallenge(name: string): readonly [scenario: Scenario, index: number] {
  const [file, text] = lessons.find(([each]) => each.includes(name))!;
  const scenario = parseScenario(text, file);
  return [scenario, scenario.document.beats!.length - 1];
}

type Lines = Readonly<Record<string, unknown>>[];

const READS = ['ls /', 'getChildren /', 'get /nope', 'stat /', 'getAcl /', 'config', 'multiread { get / }'];
/** These puzzles are races against a timeout or an fsync, so only a moment can pass between two actions. */
const RACES = /02-|08-|09-|10-|12-|an-epoch|a-moment|why-not|13-/;
const strayZnode = (client: string): Lines => [{ [client]: 'create /oops' }, { [client]: 'delete /oops' }];
const restart = (server: string): Lines => [{ kill: server }, { start: server }, { wait: '5s' }];
const falseStart = (server: string): Lines => [{ start: server }, { kill: server }];
const wrongCut: Lines = [{ cut: 's1 > s2' }, { mend: 's1 > s2' }];

/** After a long wait, a watch gets NONODE and no event follows, so a reader doesn't wait for one forever. */
const asReader = (line: Lines[number]): Lines[number] =>
  JSON.stringify(line).includes('got NodeDeleted') ? { wait: '5s' } : line;

/**
 * For each lesson, a slip and its correction. One at the console can come at any point, and one with a server comes
 * first.
 */
const SLIPS: [RegExp, Lines][] = [
  [/01-/, restart('s1')],
  [/04-/, restart('s3')],
  [/06-/, [{ carol: 'reconfig -remove 9' }]],
  [/07-/, restart('s2')],
  [/cafe/, restart('tokyo')],
  [/03-|on-two|10-/, falseStart('s1')],
  [/an-epoch/, falseStart('s3')],
  [/a-moment/, [{ kill: 's2' }, { start: 's2' }]],
  [/12-/, [{ disk: { server: 's3', slow: '100' } }, { disk: { server: 's3', slow: '1' } }]],
  [/02-|05-|08-|why-not|13-/, wrongCut],
  [/soup|09-|counting|11-|three-more/, strayZnode('alice')],
  [/half-a|your-own/, strayZnode('carol')],
];

test.for(sampled)(
  'every right answer in %s still wins with extra reads, waits, and a corrected slip',
  { tags: ['release'] },
  async ([file, text]) => {
    const scenario = parseScenario(text, file);
    const clients = ['alice', 'bob', 'carol'].filter((name) => text.includes(`name: ${name}`));
    const [, slip] = SLIPS.find(([names]) => names.test(file))!;
    const isTyped = clients.some((name) => name in slip[0]!);
    for (const [index, beat] of scenario.document.beats!.entries()) {
      if (beat.goal === undefined) continue;
      expect(Object.keys(beat.goal).length).toBeLessThanOrEqual(3);
      const typists = clients.filter((name) => beat.allow!.some((entry) => entry.startsWith(name)));
      const reads = typists.flatMap((name) => READS.map((read) => [{ [name]: read }]));
      const waits = (RACES.test(file) ? ['10ms'] : ['10ms', '1s', '5s']).map((wait) => [{ wait }]);
      const extra = fc.noBias(
        fc.oneof(
          ...[reads, waits, [isTyped ? slip : []]]
            .filter((each) => each.length > 0)
            .map((each) => fc.constantFrom<Lines>(...each)),
        ),
      );

      const answers: Lines[] = [];
      for (const lines of [beat.do, ...Object.values(beat.right!)].map(toScriptLineList)) {
        const rounds = await fc.sample(fc.tuple(...lines.map(() => extra)), { numRuns: repeats(3, 1) });
        for (const [round, extras] of rounds.entries()) {
          answers.push([...(round === 0 ? slip : []), ...lines.flatMap((line, i) => [...extras[i]!, asReader(line)])]);
        }
      }

      const actions = answers.flat().flatMap((line) => Object.entries(line));
      expect(
        actions.filter(([verb, value]) => !isActionAllowed([...beat.allow!, 'wait', 'until'], clients, verb, value)),
      ).toEqual([]);

      const results = checkAnswers(scenario, index, answers);
      expect(results.length).toBeGreaterThan(1);
      expect(results.filter(({ outcome }) => outcome !== 'accepted').map(({ name, why }) => `${why} ${name}`)).toEqual(
        [],
      );
    }
  },
);

const FIRST_WAITS = ['5s', '10ms', '1s', '2s', '3s', '10s'];

// lessons.slow.test.ts checks the plans on the latest release, without a wait.
test.for(sampled)('no wrong plan in %s wins because the reader waits first', { tags: ['release'] }, ([file, text]) => {
  const scenario = parseScenario(text, file);
  const runs = sampleOf([{}, { preset: scenario.document.preset ?? NEWEST_RELEASE }], 1);
  const results = scenario.document.beats!.flatMap(({ wrong = {} }, index) => {
    const plans = Object.values(wrong).flatMap((plan) =>
      sampleOf(FIRST_WAITS, 1).map((wait) => [{ wait }, ...toScriptLineList(plan)]),
    );
    return plans.length === 0 ? [] : runs.flatMap((options) => checkAnswers(scenario, index, plans, options));
  });

  expect(results.length).toBeGreaterThan(0);
  expect(results.filter(({ outcome }) => outcome === 'accepted').map(({ name }) => name)).toEqual([]);
});

test.for([
  ['down', 'do', { start: 's3' }],
  ['isolated', 'Isolate s3', { heal: 'all' }],
] as const)(
  'if s3 is %s in the last challenge, it only brings the note back once the leader is gone',
  ([, plan, bringBack]) => {
    const [scenario, index] = openChallenge('13-');
    const beats = scenario.document.beats!;
    const before = beats[index - 1]!;
    const document = {
      ...scenario.document,
      beats: beats.with(index - 1, { ...before, do: before.right![plan] ?? before.do! }),
    };

    const plans = [[bringBack], [{ kill: 'leader' }, bringBack]].map((lines) => [{ wait: '5s' }, ...lines]);
    expect(checkAnswers({ ...scenario, document }, index, plans)).toMatchObject([
      { why: expect.stringContaining("can't join until there's another election") },
      { outcome: 'accepted' },
    ]);
  },
);

test.for([
  ['counting', 'Use two requests', 'We crashed Alice'],
  ['counting', 'Leave out the version', 'overwrote his count'],
  ['half-a', 'Just set both', 'We crashed Carol'],
  ['11-', 'Skip the line', 'Alice had no number'],
  ['11-', 'Write without a fence', 'Carol took over and set /table, and Alice overwrote it'],
  ['11-', "Rely on the table's version", 'Carol had taken over but not written yet'],
  ['11-', 'Take a persistent number', 'Carol waits forever'],
  ['your-own', 'Create again', 'Bob is stuck behind'],
  ['your-own', 'Trust the event', 'two DJs'],
  ['your-own', 'Write without a fence', 'Bob took over and set /music, and Carol overwrote it'],
  ['three-more', 'Release the claim first', 'both baking'],
  ['three-more', 'Make a persistent claim', 'Carol can never take over'],
])(
  'in %s, the mistake "%s" runs and shows its consequence',
  { tags: ['release'] },
  ([name = '', mistake = '', consequence]) => {
    const [scenario, index] = openChallenge(name);
    const lines = toScriptLineList(scenario.document.beats![index]!.wrong![mistake]);
    expect(checkAnswers(scenario, index, [[...lines]])[0]!.why).toContain(consequence);
  },
);

test("a claim is no fence, as its lesson says: a cook whose session has expired deletes her successor's", () => {
  const lines = [
    { wait: '5s' },
    { alice: 'create -e /claim' },
    { expire: 'alice' },
    { until: 'alice is closed' },
    { carol: 'create -e /claim' },
    { open: 'alice' },
    { wait: '3s' },
    { alice: 'delete /claim' },
  ];

  const [scenario, index] = openChallenge('three-more');
  const beat = {
    ...scenario.document.beats![index]!,
    goal: 'carol got ok from create && then alice got ok from delete',
    survive: {},
    allow: ['alice', 'carol', 'expire', 'open'],
  };

  const document = { ...scenario.document, beats: scenario.document.beats!.with(index, { ...beat, do: lines }) };
  expect(checkAnswers({ ...scenario, document }, index, [lines])[0]!.outcome).toBe('accepted');
});

test.for([
  ['03-', 'No time passes between your clicks', [{ start: 's2' }, { start: 's3' }, { start: 's1' }]],
  [
    '05-',
    'alice is cut off from s1 and s3',
    [{ partition: [['s1', 's3']] }, { wait: '15s' }, { alice: 'set /note "Meet at 9"' }],
  ],
  ['06-', 'quorum of the 4 voters without s2 and s3', [{ carol: 'reconfig -remove 1' }, { kill: 's3' }]],
  ['04-', '(there is no leader;', [{ kill: 's1, s2' }]],
  ['07-', 'carol only connects to s3, which is down', [{ kill: 's3' }, { carol: 'set /kitchen x' }]],
  ['07-', 'without s2 and s3)', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { kill: 's3' }]],
  ['07-', '(s3 has "x")', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { 'power-loss': 's1' }, { start: 's1' }]],
  ['counting', 'in lowercase', [{ alice: 'multi { create /receipts/Gina; set /guests 9 }' }]],
  ['02-', 'expired session', [{ cut: 'alice <> all' }]],
  ['07-', 'already said', [{ carol: 'set /kitchen "Soup for two"' }]],
  ['07-', 'Only a power loss', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { kill: 's1, s3' }, { start: 's1, s2' }]],
  ['12-', 'already said', [{ alice: 'set /note "Meet Bob at 7"' }]],
  ['why-not', 'NOCHILDRENFOREPHEMERALS', [{ alice: 'create -e /table' }, { alice: 'create /table/order' }]],
  ['on-two', 'missing: s1 has discarded', [{ start: 's1' }]],
  ['on-two', 'missing: s3 has discarded', [{ start: 's1, s2' }, { wait: '3s' }, { kill: 's1, s2' }, { start: 's3' }]],
  ['a-moment', '(s1 has /dave)', [{ alice: 'create /dave' }]],
  ['soup', 'has "Alice", but capital letters matter', [{ alice: 'set /party/dishes/pie/cook Alice' }]],
  ['soup', "alice's last command ended in NONODE", [{ alice: 'set /pie alice' }]],
] as const)('a reader who is stuck in %s is told: %s', ([name, reason, lines]) => {
  expect(checkAnswers(...openChallenge(name), [[...lines]])[0]!.why).toContain(reason);
});

const alice = (...commands: string[]): { alice: string }[] => commands.map((command) => ({ alice: command }));
const TWO_LEADERS = [{ partition: [['s3', 'bob']] }];
const STALE_LEADER = [...TWO_LEADERS, { wait: '15s' }];
const [SYNC, READ, WRITE] = [{ bob: 'sync /' }, { bob: 'get /note' }, { alice: 'set /note x' }];
const SLOW_DISK = { disk: { server: 's2', slow: '100' } };
const BLACKOUT = [{ 'power-loss': 'all' }, { start: 's1, s2' }];

const ANSWERS: Record<string, [verdict: string, lines: Record<string, unknown>[]][]> = {
  '07-': [
    ['accepted', [{ kill: 's2' }, { carol: 'multi { set /kitchen x }' }, ...BLACKOUT]],
    ["missing: Carol's write", [{ kill: 's2' }, { carol: 'setAcl /kitchen world:anyone:r' }, ...BLACKOUT]],
  ],
  '08-': [
    [
      'accepted',
      [...STALE_LEADER, ...alice('multi { set /note x }'), SYNC, { bob: 'multiread { get /nope; get /note }' }],
    ],
    ['accepted', [{ clock: { server: 's3', speed: '10%' } }, ...STALE_LEADER, WRITE, SYNC, READ]],
    ['Bob has moved', [{ partition: [['s3']] }]],
    ['already said', [...STALE_LEADER, ...alice('set /note "Meet Bob at 9"'), SYNC, READ]],
    ['already said', [WRITE, ...STALE_LEADER, WRITE, SYNC, READ]],
    ['accepted', [WRITE, ...STALE_LEADER, ...alice('set /note "Meet Bob at 9"'), SYNC, READ]],
    ['accepted', [...STALE_LEADER, ...alice('delete /note'), SYNC, READ]],
    ['missing: Alice changes', [WRITE, ...STALE_LEADER, SYNC, READ]],
    ['missing: Then Bob syncs', [...STALE_LEADER, SYNC, WRITE, READ]],
    ['missing: Then Bob syncs', [READ, ...STALE_LEADER, WRITE, SYNC, { bob: 'get /' }]],
    ["alice's last command ended in CONNECTIONLOSS", [...TWO_LEADERS, WRITE, SYNC]],
  ],
  '12-': [
    ['accepted', [SLOW_DISK, ...alice('multi { set /note x; create /other }'), ...BLACKOUT]],
    ['without the bug', [{ disk: { server: 's2', lying: 'true' } }, WRITE, ...BLACKOUT]],
    ['page cache', [SLOW_DISK, WRITE, { kill: 's2, s3' }, { start: 's1, s2' }]],
    ['The new leader has her write', [...alice('create /a'), WRITE, ...BLACKOUT]],
    [
      'lost another write',
      [...alice('create /a'), WRITE, { wait: '1s' }, SLOW_DISK, ...alice('create /b'), ...BLACKOUT],
    ],
  ],
  counting: [
    ['overwrote his count', alice('multi { set /guests 8 }', 'multi { create /receipts/gina; set -v 9 /guests 9 }')],
  ],
};

test.for(Object.entries(ANSWERS))(
  '%s checks what the commands do and their order, however they are spelled',
  ([name, answers]) => {
    const results = checkAnswers(
      ...openChallenge(name),
      answers.map(([, lines]) => lines),
    );
    expect(results.map(({ outcome, why }) => `${outcome}: ${why}`)).toEqual(
      answers.map(([verdict]) => expect.stringContaining(verdict)),
    );
  },
);
