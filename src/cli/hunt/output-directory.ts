/** The `--out` folder of a hunt: one file for each counterexample or changed run, and hunt.json, which lists them. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { hashString } from '../../base/hash.ts';
import { InputError } from '../../scenario/input-error.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { ensureWritableDirectory, removeOutput, writeOutput, type Output } from '../io/output.ts';
import { HUNT_FILE } from '../io/scenario-files.ts';
import type { Terminal } from '../io/terminal.ts';
import { savedHuntJson, type CounterexampleJson, type HuntJson } from './json.ts';

export interface HuntFolder {
  /**
   * Writes the current state. Called after every change, so that a crash loses nothing. Throws InputError if writing
   * fails.
   */
  readonly write: (json: HuntJson) => void;
  /** State of an earlier hunt in this folder; null if there is none. */
  readonly earlier: HuntJson | null;
}

/**
 * Returns the `--out` for a command that a report suggests. A folder holds only one hunt, so it names one that doesn't
 * exist yet.
 */
export function unusedOutFlag(): string {
  let folder = 'found';
  for (let n = 2; existsSync(folder); n++) folder = `found-${n}`;
  return `--out ${folder}`;
}

/**
 * Throws InputError if the folder holds an earlier hunt, because the two would be mixed. `shouldResume` says whether
 * the same command should continue that hunt with `--resume`.
 */
export function assertNoSavedHunt(folder: string, shouldResume: (earlier: HuntJson) => boolean): void {
  if (!existsSync(join(folder, HUNT_FILE))) return;

  const earlier = readSavedHuntIfValid(folder);
  const advice =
    earlier !== null && shouldResume(earlier)
      ? `Add --resume to continue it, or start a new hunt with ${unusedOutFlag()}.`
      : `Choose another directory, such as ${unusedOutFlag()}.`;
  throw new InputError(
    { file: '--out', line: 0, column: 0 },
    `"${folder}" already contains a hunt (${HUNT_FILE}). ${advice}`,
  );
}

export function openHuntFolder(folder: string, terminal: Terminal): HuntFolder {
  ensureWritableDirectory('--out', folder);
  const earlier = existsSync(join(folder, HUNT_FILE)) ? readSavedHunt(folder) : null;
  let written = earlier === null ? new Map<string, string>() : splitOffFiles(earlier).files;
  // The hunt goes on with an edited text, but that never becomes its own.
  const edited = [...written.values()].filter((text) => earlier?.fileHashes?.includes(hashString(text)) !== true);
  const ownTextsOf = (files: ReadonlyMap<string, string>): string[] =>
    [...files.values()].filter((text) => !edited.includes(text));
  const scenarioFile = (name: string): Output => ({
    flag: '--out',
    path: join(folder, name),
    format: OUTPUT_FORMATS.scenario,
    ownTexts: ownTextsOf(written),
  });

  return {
    earlier,
    write: (json) => {
      const { files, record } = splitOffFiles(json);
      for (const [name, text] of files) writeOutput(scenarioFile(name), text, terminal);
      writeOutput(
        { flag: '--out', path: join(folder, HUNT_FILE), format: OUTPUT_FORMATS.hunt },
        `${JSON.stringify({ ...record, fileHashes: ownTextsOf(files).map(hashString) }, null, 1)}\n`,
        terminal,
      );
      for (const old of written.keys()) if (!files.has(old)) removeOutput(scenarioFile(old), terminal);
      written = files;
    },
  };
}

/** Returns the text of each scenario by its file name, and the hunt with those names in place of the texts. */
function splitOffFiles(json: HuntJson): { readonly files: ReadonlyMap<string, string>; readonly record: HuntJson } {
  const files = new Map<string, string>();
  const toFile = <T extends { readonly repro: string }>(run: T, name: string): T => {
    files.set(name, run.repro);
    return { ...run, repro: name };
  };

  const found = json.found.map((each, i) => toFile(each, counterexampleFileName(json, each, i)));
  const changedRun = json.changedRun && toFile(json.changedRun, changedRunFileName(json.changedRun));
  return { files, record: { ...json, found, changedRun } };
}

export function changedRunFileName({ seed }: { readonly seed: number }): string {
  return `changed-${seed}.yaml`;
}

/**
 * Returns the file name of a counterexample. Its parts may come from an untrusted hunt.json, so characters that could
 * name another folder are replaced.
 */
export function counterexampleFileName(
  { preset }: HuntJson,
  { property, mutation, seed }: CounterexampleJson,
  i: number,
): string {
  return `${String(i + 1).padStart(2, '0')}-${property}-${mutation ?? preset}-${seed}.yaml`.replace(/[^\w.-]+/g, '_');
}

/** Reads the hunt in a folder, including the texts of its scenarios. Throws InputError if they are missing or invalid. */
export function readSavedHunt(folder: string): HuntJson {
  const file = join(folder, HUNT_FILE);
  const json = parseHuntJson(file, readText(file));
  const withText = <T extends { readonly repro: string }>(run: T): T => ({
    ...run,
    repro: readText(join(folder, basename(run.repro))),
  });
  return {
    ...json,
    found: json.found.map(withText),
    ...(json.changedRun && { changedRun: withText(json.changedRun) }),
  };
}

export function readSavedHuntIfValid(folder: string): HuntJson | null {
  try {
    return readSavedHunt(folder);
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

function parseHuntJson(file: string, text: string): HuntJson {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new InputError(
      { file, line: 0, column: 0 },
      "this isn't valid JSON. Use a directory written by `zablab hunt --out`.",
    );
  }

  const result = savedHuntJson.safeParse(value);
  if (result.success) return result.data;

  const [issue] = result.error.issues;
  throw new InputError(
    { file, line: 0, column: 0 },
    `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'invalid value'}. Use a directory written by \`zablab hunt --out\`.`,
  );
}

function readText(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new InputError(
      { file, line: 0, column: 0 },
      `can't read this file (${why}). Use a directory written by \`zablab hunt --out\`.`,
    );
  }
}
