/** What the user typed, so that a report can print commands that run where the hunt ran. */

import { findMutation } from '../../mutations/catalog.ts';
import { FAULT_SEARCH_PROPERTIES } from '../../properties/catalog.ts';
import { APPLICATION_STRATEGY, findStrategy, recoveryCheckOf } from '../../search/strategies/strategy.ts';
import { shellQuote } from '../io/run-options.ts';
import type { HuntJson } from './json.ts';
import type { HuntFlags } from './options.ts';

export interface HuntRequest extends HuntFlags {
  /** The scenario, as typed. */
  readonly named?: string | undefined;
  readonly suggestsSweep?: boolean;
}

/** Returns the command with its scenario and bugs, but without the options that say how to search. */
export function huntCommandText({ named, set = [], preset, bug = [] }: HuntRequest): string {
  const words = [
    ...(named === undefined ? [] : [named]),
    ...set.flatMap((each) => ['--set', each]),
    ...(preset === undefined ? [] : ['--preset', preset]),
    ...bugArguments(bug),
  ];
  return ['zablab hunt', ...words.map(shellQuote)].join(' ');
}

export function bugArguments(ids: readonly string[]): string[] {
  return ids.flatMap((id) => ['--bug', findMutation(id)?.file ?? id]);
}

/** The range of seeds that a hunt covered; null if its user chose them, or if none ran. */
export function unrequestedSeeds({ seeds, chunks }: HuntJson): HuntJson['seeds'] {
  const [first, last] = [chunks[0]?.first, chunks.at(-1)?.last];
  return seeds !== null || first === undefined || last === undefined ? null : { first, last };
}

/** Returns the flag that selects a hunt's strategy. It also names the default, because a later version may have another. */
export function strategyFlags({ strategy }: HuntJson): string[] {
  return strategy === APPLICATION_STRATEGY ? [] : [`--strategy ${strategy}`];
}

/** Returns the flags that, besides the scenario and the bugs, give a seed the same run and the same checks. */
export function sameRunsFlags(json: HuntJson, request: HuntRequest): string[] {
  return [
    ...(request.fromScript === true ? ['--from-script'] : []),
    ...strategyFlags(json),
    ...json.properties.map((id) => `--invariant ${id}`),
    ...(request.against === undefined ? [] : [againstFlag(request)]),
  ];
}

/** A merged hunt doesn't say where its other checkout was. */
export function againstFlag({ against = 'CHECKOUT' }: HuntRequest): string {
  return `--against ${shellQuote(against)}`;
}

/** Returns the invariants that had nothing to check. The newer ones count only for the hunts that check them. */
export function listIdleInvariants({
  properties,
  strategy,
  exercised,
  checksLeases,
  checksPremises,
}: HuntJson): string[] {
  const known = findStrategy(strategy);
  const checksStuck = known !== null && recoveryCheckOf(known) === 'all sessions';
  const isChecked: Readonly<Record<string, boolean>> = {
    'I-STUCK': checksStuck,
    'I-LEASE': checksLeases,
    'I-PREM': checksPremises,
  };

  const hunted = FAULT_SEARCH_PROPERTIES.filter((id) => isChecked[id] !== false);
  return (properties.length > 0 ? properties : hunted).filter((id) => exercised[id] === undefined);
}
