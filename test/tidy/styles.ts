// A stylesheet that loads with one part of the page may style only that part. Otherwise opening the part would change
// the rest of the page.

import type { Finding } from './source.ts';

/** `.a`, `#a` or `[data-a]`. */
const NAME = /[.#][a-z][\w-]*|\[data-[\w-]+/gi;

/**
 * Returns selectors that could match outside their own part, because they contain no name that is unique to their
 * stylesheet. `always` lists the stylesheets of the whole page.
 */
export function strayStyles(stylesheets: Readonly<Record<string, string>>, always: readonly string[]): Finding[] {
  const selectors = Object.entries(stylesheets).map(([path, text]) => [path, selectorsOf(text)] as const);
  const stylesheetsByName = new Map<string, Set<string>>();
  for (const [path, found] of selectors) {
    for (const name of found.flatMap(namesOf)) {
      stylesheetsByName.set(name, (stylesheetsByName.get(name) ?? new Set()).add(path));
    }
  }
  return selectors
    .filter(([path]) => !always.includes(path))
    .flatMap(([path, found]) =>
      found
        .filter((selector) => !namesOf(withoutNot(selector)).some((name) => stylesheetsByName.get(name)?.size === 1))
        .map((selector) => `${path} styles "${selector}", which is not its part alone`),
    );
}

/** Returns the selectors of a stylesheet, without the steps of keyframes. */
function selectorsOf(text: string): string[] {
  const plain = text.replaceAll(/\/\*[^]*?\*\//g, '').replaceAll(/@keyframes[^{]*\{(?:[^{}]*\{[^{}]*\})*\s*\}/g, '');
  return [...plain.matchAll(/([^{};]+)\{/g)]
    .map(([, before = '']) => before.trim())
    .filter((before) => !before.startsWith('@'))
    .flatMap((list) => list.split(/,(?![^(]*\))/))
    .map((selector) => selector.trim());
}

function namesOf(selector: string): string[] {
  return selector.match(NAME) ?? [];
}

function withoutNot(selector: string): string {
  return selector.replaceAll(/:not\([^)]*\)/g, '');
}
