/** Converts scenarios, bugs, and settings to documents for the search index. */

import { bugScenarioId, type BugCatalogEntry } from '../bugs/entry.ts';
import type { SearchDocument } from './search-index.ts';

export function scenarioDocument(id: string, title: string, about: string): SearchDocument {
  return { key: id, title, about, names: [id], topics: [id], versions: '' };
}

export function bugDocument({
  id,
  slug,
  issues,
  title,
  symptom,
  breaks,
  versions,
}: Omit<BugCatalogEntry, 'harm'>): SearchDocument {
  const numbers = [id, ...issues.map((issue) => `ZOOKEEPER-${issue}`)].flatMap((name) => [
    name,
    name.replace('ZOOKEEPER-', ''),
  ]);
  return {
    key: id,
    title,
    about: symptom,
    names: [slug, ...numbers],
    topics: [bugScenarioId({ id }), ...breaks],
    versions,
  };
}

export function settingDocument(name: string, does: string): SearchDocument {
  return {
    key: name,
    title: does,
    about: '',
    names: [name, ...name.split('.'), ...name.split(/\.|(?=[A-Z][a-z])/)],
    topics: [name],
    versions: '',
  };
}
