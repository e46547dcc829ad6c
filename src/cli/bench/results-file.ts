/**
 * The results file of `zablab bench`, in the format of `--json`. It allows a measurement of several hours to be done in
 * parts.
 */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { VERSION } from '../../base/version.ts';
import { InputError } from '../../scenario/input-error.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { assertWritable, writeOutput } from '../io/output.ts';
import type { Terminal } from '../io/terminal.ts';
import { benchJson, type BenchJson } from './bench-json.ts';
import { describeMachine } from './machine.ts';

/** Reads the results file. Returns null where none exists yet, after checking that one can be written. */
export function readBenchResults(file: string): BenchJson | null {
  assertWritable({ flag: '--results', path: file, format: OUTPUT_FORMATS.benchResults });
  if (!existsSync(file) || statSync(file).size === 0) return null;

  const expected = `a file written by \`zablab bench --results\` in version ${VERSION}`;
  let bench: BenchJson;
  try {
    bench = benchJson.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    throw new InputError({ file, line: 0, column: 0 }, `this isn't ${expected}. Choose another file.`);
  }

  if (bench.version !== VERSION) {
    throw new InputError(
      { file, line: 0, column: 0 },
      `these results are from version ${bench.version}. Use ${expected}, or a new file.`,
    );
  }

  return bench;
}

/** Throws InputError if adding `bench` to the file would mix two machines, or rough figures with full ones. */
export function assertSameConditions(file: string, earlier: BenchJson, bench: BenchJson): void {
  const describe = ({ machine, quick }: BenchJson): string =>
    `${describeMachine(machine)}${quick ? ', with --quick' : ''}`;
  if (describe(earlier) === describe(bench)) return;

  const message = `these results are from "${describe(earlier)}", but this run is on "${describe(bench)}". Use a new file.`;
  throw new InputError({ file, line: 0, column: 0 }, message);
}

/** Adds the earlier results that weren't measured again. */
export function mergeBenchResults(bench: BenchJson, earlier: BenchJson | null): BenchJson {
  if (earlier === null) return bench;

  const otherFigures = earlier.figures.filter(({ id }) => !bench.figures.some((each) => each.id === id));
  const otherHunts = earlier.hunts.filter(({ mutation }) => !bench.hunts.some((each) => each.mutation === mutation));
  return {
    ...earlier,
    ...bench,
    zooKeeper: bench.zooKeeper ?? earlier.zooKeeper,
    figures: [...otherFigures, ...bench.figures],
    hunts: [...bench.hunts, ...otherHunts],
  };
}

export function writeBenchResults(file: string, bench: BenchJson, terminal: Terminal): void {
  writeOutput(
    { flag: '--results', path: file, format: OUTPUT_FORMATS.benchResults },
    `${JSON.stringify(bench, null, 1)}\n`,
    terminal,
  );
}
