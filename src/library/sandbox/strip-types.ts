/** Converts TypeScript to JavaScript by removing the types. Types are not checked, and line numbers do not change. */

import { transform } from 'sucrase';
import { InputError } from '../../scenario/input-error.ts';

interface ParseFailure {
  readonly message: string;
  readonly offset: number;
}

/** Throws an InputError for invalid syntax. */
export function stripTypes(source: string, file: string, { keepUnusedImports = true } = {}): string {
  const result = tryTransform(source, keepUnusedImports);
  if (typeof result === 'string') return result;

  const { message } = findInnermostFailure(source, result);
  const [, what = message, line = '0', column = '0'] = /^(?:Error: )?(.*?) \((\d+):(\d+)\)$/s.exec(message) ?? [];
  throw new InputError({ file, line: Number(line), column: Number(column) }, `syntax error: ${lowerFirst(what)}`);
}

function tryTransform(source: string, keepUnusedImports = true): string | ParseFailure {
  try {
    return transform(source, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports }).code;
  } catch (error) {
    return {
      message: messageOf(error),
      offset: error instanceof Error && 'pos' in error ? Number(error.pos) : source.length,
    };
  }
}

/** Sucrase blames an arrow for any mistake in its function's body, so this parses the body by itself. */
function findInnermostFailure(source: string, failure: ParseFailure): ParseFailure {
  const [arrow] = /^[^=\n]*=>/.exec(source.slice(failure.offset)) ?? [];
  if (arrow === undefined) return failure;

  const head = source.slice(0, failure.offset + arrow.length);
  const withEmptyBody = tryTransform(`${head} {}`);
  if (typeof withEmptyBody !== 'string' && withEmptyBody.offset < head.length) return failure;

  const body = head.replaceAll(/./g, ' ') + source.slice(head.length);
  const inner = tryTransform(body);
  return typeof inner === 'string' ? failure : findInnermostFailure(body, inner);
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
