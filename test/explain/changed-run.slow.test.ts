// The run that a hunt shows for a change, checked against plain runs of its file with and without that change.

import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { attempt } from '../../src/cli/workers/refine-task.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import {
  observerWithoutRules,
  startChangedRunSearch,
  type ChangedRun,
} from '../../src/explain/changed-run/changed-run.ts';
import { findRunDifference } from '../../src/explain/changed-run/difference.ts';
import { observeScenario } from '../../src/explain/changed-run/observation.ts';
import { addCustomMutation } from '../../src/mutations/custom-mutations.ts';
import type { DecisionEdit } from '../../src/mutations/mutation.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { findOwnChange } from '../../src/search/effect/effect.ts';
import { CLIENT_RESULTS } from '../../src/search/effect/run-hash.ts';
import type { HuntSettings } from '../../src/search/hunt/campaign.ts';
import { runChunk } from '../../src/search/hunt/chunk.ts';
import { listHuntPlans } from '../../src/search/strategies/strategy.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { describeNote } from '../../src/text/narration/narrate.ts';
import { repeats } from '../support/sample.ts';

const FORGETS_WATCHES: DecisionEdit = { layer: 'client', set: 'rearmsWatches', to: false };
const ALWAYS_SNAPSHOTS: DecisionEdit = { layer: 'zab', set: 'needsSnapshotAfter', to: () => true };
const WRITES_IN_PLACE: DecisionEdit = { layer: 'zab', set: 'syncsFirstSnapshot', to: false };

function bugOf(edit: DecisionEdit, isSealed = false): string {
  const id = `${'set' in edit ? edit.set : 'plan'}${isSealed ? '-sealed' : ''}`;
  return addCustomMutation({ id, edits: [edit], carriedAs: id, isSealed }, id, BUG_FREE_DECISIONS).id;
}

/** Checks only an invariant that these changes keep. */
function changedRun(
  more: Partial<HuntSettings>,
  [first, last]: [number, number],
  minimizes = false,
): ChangedRun | null {
  const settings: HuntSettings = {
    preset: 'fixed',
    mutations: [],
    without: [],
    strategy: 'varied',
    properties: ['I-MUTEX'],
    ensemble: null,
    ...more,
  };

  const change = findOwnChange(runChunk({ settings, first, last }, { now: () => 0, supervise: (run) => run() }).totals);
  if (change === null) return null;

  const observeUnchanged = observerWithoutRules(settings, change);
  const { steps, result } = startChangedRunSearch({ settings, change, minimizes, observeUnchanged, attempt });
  while (steps.next().done !== true) continue;
  expect(result(), `seeds ${first}..${last}`).not.toBeNull();
  return result();
}

function play(repro: string, options: RunOptions) {
  const told: { client: string; atUs: number; text: string; isState: boolean }[] = [];
  const times = new Set<number>();
  const result = runToEnd(openRun(parseScenario(repro, 'changed'), options), (ensemble) => {
    const { record, now } = ensemble.world;
    const names = makeNameLookup(ensemble);
    times.add(now);
    for (const note of notesOf(record).filter(({ type }) => CLIENT_RESULTS.has(type))) {
      told.push({
        client: names.node(record.node),
        atUs: now,
        text: describeNote(note, names),
        isState: note.type === 'client-state',
      });
    }
  });
  return { told, times, result };
}

function expectTrueClaims({ repro, difference, firstEvent }: ChangedRun): void {
  const { client, changed, unchanged, isAfterShift } = difference;
  const [mine, theirs] = [play(repro, {}), play(repro, { mutations: [] })];
  const resultsOf = ({ told }: typeof mine, name: string, before = Infinity): string[] =>
    told.flatMap((each) =>
      each.client === name && each.atUs < before && !each.isState ? each.text.replaceAll(/(c\d)-\d+/g, '$1') : [],
    );

  const start = Math.min(changed?.atUs ?? Infinity, unchanged?.atUs ?? Infinity);
  for (const name of new Set(mine.told.map((each) => each.client))) {
    const [one, other] = [mine, theirs].map((run) => resultsOf(run, name, client === null ? Infinity : start));
    expect(one!.slice(0, other!.length), `what ${name} got before`).toEqual(other!.slice(0, one!.length));
  }

  if (client === null) {
    expect(mine.result.traceHash).not.toBe(theirs.result.traceHash);
    expect([mine.times.has(changed!.atUs), theirs.times.has(unchanged!.atUs)]).toEqual([true, true]);
    return;
  }

  expect([mine.times.has(firstEvent!.changed!.atUs), theirs.times.has(firstEvent!.unchanged!.atUs)]).toEqual([
    true,
    true,
  ]);

  expect(firstEvent?.changed).not.toEqual(firstEvent?.unchanged);

  const [one, other] = [mine, theirs].map(({ told }) => told.filter((each) => each.client === client));
  const isAt = (each: (typeof mine.told)[number] | undefined, moment: typeof changed): boolean =>
    each?.atUs === moment?.atUs && each?.text === moment?.text;
  const places = [...one!.keys(), one!.length].filter((i) => isAt(one![i], changed) && isAt(other![i], unchanged));
  expect(places, 'both sentences are at the same place in what the client saw').not.toEqual([]);
  expect(changed?.text).not.toBe(unchanged?.text);
  const timesBefore = ({ told }: typeof mine): string =>
    String(told.filter(({ atUs }) => atUs < start).map(({ atUs }) => atUs));
  expect(isAfterShift).toBe(timesBefore(mine) !== timesBefore(theirs));
}

