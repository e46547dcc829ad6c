/** Writes the choices that override a scenario's settings into its text, so that the text alone repeats the run. */

import { formatFlowYaml } from './click.ts';
import { removeEntry, setEntry } from './edit-entry.ts';
import { isSameValue, readYaml, valueAt } from './yaml-text.ts';

const CHOICE_KEYS = ['seed', 'preset', 'mutations', 'mode', 'check'] as const;

type ChoiceKey = (typeof CHOICE_KEYS)[number];
type Choices = { readonly [Key in ChoiceKey]?: string | readonly string[] | undefined };

/** New keys go at the end, so that the script's lines keep their numbers. Throws InputError for invalid YAML. */
export function withChoices(text: string, choices: Choices): string {
  const chosen = CHOICE_KEYS.filter((key) => choices[key] !== undefined);
  return chosen.reduce((edited, key) => setChoice(edited, key, choices[key]), text);
}

/** Makes the changes of choice that lead from `before` to `after` in a third text. Throws InputError for invalid YAML. */
export function repeatChoices(text: string, before: string, after: string): string {
  const changed = CHOICE_KEYS.filter((key) => !isSameValue(readChoice(before, key), readChoice(after, key)));
  return changed.reduce((edited, key) => setChoice(edited, key, readChoice(after, key)), text);
}

function readChoice(text: string, key: ChoiceKey): unknown {
  return valueAt(readYaml(text, 'scenario').plain, [key]);
}

function setChoice(text: string, key: ChoiceKey, value: unknown): string {
  const old = readChoice(text, key);
  if (isSameValue([old].flat(), [value].flat())) return text;
  if (value === undefined) return removeEntry(text, [key]);

  // There's nothing to switch off.
  if (old === undefined && isSameValue(value, [])) return text;

  return setEntry(text, key, formatFlowYaml(value));
}
