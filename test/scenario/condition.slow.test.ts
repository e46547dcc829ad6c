// Conditions as sentences. Each form is parsed, formatted again, and evaluated on a run.

import { describe, expect, test } from 'vitest';
import { formatServerRefs, parseServerRefs } from '../../src/actions/server-ref.ts';
import { unreachable } from '../../src/base/assert.ts';
import { zxidText } from '../../src/base/zxid.ts';
import { listWordForms } from '../../src/scenario/condition-words.ts';
import { parseCondition, type Condition } from '../../src/scenario/condition.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { CONDITION_SAMPLES, listFormsWithoutExample } from '../support/condition-samples.ts';

const SENTENCES = [
  'leader elected',
  'no leader',
  'owner of /service/demo/leader changes',
  's1 is LEADING',
  's1, s2 is not LOOKING',
  'all except s1 except s2 is FOLLOWING',
  'leader is s3',
  'leader is not old',
  's1 serving',
  'followers not serving',
  's1 has logged 1.2',
  's1 has synced 1.2',
  'all has applied 2.1',
  's1 has acceptedEpoch 3',
  's1 has currentEpoch 3',
  's1 has outstanding_requests above 10',
  'all has avg_latency below 2.5',
  '1.3 in log of s1',
  '1.3 not in log of rest',
  'new leader',
  'caller reports providers above 2',
  '1 of master report role active',
  '/a exists on s1',
  '/a missing on all',
  '/a = hello on s1',
  '/a = words on a tree on s1',
  'same tree on all',
  'different trees on s1, s2',
  '2 of all are LEADING',
  'alice is connected',
  'alice is idle',
  'alice is connected to s1, s2',
  'alice received NodeDeleted /lock/*',
  'alice received NodeDataChanged /a b 2 times',
  'session of alice known on s1',
  'session of alice unknown on all',
  'PROPOSAL from s3 to followers in flight',
  'not /a exists on all',
  '/a != words on a tree on s1',
  'session of alice not expired',
  's1 noted committed',
  's1 SyncThread did append txn(1.2)',
  's1 noted sync-plan sid=old row=SYNC-04',
];

/** The inverse of `parseCondition`. It proves that parsing loses nothing. */
function formatCondition(condition: Condition): string {
  if (condition.is === 'not') return `not ${formatCondition(condition.what)}`;
  if (condition.is === 'expired') {
    return `session of ${condition.clients} ${condition.count === null ? '' : 'not '}expired`;
  }

  if (condition.is === 'fact') {
    return `${condition.path} != ${'data' in condition.fact ? condition.fact.data : ''} on ${formatServerRefs(condition.servers)}`;
  }

  const not = 'not' in condition && condition.not ? 'not ' : '';
  const servers = 'servers' in condition ? formatServerRefs(condition.servers) : '';
  switch (condition.is) {
    case 'leader-elected':
      return condition.not ? 'no leader' : 'leader elected';
    case 'new-leader':
      return 'new leader';
    case 'same':
      return `${servers} is ${not}${formatServerRefs(condition.others)}`;
    case 'state':
      return `${servers} is ${not}${condition.state}`;
    case 'serving':
      return `${servers} ${not}serving`;
    case 'zxid':
      return `${servers} has ${condition.which} ${zxidText(condition.zxid)}`;
    case 'in-log':
      return `${zxidText(condition.zxid)} ${not}in log of ${servers}`;
    case 'epoch':
      return `${servers} has ${condition.which} ${condition.epoch}`;
    case 'metric':
      return `${servers} has ${condition.metric} ${condition.than} ${condition.value}`;
    case 'node':
      if (condition.data !== null) return `${condition.path} = ${condition.data} on ${servers}`;
      return `${condition.path} ${condition.exists ? 'exists' : 'missing'} on ${servers}`;
    case 'same-tree':
      return `${condition.not ? 'different trees' : 'same tree'} on ${servers}`;
    case 'at-least':
      return `${condition.count} of ${servers} are ${condition.state}`;
    case 'client':
      return `${condition.client} is ${condition.state}`;
    case 'connected-to':
      return `${condition.client} is connected to ${servers}`;
    case 'received':
      return `${condition.client} received ${condition.event} ${condition.path}${condition.times === 1 ? '' : ` ${condition.times} times`}`;
    case 'reports': {
      const { nodes, count, name, than, value } = condition;
      const subject =
        count === null ? `${formatServerRefs(nodes)} reports` : `${count.min} of ${formatServerRefs(nodes)} report`;
      return [subject, name, than ?? [], value].flat().join(' ');
    }
    case 'session':
      return `session of ${condition.client} ${condition.known ? 'known' : 'unknown'} on ${servers}`;
    case 'new-owner':
      return `owner of ${condition.path} changes`;
    case 'did':
      return `${servers} ${condition.thread} did ${condition.label}`;
    case 'noted': {
      const { note = '', ...operands } = condition.match;
      return [
        `${formatServerRefs(condition.nodes)} noted ${note}`,
        ...Object.entries(operands).map(([key, value]) => `${key}=${value}`),
      ].join(' ');
    }
    case 'in-flight':
      return `${condition.packet} from ${formatServerRefs(condition.from)} to ${formatServerRefs(condition.to)} in flight`;
    default:
      return unreachable(condition);
  }
}

