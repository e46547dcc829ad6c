// Collects the behavior IDs that tests and sources cite. A test cites them in brackets in its name or table row:
// `[ELEC-17]`, `[SYNC-44..47, ID-12]`. A source cites them in a comment or a string.

import { readFileSync } from 'node:fs';
import { repositoryFiles } from '../tidy/repository.ts';
import { nodesOf, parseSource } from '../tidy/source.ts';

export interface Cited {
  /** Path of the citing file. */
  readonly by: string;
  readonly id: string;
}

export function citedByTests(): Cited[] {
  return repositoryFiles()
    .filter((path) => /^test\/(.*\.test|conformance\/cases\/.*)\.ts$/.test(path))
    .flatMap((path) => textsOf(path).flatMap((text) => bracketed(text).map((id) => ({ by: path, id }))));
}

export function citedBySources(): Cited[] {
  return repositoryFiles()
    .filter((path) => /^src\/.*\.ts$/.test(path))
    .flatMap((path) => idsIn(readFileSync(path, 'utf8')).map((id) => ({ by: path, id })));
}

/** Returns every string literal of a file. Test names, and table rows that become test names, are among them. */
function textsOf(path: string): string[] {
  const texts: string[] = [];
  for (const { node } of nodesOf(parseSource(path, readFileSync(path, 'utf8')).program)) {
    const value = node['value'];
    if (node.type === 'Literal' && typeof value === 'string') texts.push(value);
    if (node.type === 'TemplateElement' && typeof value === 'object' && value !== null && 'raw' in value) {
      texts.push(String(value.raw));
    }
  }
  return texts;
}

export function bracketed(text: string): string[] {
  return [...text.matchAll(/\[([A-Z]+-\d[^\]]*)\]/g)].flatMap(([, list = '']) => idsIn(list));
}

/** Expands `ELEC-17`, `SYNC-44..47` and `SESS-30/31` to single ids. Issue numbers and other numbered names are ignored. */
export function idsIn(text: string): string[] {
  return [...text.matchAll(/\b([A-Z]{2,6})-(\d{2})((?:\.\.|\/)\d{2})*(?!\d)/g)].flatMap(([found, area = '']) => {
    const numbers = [...found.matchAll(/\d{2}/g)].map(Number);
    const [first = 0, last = first] = found.includes('..') ? [numbers[0], numbers.at(-1)] : [];
    const all = found.includes('..') ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : numbers;
    return all.map((n) => `${area}-${String(n).padStart(2, '0')}`);
  });
}
