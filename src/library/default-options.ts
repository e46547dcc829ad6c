/**
 * Decides a program's second argument when `program` is given no options. 0.4 passed nothing and 0.5 passed `{}`, and
 * no value suits both `rounds ?? 3` and `{ rounds = 3 }`, so this reads how the function uses the parameter.
 */

import { withoutComments } from '../programs/files.ts';

export function defaultOptions(main: (...args: never[]) => unknown): object | undefined {
  // A parameter with a default value isn't counted, and keeps that value.
  if (main.length < 2) return undefined;
  const [, name, body = ''] =
    /^[^(]*\(\s*(?:\{[^}]*\}|[\w$]+)\s*,\s*(\w+)(.*)/s.exec(withoutComments(String(main))) ?? [];
  if (name === undefined) return {};

  const isUsedAs = (pattern: RegExp): boolean =>
    new RegExp(pattern.source.replaceAll('NAME', `(?<![\\w.])${name}\\b`)).test(body);
  if (isUsedAs(/(?<!\bin\s+)NAME\s*(?:\?(?!\.)|\|\||&&|[=!]=)|(?:!|typeof\s+)NAME(?![.[?])|if\s*\(NAME\)/)) {
    return undefined;
  }

  const isReadAsObject = isUsedAs(/NAME[.[]|(?:\}\s*=|\bin|Object\.\w+\()\s*NAME/);
  // If the parameter is only passed on, its name is the only hint.
  return isReadAsObject || /^(?:o$|_|cfg|args|params|props|ctx|context|env)|opt|conf|settings/i.test(name)
    ? {}
    : undefined;
}