describe.for(SENTENCES)('%s', (sentence) => {
  test('parses and formats back to the same text', () => {
    const condition = parseCondition(sentence);
    expect(condition).not.toBeNull();
    expect(formatCondition(condition!)).toBe(sentence);
    expect(parseCondition(`  ${sentence} `)).toEqual(condition);
  });
});

test('the suggested forms are exactly those that parse', () => {
  const free: Record<string, string> = {
    ZXID: '1.2',
    N: '2',
    DATA: 'x',
    NAME: 'x',
    NAMES: 'x',
    VALUE: '2',
    EFFECT: 'append',
  };
  const sentences = listWordForms({ servers: ['s1'], clients: ['alice'], paths: ['/a'] }).flatMap(({ slots }) =>
    [0, -1].map((end) =>
      slots.map(({ label, options }) => free[label] ?? options.at(/^[A-Z]+$/.test(label) ? 0 : end)).join(' '),
    ),
  );

  expect(sentences.filter((sentence) => parseCondition(sentence) === null)).toEqual([]);
  expect(listFormsWithoutExample([...sentences, `not ${sentences[0]}`])).toEqual([]);
});

test('every form has a sample, which is listed under its kind', () => {
  const samples = Object.entries(CONDITION_SAMPLES).flatMap(([kind, texts]) => texts.map((text) => ({ kind, text })));
  expect(listFormsWithoutExample(samples.map(({ text }) => text))).toEqual([]);
  expect(samples.filter(({ kind, text }) => parseCondition(text)?.is !== kind)).toEqual([]);
});

test('every kind of condition has a sentence that is formatted back', () => {
  const formatted = new Set<string>(SENTENCES.map((sentence) => parseCondition(sentence)!.is));
  expect(Object.keys(CONDITION_SAMPLES).filter((kind) => !formatted.has(kind))).toEqual([]);
});

test.for([
  '',
  'leader',
  's1 is',
  's1 has applied',
  's1 has applied one',
  'a = b on s1',
  '/a = b',
  '1.3 in log',
  's1 is a b',
  'in flight',
  's1 noted',
  's1 noted x y',
])('%j is rejected as a condition', (sentence) => expect(parseCondition(sentence)).toBeNull());

test.for<[string, unknown]>([
  ['s1', [{ name: 's1', except: [] }]],
  [
    's1,s2',
    [
      { name: 's1', except: [] },
      { name: 's2', except: [] },
    ],
  ],
  [
    's1, all except s2 except s3',
    [
      { name: 's1', except: [] },
      { name: 'all', except: ['s2', 's3'] },
    ],
  ],
  ['all except s1, s2', null],
  ['all  except  s1', [{ name: 'all', except: ['s1'] }]],
  ['except', [{ name: 'except', except: [] }]],
  ['s1,', null],
  ['', null],
  ['s1 s2', null],
  ['1s', null],
])('references: %j', ([text, refs]) => expect(parseServerRefs(text)).toEqual(refs));

/** Returns the conditions that are false at the end of the script. */
function untrue(script: string, conditions: readonly string[]): string[] {
  const text = `name: x\nclients: [{ name: alice, servers: s1 }]\nscript:\n${script}- check: ${JSON.stringify(conditions)}\n`;
  const { expectations } = runToEnd(openRun(parseScenario(text, 'x.yaml')));
  const checked = expectations.slice(-conditions.length);
  return conditions.filter((_, i) => !checked[i]!.ok);
}

const SERVING =
  '- until: all serving\n- alice: create /a 1\n- until: all has synced 1.2\n- until: all has applied 1.2\n';

