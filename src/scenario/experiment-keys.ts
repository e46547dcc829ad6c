/**
 * Reads the keys that make a scenario an experiment (`vary`, `seeds`, and `show`), and replaces its `$` variables. The
 * rest of the parser sees an ordinary scenario: the one with each variable's first value and the first seed.
 */

import { closestMatch } from '../base/text.ts';
import { inputErrorAt } from './error-with-fix.ts';
import { formatFlowYaml } from './format.ts';
import { InputError, describeFoundValue } from './input-error.ts';
import { isProgramPath } from './programs/embed.ts';
import { commaListSchema } from './scalars.ts';
import { withImpliedTiming } from './timing.ts';
import { isRecord, readPlainOrNull, valueAt, type ParsedYaml, type YamlPath } from './yaml-text.ts';

export interface Variable {
  readonly name: string;
  readonly values: readonly string[];
}

export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

/** A place where the file uses a variable. `isWhole` is true if the variable is the entire key or value there. */
export interface VariableUse {
  readonly name: string;
  readonly path: YamlPath;
  readonly isKey: boolean;
  readonly isWhole: boolean;
}

export interface ScenarioYaml extends ParsedYaml {
  /** The file as written, with its variables and its experiment keys. */
  readonly written: ParsedYaml;
  readonly variables: readonly Variable[];
  readonly uses: readonly VariableUse[];
  readonly seeds: SeedRange | null;
  /** The names under `show`; null if the file has none. */
  readonly shown: readonly string[] | null;
}

export const EXPERIMENT_KEYS: readonly string[] = ['vary', 'seeds', 'show'];

/** Variables that workloads and `repeat` replace later. */
export const BUILT_IN_VARIABLES: readonly string[] = ['client', 'n', 'it'];

/** Matches `$name`, `${name}`, and `$$`, which is a literal dollar sign. */
const REFERENCE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\}|\$)/g;

export function applyExperimentKeys(written: ParsedYaml): ScenarioYaml {
  const plain = isRecord(written.plain) ? withImpliedTiming(written.plain) : written.plain;
  if (!isRecord(plain) || !EXPERIMENT_KEYS.some((key) => Object.hasOwn(plain, key))) {
    return { ...written, plain, written, variables: [], uses: [], seeds: null, shown: null };
  }

  const variables = readVariables(written);
  const seeds = readSeeds(written);
  const shown = readShown(written);
  const rest = {
    ...Object.fromEntries(Object.entries(plain).filter(([key]) => !EXPERIMENT_KEYS.includes(key))),
    ...(seeds === null || Object.hasOwn(plain, 'seed') ? {} : { seed: String(seeds.first) }),
  };
  if (variables.length === 0) return { ...written, plain: rest, written, variables, uses: [], seeds, shown };

  const substitution: Substitution = { written, variables, uses: [], writtenPaths: new Map() };
  const substituted = substitute(substitution, rest, [], []);
  rejectUnused(substitution);
  return {
    ...locateInWritten(substitution),
    plain: substituted,
    written,
    variables,
    uses: substitution.uses,
    seeds,
    shown,
  };
}

/** Parses a range such as `1..20`; null if the text isn't one. */
export function parseSeedRange(text: string): SeedRange | null {
  const [, first, last] = /^\s*(\d{1,15})\s*\.\.\s*(\d{1,15})\s*$/.exec(text) ?? [];
  return first === undefined || Number(first) > Number(last) ? null : { first: Number(first), last: Number(last) };
}

/** Explains why a text isn't a range of seeds. `spell` writes an option or a key with its value. */
export function describeBadSeeds(text: string, spell: (key: 'seed' | 'seeds', value: string) => string): string {
  if (!/^[1-9]\d{0,14}$/.test(text)) {
    return `must be a range from low to high, such as ${spell('seeds', '1..20')}, but got "${text}".`;
  }
  return `must be a range, but got "${text}". Write ${spell('seeds', `1..${text}`)} for that many seeds, or ${spell('seed', text)} for just that one.`;
}

