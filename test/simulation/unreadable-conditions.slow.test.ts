// A condition is true, false, or unreadable.

import { expect, test } from 'vitest';
import { utf8OfBytes } from '../../src/base/bytes.ts';
import { peek } from '../../src/base/parts.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { serverView } from '../../src/ensemble/views.ts';
import { parseCondition } from '../../src/scenario/condition.ts';
import { conditionHolds, readCondition } from '../../src/simulation/conditions/evaluate-condition.ts';
import { nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';
import type { Znode } from '../../src/zookeeper/server/tree/znode.ts';
import { FAULTY_HEAD, generateFaultyScript } from '../support/faulty-scripts.ts';
import { runText } from '../support/run-text.ts';
import { repeats } from '../support/sample.ts';

const SCOPE = { bindings: [], oldEpoch: null };
const FORMS: Readonly<Record<string, (at: (path: string) => Znode | null) => boolean>> = {
  '/w/ann exists': (at) => at('/w/ann') !== null,
  '/w/ann missing': (at) => at('/w/ann') === null,
  '/k = x': (at) => at('/k') !== null && utf8OfBytes(at('/k')!.data!) === 'x',
  '/k != x': (at) => at('/k') !== null && utf8OfBytes(at('/k')!.data!) !== 'x',
  '/k has version 0': (at) => at('/k')?.version === 0,
  '/w has 2 children': (at) => at('/w')?.children.length === 2,
  'nobody holds /lock': (at) => (at('/lock')?.children.length ?? 0) === 0,
};
const OLD_FORMS = Object.keys(FORMS).slice(0, 3);
const CASES = Object.keys(FORMS).flatMap((form) =>
  ['all', 's1', 's2, s3'].flatMap((on) =>
    ['', 'not '].map((not) => ({ form, on, not, parsed: parseCondition(`${not}${form} on ${on}`)! })),
  ),
);

/** With false as 0, unreadable as 1, and true as 2, "on each" is the minimum. */
function evaluateIndependently(ensemble: Ensemble) {
  const { parts } = ensemble.world;
  const all = ensemble.servers.map(({ node, refs }) => ({ ...serverView(ensemble, node), refs }));

  return CASES.map(({ form, on, not }) => {
    const servers = all.filter(({ name }) => on === 'all' || on.includes(name));
    const isTrueAt = ({ refs }: (typeof all)[number]) => FORMS[form]!((path) => nodeAt(parts, refs, path));
    const read = (some: typeof all) => {
      const values = some.map((each) =>
        each.power === 'up' && peek(parts, each.refs.database).initialized ? 2 * Number(isTrueAt(each)) : 1,
      );
      const value = some.length === 0 ? 1 : Math.min(...values);
      return ['false', 'unreadable', 'true'][not === '' ? value : 2 - value];
    };

    const isOld = not === '' && OLD_FORMS.includes(form);
    const holds = isOld ? servers.every((each) => each.power === 'up' && isTrueAt(each)) : read(servers) === 'true';
    return `${read(servers)} ${read(servers.filter(({ power, serving }) => power === 'up' && serving))} ${holds}`;
  });
}

test('conditions agree with an independent evaluator throughout runs with faults', { tags: ['release'] }, () => {
  const seen = new Set<string>();

  for (let seed = 1; seed <= repeats(60, 8); seed++) {
    runText(FAULTY_HEAD, generateFaultyScript(seed), {}, (ensemble) => {
      if (ensemble.world.record.notes.length === 0) return;
      const actual = CASES.map(({ parsed }) =>
        [
          readCondition(ensemble, parsed, SCOPE),
          readCondition(ensemble, parsed, SCOPE, 'served'),
          conditionHolds(ensemble, parsed, SCOPE),
        ].join(' '),
      );
      expect(actual.join('\n'), `seed ${seed}`).toBe(evaluateIndependently(ensemble).join('\n'));
      for (const each of actual) seen.add(each);
    });
  }

  expect([...seen]).toEqual(
    expect.arrayContaining(['unreadable true false', 'unreadable false false', 'unreadable unreadable true']),
  );
});

test.for([
  ['not /a = bad on all', 'always'],
  ['/a != bad on all', 'always'],
  ['/a != worse on all', undefined],
  ['/a exists on all', undefined],
  ['/a missing on all', 'always'],
  ['not /a exists on all', 'always'],
  ['/a has version 0', 'always'],
  ['not /a has version 2', undefined],
  ['/a has 1 children on all', 'never-held'],
])('a dead follower doesn\'t change the verdict of "always: %s"', ([rule, kind]) => {
  const script = ['until: all serving', 'alice: create /a good', 'wait: 100ms', 'alice: set /a bad', 'wait: 100ms'];
  const scripts = [script, ...[0, 1, 2, 3, 4].map((i) => script.toSpliced(i + 1, 0, `kill: s${1 + (i % 2)}`))];

  for (const lines of scripts) {
    const { violation } = runText(`clients: [{ name: alice, servers: s3 }]\nalways: [${rule}]`, lines).result;
    expect(violation?.violation?.kind, lines.join('; ')).toBe(kind);
  }
});

const LOCKED = ['until: all serving', 'alice: create /lock', 'alice: lock /lock', 'wait: 1s'];
const afterLock = (...lines: string[]) => runText('clients: [alice]', [...LOCKED, ...lines]).result;

test.for([
  'nobody holds /lock',
  'not /lock/* exists on leader',
  'not alice holds /lock on all',
  'not session of alice known on s1',
])('a restart doesn\'t end a wait for "%s"', (text) => {
  expect(afterLock('kill: all', 'start: all', `{ until: ${text}, within: 3s }`).expectations.at(-1)?.found).toMatch(
    /^timed out/,
  );
});

test.for([
  ['not /lock exists on all', 's3 is down'],
  ['/lock has 1 children on all', 's3 is down'],
  ['not same tree on all', 's3 is down'],
  ['not s3 has currentEpoch 1', 's3 is down'],
  ['not /lock exists on leader', 'there is no leader'],
])('"%s" fails, and says that it\'s unreadable', ([text, why]) => {
  expect(afterLock('kill: s3', `check: ${text}`).expectations.at(-1)?.found).toBe(
    `${why}, so the condition can't be read`,
  );
});

test('"missing" holds without a tree, but gets a warning', () => {
  // With simple timing, there's a moment when every server is up and none has loaded its tree.
  const script = [...LOCKED, 'kill: all', 'start: all', 'until: /lock/* missing on all', 'check: /lock missing on s1'];
  const { ok, warnings } = runText('timing: simple\nclients: [alice]', script).result;
  const warning = { kind: 'too-early', text: expect.stringContaining('no tree loaded') };

  expect([ok, warnings]).toMatchObject([true, [warning, warning]]);
  expect(afterLock('kill: s1', 'check: /other missing on s2').warnings).toEqual([]);
});

test('a znode that arrives in a snapshot gets no warning about an empty tree', () => {
  const script = [
    'until: all serving',
    'stop: s1',
    'wipe: s1',
    'alice: create /w',
    'start: s1',
    'until: /w exists on s1',
  ];
  expect(runText('clients: [{ name: alice, servers: s2 }]', script).result).toMatchObject({ ok: true, warnings: [] });
});

test('a failed stat gives the field that the line asked about', () => {
  expect(afterLock('{ alice: stat /lock, expect: version = 3 }').expectations.at(-1)?.found).toBe('version = 0');
});

test('data is padded after its names are replaced', () => {
  const lines = [
    '{ alice: create -s /n-, as: p }',
    '{ alice: create /a $p, size: 100B }',
    '{ alice: stat /a, expect: dataLength = 100 }',
  ];
  expect(afterLock(...lines).ok).toBe(true);
});

const BEHIND = [
  'until: all serving',
  'alice: create /lock',
  'wait: 100ms',
  'isolate: s1',
  'alice: lock /lock',
  'kill: s2, s3',
];
const foundAfter = (...lines: string[]) =>
  runText('clients: [{ name: alice, servers: s3 }]', lines).result.expectations.at(-1);

test.for(['nobody holds /lock', '/lock has no children', 'not alice holds /lock'])(
  'a server that is behind answers "%s" only if asked',
  (text) => {
    expect(foundAfter(...BEHIND, `check: ${text}`)?.found).toBe(
      "no running server has applied the last commit, so the condition can't be read",
    );
    expect(foundAfter(...BEHIND, `check: ${text} on s1`)?.ok).toBe(true);
  },
);

test('a server without a quorum answers if it lacks only a proposal, or the start of an epoch', () => {
  const start = ['until: all serving', 'alice: create /q', 'wait: 100ms', 'isolate: s1'];
  const proposal = ['kill: s2', '{ alice: create /q/a, async: true }', 'kill: s3'];
  const epochs = ['restart: s2, s3', 'until: new leader', 'restart: s2', 'until: new leader', 'kill: s2, s3'];

  for (const lines of [proposal, epochs]) {
    expect(foundAfter(...start, ...lines, 'check: /q has no children')?.ok).toBe(true);
  }
});

test('a serving quorum answers, even after losing a write', () => {
  const loss = ['kill: s2, s3', 'wipe: s2, s3', 'start: s1, s2', 'until: s1, s2 serving'];
  const lines = [...BEHIND.slice(0, 3), 'kill: s1', 'alice: lock /lock', ...loss, 'check: /lock has no children'];

  expect(foundAfter(...lines)).toMatchObject({ ok: true, text: 'check: /lock has no children' });
});

test('a fact without "on" never goes back in time while servers fail', () => {
  const conditions = [0, 1, 2].map((version) => parseCondition(`/k has version above ${version}`)!);
  let facts = 0;

  for (let seed = 1; seed <= repeats(60, 8); seed++) {
    const lines = [0, 1, 2].flatMap((i) => {
      const [lagging, ...others] = [0, 1, 2].map((n) => `s${1 + (((seed >> i) + n) % 3)}`);
      const write = ['{ alice: set /k x, async: true }', 'wait: 1s'];
      return [
        `isolate: ${lagging}`,
        ...write,
        `{ restart: [${others.join()}], for: 50ms }`,
        'wait: 1s',
        'heal: all',
        'wait: 2s',
      ];
    });
    const held = new Set<number>();
    runText(`clients: [alice]\nseed: ${seed}`, ['until: all serving', 'alice: create /k', ...lines], {}, (ensemble) => {
      for (const [i, condition] of conditions.entries()) {
        const truth = readCondition(ensemble, condition, SCOPE);
        if (truth === 'true' && ensemble.servers.some(({ node }) => serverView(ensemble, node).serving)) held.add(i);
        if (truth === 'false' && held.has(i)) expect.fail(`seed ${seed} at ${ensemble.world.now}`);
      }
    });
    facts += held.size;
  }
  expect(facts).toBeGreaterThan(5);
});

test("a starting server's epochs are unreadable", () => {
  const restart = ['until: all serving', '{ kill: s1, for: 1s }'];

  expect(runText('always: [all has currentEpoch 1]', restart).result.violation).toBeNull();
  expect(foundAfter(...restart, '{ until: not s1 has currentEpoch 1, within: 3s }')?.found).toMatch(/^timed out/);
});

test('a rule about a role that nobody has says so', () => {
  const { violation } = runText('clients: [alice]\nalways: [/a exists on observers]', [
    'until: all serving',
    'alice: create /a',
  ]).result;

  expect(JSON.stringify(violation)).toContain('there are no observers');
});
