/**
 * What each way of using a scenario does with each key and verb. It reads the key, or refuses it, or the table says why
 * the key can't matter. `test/scenario/uses.slow.test.ts` changes each key in each use to check that.
 */

import type { VerbName } from '../actions/catalog.ts';
import type { ScenarioDocument, WrittenDocument } from './document.ts';
import type { ScenarioYaml } from './experiment-keys.ts';
import { InputError } from './input-error.ts';
import type { Scenario } from './parse-scenario.ts';
import { isAboutLogs } from './problem-kinds.ts';
import { readScenarioYaml } from './variables.ts';
import { valueAt } from './yaml-text.ts';

/** `logs` is a problem about winners or entries, `requests` one about reads or a history, and `hunt` one from a script. */
export type ScenarioUse = 'run' | 'experiment' | 'map' | 'logs' | 'requests' | 'explore' | 'hunt' | 'library';

export type ScenarioKey = keyof WrittenDocument;

type Treatment =
  | { readonly is: 'read' }
  | { readonly is: 'irrelevant'; readonly because: string }
  | {
      readonly is: 'refused';
      readonly advice: string;
      readonly unless?: (yaml: ScenarioYaml, document: ScenarioDocument) => boolean;
    };

type Row = Readonly<Record<ScenarioUse, Treatment>>;

interface VerbRule {
  readonly reads: (verb: VerbName) => boolean;
  readonly advice: string;
}

const USE_NAMES: Readonly<Record<ScenarioUse, string>> = {
  run: 'a run',
  experiment: 'an experiment',
  map: 'a map of outages',
  logs: 'a problem about logs',
  requests: 'a problem about requests',
  explore: 'an exploration',
  hunt: 'a hunt from a script',
  library: 'simulate',
};

const READ: Treatment = { is: 'read' };

const irrelevant = (because: string): Treatment => ({ is: 'irrelevant', because });
const refused = (advice: string): Treatment & { readonly is: 'refused' } => ({ is: 'refused', advice });

const ANY_TIMING = irrelevant('the key covers every timing');
const OWN_RUN_ONLY = irrelevant("only the problem's own script uses it, and that's a run");
const NOT_RUN = refused('Its key follows from a rule, without a run, so remove it');
const CORRECT_ZAB = refused('Its key is for a correct Zab, so remove it');
const NO_FAULTS = refused('Its key assumes no further faults. To keep a server down, use "down" under "problem"');
const NO_CLOCK = refused('No time passes in it, so remove the key, or use `zablab run`');
const NO_RULES = refused('Put a condition about a znode under "expect", or use `zablab hunt`');
const OWN_RUNS = refused('It starts, ends, and judges each run itself, so remove it');
const USE_RUN = refused('Remove it, or use `zablab run`');

function everywhere(treatment: Treatment): Row {
  return {
    run: treatment,
    experiment: treatment,
    map: treatment,
    logs: treatment,
    requests: treatment,
    explore: treatment,
    hunt: treatment,
    library: treatment,
  };
}

const TEXT = everywhere(irrelevant('it only describes the scenario'));
const GUIDE = everywhere(irrelevant('it only guides a reader in the workbench'));
const TIMING: Row = { ...everywhere(READ), logs: ANY_TIMING, requests: ANY_TIMING };
const SETUP: Row = { ...everywhere(READ), logs: OWN_RUN_ONLY, requests: NOT_RUN };
const BUGS: Row = { ...everywhere(READ), logs: CORRECT_ZAB, requests: CORRECT_ZAB };
const PROGRAMS: Row = { ...everywhere(READ), logs: NOT_RUN, requests: NOT_RUN, explore: USE_RUN };
/** Together, they say whether an earlier version's timing applies. */
const SAVED_TIMING: Row = {
  ...TIMING,
  map: OWN_RUNS,
  explore: irrelevant("it has a schedule's timing in every version"),
};

const hasOneSetting = ({ variables }: ScenarioYaml): boolean => variables.every(({ values }) => values.length === 1);
const hasOneSeed = ({ seeds }: ScenarioYaml): boolean => seeds?.first === seeds?.last;
const isFixed = ({ plain }: ScenarioYaml): boolean => valueAt(plain, ['preset']) === 'fixed';

const ONE_SETTING: Treatment = { ...refused('Keep one value of each variable'), unless: hasOneSetting };
const ONE_SEED: Treatment = { ...refused('Choose one with "seed"'), unless: hasOneSeed };
const SHEET_SEEDS = refused('For variants, use "vary"');
const FIXED_ONLY: Treatment = { ...CORRECT_ZAB, unless: isFixed };
const NO_TABLE = irrelevant("it only chooses a table's columns");
const LESSON = refused("Only `zablab run` with one seed plays a lesson's steps");

