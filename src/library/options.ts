/**
 * Checks the options of `simulate` and turns them into a scenario. Errors say what was expected and suggest the nearest
 * valid name.
 */

import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import { addCustomMutation, type CustomMutation } from '../mutations/custom-mutations.ts';
import { CLIENT_KEYS, scenarioDocumentSchema, SETTING_SCHEMAS, type WrittenDocument } from '../scenario/document.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import { parseScenario, type Scenario } from '../scenario/parse-scenario.ts';
import { findMeantRange } from '../scenario/seed-range.ts';
import { refuseUnread } from '../scenario/uses.ts';
import { isRecord } from '../scenario/yaml-text.ts';
import type { RunOptions } from '../simulation/run-scenario.ts';
import { checkOptionKeys } from './client/arguments.ts';
import { withInherited } from './inherited-options.ts';
import type { ScenarioClient, Mutation as MutationOption, Setup } from './simulate-types.d.ts';

/** The keys of a scenario that belong to experiments, sandboxed code, saved runs, and lessons. */
const FILE_ONLY_KEYS: readonly string[] = [
  'vary',
  'seeds',
  'show',
  'outages',
  'explore',
  'program',
  'options',
  'code',
  'schedule',
  'lagging',
  'clicks',
  'mark',
  'traceHash',
  'traceVersion',
  'beats',
  'begin',
  'ask',
  'answer',
  'watch',
  'try',
  'next',
  'problem',
] satisfies (keyof WrittenDocument)[];

export const SCENARIO_OPTION_KEYS = Object.keys(scenarioDocumentSchema.shape).filter(
  (key) => !FILE_ONLY_KEYS.includes(key),
);
export const SIMULATE_OPTION_KEYS = keySet([
  'servers',
  'observers',
  'config',
  'scenario',
  'page',
  ...SCENARIO_OPTION_KEYS,
]);

/** `addClient` starts one client, whose code is the test's. */
const ADDED_CLIENT_KEYS = keySet(
  CLIENT_KEYS.filter((key) => !['count', 'spare', 'start', 'run', 'program'].includes(key)),
);
/** The options that `scenario` replaces. */
const REPLACED_KEYS: readonly string[] = ['servers', 'observers', 'clients', 'config', 'network'];

export interface ParsedSimulateOptions {
  readonly scenario: Scenario;
  readonly options: RunOptions;
}

/** Returns a plain copy of an entry point's options. `more` names those that it has beyond a `Setup`'s. */
export function readOptions<T extends object>(options: T, more: readonly string[] = []): T {
  return withInherited(options, [...Object.keys(SIMULATE_OPTION_KEYS), ...more]);
}

/** Throws a TypeError for an unknown option, and an InputError for an impossible ensemble. */
export function parseSimulateOptions(options: Setup): ParsedSimulateOptions {
  const fileOnly = Object.keys(options).find((key) => FILE_ONLY_KEYS.includes(key));
  if (fileOnly !== undefined) {
    throw new TypeError(
      `simulate has no option "${fileOnly}". Use runExperiment, or pass a file as scenario: await loadScenario(path).`,
    );
  }

  checkOptionKeys('simulate', options, SIMULATE_OPTION_KEYS);
  for (const client of options.clients ?? []) {
    if (typeof client !== 'string') checkOptionKeys('a client', client, keySet(CLIENT_KEYS));
  }

  const { servers } = options;
  if (servers !== undefined && typeof servers !== 'number' && !Array.isArray(servers)) {
    throw new TypeError(`servers: must be a number or an array, but got ${JSON.stringify(servers)}`);
  }

  const { seed, preset, mutations, check, scenario: text, page: _, ...content } = options;
  if (typeof (text ?? '') !== 'string') {
    throw new TypeError("scenario: must be YAML text. Pass an object's keys as options instead.");
  }

  if (findMeantRange(String(seed)) !== null) {
    throw new TypeError(`seed: takes a single seed, but got "${seed}". For several, use forSeeds.`);
  }

  const ignored = Object.keys(withoutUndefined(content)).find((key) => !REPLACED_KEYS.includes(key));
  if (typeof text === 'string' && ignored !== undefined) {
    throw new TypeError(`${ignored}: can't be combined with scenario. Set it in the scenario.`);
  }

  const scenario =
    typeof text === 'string'
      ? parseScenario(text, 'simulate')
      : parseScenario(optionsToScenario(content), 'simulate()');
  refuseUnread(scenario, 'library', seed === undefined ? [] : ['seeds']);

  return {
    scenario,
    options: {
      ...(seed === undefined ? {} : { seed: String(seed) }),
      ...(preset === undefined ? {} : { preset }),
      ...(mutations === undefined ? {} : { mutations: asList(mutations).map(resolveMutationId) }),
      ...(check === undefined ? {} : { check: asList(check) }),
    },
  };
}

