/** Validates the structured bodies of the control API. */

import type * as z from 'zod/mini';
import { truncateText } from '../base/text.ts';
import { InputError } from '../scenario/input-error.ts';

export function controlError(what: string, source = 'control'): InputError {
  return new InputError({ file: source, line: 0, column: 0 }, what);
}

/** An empty body stands for {}. */
export function parseJsonBody(body: string): unknown {
  try {
    return JSON.parse(body.trim() || '{}');
  } catch {
    throw controlError('the body must be JSON, such as {}.');
  }
}

/** Throws an InputError that names the field and ends with `usage`. */
export function parseControlInput<T>(schema: z.ZodMiniType<T>, value: unknown, usage: string, source?: string): T {
  const parsed = schema.safeParse(value, { reportInput: true });
  if (parsed.success) return parsed.data;

  const [issue] = parsed.error.issues;
  if (issue?.code === 'unrecognized_keys') throw controlError(`unknown key "${issue.keys[0]}". ${usage}`, source);

  const field = issue?.path.findLast((key) => typeof key === 'string');
  const problem =
    issue?.input === undefined
      ? 'is missing'
      : `has the invalid value ${truncateText(JSON.stringify(issue.input), 60)}`;

  throw controlError(`${field === undefined ? 'the body' : `"${field}"`} ${problem}. ${usage}`, source);
}
