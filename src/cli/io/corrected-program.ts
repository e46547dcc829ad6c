/** Runs a scenario, usually a counterexample, against the user's files instead of the source that it embeds. */

import { existsSync } from 'node:fs';
import { basename, dirname, resolve, sep } from 'node:path';
import { joinWithAnd } from '../../base/english.ts';
import { makeProgramReader } from '../../library/program-files.ts';
import { replaceEntry } from '../../scenario/edit-entry.ts';
import { InputError } from '../../scenario/input-error.ts';
import { findProgramPaths, readProgram, withProgram } from '../../scenario/programs/embed.ts';
import { readYaml, valueAt, type YamlPath } from '../../scenario/yaml-text.ts';

const FLAG = { file: '--program', line: 0, column: 0 };

/** Returns each embedded program's place in the text, and the name of its main file. */
export function listMainFiles(text: string): { readonly path: YamlPath; readonly main: string }[] {
  return findProgramPaths(text).map((path) => ({
    path,
    main: Object.keys(valueAt(readYaml(text, 'scenario').plain, path) ?? {})[0] ?? '',
  }));
}

/** Replaces the program whose main file has this file's name, or else the only program. Throws InputError. */
export function withProgramFile(text: string, file: string): string {
  const programs = listMainFiles(text);
  if (programs.length === 0) throw new InputError(FLAG, 'this scenario has no program to replace.');
  if (!existsSync(file)) throw new InputError(FLAG, `no such file: ${file}`);

  const names = [...new Set(programs.map(({ main }) => main))];
  const whole = resolve(file).replaceAll(sep, '/');
  const same = names.filter((name) => whole.endsWith(`/${name}`)).toSorted((a, b) => b.length - a.length)[0];
  if (same === undefined && names.length > 1) {
    throw new InputError(
      FLAG,
      `this scenario has the programs ${joinWithAnd(names)}, so the path must end in one of those names.`,
    );
  }

  const files = readProgram(
    same ?? basename(whole),
    FLAG,
    makeProgramReader(same === undefined ? dirname(whole) : whole.slice(0, -same.length)),
  );

  return programs.reduce(
    (changed, { path, main }) => (main === (same ?? main) ? withProgram(changed, path, files) : changed),
    text,
  );
}

/** Once its program or options have changed, a counterexample is a test of that change, so it expects no violation. */
export function withoutExpectedViolation(text: string): string {
  if (findProgramPaths(text).length === 0) return text;
  const { plain } = readYaml(text, 'scenario');
  const expected = valueAt(plain, ['expect']);
  if (valueAt(plain, ['traceHash']) === undefined || expected === undefined) return text;

  const all: unknown[] = [expected].flat();
  const own = all.filter((each) => valueAt(each, ['violates']) === undefined);
  return own.length === all.length ? text : replaceEntry(text, ['expect'], `expect: ${JSON.stringify(own)}`);
}
