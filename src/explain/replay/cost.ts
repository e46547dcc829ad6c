/** Measures what a result card reports in a replay, and decides whether two runs cost the same. */

import { notesOf } from '../../actions/note.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { ongoingOutages } from '../../measurements/outages.ts';
import { followEveryCall } from '../../measurements/state.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { findEndState, type EndState } from '../../view/end-state.ts';
import { SLOW_US } from '../../view/live/client-impact.ts';
import { listWaits } from '../../view/live/request-totals.ts';
import { makeRequestHistory, recordRequests } from '../../view/live/requests.ts';
import { runInSlices } from '../run-in-slices.ts';
import { addObserver } from './replay.ts';
import type { Doubt } from './replayer.ts';
import type { Suspect } from './suspects.ts';

export interface Cost {
  readonly lost: number;
  readonly violated: readonly string[];
  /** Number of sessions that the servers or their clients declared expired. */
  readonly expired: number;
  /** Each client's longest wait, the longest first. Ordinary latency is left out. */
  readonly waits: readonly { readonly client: string; readonly durationUs: number; readonly isUnfinished: boolean }[];
  readonly end: EndState;
}

interface Measuring {
  readonly from: number;
  readonly to: number;
  readonly last: number;
  readonly kept: readonly Suspect[];
  readonly lines: readonly ScriptLine[];
}

/** A client's random pause before it reconnects moves a wait by up to 2 s. */
const CHANCE_US = 2_500_000;

/** Plays the run to the time `to`, and counts what happens from the time `from` on. */
export function* measureCost(
  simulation: ScenarioSimulation,
  { from, to, last, kept, lines }: Measuring,
): Generator<void, Cost | Doubt> {
  const { ensemble, monitor } = simulation;
  const { measurements, checker } = monitor;
  const { world } = ensemble;
  const history = makeRequestHistory();
  followEveryCall(measurements);
  recordRequests(history, ensemble, {
    ...measurements,
    changes: [...measurements.waiting.values()].map((request) => ({ type: 'began', request })),
  });

  let lost = 0;
  let missedPackets = 0;
  addObserver(simulation, () => {
    if (world.record.notes.length === 0) return;
    recordRequests(history, ensemble, measurements);
    for (const change of measurements.changes ?? []) {
      if (change.type === 'lost' && world.now >= from) lost += change.zxids.size;
    }
    for (const note of notesOf(world.record)) {
      if (note.type === 'acted' && !note.applied && (note.action.type === 'packet' || note.action.type === 'packets')) {
        missedPackets += 1;
      }
    }
  });

  const stops = (): boolean => checker.circle !== null;
  yield* runInSlices(simulation, last, { until: from - 1, stops });
  const expiredBefore = measurements.countedExpiries;
  yield* runInSlices(simulation, last, { until: to, stops });
  const unreached = lines.slice(scriptStateOf(world).line);
  if (kept.some(({ origins }) => missedPackets > 0 || unreached.some((line) => origins.includes(line)))) {
    return 'off-course';
  }

  // A client that was paused from the start has made no request here, but its workload is waiting.
  const waits = [
    ...listWaits(history.requests, history, measurements, ensemble, to),
    ...ongoingOutages(measurements, ensemble),
  ]
    .filter((wait) => wait.to > from && wait.to - wait.from >= SLOW_US)
    .map((wait) => ({
      client: nodeOf(world, wait.node).name,
      durationUs: wait.to - wait.from,
      isUnfinished: wait.isUnfinished,
    }))
    .sort((a, b) => b.durationUs - a.durationUs)
    .filter((wait, i, all) => all.findIndex(({ client }) => client === wait.client) === i);

  const violated = checker.violations.flatMap(({ property, at }) => (at >= from ? property : []));
  return {
    lost,
    violated,
    expired: measurements.countedExpiries - expiredBefore,
    waits,
    end: findEndState(ensemble, checker),
  };
}

export function isFree(cost: Cost): boolean {
  return cost.waits.length === 0 && cost.expired === 0 && listDamage(cost).length === 0;
}

/** Whether the replay has every harm of the actual run. It may have more. */
export function costsAsMuch(replayed: Cost, actual: Cost): boolean {
  const damage = listDamage(replayed);
  return (
    listDamage(actual).every((each) => damage.includes(each)) &&
    replayed.expired >= actual.expired &&
    findSparedClient(replayed, actual) === undefined
  );
}

/** The worst-off client whose wait is clearly shorter in the replay. */
export function findSparedClient(replayed: Cost, actual: Cost): string | undefined {
  const longestUs = actual.waits[0]?.durationUs ?? 0;
  const slackUs = actual.lost > 0 || actual.violated.length > 0 ? CHANCE_US : Math.min(CHANCE_US, longestUs / 2);
  const waitOf = (name: string): number => replayed.waits.find(({ client }) => client === name)?.durationUs ?? 0;
  return actual.waits.find(({ client, durationUs }) => durationUs - waitOf(client) > slackUs)?.client;
}

function listDamage({ lost, violated, end }: Cost): string[] {
  return [
    ...(lost > 0 ? ['lost'] : []),
    ...violated,
    ...(end.leader === null ? ['no quorum'] : []),
    ...end.outsiders.map(({ name }) => `outside ${name}`),
    ...end.brokenRules.map(({ text }) => `rule ${text}`),
  ];
}
