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
import type { BugJson, ReleasesJson } from './releases-json.ts';
import { hangingIndent, formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import { markBugId } from '../../text/bugs/model-only.ts';

interface ReleasesText {
  readonly answer: string;
  readonly rest: string;
}

/** Counts the bugs of master and of each line's last release. `isWhole` includes every release. */
export function formatReleasesOverview(json: ReleasesJson, isWhole: boolean, { colors, columns }: Terminal): ReleasesText {
  const all = json.releases.map(({ release }) => release);
  const lineOf = (release = ''): string => release.split('.', 2).join('.');
  const shown = all.filter((release, i) => isWhole || lineOf(release) !== lineOf(all[i - 1]));
  const newest = BUG_CATEGORIES.flatMap((category) => bugsOf(json, category, NEWEST_RELEASE)).map(({ id }) => id);
  const losing = json.releases.filter(({ losesData }) => losesData).length;
  const answer = RELEASE_TEXT.overview(losing, all.length, all.at(-1) ?? '', NEWEST_RELEASE, summarizeBugCount(newest));
  const closing = [
    RELEASE_TEXT.notCounted(json.unmodeled.map(({ id }) => id)),
    ...(isWhole ? [] : [RELEASE_TEXT.everyRelease]),
    RELEASE_TEXT.more,
  ];
  return {
    answer: `${colors.bold(hangingIndent(answer, columns))}\n`,
    rest: ['', countsTable(json, shown), ...closing.map((text) => hangingIndent(text, columns)), ''].join('\n'),
  };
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
  const rows = releases.map((release) => [release, ...BUG_CATEGORIES.map((category) => String(bugsOf(json, category, release).length))]);
  return formatTable([['Release', ...BUG_CATEGORIES.map((category) => BUG_CATEGORY_TEXT[category].name)], ...rows]);
}

/** Describes the releases and names their bugs. `isWhole` adds each bug's title, evidence, and fix. */
export function formatReleaseDetails(json: ReleasesJson, isWhole: boolean, terminal: Terminal): ReleasesText {
  const { colors, columns } = terminal;
  const upgrades = json.upgrades.map(({ from, to, repairs, brings, keeps }) =>
    RELEASE_TEXT.upgrade(from, to, summarizeBugCount(repairs), summarizeBugCount(keeps), brings.map(markBugId)),
  );
  const answers = json.releases.map(({ release, losesData }) => `${release}: ${losesData ? RELEASE_TEXT.yes : RELEASE_TEXT.no}`);
  const losesData = `${colors.bold(RELEASE_TEXT.question)} ${answers.join(' ')}`;
  const summary = upgrades.map((text) => hangingIndent(text, columns));
  const lines = isWhole ? describeEveryBug(json, terminal) : nameBugs(json, terminal);
  return {
    answer: `${(json.releases.length > 1 ? [...summary, losesData] : [losesData, ...summary]).join('\n')}\n`,
    rest: ['', ...lines, ''].join('\n'),
  };
}

/** Categories whose bugs the short output names. It only counts the others. */
const NAMED_CATEGORIES: readonly BugCategory[] = ['lost-data', 'security', 'wrong-answers', 'standstill'];

function nameBugs(json: ReleasesJson, { colors, columns }: Terminal): string[] {
  const nameCategories = (isListed: (bug: BugJson) => boolean, named: readonly BugCategory[]): string[] =>
    named.flatMap((category) => {
      const ids = bugsOf(json, category).flatMap((bug) => (isListed(bug) ? [markBugId(bug.id)] : []));
      return ids.length === 0 ? [] : [`${BUG_CATEGORY_TEXT[category].name} (${ids.length}): ${ids.join(', ')}`];
    });
  const modeled =
    json.releases.length === 1
      ? nameCategories(() => true, NAMED_CATEGORIES).map((text) => hangingIndent(text, columns))
      : listChanges(json).flatMap(({ change, heading, ids }) => {
          const texts = nameCategories(({ id }) => ids.includes(id), change === 'keeps' ? ['lost-data', 'security'] : NAMED_CATEGORIES);
          return texts.length === 0 ? [] : [colors.bold(heading), ...texts.map((text) => indent(text, columns))];
        });
  const unmodeled = json.unmodeled.map((bug) => `${bug.id} (${bug.inMaster ? `${bug.title}; ` : ''}${describeFixes(bug)})`);
  return [
    ...modeled,
    ...(unmodeled.length === 0 ? [] : [hangingIndent(`${RELEASE_TEXT.unmodeled}: ${unmodeled.join(', ')}`, columns)]),
    '',
    colors.dim(hangingIndent(RELEASE_TEXT.shortLegend, columns)),
  ];
}

function indent(text: string, columns: number): string {
  return hangingIndent(text, columns - 2).replace(/^/gm, '  ');
}

function describeEveryBug(json: ReleasesJson, { colors, columns }: Terminal): string[] {
  const section = (heading: string, entries: readonly (readonly [title: string, facts: string])[]): string[] =>
    entries.length === 0
      ? []
      : [
          colors.bold(heading),
          ...entries.flatMap(([title, facts]) => [indent(title, columns), colors.dim(wrapText(facts, columns, '      '))]),
          '',
        ];
  const unreal = json.defects.flatMap(({ id, shownOnlyBy }) =>
    shownOnlyBy === null ? [] : [`${id} (${RELEASE_TEXT.onlyBy[shownOnlyBy]})`],
  );
  return [
    countsTable(
      json,
      json.releases.map(({ release }) => release),
    ),
    ...listSections(json).flatMap(({ heading, bugs, namesCategory }) =>
      section(
        heading,
        bugs.map((bug) => [`${bug.id}: ${bug.title}`, factsText(bug, namesCategory)]),
      ),
    ),
    ...section(
      RELEASE_TEXT.unmodeled,
      json.unmodeled.map((bug) => [`${bug.id}: ${bug.title}`, RELEASE_TEXT.whyUnmodeled(describeFixes(bug), bug.reason)]),
    ),
    ...(unreal.length === 0 ? [] : [hangingIndent(`${RELEASE_TEXT.notInProduction}: ${unreal.join(', ')}`, columns)]),
    colors.dim(hangingIndent(RELEASE_TEXT.legend, columns)),
  ];
}

interface BugSection {
  readonly heading: string;
  readonly bugs: readonly BugJson[];
  /** Whether each bug needs its category, because the heading doesn't give it. */
  readonly namesCategory: boolean;
}

/** Groups one release's bugs by their harm, and the bugs of several releases by what each upgrade does to them. */
function listSections(json: ReleasesJson): BugSection[] {
  if (json.releases.length === 1)
    return BUG_CATEGORIES.map((category) => ({
      heading: BUG_CATEGORY_TEXT[category].heading,
      bugs: bugsOf(json, category),
      namesCategory: false,
    }));
  const listed = BUG_CATEGORIES.flatMap((category) => bugsOf(json, category));
  return listChanges(json).map(({ heading, ids }) => ({ heading, bugs: listed.filter(({ id }) => ids.includes(id)), namesCategory: true }));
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
  return describeFixReleases(having.map(({ fixedIn }) => fixedIn).toSorted((a, b) => b.length - a.length)[0] ?? [], inMaster);
}

function factsText(bug: BugJson, namesCategory: boolean): string {
  const { id, harm, security, evidence, measured, run } = bug;
  const category = namesCategory ? `${BUG_CATEGORY_TEXT[bugCategory(harm, security)].name}.` : null;
  const { tickets, note } = evidence;
  const facts = [
    evidenceText(evidence),
    ...(tickets.length === 0 ? [RELEASE_TEXT.noTicket] : tickets[0] === id ? [] : [`ticket ${tickets[0]}`]),
    describeFixes(bug),
  ];
  const extras = [huntText(measured), run === null ? RELEASE_TEXT.noScenario : null];
  return [category, `${facts.join('; ')}.`, note, ...extras].filter((sentence) => sentence !== null).join(' ');
}

function huntText(measured: BugJson['measured']): string | null {
  if (measured === null) return null;
  const { runs, finds } = measured;
  return finds === 0 ? RELEASE_TEXT.notFound(formatCount(runs)) : RELEASE_TEXT.found(formatCount(runs));
}

function summarizeBugCount(ids: readonly string[]): string {
  return RELEASE_TEXT.sum(ids.length, ids.filter((id) => findMutation(id)?.harm === 'lost-data').length);
}