export const KEY_USES: Readonly<Record<ScenarioKey, Row>> = {
  name: TEXT,
  about: TEXT,
  seed: TIMING,
  vary: { ...everywhere(READ), map: ONE_SETTING, explore: ONE_SETTING, hunt: ONE_SETTING, library: ONE_SETTING },
  seeds: { ...everywhere(READ), logs: SHEET_SEEDS, requests: SHEET_SEEDS, explore: ONE_SEED, library: ONE_SEED },
  show: { ...everywhere(NO_TABLE), run: READ, experiment: READ },
  preset: { ...BUGS, logs: FIXED_ONLY, requests: FIXED_ONLY },
  mutations: BUGS,
  check: { ...SETUP, explore: refused('It checks only the default invariants, so remove it, or use `zablab hunt`') },
  code: BUGS,
  studentFile: {
    ...BUGS,
    library: irrelevant("it only tells the command where a newer copy of the scenario's code is"),
  },
  mode: TIMING,
  timing: TIMING,
  liveWithin: { ...SETUP, explore: NO_CLOCK },
  until: { ...SETUP, map: OWN_RUNS, explore: NO_CLOCK },
  mark: TEXT,
  traceHash: SAVED_TIMING,
  traceVersion: SAVED_TIMING,
  ensemble: { ...everywhere(READ), requests: refused('Its key covers any number of servers, so remove it') },
  network: TIMING,
  sites: TIMING,
  hardware: { ...TIMING, explore: NO_CLOCK },
  program: PROGRAMS,
  options: PROGRAMS,
  clients: { ...everywhere(READ), logs: OWN_RUN_ONLY },
  start: { ...SETUP, map: OWN_RUNS },
  stagger: TIMING,
  script: { ...everywhere(READ), logs: OWN_RUN_ONLY },
  schedule: { ...SETUP, map: OWN_RUNS, logs: NO_FAULTS, explore: USE_RUN },
  lagging: { ...SETUP, map: OWN_RUNS, explore: USE_RUN },
  clicks: { ...SETUP, map: OWN_RUNS, logs: NO_FAULTS, explore: refused('Move them into "script"') },
  beats: { ...everywhere(LESSON), run: READ },
  begin: GUIDE,
  ask: GUIDE,
  answer: GUIDE,
  watch: GUIDE,
  try: GUIDE,
  next: GUIDE,
  problem: {
    ...everywhere(USE_RUN),
    run: READ,
    experiment: { ...USE_RUN, unless: (_, document) => isAboutLogs(document.problem?.kind) },
    logs: READ,
    requests: READ,
  },
  outages: { ...everywhere(USE_RUN), run: READ, map: READ },
  explore: { ...everywhere(irrelevant('it only sets the limits of `zablab explore`')), explore: READ },
  always: { ...SETUP, map: OWN_RUNS, explore: NO_RULES },
  eventually: { ...SETUP, map: OWN_RUNS, explore: NO_RULES },
  expect: { ...SETUP, map: refused('To fail on a change for the worse, use --baseline') },
};

const EVERY_VERB: VerbRule = { reads: () => true, advice: '' };

/** Every use reads clients' requests. An exploration has further rules for the lines after its setup (model.ts). */
export const VERB_USES: Readonly<Record<ScenarioUse, VerbRule>> = {
  run: EVERY_VERB,
  experiment: EVERY_VERB,
  map: {
    reads: (verb) => verb !== 'chaos',
    advice: 'It injects the faults itself, so list them under "outages"',
  },
  logs: {
    reads: (verb) => ['start', 'wait', 'until', 'check', 'pick', 'say'].includes(verb),
    advice: NO_FAULTS.advice,
  },
  requests: {
    reads: (verb) => verb === 'expire' || verb === 'until',
    advice: 'Its script only has requests and "expire"',
  },
  explore: {
    reads: (verb) => verb !== 'workload' && verb !== 'chaos',
    advice: 'It never runs out of things to do, so write single operations or faults instead',
  },
  hunt: EVERY_VERB,
  library: EVERY_VERB,
};

/** Throws InputError for a key or a verb that this use would ignore. The caller's options replace the `replaced` keys. */
export function refuseUnread(scenario: Scenario, use: ScenarioUse, replaced: readonly ScenarioKey[] = []): void {
  const yaml = readScenarioYaml(scenario.source, scenario.file);

  for (const [key, row] of Object.entries(KEY_USES)) {
    const treatment = row[use];
    const isWritten = valueAt(yaml.written.plain, [key]) !== undefined && !replaced.some((each) => each === key);
    if (!isWritten || treatment.is !== 'refused' || treatment.unless?.(yaml, scenario.document) === true) continue;

    throw new InputError(yaml.written.keyPlaceOf([key]), `${USE_NAMES[use]} can't use "${key}". ${treatment.advice}`);
  }

  const { reads, advice } = VERB_USES[use];
  const line = scenario.lines.find(({ verb }) => verb !== 'operation' && !reads(verb));
  if (line !== undefined) throw new InputError(line.place, `${USE_NAMES[use]} can't use "${line.verb}". ${advice}`);
}
