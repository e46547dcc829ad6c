/** Settings of a hunt. They persist while the Hunt page is closed. */
import type { PropertyId } from '../../../src/properties/catalog.ts';
import type { StrategyName } from '../../../src/search/strategies/strategy.ts';
import { isAnyMutationDetectable } from '../../../src/mutations/catalog.ts';
import { createStore } from '../../browser/create-store.ts';
import type { RunInfo } from '../../protocol/protocol.ts';
import { readSetting, saveSetting } from '../../store/saved-settings.ts';
import { undetectableBugsError, emptySeedRangeError, HUNT_TEXT, STRATEGY_TEXT } from '../../text/hunt.ts';

/** What a hunt can test. Each is also the page's ID in an address. */
export const HUNT_TARGETS = ['bug', 'release', 'scenario', 'change'] as const;
export type HuntTarget = (typeof HUNT_TARGETS)[number];

/** A sweep of the open scenario, or random runs that start from the end of its script or from its ensemble. */
type ScenarioMethod = 'sweep' | 'script' | 'ensemble';

/** Empty for a random ensemble in each run. */
export const SERVER_COUNTS = ['', '3', '4', '5'] as const;
export type ServerCount = (typeof SERVER_COUNTS)[number];

interface SearchValues {
  readonly strategy: StrategyName;
  /** The invariant to find a violation of; null for any. */
  readonly property: PropertyId | null;
  /** First seed as typed. */
  readonly first: string;
  /** Last seed as typed; empty for the default. */
  readonly last: string;
}

/** Each target reads only its own field, so nothing stays on from another. */
export interface HuntFormValues extends SearchValues {
  readonly target: HuntTarget;
  /** IDs of the known bugs. */
  readonly mutations: readonly string[];
  readonly release: string;
  /** Null until the user chooses one. */
  readonly method: ScenarioMethod | null;
  /** Size of the ensemble for a change. */
  readonly servers: ServerCount;
}

const DEFAULT_SEARCH: SearchValues = { strategy: 'thorough', property: null, first: '1', last: '' };
const SERVERS_SETTING = 'hunt-servers';

export const huntFormStore = createStore<HuntFormValues>({
  ...DEFAULT_SEARCH,
  target: 'bug',
  mutations: ['ZOOKEEPER-2845'],
  // A hunt finds this release's bugs within seconds.
  release: '3.4.14',
  method: null,
  servers: SERVER_COUNTS.find((count) => count === readSetting(SERVERS_SETTING)) ?? '',
});

export function chooseTarget(target: HuntTarget, values: Partial<HuntFormValues> = {}): void {
  huntFormStore.set({ ...DEFAULT_SEARCH, method: null, ...values, target });
}

/** The count is stored beside the code, because a change can be safe for one size and not for another. */
export function chooseServers(servers: ServerCount): void {
  saveSetting(SERVERS_SETTING, servers);
  huntFormStore.set({ servers });
}

/**
 * A sweep has nothing to add to a scenario that shows its bug already, and an application's checks are in its programs,
 * not in its script.
 */
export function methodFor({ method }: HuntFormValues, { hasPrograms, breaks }: RunInfo): ScenarioMethod {
  if (method !== null && methodsFor({ hasPrograms }).includes(method)) return method;
  return hasPrograms || breaks.length > 0 ? 'script' : 'sweep';
}

/** An application's programs are started by its script. */
export function methodsFor({ hasPrograms }: Pick<RunInfo, 'hasPrograms'>): readonly ScenarioMethod[] {
  return hasPrograms ? ['sweep', 'script'] : ['sweep', 'script', 'ensemble'];
}

export function wantsSweep(values: HuntFormValues, run: RunInfo): boolean {
  return values.target === 'scenario' && methodFor(values, run) === 'sweep';
}

export function isStrategy(name: string): name is StrategyName {
  return name in STRATEGY_TEXT;
}

/** A change often turns out harmless, so its hunt has to end by itself. */
const CHANGE_SEEDS = 1000;
export const SEEDS_MAX = 1_000_000_000;

export function seedRangeOf(values: Pick<HuntFormValues, 'target' | 'first' | 'last'>): {
  first: number;
  last: number;
} {
  const first = Math.max(1, Number(values.first));
  if (values.last !== '') return { first, last: Number(values.last) };
  return { first, last: values.target === 'change' ? first + CHANGE_SEEDS - 1 : SEEDS_MAX };
}

/** Returns why a hunt with these settings can't find anything, or '' if the settings are valid. */
export function validateHuntForm(values: Pick<HuntFormValues, 'target' | 'mutations' | 'first' | 'last'>): string {
  const { target, mutations } = values;
  if (![values.first, values.last].every((seed) => /^\d{0,9}$/.test(seed))) return HUNT_TEXT.badSeed;

  const { first, last } = seedRangeOf(values);
  if (last < first) return emptySeedRangeError(first, values.last);
  if (target !== 'bug') return '';
  if (mutations.length === 0) return HUNT_TEXT.noBug;
  return isAnyMutationDetectable(mutations) ? '' : undetectableBugsError(mutations);
}
