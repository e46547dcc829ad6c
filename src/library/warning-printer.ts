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

/** Returns a printer that all the runs of one test share. */
export function makeWarningPrinter(): WarningPrinter {
  const printed = new Set<string>();

  return (warning, { source, seed }) => {
    if (printed.has(keyOf(warning))) return;
    printed.add(keyOf(warning));

    const { text, caller = '' } = warning;
    const file = isObjectSource(warning.place.file) ? warning.place.file : (loadedFileOf(source) ?? 'scenario');
    const where = caller === '' ? '' : `, at ${caller}`;
    console.warn(`${formatWarning({ text, place: { ...warning.place, file } })}\n  From Zablab, with seed ${seed}${where}`);
  };
}

/** Returns a printer for one simulation. A test may loop over seeds by itself, so it skips what another seed has printed. */
export function makeSingleRunPrinter(): WarningPrinter {
  const print = makeWarningPrinter();

  return (warning, run) => {
    const key = keyOf(warning) + run.source;
    if (!firstSeeds.has(key)) firstSeeds.set(key, run.seed);
    if (firstSeeds.get(key) === run.seed) print(warning, run);
  };
}

export function isAboutIdleFault({ kind }: RunWarning): boolean {
  return kind === 'no-effect' || kind === 'never-fired';
}

function keyOf({ kind, text, subject = text, caller, place: { line, column } }: TestWarning): string {
  return JSON.stringify(line === 0 ? [kind, subject, caller] : [kind, line, column]);
}