function readSeeds(yaml: ParsedYaml): SeedRange | null {
  const found = valueAt(yaml.plain, ['seeds']);
  if (found === undefined) return null;

  if (typeof found !== 'string') {
    throw inputErrorAt(yaml, ['seeds'], `"seeds" must be a range, but got ${describeFoundValue(found)}`, {
      value: '1..20',
    });
  }

  const range = parseSeedRange(found);
  if (range !== null) return range;

  const message = `"seeds" ${describeBadSeeds(found, (key, value) => `\`${key}: ${value}\``)}`;
  throw inputErrorAt(yaml, ['seeds'], message, {
    value: parseSeedRange(`1..${found}`) === null ? '1..20' : `1..${found}`,
  });
}

function readShown(yaml: ParsedYaml): string[] | null {
  const found = valueAt(yaml.plain, ['show']);
  if (found === undefined) return null;

  const names = commaListSchema.safeParse(found);
  if (!names.success) {
    throw inputErrorAt(yaml, ['show'], `"show" must be a list of measurements, but got ${describeFoundValue(found)}`);
  }

  return names.data.map((name) => name.trim().replaceAll(/\s+/g, ' '));
}

function readVariables(yaml: ParsedYaml): Variable[] {
  const vary = valueAt(yaml.plain, ['vary']);
  if (vary === undefined) return [];
  if (!isRecord(vary) || Object.keys(vary).length === 0) {
    const message = `"vary" must give each variable a list of values, but got ${describeFoundValue(vary)}. For example: vary: { tick: [2s, 500ms] }`;
    throw new InputError(yaml.placeOf(['vary']), message);
  }
  return Object.entries(vary).map(([name, found]) => {
    const path = ['vary', name];
    const place = yaml.keyPlaceOf(path);
    if (!/^[A-Za-z]\w{0,31}$/.test(name)) {
      throw new InputError(
        place,
        `a variable's name must be a letter followed by up to 31 letters, digits, or underscores, but got "${name}"`,
      );
    }

    if (BUILT_IN_VARIABLES.includes(name)) {
      throw new InputError(place, `$${name} is built in, so "vary" can't define it. Choose another name`);
    }

    if (valueAt(yaml.plain, ['options', name]) !== undefined) {
      throw new InputError(
        place,
        `"${name}" is also an option. Give the variable another name, as in \`options: { ${name}: $value }\``,
      );
    }

    if (name === 'seed') throw new InputError(place, `to vary the seed, write \`seeds: 1..20\` outside "vary"`);
    const list: readonly unknown[] = Array.isArray(found) ? found : [found];
    if (list.length === 0 || found === '') {
      throw new InputError(place, `"${name}" needs at least one value. For example: ${name}: [1, 2]`);
    }

    const values = new Set<string>();
    list.forEach((value, i) => values.add(checkValue(yaml, [...path, i], asText(value), values)));
    return { name, values: [...values] };
  });
}

/**
 * A mapping is a script line, which is kept as YAML on one line. A list of names, links, or zxids means the same as its
 * entries with commas between them. A list of commands doesn't.
 */
