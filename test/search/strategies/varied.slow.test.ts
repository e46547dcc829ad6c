import { expect, test } from 'vitest';
import { notesOf } from '../../../src/actions/note.ts';
import { makeKey } from '../../../src/base/random.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { isUp } from '../../../src/kernel/node.ts';
import { openPlanEnsemble, runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { withBareQuorum } from '../../../src/search/strategies/bare-quorum.ts';
import { makeEpisodePlan, SESSION_SETUP_MOVES, type EpisodeConfig } from '../../../src/search/strategies/episodes.ts';
import { makeLoad, SIDE_FAULTS } from '../../../src/search/strategies/load.ts';
import { makeFixedEnsemble, type HuntPlan } from '../../../src/search/strategies/plan.ts';
import {
  DEFAULT_STRATEGY,
  HUNT_STRATEGIES,
  makeHuntPlan,
  PLAIN_SEEDS,
} from '../../../src/search/strategies/strategy.ts';
import { waitMove } from '../../../src/search/strategies/theme-moves.ts';
import { drawVariedSettings } from '../../../src/search/strategies/varied-settings.ts';
import { zablab } from '../../support/command-line.ts';
import { settingsDrawnFor, VARIED_SETTINGS } from './drawn-settings.ts';

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => PLAIN_SEEDS + i + 1);
const plans = seeds(300).map((seed) => makeHuntPlan('varied', String(seed)));

const actionsOf = (plan: HuntPlan) =>
  runHuntPlan({ ...plan, isProbed: false, recoveryCheck: 'none' }, BUG_FREE_DECISIONS, { properties: [] }).acts.map(
    ({ action }) => action,
  );

function withoutFaults(seed: number, waits: EpisodeConfig['moves']): EpisodeConfig {
  const moves = [...SESSION_SETUP_MOVES, ...waits, { type: 'calm' } as const];
  const head = { ...makeFixedEnsemble(3).head, mode: 'fine' } as const;
  return { seed: String(seed), flavor: 'episodes', voters: 3, observers: 0, clients: 2, head, moves, watchUs: 600_000 };
}

test('the first seeds have the runs of `full`', () => {
  for (const seed of ['1', String(PLAIN_SEEDS)]) {
    const [varied, full] = (['varied', 'full'] as const).map(
      (each) => runHuntPlan(makeHuntPlan(each, seed), BUG_FREE_DECISIONS).acts,
    );
    expect(varied).toEqual(full);
  }
});

test('every setting that a scenario can have is drawn or excused, and every draw is valid', () => {
  const drawn = new Set(seeds(300).flatMap(settingsDrawnFor));
  expect([...drawn].toSorted(), 'Add a range or an excuse to varied-settings.ts.').toEqual(VARIED_SETTINGS.toSorted());
  for (const plan of plans) expect(() => openPlanEnsemble(plan, BUG_FREE_DECISIONS)).not.toThrow();
});

test('a run has the settings that it drew, and limits are small in most runs that set them', () => {
  const drawn = seeds(300).map((seed) => drawVariedSettings(makeKey(`varied ${seed}`)).ensemble);
  for (const [i, { maxCounter: _, standaloneEnabled: __, ...ensemble }] of drawn.entries()) {
    expect(plans[i]?.head.ensemble).toMatchObject(ensemble);
  }
  const limits = drawn.flatMap(({ globalOutstandingLimit, commitLogCount }) =>
    [globalOutstandingLimit ?? [], commitLogCount ?? []].flat(),
  );
  expect(limits.filter((limit) => Number(limit) <= 5).length).toBeGreaterThan(limits.length / 2);
});

test("a seed's faults come from the same strategy as in `full`, and each of those meets a load", () => {
  const sources = seeds(300).map((seed) => makeHuntPlan('full', String(seed)).strategy);
  const differing = plans.filter(({ strategy }, i) => strategy !== sources[i]);
  expect(differing.length).toBeLessThan(10);
  expect(new Set(plans.flatMap(({ strategy, load }) => (load === undefined ? [] : strategy)))).toEqual(
    new Set(sources),
  );
});

test("the user's own ensemble keeps its settings and clients", () => {
  const fixed = makeFixedEnsemble(4);
  for (const seed of seeds(60)) expect(makeHuntPlan('varied', String(seed), fixed).head).toMatchObject(fixed.head);
  expect(seeds(60).some((seed) => makeHuntPlan('varied', String(seed), fixed).load !== undefined)).toBe(true);
});

test(
  'the load sends requests while a fault lasts, a server synchronizes, or the membership changes',
  { tags: ['release'] },
  () => {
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
  },
);

test('some runs get replies in their old sessions from a bare quorum before the faults end for good', () => {
  const steady = plans
    .filter(({ strategy, servers }) => (strategy === 'dense' || strategy === 'races') && servers === 3)
    .slice(0, 12);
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

test("a disk sometimes fails on the bare quorum, after the strategy's own faults have ended", () => {
  const hasLateFault = (seed: number) => {
    const config = withoutFaults(seed, []);
    const plan = makeEpisodePlan(config);
    const types = actionsOf({ ...plan, hunter: withBareQuorum(plan.hunter, config) }).map(({ type }) => type);
    return /calm.* kill.* disk.* invoke.* calm/.test(types.join(' '));
  };
  expect(seeds(60).some(hasLateFault)).toBe(true);
});

test.for([
  [{}, []],
  [{ hasBottlenecks: true }, ['stall']],
  [{ churnOneIn: 2 }, ['closeSession', 'move-client']],
] as const)('a load with %j adds %j to its requests', ([fields, added]) => {
  const waits = Array.from({ length: 60 }, () => waitMove(50_000));
  const plan = makeEpisodePlan(withoutFaults(1, waits));
  const load = makeLoad({
    key: makeKey('load'),
    servers: 3,
    clients: [3, 4],
    requests: { draw: () => ({ op: 'sync', path: '/' }), settings: {} },
    burstMax: 12,
    inFlightMax: 8,
    gapUs: 600,
    eventsPerRequest: 20,
    stallOneIn: 0,
    sideFault: SIDE_FAULTS[0]!,
    hasBottlenecks: false,
    churnOneIn: 0,
    ...fields,
  });

  const kinds = new Set<string>(
    actionsOf({ ...plan, load }).map((action) => (action.type === 'invoke' ? action.operation.op : action.type)),
  );
  expect([...kinds].filter((kind) => kind !== 'calm' && kind !== 'open-client').toSorted()).toEqual([...added, 'sync']);
});

test('help lists every strategy, and names the default one', async () => {
  const help = (await zablab(['hunt', '--help'])).out.replaceAll(/\s+/g, ' ');
  const list = `${HUNT_STRATEGIES.slice(0, -1).join(', ')}, or ${HUNT_STRATEGIES.at(-1)}`;
  expect(help).toContain(`${list}; some skip I-WORK, I-TIME, and I-STUCK (default: ${DEFAULT_STRATEGY})`);
});
