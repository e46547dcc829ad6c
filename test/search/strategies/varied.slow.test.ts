import { expect, test } from 'vitest';
import { notesOf } from '../../../src/actions/note.ts';
import { makeKey } from '../../../src/base/random.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { isUp } from '../../../src/kernel/node.ts';
import { ensembleSpecForPlan, runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { makeFixedEnsemble } from '../../../src/search/strategies/plan.ts';
import { DEFAULT_STRATEGY, HUNT_STRATEGIES, makeHuntPlan, PLAIN_SEEDS } from '../../../src/search/strategies/strategy.ts';
import { drawVariedSettings } from '../../../src/search/strategies/varied-settings.ts';
import { zablab } from '../../support/command-line.ts';
import { settingsDrawnFor, VARIED_SETTINGS } from './drawn-settings.ts';

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => PLAIN_SEEDS + i + 1);
const plans = seeds(300).map((seed) => makeHuntPlan('varied', String(seed)));

test('the first seeds have the runs of `full`', () => {
  for (const seed of ['1', String(PLAIN_SEEDS)]) {
    const [varied, full] = (['varied', 'full'] as const).map((each) => runHuntPlan(makeHuntPlan(each, seed), BUG_FREE_DECISIONS).acts);
    expect(varied).toEqual(full);
  }
});

test('every setting that a scenario can have is drawn or excused, and every draw is valid', () => {
  const drawn = new Set(seeds(300).flatMap(settingsDrawnFor));
  expect([...drawn].toSorted(), 'Add a range or an excuse to varied-settings.ts.').toEqual(VARIED_SETTINGS.toSorted());
  for (const plan of plans) expect(() => ensembleSpecForPlan(plan, BUG_FREE_DECISIONS)).not.toThrow();
});

test('a run has the settings that it drew, and limits are small in most runs that set them', () => {
  const drawn = seeds(300).map((seed) => drawVariedSettings(makeKey(`varied ${seed}`)).ensemble);
  for (const [i, { maxCounter: _, standaloneEnabled: __, ...ensemble }] of drawn.entries())
    expect(plans[i]?.head.ensemble).toMatchObject(ensemble);
  const limits = drawn.flatMap(({ globalOutstandingLimit, commitLogCount }) => [globalOutstandingLimit ?? [], commitLogCount ?? []].flat());
  expect(limits.filter((limit) => Number(limit) <= 5).length).toBeGreaterThan(limits.length / 2);
});

test("a seed's faults come from the same strategy as in `full`, and each of those meets a load", () => {
  const sources = seeds(300).map((seed) => makeHuntPlan('full', String(seed)).strategy);
  const differing = plans.filter(({ strategy }, i) => strategy !== sources[i]);
  expect(differing.length).toBeLessThan(10);
  expect(new Set(plans.flatMap(({ strategy, load }) => (load === undefined ? [] : strategy)))).toEqual(new Set(sources));
});

test("the user's own ensemble keeps its settings and clients", () => {
  const fixed = makeFixedEnsemble(4);
  for (const seed of seeds(60)) expect(makeHuntPlan('varied', String(seed), fixed).head).toMatchObject(fixed.head);
  expect(seeds(60).some((seed) => makeHuntPlan('varied', String(seed), fixed).load !== undefined)).toBe(true);
});

test('the load sends requests while a fault lasts, a server synchronizes, or the membership changes', () => {
  const met = new Set<string>();
  for (const plan of plans.filter(({ load }) => load !== undefined)) {
    const seenAt = new Map<string, number>();
    runHuntPlan({ ...plan, isProbed: false, recoveryCheck: 'none' }, BUG_FREE_DECISIONS, {
      properties: [],
      onEvent: ({ record, now }) => {
        for (const note of notesOf(record)) {
          if (note.type === 'sync-plan' && note.withData) seenAt.set('synchronization', now);
          if (note.type === 'reconfig-committed' && now > 600_000) seenAt.set('reconfiguration', now);
          if (note.type === 'node-down') seenAt.set('crash', now);
          if (note.type !== 'acted' || note.action.type !== 'invoke' || record.input === null) continue;
          for (const [what, at] of seenAt) if (now - at < 2000) met.add(what);
        }
      },
    });
    if (met.size === 3) break;
  }
  expect([...met].toSorted()).toEqual(['crash', 'reconfiguration', 'synchronization']);
});

test('some runs get replies in their old sessions from a bare quorum before the faults end for good', () => {
  const steady = plans.filter(({ strategy, servers }) => (strategy === 'dense' || strategy === 'races') && servers === 3).slice(0, 12);
  const onBareQuorum = steady.filter((plan) => {
    let isAnswered = false;
    runHuntPlan({ ...plan, isProbed: false, recoveryCheck: 'none' }, BUG_FREE_DECISIONS, {
      properties: [],
      onEvent: (world) => {
        const hasReply = notesOf(world.record).some(
          (note) => note.type === 'client-returned' && note.operation.op === 'multi' && note.zxid > 0,
        );
        isAnswered ||= hasReply && [0, 1, 2].filter((node) => isUp(world, node)).length === 2;
      },
    });
    return isAnswered;
  });
  // These strategies' own faults stop no server.
  expect(onBareQuorum.length).toBeGreaterThan(0);
  expect(onBareQuorum.length).toBeLessThan(steady.length);
});

test('help lists every strategy, and names the default one', async () => {
  const help = (await zablab(['hunt', '--help'])).out.replaceAll(/\s+/g, ' ');
  expect(help).toContain(`${HUNT_STRATEGIES.slice(0, -1).join(', ')}, or ${HUNT_STRATEGIES.at(-1)} (default: ${DEFAULT_STRATEGY})`);
});
