/** `zablab serve --check`: reports whether a real server would start with these configuration files. Starts no server. */

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { escapeControlChars } from '../../base/text.ts';
import { checkConfigFile, describeVerdict, type ConfigCheck, type ConfigFile } from '../../zoocfg/check.ts';
import { withMemberWarnings } from '../../zoocfg/member-lists.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { parseRunOptions } from '../io/run-options.ts';
import { readFileWithLimit } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { relativeFileReader, decodeLatin1 } from './zoo-cfg-file.ts';

export interface ConfigCheckFlags {
  readonly check?: readonly string[];
  readonly preset?: string;
  readonly quiet?: boolean;
}

export function checkConfigFiles(
  { check: files = [], preset: named, quiet }: ConfigCheckFlags,
  terminal: Terminal,
): ExitCode {
  const { preset = null } = parseRunOptions(named === undefined ? {} : { preset: named }, null);
  const read = files.map((file) => checkFile(file, preset));
  const results = withMemberWarnings(
    read.flatMap(({ checks }) => checks),
    read.flatMap(({ file }) => file ?? []),
  );

  if (quiet !== true) warnOfAssumedReleases(terminal, named);
  for (const result of results) {
    const { name, outcome, verdict } = result;
    const line = escapeControlChars(`${name}: ${quiet === true ? verdict : describeVerdict(result)}`);
    if (outcome === 'unchecked' || outcome === 'skipped' || outcome === 'summary') terminal.err(`zablab: ${line}\n`);
    else terminal.out(`${line}\n`);
  }

  if (quiet !== true) {
    for (const warning of results.flatMap(({ warnings }) => warnings)) {
      terminal.err(`zablab: ${escapeControlChars(warning)}\n`);
    }
  }

  if (results.some(({ outcome }) => outcome === 'unchecked')) return EXIT_CODE.badInput;
  return results.some(({ outcome }) => outcome === 'refused') ? EXIT_CODE.failed : EXIT_CODE.ok;
}

function checkFile(
  name: string,
  preset: string | null,
): { readonly file: ConfigFile | null; readonly checks: ConfigCheck[] } {
  const hasDirectory = (path: string): boolean => existsSync(resolve(dirname(name), path));
  try {
    const file = {
      name,
      text: decodeLatin1(readFileWithLimit(name)),
      readFile: relativeFileReader(name),
      hasDirectory,
    };
    return { file, checks: checkConfigFile(file, preset) };
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    const verdict = `refused: it cannot be read (${'code' in error ? String(error.code) : error.message})`;
    return { file: null, checks: [{ name, outcome: 'refused', verdict, warnings: [] }] };
  }
}
