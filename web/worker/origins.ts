/** Keeps track of who made a branch's inputs, so that a replay tells them as the first run did. */
import type { ActionOrigins } from '../../src/scenario/click.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import type { LiveHistory } from '../../src/view/live/history.ts';

export type OriginRecord = { -readonly [Key in keyof ActionOrigins]: ActionOrigins[Key] };

/** Tells the history who is behind the event that has just happened. */
export function markOrigin(
  live: LiveHistory,
  { own, chaos }: ActionOrigins,
  { ensemble, log }: ScenarioSimulation,
): void {
  const { actor, at } = ensemble.world.record;
  live.isUserActing = actor === 'input' && own.includes(log.length - 1);
  live.isChaosOn = !live.isUserActing && chaos.some(([from, to]) => from < at && at <= to);
}

/** Returns what a fork keeps: the part that concerns its past. */
export function originsUpTo({ own, chaos }: ActionOrigins, { ensemble, log }: ScenarioSimulation): OriginRecord {
  const { now } = ensemble.world;
  return {
    own: own.filter((index) => index < log.length),
    chaos: chaos.filter(([from]) => from < now).map(([from, to]) => [from, Math.min(to, now)]),
  };
}

/** Calls `advance`, and records the time that it covers as a period of chaos. */
export function recordChaos(origins: OriginRecord, simulation: ScenarioSimulation, advance: () => void): void {
  const { now } = simulation.ensemble.world;
  const earlier = origins.chaos.filter(([, to]) => to < now);
  const [from = now] = origins.chaos[earlier.length] ?? [];

  origins.chaos = [...earlier, [from, Infinity]];
  advance();
  origins.chaos = originsUpTo(origins, simulation).chaos;
}
