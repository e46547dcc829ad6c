import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { repositoryFiles } from '../tidy/repository.ts';

/**
 * After any new element, `.page:has(…)` makes Chromium restyle what every other `:has()` rule selects, in all panes.
 * `[style…]` does the like whenever something moves.
 */
const COSTLY = /(?<![\w-])(\.page|:root|html|body)(\[[^\]]*\])*:has\(|\[style/g;

test('no selector makes a change in one pane restyle the others', () => {
  const costly = repositoryFiles()
    .filter((path) => /^web\/.*\.css$/.test(path))
    .flatMap((path) => [...readFileSync(path, 'utf8').matchAll(COSTLY)].map(([selector]) => `${path} ${selector}`));
  expect(costly).toEqual([]);
});
