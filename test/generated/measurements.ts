// The saved measurements of a release, which the manual's figures are generated from.

import { readFileSync } from 'node:fs';
import type { BenchJson } from '../../src/cli/bench/bench-json.ts';
import type { Machine } from '../../src/cli/bench/machine.ts';

export interface Measurements {
  readonly speed: BenchJson;
  readonly page: {
    readonly version: string;
    readonly machine: Machine;
    readonly figures: {
      readonly 'first-frame': { readonly gzipBytes: number };
      readonly traffic: { readonly traffic: { readonly perSecond: number } };
      readonly hour: { readonly events: number; readonly memoryMB: { readonly page: number; readonly worker: number } };
    };
  };
  readonly catalog: BenchJson;
  readonly planted: {
    readonly version: string;
    readonly runsMax: number | null;
    readonly bugs: readonly { readonly id: string; readonly outcome: string; readonly runs: number }[];
  };
  readonly alarms: {
    readonly version: string;
    readonly hunts: readonly {
      readonly target: string;
      readonly first: number;
      readonly last: number;
      readonly alarms: number;
    }[];
  };
}

export const MEASUREMENT_FILES: Readonly<Record<keyof Measurements, string>> = {
  speed: 'test/generated/measured/speed.json',
  page: 'test/generated/measured/page.json',
  catalog: 'src/cli/operate/hunt-results.generated.json',
  planted: 'test/generated/measured/planted.json',
  alarms: 'test/generated/measured/alarms.json',
};

const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

export function readMeasurements(): Measurements {
  const { speed, page, catalog, planted, alarms } = MEASUREMENT_FILES;
  return {
    speed: readJson(speed),
    page: readJson(page),
    catalog: readJson(catalog),
    planted: readJson(planted),
    alarms: readJson(alarms),
  };
}

/** Returns the files that another version measured. */
export function listOutdatedMeasurements(version: string): string[] {
  return Object.values(MEASUREMENT_FILES).filter((path) => readJson(path).version !== version);
}

/** How many seeds each bug's hunt gets, in the published counts. */
export const SEEDS_PER_BUG = 300;

/** Throws unless the speeds are whole measurements of one version on one machine, as the manual says that they are. */
export function assertOneMachine({ speed, page }: Measurements): void {
  if (speed.version !== page.version) throw new Error(`The speeds mix versions: ${speed.version}, ${page.version}`);
  if (JSON.stringify(speed.machine) !== JSON.stringify(page.machine)) throw new Error('The speeds mix machines');
  if (speed.quick || !speed.complete) throw new Error('The speeds are unfinished, or were measured with --quick');
}

/** Throws unless the counts of found bugs are whole, are of one version, and don't depend on a clock. */
export function assertRepeatableCounts({ catalog, planted }: Measurements): void {
  if (catalog.version !== planted.version) {
    throw new Error(`The counts mix versions: ${catalog.version}, ${planted.version}`);
  }

  if (!catalog.complete || planted.bugs.some(({ outcome }) => outcome === 'unfinished')) {
    throw new Error('A count is unfinished');
  }

  const misses = [
    ...catalog.hunts.flatMap(({ hunts }) => hunts.filter(({ property }) => property === null)),
    ...planted.bugs.filter(({ outcome }) => outcome !== 'found'),
  ];

  const limits = [planted.runsMax, ...catalog.hunts.map(({ runsMax }) => runsMax), ...misses.map(({ runs }) => runs)];
  if (limits.some((limit) => limit !== SEEDS_PER_BUG)) {
    throw new Error(`The hunts didn't get ${SEEDS_PER_BUG} seeds per bug`);
  }
}
