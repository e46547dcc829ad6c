/**
 * Errors for script lines whose keys are known, but don't go together. Dropping a key would change the line's meaning,
 * so no example does that.
 */

import { ROLE_NAMES } from '../actions/server-ref.ts';
import { joinWithAnd } from '../base/english.ts';
import { reword } from './condition-rewordings.ts';
import { isConditionText } from './condition-text.ts';
import { parseCondition, affirmed } from './condition.ts';
import { inputErrorAt, extractNodeNames, type SuggestedFix } from './error-with-fix.ts';
import type { InputError } from './input-error.ts';
import { isOperation } from './operation-error.ts';
import { isRecord, valueAt, type ParsedYaml, type YamlPath } from './yaml-text.ts';

const LASTING_DISCONNECTION = 'To keep a client away for a time, use "cut-off"';

/** What to write instead of `for` beside a verb that has nothing to undo. */
const INSTEAD_OF_FOR = new Map([
  ['upgrade', 'To keep the server down for a time, use "restart"'],
  ['disconnect', LASTING_DISCONNECTION],
  ['close', LASTING_DISCONNECTION],
  ['expire', LASTING_DISCONNECTION],
  ['break', 'To block a link for a time, use "cut"'],
  ['until', `To limit the wait, use "within". To see that a condition lasts, list it under "always"`],
  ['check', 'Put a "wait" before it, or list the condition under "always" to check it after every event'],
]);

/** `path` is that of the line. */
export function missingActorError(yaml: ParsedYaml, path: YamlPath): InputError {
  const at = [...path, 'expect'];
  const expected = valueAt(yaml.plain, at);
  const isCondition = isConditionText(expected);

  // Only an operation takes `expect`, so after any other line it's meant as a condition, even if it isn't a valid one.
  if (isCondition || (expected !== undefined && !followsOperation(yaml, path))) {
    const message = `in a script, a condition goes under "check". "expect" is for an operation's result`;
    return inputErrorAt(yaml, at, message, {
      place: yaml.keyPlaceOf(at),
      ...(isCondition ? suggestCheck(yaml, expected) : { skipsDefault: true }),
    });
  }

  return inputErrorAt(yaml, path, 'this line has no verb or client. If it continues the line above, remove its dash', {
    skipsDefault: true,
  });
}

/**
 * In "alice is not expired", the last word parses as a name. If nobody has it, the example needs other words, or
 * there's none.
 */
function suggestCheck({ plain }: ParsedYaml, expected: unknown): SuggestedFix {
  const { servers, clients } = extractNodeNames(plain);
  const bound = [valueAt(plain, ['script'])].flat().map((line) => valueAt(line, ['as']));
  const known = [...servers, ...clients, ...ROLE_NAMES, ...bound];
  const isValid = (text: string): boolean => {
    const parsed = parseCondition(text);
    const condition = parsed && affirmed(parsed);
    return condition?.is === 'same'
      ? condition.others.every(({ name }) => known.includes(name))
      : isConditionText(text);
  };

  const written = [expected].flat().map(String);
  if (written.every(isValid)) return { key: 'check' };

  const texts = written.map((text) => (isValid(text) ? text : reword(text)));
  return texts.every(isValid) ? { key: 'check', value: texts.length === 1 ? texts[0] : texts } : { skipsDefault: true };
}

function followsOperation({ plain }: ParsedYaml, path: YamlPath): boolean {
  const previous = valueAt(plain, [...path.slice(0, -1), Number(path.at(-1)) - 1]);
  return isRecord(previous) && Object.values(previous).some((value) => typeof value === 'string' && isOperation(value));
}

export function secondActorError(yaml: ParsedYaml, path: YamlPath, first: string, second: string): InputError {
  const at = [...path, second];
  const message = `this line has both "${first}" and "${second}". Give each its own line, starting with a dash`;
  return inputErrorAt(yaml, at, message, { place: yaml.keyPlaceOf(at), skipsDefault: true });
}

/** `path` ends in the modifier, which isn't among those `allowed` beside `verb`. */
export function unwantedModifierError(
  yaml: ParsedYaml,
  path: YamlPath,
  verb: string,
  allowed: readonly string[],
): InputError {
  const key = String(path.at(-1));
  const line = path.slice(0, -1);
  const [value, own] = [valueAt(yaml.plain, path), valueAt(yaml.plain, [...line, verb])];
  const refuse = (message: string, fix: SuggestedFix = {}): InputError =>
    inputErrorAt(yaml, path, message, { place: yaml.keyPlaceOf(path), skipsDefault: true, ...fix });
  const hasField = verb === 'workload' ? ['for', 'size', 'as'].includes(key) : verb === 'stall' && key === 'for';
  if (hasField && isRecord(own)) {
    const others = Object.entries(valueAt(yaml.plain, line) ?? {}).filter(([name]) => name !== key);
    return refuse(`"${key}" goes inside the braces of "${verb}"`, {
      at: line,
      value: { ...Object.fromEntries(others), [verb]: { ...own, [key]: value } },
    });
  }

  if (key === 'for' && verb === 'chaos') {
    return refuse('"chaos" doesn\'t take "for". To end it, write a "wait" and then "calm: all"');
  }

  if (key === 'for') {
    const instead = INSTEAD_OF_FOR.get(verb);
    return refuse(
      `"${verb}" doesn't take "for", because it leaves nothing to undo${instead === undefined ? '' : `. ${instead}`}`,
    );
  }

  if (key === 'within' && verb === 'check' && typeof own === 'string') {
    return refuse('"check" never waits, so it doesn\'t take "within". Use "until"', {
      at: [...line, verb],
      key: 'until',
    });
  }

  if (key === 'expect' && isConditionText(value)) {
    return refuse(
      `"${verb}" doesn't take "expect". Give the condition its own line, as in "- check: ${[value].flat().join(', ')}"`,
    );
  }

  const choices = allowed.length === 0 ? ' here' : `. It takes only ${joinWithAnd(allowed.map((each) => `"${each}"`))}`;
  // A verb that takes neither of these doesn't wait, so the line means the same without them.
  return refuse(
    `"${verb}" doesn't take "${key}"${choices}`,
    key === 'async' || (key === 'within' && verb !== 'check') ? { isUnwanted: true } : {},
  );
}
