/** The bug catalog: each bug's text, evidence, and affected releases, and a search over them. */
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { isHarmful, type Mutation } from '../../../src/mutations/mutation.ts';
import { fixingReleasesAfter, isInReleases, releasesSince } from '../../../src/mutations/releases.ts';
import { bugEvidenceOf, type BugEvidence } from '../../../src/text/bugs/evidence.ts';
import { BUG_CATEGORIES, bugCategory, type BugCategory } from '../../../src/text/bugs/releases.ts';
import { bugDocument } from '../../../src/text/search/documents.ts';
import {
  searchDocuments,
  makeSearchIndex,
  type SearchDocument,
  type SearchIndex,
} from '../../../src/text/search/search-index.ts';
import { describeBug } from '../../run/bug-description.ts';
import { libraryScenarios, type LibraryScenario } from '../../run/scenarios.ts';

export interface CatalogBug extends SearchDocument {
  readonly id: string;
  /** What goes wrong, without the sentence about the fix. */
  readonly symptom: string;
  /** Empty if the description doesn't say. */
  readonly fix: string;
  readonly category: BugCategory;
  /** IDs of the invariants that it can violate, the most likely first. */
  readonly breaks: readonly string[];
  readonly evidence: BugEvidence;
  /** Releases that fix it, oldest first. */
  readonly fixes: readonly string[];
  readonly isInMaster: boolean;
  readonly isExpectedInProduction: boolean;
  readonly scenario: LibraryScenario | null;
}

const OLDEST_RELEASE = '3.0.0';

let cache: {
  readonly of: readonly LibraryScenario[];
  readonly bugs: readonly CatalogBug[];
  finder: SearchIndex<CatalogBug> | null;
} | null = null;

function catalog(): NonNullable<typeof cache> {
  if (cache?.of !== libraryScenarios()) {
    cache = { of: libraryScenarios(), bugs: MUTATIONS.flatMap(toCatalogBugs).sort(byImportance), finder: null };
  }
  return cache;
}

function toCatalogBugs(mutation: Mutation): CatalogBug[] {
  if (!isHarmful(mutation)) return [];

  const { id, harm, versions, properties } = mutation;
  const { entry, scenario, symptom, fix } = describeBug(mutation);
  const evidence = bugEvidenceOf(mutation);
  return [
    {
      ...bugDocument(entry),
      id,
      title: entry.title.replace(`${id}: `, ''),
      symptom,
      fix,
      category: bugCategory(harm, evidence.isSecurity),
      breaks: properties,
      evidence,
      fixes: fixingReleasesAfter(versions, OLDEST_RELEASE),
      isInMaster: isInReleases(versions, 'master'),
      isExpectedInProduction: mutation.shownOnlyBy === undefined,
      scenario,
    },
  ];
}

/** Bugs that shipped in a release come first, ordered by harm and then by strength of evidence. */
function byImportance(a: CatalogBug, b: CatalogBug): number {
  const rankOf = ({ versions, category, evidence }: CatalogBug): number =>
    (versions === '' ? 100 : 0) +
    10 * BUG_CATEGORIES.indexOf(category) +
    ['reproduced', 'upstream', 'model'].indexOf(evidence.kind);
  return rankOf(a) - rankOf(b);
}

export function allBugs(): readonly CatalogBug[] {
  return catalog().bugs;
}

/** Finds a bug by its ID, slug, or ticket number, in any case. */
export function findBug(name: string): CatalogBug | null {
  const isIt = (each: string): boolean => each.toLowerCase() === name.toLowerCase();
  return allBugs().find(({ id }) => isIt(id)) ?? allBugs().find(({ names }) => names.some(isIt)) ?? null;
}

/** Returns the matches, best first, or all bugs for an empty query. */
export function searchBugs(query: string): readonly CatalogBug[] {
  if (query.trim() === '') return allBugs();
  const current = catalog();
  current.finder ??= makeSearchIndex(current.bugs);
  return searchDocuments(current.finder, query).map(({ entry }) => entry);
}

/** Releases from `oldest` on, oldest first, grouped by their line such as 3.8. */
export function releaseLines(oldest: string): (readonly [line: string, releases: readonly string[]])[] {
  const releases = releasesSince(oldest).toReversed();
  const lineOf = (release: string): string => release.split('.', 2).join('.');
  return [...new Set(releases.map(lineOf))].map((line) => [
    line,
    releases.filter((release) => lineOf(release) === line),
  ]);
}
