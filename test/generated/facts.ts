// The facts' text is edited directly. Their statuses come from the IDs that tests and sources cite.

import { expandFactIds, readFacts, type FactsFile, type FactStatus } from '../../src/cli/list/facts-file.ts';
import { citedBySources, citedByTests } from '../support/cited-facts.ts';

export const file = readFacts();
export const inTests = citedByTests();
export const inSources = citedBySources();
export const tested = new Set(inTests.map(({ id }) => id));
const modelled = new Set([...inSources.map(({ id }) => id), ...file.modelled.flatMap(({ ids }) => expandFactIds(ids))]);
export const leftOut = new Set(file.leftOut.flatMap(({ ids }) => expandFactIds(ids)));

export function statusOf(id: string): FactStatus {
  return tested.has(id) ? 'tested' : modelled.has(id) ? 'modelled' : 'left-out';
}

/** Returns the expected text of the file, with current statuses and one line for each entry. */
export function factsWithStatuses(): string {
  const facts = file.facts.map((fact) => ({ ...fact, status: statusOf(fact.id) }));
  const count = facts.filter(({ status }) => status === 'tested').length;
  const now: FactsFile = { ...file, testedMin: Math.max(file.testedMin, count), facts };
  const list = (entries: readonly object[]): string =>
    `[\n${entries.map((entry) => `    ${JSON.stringify(entry)}`).join(',\n')}\n  ]`;
  const fields = Object.entries(now).map(
    ([key, value]) => `  ${JSON.stringify(key)}: ${Array.isArray(value) ? list(value) : JSON.stringify(value)}`,
  );
  return `{\n${fields.join(',\n')}\n}\n`;
}
