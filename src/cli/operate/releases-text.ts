/** Text output of `zablab releases`: first whether a release can lose data and what an upgrade changes, then the bugs. */

import { formatCount } from '../../base/english.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { NEWEST_RELEASE } from '../../mutations/releases.ts';
import { evidenceText } from '../../text/bugs/evidence.ts';
import {
  BUG_CATEGORIES,
  bugCategory,
  describeFixReleases,
  BUG_CATEGORY_TEXT,
  RELEASE_TEXT,
  type BugCategory,
} from '../../text/bugs/releases.ts';
import { hangingIndent, formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import type { BugJson, ReleasesJson } from './releases-json.ts';

interface ReleasesText {
  readonly answer: string;
  readonly rest: string;
}

/** Counts the bugs of master and of each line's last release. `isWhole` includes every release. */
export function formatReleasesOverview(json: ReleasesJson, isWhole: boolean, { columns }: Terminal): ReleasesText {
  const all = json.releases.map(({ release }) => release);
  const lineOf = (release = ''): string => release.split('.', 2).join('.');
  const shown = all.filter((release, i) => isWhole || lineOf(release) !== lineOf(all[i - 1]));
  const closing = [...listUncountedBugs(json), ...(isWhole ? [] : [RELEASE_TEXT.everyRelease]), RELEASE_TEXT.more];

  return {
    answer: `${wrapText(describeDataLoss(json, NEWEST_RELEASE), columns, '')}\n`,
    rest: ['', countsTable(json, shown), ...closing.map((text) => hangingIndent(text, columns)), ''].join('\n'),
  };
}

/** Names the bugs that the overview's counts leave out, with one line for each reason. */
function listUncountedBugs({ defects, unmodeled }: ReleasesJson): string[] {
  const { notInProduction, unmodeledIn, unmodeledElsewhere } = RELEASE_TEXT.notCounted;
  const inNewest = unmodeled.filter((bug) => bug.in.some(({ release }) => release === NEWEST_RELEASE));
  const groups: readonly (readonly [heading: string, bugs: readonly { readonly id: string }[]])[] = [
    [notInProduction, defects.filter(({ shownOnlyBy }) => shownOnlyBy !== null)],
    [unmodeledIn(NEWEST_RELEASE), inNewest],
    [unmodeledElsewhere, unmodeled.filter((bug) => !inNewest.includes(bug))],
  ];
  return groups
    .filter(([, bugs]) => bugs.length > 0)
    .map(([heading, bugs]) => `${heading}: ${bugs.map(({ id }) => id).join(', ')}`);
}

function bugsOf({ defects }: ReleasesJson, category: BugCategory, release?: string): BugJson[] {
  return defects.filter(
    (bug) =>
      bug.shownOnlyBy === null &&
      bugCategory(bug.harm, bug.security) === category &&
      (release === undefined || bug.in.some((one) => one.release === release)),
  );
}

function countsTable(json: ReleasesJson, releases: readonly string[]): string {
  const rows = releases.map((release) => [
    release,
    ...BUG_CATEGORIES.map((category) => String(bugsOf(json, category, release).length)),
  ]);
  return formatTable([['Release', ...BUG_CATEGORIES.map((category) => BUG_CATEGORY_TEXT[category].name)], ...rows]);
}

/** Counts a release's bugs that can lose data, by the strength of their evidence. */
function describeDataLoss(json: ReleasesJson, release: string): string {
  const evidence = bugsOf(json, 'lost-data', release).map((bug) => bug.evidence);
  const claim = RELEASE_TEXT.dataLoss(release, evidence.length);
  if (evidence.length === 0) return claim;

  const count = (wanted: BugJson['evidence']['kind']): number => evidence.filter(({ kind }) => kind === wanted).length;
  const here = evidence.filter(({ reproducedOn }) => reproducedOn.includes(release)).length;
  const basis = RELEASE_TEXT.evidence(release, here, count('reproduced') - here, count('upstream'), count('model'));
  return `${claim} ${basis} ${RELEASE_TEXT.frequency}`;
}

/** Describes the releases and their worst bugs. `isWhole` adds the other bugs, and each one's fix. */
export function formatReleaseDetails(json: ReleasesJson, isWhole: boolean, terminal: Terminal): ReleasesText {
  const upgrades = json.upgrades.map(({ from, to, repairs, brings, keeps }) =>
    RELEASE_TEXT.upgrade(from, to, summarizeBugCount(repairs), summarizeBugCount(keeps), summarizeBugCount(brings)),
  );
  const dataLoss = json.releases.slice(-1).map(({ release }) => describeDataLoss(json, release));
  const paragraphs = json.releases.length > 1 ? [...upgrades, ...dataLoss] : [...dataLoss, ...upgrades];
  const lines = isWhole ? describeEveryBug(json, terminal) : describeWorstBugs(json, terminal);
  return {
    answer: paragraphs.map((text) => `${wrapText(text, terminal.columns, '')}\n`).join(''),
    rest: ['', ...lines, ''].join('\n'),
  };
}

/**
 * Lists a release's bugs that lose data or affect security. For an upgrade, it lists those that it fixes, and every bug
 * that it adds.
 */
function describeWorstBugs(json: ReleasesJson, terminal: Terminal): string[] {
  const sections = listSections(json).map(({ heading, bugs, change }) => ({
    heading,
    bugs: bugs.filter(
      ({ harm, security }) => change === 'brings' || (change !== 'keeps' && (harm === 'lost-data' || security)),
    ),
  }));

  const shown = new Set(sections.flatMap(({ bugs }) => bugs));
  const others = json.defects.filter((bug) => bug.shownOnlyBy === null && !shown.has(bug));
  const unmodeled = json.unmodeled.map((bug) => `${bug.id} (${bug.title}; ${describeFixes(bug)})`);
  return [
    ...sections.flatMap(({ heading, bugs }) =>
      formatSection(
        heading,
        bugs.map((bug) => [bug.title, `${bug.id}: ${describeEvidence(bug)}`]),
        terminal,
      ),
    ),
    ...(unmodeled.length === 0
      ? []
      : [hangingIndent(`${RELEASE_TEXT.unmodeled}: ${unmodeled.join(', ')}`, terminal.columns)]),
    terminal.colors.dim(hangingIndent(RELEASE_TEXT.shortLegend(others.length), terminal.columns)),
  ];
}

function formatSection(
  heading: string,
  entries: readonly (readonly [title: string, facts: string])[],
  { colors, columns }: Terminal,
): string[] {
  if (entries.length === 0) return [];
  return [
    colors.bold(heading),
    ...entries.flatMap(([title, facts]) => [indent(title, columns), colors.dim(wrapText(facts, columns, '      '))]),
    '',
  ];
}

function indent(text: string, columns: number): string {
  return hangingIndent(text, columns - 2).replace(/^/gm, '  ');
}

function describeEveryBug(json: ReleasesJson, terminal: Terminal): string[] {
  const { colors, columns } = terminal;
  const unreal = json.defects.flatMap(({ id, shownOnlyBy }) =>
    shownOnlyBy === null ? [] : [`${id} (${RELEASE_TEXT.onlyBy[shownOnlyBy]})`],
  );
  return [
    countsTable(
      json,
      json.releases.map(({ release }) => release),
    ),
    ...listSections(json).flatMap(({ heading, bugs, change }) =>
      formatSection(
        heading,
        bugs.map((bug) => [`${bug.id}: ${bug.title}`, factsText(bug, change !== null)]),
        terminal,
      ),
    ),
    ...formatSection(
      RELEASE_TEXT.unmodeled,
      json.unmodeled.map((bug) => [
        `${bug.id}: ${bug.title}`,
        RELEASE_TEXT.whyUnmodeled(describeFixes(bug), bug.reason),
      ]),
      terminal,
    ),
    ...(unreal.length === 0 ? [] : [hangingIndent(`${RELEASE_TEXT.notInProduction}: ${unreal.join(', ')}`, columns)]),
    colors.dim(hangingIndent(RELEASE_TEXT.legend, columns)),
  ];
}

interface BugSection {
  readonly heading: string;
  readonly bugs: readonly BugJson[];
  /** What an upgrade does to these bugs, or null if they're grouped by category. */
  readonly change: keyof typeof RELEASE_TEXT.changes | null;
}

/** Groups one release's bugs by their harm, and the bugs of several releases by what each upgrade does to them. */
function listSections(json: ReleasesJson): BugSection[] {
  if (json.releases.length === 1) {
    return BUG_CATEGORIES.map((category) => ({
      heading: BUG_CATEGORY_TEXT[category].heading,
      bugs: bugsOf(json, category),
      change: null,
    }));
  }
  const listed = BUG_CATEGORIES.flatMap((category) => bugsOf(json, category));
  return listChanges(json).map(({ heading, ids, change }) => ({
    heading,
    bugs: listed.filter(({ id }) => ids.includes(id)),
    change,
  }));
}

/** Lists the bugs that each upgrade fixes, keeps, and adds. */
function listChanges({ upgrades }: ReleasesJson) {
  return upgrades.flatMap((upgrade) =>
    (['repairs', 'keeps', 'brings'] as const).map((change) => ({
      change,
      heading: `${RELEASE_TEXT.changes[change]}${upgrades.length > 1 ? ` (${upgrade.from} to ${upgrade.to})` : ''}`,
      ids: upgrade[change],
    })),
  );
}

function describeFixes({ in: having, inMaster }: Pick<BugJson, 'in' | 'inMaster'>): string {
  return describeFixReleases(
    having.map(({ fixedIn }) => fixedIn).toSorted((a, b) => b.length - a.length)[0] ?? [],
    inMaster,
  );
}

function describeEvidence({ id, evidence }: BugJson): string {
  const [ticket] = evidence.tickets;
  if (ticket === id) return evidenceText(evidence);
  return `${evidenceText(evidence)}; ${ticket === undefined ? RELEASE_TEXT.noTicket : `ticket ${ticket}`}`;
}

function factsText(bug: BugJson, namesCategory: boolean): string {
  const { harm, security, evidence, measured, run } = bug;
  const category = namesCategory ? `${BUG_CATEGORY_TEXT[bugCategory(harm, security)].name}.` : null;
  const extras = [huntText(measured), run === null ? RELEASE_TEXT.noScenario : null];
  return [category, `${describeEvidence(bug)}; ${describeFixes(bug)}.`, evidence.note, ...extras]
    .filter((sentence) => sentence !== null)
    .join(' ');
}

function huntText(measured: BugJson['measured']): string | null {
  if (measured === null) return null;
  const { runs, finds } = measured;
  return finds === 0 ? RELEASE_TEXT.notFound(formatCount(runs)) : RELEASE_TEXT.found(runs);
}

function summarizeBugCount(ids: readonly string[]): string {
  return RELEASE_TEXT.sum(ids.length, ids.filter((id) => findMutation(id)?.harm === 'lost-data').length);
}
