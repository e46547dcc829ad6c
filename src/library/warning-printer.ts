/** Prints the warnings that a test's author must see without asking, each only once. */

import { isObjectSource } from '../base/place.ts';
import { formatWarning, type RunWarning } from '../simulation/warnings/warning.ts';
import { loadedFileOf } from './load-scenario.ts';

export interface TestWarning extends RunWarning {
  /** What it's about, if its text depends on the seed. A line of the scenario is known by its place. */
  readonly subject?: string;
  /** The test's file and line. */
  readonly caller?: string;
}

interface WarnedRun {
  /** The scenario's text. */
  readonly source: string;
  readonly seed: string;
}

export type WarningPrinter = (warning: TestWarning, run: WarnedRun) => void;

/** The seed with which a single simulation first printed each warning. */
const firstSeeds = new Map<string, string>();

/** `run` is the first one that had the warning. A warning about a whole test has none. */
export function printWarning(
  { text, place, caller = '' }: TestWarning,
  { source, seed }: Partial<WarnedRun> = {},
): void {
  const loadedFile = source === undefined ? undefined : loadedFileOf(source);
  const file = isObjectSource(place.file) ? place.file : (loadedFile ?? 'scenario');
  const origin = [
    'From Zablab',
    ...(seed === undefined ? [] : [`with seed ${seed}`]),
    ...(caller === '' ? [] : [`at ${caller}`]),
  ];

  console.warn(`${formatWarning({ text, place: { ...place, file } })}\n  ${origin.join(', ')}`);
}

/** Returns a printer that all the runs of one test share. */
export function makeWarningPrinter(): WarningPrinter {
  const printed = new Set<string>();

  return (warning, run) => {
    if (!printed.has(keyOf(warning))) printWarning(warning, run);
    printed.add(keyOf(warning));
  };
}

/**
 * Returns a printer for one simulation. A test may loop over seeds by itself, so it skips what another seed has
 * printed.
 */
export function makeSingleRunPrinter(): WarningPrinter {
  const print = makeWarningPrinter();

  return (warning, run) => {
    const key = keyOf(warning) + run.source;
    if (!firstSeeds.has(key)) firstSeeds.set(key, run.seed);
    if (firstSeeds.get(key) === run.seed) print(warning, run);
  };
}

function keyOf({ kind, text, subject = text, caller, place: { line, column } }: TestWarning): string {
  return JSON.stringify(line === 0 ? [kind, subject, caller] : [kind, line, column]);
}
