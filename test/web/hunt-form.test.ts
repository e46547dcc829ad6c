// The Hunt page's form, the code that it offers, and its verdicts.

import { expect, test } from 'vitest';
import { CHANGE_PROGRAM, EDITABLE_RULES, isUnchanged, withRule } from '../../web/pages/hunt/change-texts.ts';
import { seedRangeOf, validateHuntForm } from '../../web/pages/hunt/form-values.ts';
import { IDLE_HUNT, rankCards, type CounterexampleCard, type HuntViewState } from '../../web/pages/hunt/hunt-store.ts';
import { verdictOf } from '../../web/pages/hunt/verdict.ts';
import { IDEAS } from '../../web/text/change.ts';

const WISH = { target: 'bug', mutations: ['ZOOKEEPER-2845'], first: '1', last: '' } as const;

test.for([
  [{}, /^$/],
  [{ first: '10', last: '10' }, /^$/],
  [{ first: '10', last: '3' }, /^The last seed, 3, must be 10 or more\./],
  [{ first: '', last: '0' }, /^The last seed, 0, must be 1 or more\./],
  [{ first: 'x' }, /must be whole numbers/],
  [{ mutations: ['ZOOKEEPER-4508'] }, /ZOOKEEPER-4508 doesn't violate any invariant/],
  [{ mutations: ['ZOOKEEPER-4508', 'ZOOKEEPER-2845'] }, /^$/],
  [{ mutations: ['ZOOKEEPER-4508'], target: 'release' }, /^$/],
  [{ mutations: [] }, /^Add a bug/],
] as const)('validating the hunt options %j gives %s', ([wish, problem]) =>
  expect(validateHuntForm({ ...WISH, ...wish })).toMatch(problem),
);

test('only the hunt of a change ends by itself', () => {
  expect(seedRangeOf({ target: 'change', first: '11', last: '' })).toEqual({ first: 11, last: 1010 });
  expect(seedRangeOf(WISH).last).toBeGreaterThan(1e8);
});

test("adding a rule keeps the user's code, replaces the starter, and never repeats a rule", () => {
  const own = 'export const losesPacket = () => false; // mine';
  for (const rule of EDITABLE_RULES) {
    const { text, at } = withRule(own, rule);
    expect([text.startsWith(own), text.endsWith(rule.code), isUnchanged(text)]).toEqual([true, true, false]);
    expect(text.slice(at)).toMatch(new RegExp(`^export \\w+ ${rule.name}\\b`));
    expect(withRule(text, rule)).toEqual({ text, at });
    expect(withRule(CHANGE_PROGRAM.starter, rule).text).toBe(rule.code);
    expect([isUnchanged(rule.code), rule.code]).toEqual([true, expect.stringMatching(/^\/\/ It protects \w/m)]);
  }
  expect(IDEAS.filter(({ code }) => isUnchanged(code))).toEqual([]);
});

const MINE = 'my-change@00000000';

function cardOf(
  property: string,
  more: object = {},
  progress: CounterexampleCard['progress'] = null,
): CounterexampleCard {
  const found = {
    property,
    kind: '',
    mutations: [MINE],
    harmlessRuns: 0,
    ...more,
  } as unknown as CounterexampleCard['found'];
  return { found, refined: found, progress, explained: null };
}

function effectsOf(answeredDifferently: number, ...unconsulted: string[]): HuntViewState['effects'] {
  return [
    {
      bug: MINE,
      runs: 7,
      rules: [
        { rule: 'commits', consulted: 6, answeredDifferently },
        ...unconsulted.map((rule) => ({ rule, consulted: 0, answeredDifferently: null })),
      ],
      reruns: { runs: 0, differed: 0, firstSeed: null },
    },
  ];
}

test('findings are ranked by harm, with each bug once', () => {
  const cards = [
    ['I-SPEC', 'a'],
    ['I-BOOT', 'b'],
    ['I-LOG', 'c'],
    ['I-MONO', 'd'],
    ['I-LOSS', 'c'],
  ].map(([property, bug]) => cardOf(property!, { mutations: [bug] }));
  expect(rankCards(cards).map(({ refined }) => refined.property)).toEqual(['I-LOSS', 'I-MONO', 'I-BOOT', 'I-SPEC']);
});

test.for<[Partial<HuntViewState>, RegExp, boolean]>([
  [{ cards: [cardOf('I-LOSS')] }, /^Your change can lose a write Tested your change\.$/, false],
  [
    { cards: [cardOf('I-DUR', { harmlessRuns: 1101 })] },
    /but 1,101 more runs showed no harm .* doesn't show that it's safe.* majorities/,
    true,
  ],
  [
    { cards: [cardOf('I-DUR', {}, { stage: 'extending', runs: 3, deviations: 1 })] },
    /Looking for harm… Testing/,
    false,
  ],
  [
    { cards: [cardOf('I-DUR', { crashes: { runs: 3, message: 'oh' } })] },
    /but no run of the search for harm finished/,
    true,
  ],
  [{}, /^7 runs found nothing Tested your change\. That doesn't show that it's safe/, true],
  [{ codeNotes: { source: '', notes: [{ line: 1, message: '', isError: true }] } }, /^Your code has an error/, false],
  [{ aborted: [{ kind: 'hang', message: '', seeds: [1] }] }, /^Some runs didn't finish/, false],
  [{ cards: [cardOf('I-SYNC', { mutations: [] })] }, /^Found 1 counterexample/, false],
  [
    { cards: [cardOf('I-REF', { harmlessRuns: 5 })] },
    /^Your change can make .* wrong Tested your change. Other seeds/,
    true,
  ],
  [
    { effects: effectsOf(0) },
    /^Inconclusive: .* in 6 of 7 runs, .* answer in none\. To test it, write a scenario/,
    true,
  ],
  [{ effects: effectsOf(0), alteredScenarios: 'sought' }, /answer in none\. Looking for a built-in scenario/, true],
  [
    { effects: effectsOf(0), alteredScenarios: [{ bug: MINE, scenario: 'bugs/commit-with-minority' }] },
    /answer in none\. .* Try bugs\/commit-with-minority/,
    true,
  ],
  [
    { effects: effectsOf(2) },
    /^7 runs found nothing Tested .* in 6 of 7 runs, .* answer in 2\. To find narrower races/,
    true,
  ],
  [
    { effects: effectsOf(2, 'sequenceWraps') },
    /^Inconclusive: .* your change to sequenceWraps affected .* Try bugs\/sequence-number-sticks/,
    true,
  ],
  [{ runs: 0 }, /^Stopped before/, false],
  [{ programs: { unreached: [], warnings: [], isProgressUnchecked: true } }, /Progress wasn't checked/, true],
])('the verdict on %j matches %s', ([state, text, isOpen]) => {
  const order = { first: 1, settings: { preset: 'fixed', mutations: [MINE] } } as unknown as HuntViewState['order'];
  const subject = { name: 'your change', codeText: '', rules: ['commits'] };
  const verdict = verdictOf({ ...IDLE_HUNT, phase: 'over', target: 'change', runs: 7, order, subject, ...state });
  expect([[verdict.title, ...verdict.sentences].join(' '), verdict.isOpen]).toEqual([
    expect.stringMatching(text),
    isOpen,
  ]);
});

test.for<[object, Partial<HuntViewState>, boolean]>([
  [{}, {}, true],
  [{}, { effects: effectsOf(0) }, true],
  [{}, { phase: 'running' }, false],
  [{}, { cards: [cardOf('I-DUR', { harmlessRuns: 5 })] }, false],
  [{ strategy: 'walks' }, {}, false],
  [{ script: '[]' }, {}, false],
  [{ mutations: [] }, {}, false],
])('only a missed bug that walks could find suggests them: %j, %j', ([change, state, suggests]) => {
  const settings = { preset: 'fixed', mutations: [MINE], strategy: 'thorough', ...change };
  const order = { first: 1, settings } as unknown as HuntViewState['order'];
  const subject = { name: 'your change', codeText: '', rules: [] };

  const { sentences } = verdictOf({ ...IDLE_HUNT, phase: 'over', target: 'change', runs: 7, order, subject, ...state });
  expect(sentences.some((text) => text.includes('Walks'))).toBe(suggests);
});