function asText(value: unknown): unknown {
  if (isRecord(value)) return formatFlowYaml(value);

  const isName = (each: unknown): boolean =>
    typeof each === 'string' && /^(?:[\w/*-]+(?: *<?> *[\w/*-]+)?|\d+\.\d+)$/.test(each);
  return Array.isArray(value) && value.length > 0 && value.every(isName) ? value.join(', ') : value;
}

function checkValue(yaml: ParsedYaml, path: YamlPath, value: unknown, earlier: ReadonlySet<string>): string {
  const fail = (problem: string): InputError =>
    new InputError(yaml.placeOf(path), `a value of "${path[1]}" ${problem}`);
  if (typeof value !== 'string') {
    throw fail(
      `must be text, a number, a script line, or a list of names or links, but got ${describeFoundValue(value)}. Use one variable for each part`,
    );
  }

  if (earlier.has(value)) throw fail(`appears twice: "${value}". Remove one`);
  for (const [reference, bare, braced] of value.matchAll(REFERENCE)) {
    if (!BUILT_IN_VARIABLES.includes(bare ?? braced ?? 'n')) {
      throw fail(`can't use another variable, but it has ${reference}`);
    }
  }

  return value;
}

interface Substitution {
  readonly written: ParsedYaml;
  readonly variables: readonly Variable[];
  readonly uses: VariableUse[];
  /** Paths as written, for the entries whose key has changed, by their new path as JSON. */
  readonly writtenPaths: Map<string, YamlPath>;
}

/** `from` is the value's path as written, and `to` its path after substitution. */
function substitute(substitution: Substitution, value: unknown, from: YamlPath, to: YamlPath): unknown {
  // Source code has its own uses for `$`.
  if (isProgramPath(from)) return value;
  if (Array.isArray(value)) return value.map((each, i) => substitute(substitution, each, [...from, i], [...to, i]));
  if (!isRecord(value)) {
    const text = substituteText(substitution, String(value), from, false);
    const line = text !== value && isLinePath(from) ? readPlainOrNull(text) : null;
    return isRecord(line) ? line : text;
  }

  const entries = new Map<string, unknown>();
  for (const [writtenKey, each] of Object.entries(value)) {
    const path = [...from, writtenKey];
    const key = substituteText(substitution, writtenKey, path, true);
    if (entries.has(key) || (from.length === 0 && EXPERIMENT_KEYS.includes(key))) {
      throw new InputError(
        substitution.written.keyPlaceOf(path),
        `"${key}" appears twice in this mapping once its variables are replaced`,
      );
    }

    if (key !== writtenKey) substitution.writtenPaths.set(JSON.stringify([...to, key]), path);
    entries.set(key, substitute(substitution, each, path, [...to, key]));
  }

  return Object.fromEntries(entries);
}

function isLinePath(path: YamlPath): boolean {
  return path[0] === 'script' && typeof path.at(-1) === 'number' && (path.length === 2 || path.at(-2) === 'do');
}

function substituteText(
  { written, variables, uses }: Substitution,
  text: string,
  path: YamlPath,
  isKey: boolean,
): string {
  return text.replace(REFERENCE, (reference, bare: string | undefined, braced: string | undefined, offset: number) => {
    const name = bare ?? braced;
    if (name === undefined) return '$';
    if (BUILT_IN_VARIABLES.includes(name)) return reference;

    const place = isKey ? written.keyPlaceOf(path) : written.placeInside(path, offset);
    const value = variables.find((variable) => variable.name === name)?.values[0];
    if (value === undefined && isPathName(written.plain, text.slice(offset))) return reference;
    if (value === undefined) throw new InputError(place, describeUndefined(name, variables));

    if (path.length === 1 && path[0] === 'seed') {
      throw new InputError(place, `"seed" can't be a variable. Write \`seeds: 1..20\` instead`);
    }

    const isLine = [valueAt(written.plain, ['vary', name])].flat().some(isRecord);
    if (isLine && !(isLinePath(path) && reference === text) && path[0] !== 'name' && path[0] !== 'about') {
      throw new InputError(place, `"${name}" has script lines as values, so it must be a whole line: \`- $${name}\``);
    }

    uses.push({ name, path, isKey, isWhole: reference === text });
    return value;
  });
}

/** Whether the text starts with a name that `as` gives to a created path. Only the run can replace that. */
function isPathName(value: unknown, text: string): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const parts = Object.values(value);
  const as = valueAt(value, ['as']);
  const stem =
    typeof as === 'string' && parts.some((each) => /^create2? /.test(String(each)))
      ? /^[\w-]+/.exec(as)?.[0]
      : undefined;

  return (
    (stem !== undefined && text.replace(/^\$\{?/, '').startsWith(stem)) || parts.some((each) => isPathName(each, text))
  );
}

function describeUndefined(name: string, variables: readonly Variable[]): string {
  const names = variables.map((variable) => variable.name);
  // One extra letter is a typo, unless it's a unit.
  const prefix = names.find((each) => name.startsWith(each) && !/^(?![sh]$)[a-z]$/.test(name.slice(each.length)));
  const near = closestMatch(name, names);
  const guess =
    prefix === undefined ? (near === null ? null : `$${near}`) : `"\${${prefix}}${name.slice(prefix.length)}"`;
  const advice = guess === null ? `Add it there, or write $$${name} for the literal text` : `Did you mean ${guess}?`;
  return `$${name} isn't defined under "vary". ${advice}`;
}

function rejectUnused({ written, variables, uses }: Substitution): void {
  for (const { name } of variables) {
    // The title and the description don't change a run.
    if (uses.some((use) => use.name === name && use.path[0] !== 'name' && use.path[0] !== 'about')) continue;
    const message = `"${name}" is varied but never used. Write $${name} where its values belong, or remove it`;
    throw new InputError(written.keyPlaceOf(['vary', name]), message);
  }
}

/** Finds the positions of substituted paths in the text. */
function locateInWritten({ written, writtenPaths }: Substitution): Omit<ParsedYaml, 'plain'> {
  const asWritten = (path: YamlPath): YamlPath => {
    for (let length = path.length; length > 0; length--) {
      const start = writtenPaths.get(JSON.stringify(path.slice(0, length)));
      if (start !== undefined) return [...start, ...path.slice(length)];
    }
    return path;
  };
  return {
    placeOf: (path) => written.placeOf(asWritten(path)),
    keyPlaceOf: (path) => written.keyPlaceOf(asWritten(path)),
    placeInside: (path, offset) => {
      // An offset past a variable counts the characters of its value, which the file doesn't have there.
      const variableAt = String(valueAt(written.plain, asWritten(path))).indexOf('$');
      return written.placeInside(asWritten(path), variableAt === -1 ? offset : Math.min(offset, variableAt));
    },
    rangeOf: (path) => written.rangeOf(asWritten(path)),
  };
}