test('conditions on servers and clients are false before the run starts', () => {
  const conditions = [
    'leader elected',
    's1 serving',
    'all has applied 1.1',
    'alice is connected',
    'leader is s3',
    'followers is not s1',
    'leader has currentEpoch 1',
  ];
  expect(untrue('', conditions)).toEqual(conditions);
});

test('conditions evaluate correctly on an idle ensemble', () => {
  const ofServers = [
    'leader elected',
    'leader is s3',
    'followers is s2, s1',
    'rest except s1 is s2',
    's3 is BROADCAST',
  ];

  const ofDisks = ['all has logged 1.2', 'all has acceptedEpoch 1', '1.2 in log of all', '1.3 not in log of all'];
  const ofTrees = ['/a exists on all', '/a = 1 on s2', '/b missing on all', 'same tree on all'];
  const ofMany = ['2 of all are FOLLOWING', '1 of all are FOLLOWING', 'exactly 0 of all are LOOKING'];
  const ofClients = ['alice is idle', 'alice is connected to s1', 'session of alice known on all'];
  const right = [...ofServers, ...ofDisks, ...ofTrees, ...ofMany, ...ofClients];
  expect(untrue(SERVING, right)).toEqual([]);
  const wrong = [
    'no leader',
    'leader is not s3',
    's3 is DISCOVERY',
    'different trees on all',
    '3 of all are FOLLOWING',
    'all has logged 1.3',
    'all has acceptedEpoch 2',
    '1.1 not in log of s1',
    '/a missing on s1',
    'alice is connected to s2',
    'session of alice unknown on s1',
  ];

  expect(untrue(SERVING, wrong)).toEqual(wrong);
});

test("conditions can inspect a down server's disk but not its memory", () => {
  const down = `${SERVING}- kill: s1\n- power-loss: s2\n`;
  const right = [
    's1, s2 is down',
    's2 is off',
    's1 is not off',
    '1.2 in log of s1, s2',
    's1, s2 has synced 1.2',
    's1 not serving',
    's1 is not FOLLOWING',
  ];

  expect(untrue(down, right)).toEqual([]);
  const wrong = [
    '/a = 1 on s1',
    '/b missing on s1',
    's1 has applied 1.1',
    'same tree on all',
    'different trees on all',
    '2 of all are FOLLOWING',
    's1 has currentEpoch 1',
    'session of alice known on s1',
    'session of alice unknown on s1',
  ];

  expect(untrue(down, wrong)).toEqual(wrong);
});

test('tree comparisons detect servers whose data briefly differs', () => {
  const behind = `${SERVING}- hold: { type: COMMIT, from: s3, to: s1 }\n- alice: set /a 2\n  async: true\n- until: /a = 2 on s2, s3\n`;
  expect(untrue(behind, ['different trees on all', 'different trees on s1, s2', 'same tree on s2, s3'])).toEqual([]);
});

test('a killed client is closed, not idle or connected', () => {
  expect(untrue(`${SERVING}- kill: alice\n`, ['alice is closed'])).toEqual([]);
  expect(untrue(`${SERVING}- kill: alice\n`, ['alice is idle', 'alice is connected'])).toEqual([
    'alice is idle',
    'alice is connected',
  ]);
});

test('a packet counts as in flight until it is read', () => {
  const held = `${SERVING}- hold: { type: PROPOSAL, from: s3, to: s1 }\n- alice: set /a 2\n  async: true\n- until: s2 has logged 1.3\n`;
  expect(untrue(held, ['PROPOSAL from s3 to s1 in flight'])).toEqual([]);
  expect(
    untrue(`${held}- release: { type: PROPOSAL, from: s3, to: s1 }\n- until: s1 has logged 1.3\n`, [
      'PROPOSAL from s3 to s1 in flight',
    ]),
  ).toHaveLength(1);
});

test('a script can wait for an mntr metric to pass a threshold', () => {
  const run = (condition: string) =>
    runToEnd(
      openRun(
        parseScenario(
          `name: x
clients: [alice]
script:
  - until: alice is connected
  - alice: create /a 1
  - alice: set /a 2
  - { until: ${condition}, within: 5s }
expect: [leader has cnt_fsynctime above 2]
`,
          'x.yaml',
        ),
      ),
    );

  expect(run('leader has proposal_count above 2').ok).toBe(true);
  expect(run('leader has zk_outstanding_requests below 1').ok).toBe(true);
  const late = run('leader has proposal_count above 3');
  expect(late.ok).toBe(false);
  expect(late.expectations.map(({ found }) => found).join()).toContain('s3: proposal_count 3');
});
