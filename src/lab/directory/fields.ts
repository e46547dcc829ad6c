/** Reads the values of an instructor's YAML file. Each error names the place, and gives an example. */

import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import { isRecord, readYaml, valueAt, type YamlPath } from '../../scenario/yaml-text.ts';

export interface FieldReader {
  readonly has: (...path: YamlPath) => boolean;
  readonly error: (path: YamlPath, message: string) => InputError;
  readonly text: (path: YamlPath, example: string) => string;
  readonly number: (path: YamlPath, least: number, most: number) => number;
  readonly oneOf: <T extends string>(path: YamlPath, what: string, known: readonly T[]) => T;
  /** The paths of a list's items. */
  readonly items: (path: YamlPath, example: string) => YamlPath[];
  /** The keys of a mapping, which must be among `known`. */
  readonly keys: (path: YamlPath, example: string, known: readonly string[]) => string[];
  /** Takes what a scenario's settings do: true, false, yes, or no, in any case. */
  readonly boolean: (path: YamlPath) => boolean;
  readonly isList: (...path: YamlPath) => boolean;
}

export function openFields(source: string, file: string): FieldReader {
  const { plain, placeOf, keyPlaceOf } = readYaml(source, file);
  const error: FieldReader['error'] = (path, message) => new InputError(placeOf(path), message);
  const mustBe = (path: YamlPath, kind: string): InputError => {
    const value = valueAt(plain, path);
    const key = path.findLast((part) => typeof part === 'string');
    const subject =
      key === undefined ? 'the file' : typeof path.at(-1) === 'number' ? `each item of "${key}"` : `"${key}"`;
    return error(path, `${subject} ${value === undefined ? 'is missing. It ' : ''}must be ${kind}.`);
  };

  const text: FieldReader['text'] = (path, example) => {
    const value = valueAt(plain, path);
    if (typeof value === 'string' && value.trim() !== '') return value.trim();
    throw mustBe(path, `text, such as ${example}`);
  };

  return {
    has: (...path) => valueAt(plain, path) !== undefined,
    isList: (...path) => Array.isArray(valueAt(plain, path)),
    error,
    text,
    number: (path, least, most) => {
      const value = valueAt(plain, path);
      if (typeof value === 'string' && /^\d+$/.test(value) && Number(value) >= least && Number(value) <= most) {
        return Number(value);
      }
      throw mustBe(path, `a whole number from ${least} to ${most}`);
    },
    boolean: (path) => {
      const value = text(path, 'true');
      if (!/^(?:true|yes|false|no)$/i.test(value)) {
        throw error(path, unknownNameMessage('value', value, ['true', 'false']));
      }
      return /^(?:true|yes)$/i.test(value);
    },
    oneOf: (path, what, known) => {
      const value = text(path, known[0] ?? '');
      const found = known.find((each) => each === value);
      if (found === undefined) throw error(path, unknownNameMessage(what, value, known));
      return found;
    },
    items: (path, example) => {
      const value = valueAt(plain, path);
      if (!Array.isArray(value)) throw mustBe(path, `a list, such as ${example}`);
      return value.map((_, i) => [...path, i]);
    },
    keys: (path, example, known) => {
      const value = valueAt(plain, path);
      if (!isRecord(value)) throw mustBe(path, `a mapping, such as ${example}`);

      const unknown = Object.keys(value).find((key) => !known.includes(key));
      if (unknown !== undefined) {
        throw new InputError(keyPlaceOf([...path, unknown]), unknownNameMessage('key', unknown, known));
      }

      return Object.keys(value);
    },
  };
}
