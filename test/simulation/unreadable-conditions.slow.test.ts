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

test('conditions agree with an independent evaluator throughout runs with faults', () => {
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

  expect([...seen]).toEqual(expect.arrayContaining(['unreadable true false', 'unreadable false false', 'unreadable unreadable true']));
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

test.for(['nobody holds /lock', 'not /lock/* exists on leader', 'not alice holds /lock on all', 'not session of alice known on s1'])(
  'a restart doesn\'t end a wait for "%s"',
  (text) => {
    expect(afterLock('kill: all', 'start: all', `{ until: ${text}, within: 3s }`).expectations.at(-1)?.found).toMatch(/^timed out/);
  },
);

test.for([
  ['not /lock exists on all', 's3 is down'],
  ['/lock has 1 children on all', 's3 is down'],
  ['not same tree on all', 's3 is down'],
  ['not s3 has currentEpoch 1', 's3 is down'],
  ['not /lock exists on leader', 'there is no leader'],
])('"%s" fails, and says that it\'s unreadable', ([text, why]) => {
  expect(afterLock('kill: s3', `check: ${text}`).expectations.at(-1)?.found).toBe(`${why}, so the condition can't be read`);
});

test('"missing" holds without a tree, but gets a warning', () => {
  const { ok, warnings } = afterLock('kill: all', 'start: all', 'until: /lock/* missing on all', 'check: /lock missing on s1');
  const warning = { kind: 'too-early', text: expect.stringContaining('no tree loaded') };

  expect([ok, warnings]).toMatchObject([true, [warning, warning]]);
  expect(afterLock('kill: s1', 'check: /other missing on s2').warnings).toEqual([]);
});

test('a failed stat gives the field that the line asked about', () => {
  expect(afterLock('{ alice: stat /lock, expect: version = 3 }').expectations.at(-1)?.found).toBe('version = 0');
});

test('data is padded after its names are replaced', () => {
  const lines = ['{ alice: create -s /n-, as: p }', '{ alice: create /a $p, size: 100B }', '{ alice: stat /a, expect: dataLength = 100 }'];
  expect(afterLock(...lines).ok).toBe(true);
});
