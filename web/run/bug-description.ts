/** A cataloged bug's text, which comes from its scenario in the library if it has one. */
import type { Mutation } from '../../src/mutations/mutation.ts';
import { readHeaderField } from '../../src/scenario/header.ts';
import { bugScenarioId, makeBugCatalogEntry, type BugCatalogEntry } from '../../src/text/bugs/entry.ts';
import { findScenario, type LibraryScenario } from './scenarios.ts';

interface BugDescription {
  readonly entry: BugCatalogEntry;
  readonly scenario: LibraryScenario | null;
  /** The entry's symptom in two parts. */
  readonly symptom: string;
  readonly fix: string;
}

export function describeBug(mutation: Mutation): BugDescription {
  const scenario = findScenario(bugScenarioId(mutation));
  const entry = makeBugCatalogEntry(
    mutation,
    scenario && { name: scenario.title, about: readHeaderField(scenario.text, 'about') },
  );
  const [symptom = '', ...fix] = entry.symptom.split(/ (?=The fix )/);
  return { entry, scenario, symptom, fix: fix.join(' ') };
}