test('every affected seed has a run to show, and what the hunt says about it is true', { tags: ['release'] }, () => {
  const seeds = Array.from({ length: repeats(30, 3) }, (_, i) => i + 1);
  const runs = [FORGETS_WATCHES, WRITES_IN_PLACE].flatMap((edit) =>
    seeds.flatMap((seed) => changedRun({ mutations: [bugOf(edit)] }, [seed, seed]) ?? []),
  );
  runs.forEach(expectTrueClaims);
  expect(new Set(runs.map(({ difference }) => `${difference.kind} ${difference.isAfterShift}`)).size).toBe(3);
});

test('a run in which a client sees something else is preferred to an earlier one', { tags: ['release'] }, () => {
  const mutations = [bugOf(ALWAYS_SNAPSHOTS), bugOf(FORGETS_WATCHES)];
  expect(changedRun({ mutations }, [2, 2])).toMatchObject({ difference: { kind: 'event' } });
  expect(changedRun({ mutations }, [2, 3])).toMatchObject({ seed: 3, candidates: 2, difference: { kind: 'client' } });
});

test('the shortened run keeps its kind of difference, and passes', { tags: ['release'] }, () => {
  const run = changedRun({ mutations: [bugOf(FORGETS_WATCHES)] }, [1, 1], true)!;
  expectTrueClaims(run);
  expect(run.difference).toMatchObject({ kind: 'client', isAfterShift: false });
  expect(run.deviations).toBeLessThan(run.deviationsBefore / 4);
  expect(play(run.repro, { mutations: [] }).result.ok).toBe(true);
});

test('a change that only a crash probe reaches is shown with that crash', () => {
  const mutations = [bugOf({ layer: 'zab', set: 'syncsRecoveredLog', to: false })];
  const run = changedRun({ mutations, strategy: 'dense' }, [1, 1])!;
  expectTrueClaims(run);
  expect(run.difference.unchanged?.text).toMatch(/starts and fsyncs log/);
});

test('a hunt from a script keeps that script in the run that it shows', () => {
  const script = readBuiltInScenario('failures/leader-crash');
  const run = changedRun({ script, mutations: [bugOf(ALWAYS_SNAPSHOTS)] }, [1, 1], true)!;
  expectTrueClaims(run);
  expect(parseScenario(run.repro, 'changed').lines).toHaveLength(parseScenario(script, 'script').lines.length);
});

test("a sealed bug has no run to show, and stays on in both runs of another change's", () => {
  const sealed = bugOf(WRITES_IN_PLACE, true);
  expect(changedRun({ mutations: [sealed] }, [1, 1])).toBeNull();

  const { repro, difference } = changedRun({ mutations: [sealed, bugOf(FORGETS_WATCHES)] }, [1, 3])!;
  const scenario = parseScenario(repro, 'changed');
  const observed = observeScenario(scenario);
  expect(difference).toEqual(findRunDifference(observed, observeScenario(scenario, { mutations: [sealed] }), true));
  expect(difference).not.toEqual(findRunDifference(observed, observeScenario(scenario, { mutations: [] }), true));
});

test("a change that alters only a seed's second run is counted and shown", { tags: ['release'] }, () => {
  const { voteBeats } = BUG_FREE_DECISIONS.zab;
  const withLowId = <T extends { leader: number }>(vote: T): T => ({
    ...vote,
    leader: vote.leader > 99 ? -vote.leader : vote.leader,
  });

  const mutations = [
    bugOf({ layer: 'zab', set: 'voteBeats', to: (one, other) => voteBeats(withLowId(one), withLowId(other)) }),
  ];
  const hasLargeId = (seed: number): boolean =>
    /"sid":"\d{3}"/.test(JSON.stringify(listHuntPlans('thorough', seed)[1]?.head ?? ''));
  const seed = Array.from({ length: 200 }, (_, i) => i + 1).find(hasLargeId)!;
  expect(changedRun({ mutations, strategy: 'varied' }, [seed, seed])).toBeNull();

  const run = changedRun({ mutations, strategy: 'thorough' }, [seed, seed])!;
  expectTrueClaims(run);
  expect(run.repro).toMatch(/sid: \d{3}/);
});
