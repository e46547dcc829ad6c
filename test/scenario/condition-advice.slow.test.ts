// Advice about a condition is right, or absent.

import { expect, test } from 'vitest';
import { suggestionsAt } from '../../src/scenario/completion.ts';
import { CONDITION_FORMS } from '../../src/scenario/condition.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const HEAD = 'clients: [alice]\nscript:\n- alice: create /k v\n- { pick: leader, as: old }\n';
const PLACES = [`${HEAD}- until: `, `${HEAD}- check: `, `${HEAD}expect:\n- `];

function errorOf(text: string): InputError | null {
  try {
    openRun(parseScenario(text, 'x.yaml'));
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/** Returns the text with the error's example applied; null if it has none. */
function applyFix(text: string): string | null {
  const example = errorOf(text)?.example ?? null;
  return example === null ? null : text.slice(0, example.from) + example.insert + text.slice(example.to);
}

const CONDITIONS = [
  'leader elected',
  'old is not LEADING',
  'all except old serving',
  '2 of all are FOLLOWING',
  's1 has currentEpoch 2',
  's2 has applied 1.2',
  '1.2 not in log of old',
  '/k exists on all',
  '/k = v on all',
  'same tree on all',
  'alice is connected to s1',
  'alice is closed',
  'alice received NodeDeleted /k',
  'session of alice unknown on all',
  'PROPOSAL from s1 to s2 in flight',
  '/k has version 2',
  'owner of /k is alice',
  'not alice holds /k',
  'session of alice not expired',
];

/** Leaves out each small word, and doubles a letter in each long one. */
function listSlips(condition: string): string[] {
  const words = condition.split(' ');
  const slips = words.flatMap((word, i) => {
    if (/^(?:is|are|has|on|of|in|to)$/.test(word)) return [words.toSpliced(i, 1)];
    return /^[a-z]{4,}$/i.test(word) && word !== 'except' ? [words.with(i, word.slice(0, 3) + word.slice(2))] : [];
  });
  return [...slips.map((each) => each.join(' ')), condition.replace(/ on all$/, '')];
}

test('the fix for a slip restores the condition', () => {
  const slips = CONDITIONS.flatMap((condition) => listSlips(condition).map((slip) => ({ condition, slip })));
  const wrong = slips.flatMap(({ condition, slip }, i) => {
    const place = PLACES[i % PLACES.length]!;
    const fixed = slip === condition ? place + slip : applyFix(place + slip);
    return fixed === place + condition && errorOf(fixed) === null ? [] : { slip, fixed: fixed?.slice(place.length) };
  });
  expect(wrong).toEqual([]);
});

test.for([
  ['alice is disconnected', 'alice is not connected'],
  ['all is serving', 'all serving'],
  ['s1 is not serving', 's1 not serving'],
  ['s1 leads', 's1 is LEADING'],
  ['s1 is following', 's1 is FOLLOWING'],
  ['leader is elected', 'leader elected'],
  ['/k does not exist', '/k missing on all'],
  ['/k=v', '/k = v on all'],
  ['/k = stopped', '/k = stopped on all'],
  ['/k exists at s1', '/k exists on s1'],
  ['/k!=v', '/k != v on all'],
  ['not /k exists', '/k missing on all'],
  ['alice not received NodeDeleted /k', 'alice received NodeDeleted /k 0 times'],
  ["alice didn't receive any events", 'alice received no events'],
  ['alice received NodeDeleted /k once', 'alice received NodeDeleted /k exactly 1 times'],
  ['alice received 2 events', 'alice received exactly 2 events'],
  ['/k has children 2', '/k has 2 children'],
  ['/k is owned by alice', 'owner of /k is alice'],
  ['alice does not hold /k', 'not alice holds /k'],
  ['alice is expired', 'session of alice expired'],
  ["alice's session hasn't expired", 'session of alice not expired'],
  ['old is a follower', 'old is FOLLOWING'],
  ['old is Follower', 'old is FOLLOWING'],
  ['old is not OBSERVER', 'old is not OBSERVING'],
  ['not s3 is up', 's3 is down'],
  ['not all is up', 'not all is not down'],
  ['/k = "a and b" on s1 and s2', '/k = a and b on s1, s2'],
  ["/k != 'a b'", '/k != a b on all'],
  ['quorum', 'leader elected'],
  ['s1 serving and s2 serving', 's1, s2 serving'],
])('"%s" is corrected to "%s"', ([slip, meant]) => {
  expect(errorOf(PLACES[0]! + slip)?.what).toBe(`unknown condition "${slip}". Did you mean "${meant}"?`);
});

test.for([
  'everything is fine',
  '/k',
  'alice is',
  's1 has applied two',
  'bob is connected',
  '/elsewhere exists on all',
  's1 is happy',
  '/k = the end',
  's9 serving',
  'alice2 is connected',
  'alice reconnected',
])('"%s" gets no fix, because any would be a guess', (text) => expect(errorOf(PLACES[2]! + text)?.example).toBeNull());

test('an error lists only the forms that start as the condition does', () => {
  expect(errorOf(`${PLACES[0]}/k`)?.choices.slice(1)).toEqual(
    CONDITION_FORMS.filter((form) => form.startsWith('PATH')),
  );
});

test.for([
  ['expect: /k = v on all', 'check: /k = v on all'],
  ['until: 5s', 'wait: 5s'],
  ['wait: leader elected', 'until: leader elected'],
  ['check: s1 serving && /k exists on all', 'check: [s1 serving, /k exists on all]'],
  ['kill: leader for 10s', '{ kill: leader, for: 10s }'],
  ['disk: { server: s1, full: true, for: 1s }', '{ disk: { server: s1, full: true }, for: 1s }'],
  ['{ stall: { server: s1, thread: SyncThread }, for: 1s }', 'stall: { server: s1, thread: SyncThread, for: 1s }'],
  ['kill: 2 followers', 'kill: followers'],
  ['{ alice: stat /k, expect: not NONODE }', '{ alice: stat /k, expect: ok }'],
  [
    '{ alice: create -s /n, as: mine }\n- alice: delete mine',
    '{ alice: create -s /n, as: mine }\n- alice: delete $mine',
  ],
  ['{ alice: stat /k, expect: NoNodeException }', '{ alice: stat /k, expect: NONODE }'],
  ['wait: 1s\nversion: 3.8.4', 'wait: 1s\npreset: 3.8.4'],
  [
    'wait: 1s\nexpect:\n- not s1 noted committed',
    'wait: 1s\nexpect:\n- { trace: { note: committed, at: s1 }, times: 0 }',
  ],
])('the line "%s" becomes "%s"', ([line, meant]) => {
  expect(applyFix(`${HEAD}- ${line}`)).toBe(`${HEAD}- ${meant}`);
  expect(errorOf(`${HEAD}- ${meant}`)).toBeNull();
});

test.for([
  ['alice: create -p /a/b', '"create /a", "create /a/b"'],
  ['{ expire: alice, for: 1s }', 'nothing to undo'],
  ['{ alice: get /k, retry: 3 }', 'never retries'],
  ['slow: { server: s1, by: 100ms }', 'latency: 100ms'],
  ['check: /k != /j', 'two znodes'],
  ['check: alice received no Expired event', 'noted client-expired'],
  ['kill: s9', 'expected one of s1'],
  ['check: no data lost', 'I-LOSS'],
  ['until: s1 serving && /k exists on all', 'its own line'],
  ['until: not owner of /k changes', 'times: 0'],
  ['check: /k != a on all && /k != b on all or s1 serving', 'its own line'],
])('the line "%s" gets advice, but no fix', ([line, advice]) => {
  expect(errorOf(`${HEAD}- ${line}`)).toMatchObject({ example: null, what: expect.stringContaining(advice!) });
});

test('a fix in a list changes only its own entry', () => {
  expect(applyFix(`${PLACES[1]}[/k exists, /k exists on s1]`)).toBe(`${PLACES[1]}[/k exists on all, /k exists on s1]`);
});

test('completion offers each word of a condition after those before it', () => {
  const missed = CONDITIONS.flatMap((condition, n) =>
    condition.split(' ').flatMap((word, i, words) => {
      if (/^(?:[\d.]+|v|except)$/.test(word)) return [];
      const text = PLACES[n % PLACES.length] + [...words.slice(0, i), ''].join(' ');
      return suggestionsAt(text, text.length)?.options.some(({ label }) => label === word) === true
        ? []
        : { condition, word };
    }),
  );
  expect(missed).toEqual([]);
});

test('completion opens by itself only while the condition needs another word', () => {
  const after = (typed: string) => suggestionsAt(PLACES[0] + typed, (PLACES[0] + typed).length);
  expect(after('/k ')).toMatchObject({
    isNeeded: true,
    options: ['exists', 'missing', '=', '!=', 'has', 'is'].map((label) => ({ label })),
  });
  expect(after('alice is connected ')?.isNeeded).toBeUndefined();
});

test('completion offers the names of paths', () => {
  const text = `${HEAD}- alice: create -s /n\n  as: mine\n- until: not $m`;
  expect(suggestionsAt(text, text.length)).toMatchObject({
    from: text.length - 2,
    options: expect.arrayContaining([expect.objectContaining({ label: '$mine' })]),
  });
});

test('completion offers only names inside a list', () => {
  const text = `${PLACES[0]}all except `;
  const labels = suggestionsAt(text, text.length)!.options.map(({ label }) => label);
  expect([labels.includes('s1'), labels.includes('new')]).toEqual([true, false]);
});

test.for([
  ['runs/nine.yaml', 'nine'],
  ['C:\\runs\\v1.2.yml', 'v1.2'],
  ['<stdin>', 'Untitled'],
  ['scenario', 'Untitled'],
])('a scenario without a name in %s is named %s', ([file, name]) => {
  expect(parseScenario(HEAD, file!).document.name).toBe(name);
});
