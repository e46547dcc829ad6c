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
    readonly machine: Machine;
    readonly cpuLimitSeconds: number;
    readonly bugs: readonly { readonly outcome: string }[];
  };
  readonly alarms: {
    readonly version: string;
    readonly hunts: readonly { readonly target: string; readonly first: number; readonly last: number; readonly alarms: number }[];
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
  return { speed: readJson(speed), page: readJson(page), catalog: readJson(catalog), planted: readJson(planted), alarms: readJson(alarms) };
}

/** Returns the files that another version measured. */
export function listOutdatedMeasurements(version: string): string[] {
  return Object.values(MEASUREMENT_FILES).filter((path) => readJson(path).version !== version);
}

/** Throws unless the files are whole measurements of one version on one machine, as the manual says that they are. */
export function assertOneMeasurement({ speed, page, catalog, planted, alarms }: Measurements): void {
  const versions = new Set([speed, page, catalog, planted, alarms].map(({ version }) => version));
  if (versions.size > 1) throw new Error(`The measurements mix versions: ${[...versions].join(', ')}`);

  const machines = new Set([speed, page, catalog, planted].map(({ machine }) => JSON.stringify(machine)));
  if (machines.size > 1) throw new Error(`The measurements mix machines: ${[...machines].join(', ')}`);

  const isPartial = [speed, catalog].some(({ quick, complete }) => quick || !complete);
  if (isPartial || planted.bugs.some(({ outcome }) => outcome === 'unfinished')) {
    throw new Error('A measurement is unfinished, or was made with --quick');
  }

  const misses = catalog.hunts.flatMap(({ hunts }) => hunts.filter(({ property }) => property === null));
  if (planted.cpuLimitSeconds !== 60 || misses.some(({ ms }) => Math.floor(ms / 60_000) !== 1)) {
    throw new Error("The hunts didn't get one CPU minute per bug");
  }
}
