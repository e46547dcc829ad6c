/** A scenario's `options`: the second argument of every program. */

import { replaceEntry } from '../edit-entry.ts';
import { InputError } from '../input-error.ts';
import { isRecord, readYaml, valueAt } from '../yaml-text.ts';
import { typeValue } from './option-types.ts';

/** Returns the options that have a single value, as written. */
export function listOptions(plain: unknown): (readonly [name: string, value: string])[] {
  const options = valueAt(plain, ['options']);
  return Object.entries(isRecord(options) ? options : {}).flatMap(([name, value]) =>
    typeof value === 'string' ? [[name, value] as const] : [],
  );
}

/** Returns the options that are written as true or false. */
export function listSwitches(text: string): { readonly name: string; readonly isOn: boolean }[] {
  return listOptions(readYaml(text, 'scenario').plain).flatMap(([name, value]) => {
    const isOn = typeValue(value);
    return typeof isOn === 'boolean' ? [{ name, isOn }] : [];
  });
}

/**
 * Returns the text with another value for one of its options. Throws InputError if that would change its type, because
 * "no" is truthy.
 */
export function withOption(text: string, name: string, value: string): string {
  const type = typeof typeValue(valueAt(readYaml(text, 'scenario').plain, ['options', name]));
  if (type !== 'string' && type !== typeof typeValue(value)) {
    const expected = type === 'boolean' ? 'true or false' : 'a number';
    const advice = value.includes(',')
      ? ` To try several values, write \`options: { ${name}: $value }\` and list them under "vary".`
      : '';
    throw new InputError(
      { file: '', line: 0, column: 0 },
      `the option "${name}" must be ${expected}, but got "${value}".${advice}`,
    );
  }
  const quote = (word: string): string => (/^\w[\w.]*$/.test(word) ? word : JSON.stringify(word));
  return replaceEntry(text, ['options', name], `${quote(name)}: ${quote(value)}`);
}