export function parseAddedClient(client: string | ScenarioClient): ScenarioClient {
  if (typeof client === 'string') return { name: client };

  const options = withInherited(client, Object.keys(ADDED_CLIENT_KEYS));
  checkOptionKeys('a client', options, ADDED_CLIENT_KEYS);
  return withoutUndefined(options);
}

/** Writes a scenario's data as a file, so that its run can be shared. */
export function scenarioText(scenario: object): string {
  return formatScenarioYaml(
    withoutUndefined({ ...withInherited(scenario, Object.keys(scenarioDocumentSchema.shape)) }),
  );
}

function optionsToScenario(options: Setup): string {
  const { servers, observers, clients = [], config = {}, ensemble = {}, network, ...rest } = options;
  if (!isRecord(ensemble)) {
    throw new TypeError(`ensemble: must be an object, such as { servers: 5 }, but got ${JSON.stringify(ensemble)}`);
  }

  const settings = Object.fromEntries(Object.entries(config).map(settingOf));
  const shorthands = withoutUndefined({ servers, observers: observers === 0 ? undefined : observers, ...settings });
  const given = withoutUndefined(ensemble);
  const repeated = Object.keys(given).find((key) => key in shorthands);
  if (repeated !== undefined) {
    throw new TypeError(`"${repeated}" is set both in ensemble and outside it. Remove one of them.`);
  }

  return scenarioText({
    name: 'simulate',
    ensemble: Object.assign({ servers: 3 }, shorthands, given),
    network,
    ...(clients.length === 0 ? {} : { clients }),
    ...rest,
  });
}

/** A zoo.cfg gives durations in milliseconds, except for the purge's hours. A scenario writes them with a unit. */
function settingOf([key, value]: readonly [string, string | number | boolean]): readonly [string, string] {
  const accepts = (text: string): boolean => SETTING_SCHEMAS.ensemble.safeParse({ [key]: text }).success;
  const text = String(value);
  const withUnit = text + (key === 'purgeInterval' ? 'h' : 'ms');
  return [key, /^\d+$/.test(text) && accepts(withUnit) && !accepts(text) ? withUnit : text];
}

/** A scenario can write a list as text with commas. */
function asList<T>(given: string | readonly T[]): readonly (string | T)[] {
  return typeof given === 'string' ? given.split(',').map((each) => each.trim()) : given;
}

function withoutUndefined<T extends object>(data: T): T {
  return JSON.parse(JSON.stringify(data)) as T;
}

export function keySet(keys: readonly string[]): Readonly<Record<string, true>> {
  return Object.fromEntries(keys.map((key) => [key, true]));
}

/**
 * Returns the id of a mutation. A user's own mutation is registered first, so that the run and its file can refer to
 * it.
 */
function resolveMutationId(mutation: string | MutationOption): string {
  if (typeof mutation === 'string') return mutation;
  const { id, edits } = mutation as CustomMutation;
  const code = JSON.stringify(edits, (_, value: unknown) => (typeof value === 'function' ? String(value) : value));
  return addCustomMutation({ id, edits }, code, BUG_FREE_DECISIONS).id;
}
