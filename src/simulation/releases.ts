/**
 * Provides each ZooKeeper release's decisions (the points where behavior varies by version or bug), because the servers
 * of one run may have different releases. The run's extra mutations apply to all of them.
 */

import { refsInLine } from '../actions/line.ts';
import { BUG_FREE_DECISIONS, type EnsembleSpec } from '../ensemble/spec.ts';
import { sortMutations } from '../mutations/catalog.ts';
import { applyMutations, MutationConflict, type DecisionTable, type Mutation } from '../mutations/mutation.ts';
import { presetMutations } from '../mutations/presets.ts';
import { describeAssumedReleases } from '../mutations/releases.ts';
import { InputError } from '../scenario/input-error.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';

type DecisionsOf = EnsembleSpec['decisionsOf'];

/**
 * Returns a function from a preset to its decisions; null if the preset is unknown or conflicts with the mutations.
 * Results are cached.
 */
export function decisionsByRelease(
  mutations: readonly Mutation[],
  adapt = (table: DecisionTable) => table,
): DecisionsOf {
  const known = new Map<string, DecisionTable | null>();
  return (preset) => {
    // null is a valid cached result.
    if (!known.has(preset)) {
      const table = release(preset, mutations);
      known.set(preset, table && adapt(table));
    }
    return known.get(preset) ?? null;
  };
}

function release(preset: string, mutations: readonly Mutation[]): DecisionTable | null {
  const own = presetMutations(preset);
  if (own === null) return null;
  try {
    return applyMutations(BUG_FREE_DECISIONS, sortMutations([...own, ...mutations]));
  } catch (error) {
    if (error instanceof MutationConflict) return null;
    throw error;
  }
}

/**
 * Throws InputError if the scenario names a release that conflicts with the run's mutations. `preset` is the release of
 * the run.
 */
export function checkReleases(scenario: Scenario, preset: string, decisionsOf: DecisionsOf): void {
  const flaw = locateReleases(scenario, preset).find(
    ({ release: name }) => name !== preset && decisionsOf(name) === null,
  );
  if (flaw !== undefined) {
    throw new InputError(
      flaw.place,
      `release ${flaw.release} conflicts with the bugs enabled in this run. Disable them or choose another release.`,
    );
  }
}

/** The releases that the servers start with, and those that the script upgrades to. `preset` overrides the scenario's. */
export function listNamedReleases(scenario: Scenario, preset = scenario.document.preset ?? 'fixed'): string[] {
  return [preset, ...locateReleases(scenario, preset).map((each) => each.release)];
}

export function describeLaterPatches(scenario: Scenario, preset: string | null): string[] {
  return describeAssumedReleases(listNamedReleases(scenario, preset ?? undefined));
}

function locateReleases({ document, lines, placeOf }: Scenario, preset: string) {
  const { servers } = document.ensemble ?? {};
  const listed = typeof servers === 'object' ? servers : [];
  return [
    ...listed.map((server, i) => ({
      release: server.preset ?? preset,
      place: placeOf(['ensemble', 'servers', i, 'preset']),
    })),
    ...lines.flatMap((line) =>
      refsInLine(line).flatMap(({ names, text }) => (names === 'preset' ? [{ release: text, place: line.place }] : [])),
    ),
  ];
}
