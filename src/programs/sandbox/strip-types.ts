/** Converts TypeScript to JavaScript by removing the types. Types are not checked, and line numbers do not change. */
import { transform } from 'sucrase';
import { InputError } from '../../scenario/input-error.ts';

/** Throws an InputError for invalid syntax. */
export function stripTypes(source: string, file: string, { keepUnusedImports = true } = {}): string {
  try {
    return transform(source, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports }).code;
  } catch (error) {
    const [, what = String(error), line = '0', column = '0'] = /^(?:Error: )?(.*?) \((\d+):(\d+)\)$/s.exec(messageOf(error)) ?? [];
    throw new InputError({ file, line: Number(line), column: Number(column) }, `syntax error: ${lowerFirst(what)}`);
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
