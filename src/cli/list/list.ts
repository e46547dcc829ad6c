/** `zablab list`: lists scenarios, verbs, presets, bugs, invariants, rules, and settings of zoo.cfg. */

import { pluralize } from '../../base/english.ts';
import { findMutation, MUTATIONS } from '../../mutations/catalog.ts';
import type { Mutation } from '../../mutations/mutation.ts';
import { presetMutations, RELEASE_PRESETS } from '../../mutations/presets.ts';
import { PROPERTIES } from '../../properties/catalog.ts';
import { INVARIANT_NAMES } from '../../properties/names.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { unsupportedSettings } from '../../scenario/settings/setting-table.ts';
import { isEarlierText } from '../../scenario/superseded.ts';
import { explainLogMessage } from '../../serverlog/rules/match.ts';
import { UNMODELED_BUGS } from '../../text/bugs/descriptions.ts';
import { makeBugCatalogEntry, bugScenarioId } from '../../text/bugs/entry.ts';
import { isModelOnly, markBugId, modelOnlyMark } from '../../text/bugs/model-only.ts';
import { bugDocument, scenarioDocument, settingDocument } from '../../text/search/documents.ts';
import { indirectMatches, type MatchReason } from '../../text/search/match-reasons.ts';
import { releasesInQuery, searchDocuments, makeSearchIndex } from '../../text/search/search-index.ts';
import { explainUnmodeledTickets } from '../../text/search/unmodeled-tickets.ts';
import { ZOO_CFG_SETTING_TEXT, SYSTEM_PROPERTY_TEXT, type SettingText } from '../../text/settings.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { isAbridged, printResult, type OutputFlags } from '../io/printer.ts';
import { parseChoice } from '../io/run-options.ts';
import { listBuiltInScenarios, readBuiltInScenario } from '../io/scenario-input.ts';
import { formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import type { ListJson } from './list-json.ts';
import { readRules, ruleSummary } from './rules.ts';
import { groupScenarios } from './scenario-groups.ts';
import { groupVerbs, listVerbs } from './verbs.ts';

export interface ListFlags extends OutputFlags {
  readonly search?: string;
}

const LIST_KINDS = ['scenarios', 'verbs', 'presets', 'mutations', 'properties', 'rules', 'settings'] as const;
type ListKind = (typeof LIST_KINDS)[number];

/** The names that the help uses. JSON fields keep the names in LIST_KINDS. */
const KIND_NAMES: Readonly<Record<string, ListKind>> = {
  scenarios: 'scenarios',
  verbs: 'verbs',
  presets: 'presets',
  bugs: 'mutations',
  invariants: 'properties',
  rules: 'rules',
  settings: 'settings',
};

function parseListKind(name: string): ListKind {
  if (name === 'faults') return 'verbs';
  return KIND_NAMES[parseChoice(name, Object.keys(KIND_NAMES), 'list', 'list')] ?? 'scenarios';
}

export function listCommand(kind: string | undefined, flags: ListFlags, terminal: Terminal): ExitCode {
  const kinds: readonly ListKind[] = kind === undefined ? LIST_KINDS : [parseListKind(kind)];
  if (flags.search !== undefined && !kinds.some((each) => SEARCHABLE_KINDS.includes(each))) {
    throw new InputError(
      { file: '--search', line: 0, column: 0 },
      `covers scenarios, bugs, and settings, but not ${kind}. Run \`zablab list ${kind}\` to see them all.`,
    );
  }

  const list =
    flags.search === undefined
      ? buildLists(kinds)
      : searchLists(buildLists(SEARCHABLE_KINDS.filter((each) => kinds.includes(each))), flags.search);

  for (const release of releasesInQuery(flags.search ?? '')) warnOfAssumedReleases(terminal, release);
  if (kind === undefined && flags.search === undefined) {
    printResult(terminal, flags, { json: list, answer: formatCounts(list), rest: COUNTS_ADVICE });
  } else {
    printResult(terminal, flags, {
      json: list,
      answer: flags.quiet === true ? formatNames(list) : formatLists(list, isAbridged(flags, terminal), terminal),
    });
  }

  return EXIT_CODE.ok;
}

/**
 * Lists that --search covers. Presets and properties are omitted: they are few, and the other lists mention them by
 * name.
 */
const SEARCHABLE_KINDS: readonly ListKind[] = ['scenarios', 'mutations', 'settings'];

/** Returns the matching entries, the best first: in each list, and in `hits` over all lists. */
function searchLists(
  { formatVersion, scenarios = [], mutations = [], settings = [] }: ListJson,
  wanted: string,
): ListJson {
  const findables = [
    // The scenarios of bugs are omitted, because the search finds the bug itself.
    ...scenarios
      .filter(({ id }) => !id.startsWith('bugs/'))
      .map(({ id, name, about }) => scenarioDocument(id, name, about)),
    ...mutations.map(bugDocument),
    ...settings.map(({ name, does }) => settingDocument(name, does)),
  ];

  const meaning =
    explainLogMessage(wanted) ?? (mutations.length === 0 ? null : (explainUnmodeledTickets(wanted)[0] ?? null));
  const hits = searchDocuments(makeSearchIndex(findables), wanted).filter(
    ({ isPartial }) => meaning === null || isPartial !== true,
  );
  const among = <T>(entries: readonly T[], keyOf: (entry: T) => string): T[] =>
    hits.flatMap(({ entry }) => entries.find((each) => keyOf(each) === entry.key) ?? []);
  return {
    formatVersion,
    ...(meaning === null ? {} : { meaning }),
    ...(hits[0]?.isPartial === true ? { partial: true } : {}),
    hits: hits.map(({ entry, why }) => ({
      id: entry.key,
      title: entry.title,
      why: why.map(({ said, here }) => ({ said, here })),
    })),
    scenarios: among(scenarios, ({ id }) => id),
    mutations: among(mutations, ({ id }) => id),
    ...(settings.length === 0 ? {} : { settings: among(settings, ({ name }) => name) }),
  };
}

function buildLists(kinds: readonly ListKind[]): ListJson {
  const shipped = listBuiltInScenarios();
  return {
    formatVersion: 1,
    ...(kinds.includes('scenarios')
      ? { scenarios: shipped.filter((id) => !isEarlierText(id)).map(scenarioEntry) }
      : {}),
    ...(kinds.includes('verbs') ? { verbs: listVerbs() } : {}),
    ...(kinds.includes('presets')
      ? {
          presets: RELEASE_PRESETS.map((id) => ({
            id,
            mutations: (presetMutations(id) ?? []).map((mutation) => mutation.id),
          })),
        }
      : {}),
    ...(kinds.includes('mutations')
      ? {
          mutations: MUTATIONS.map((mutation) => mutationEntry(mutation, shipped)),
          notModelled: UNMODELED_BUGS.map(({ slug, reports, reason }) => ({
            slug,
            issues: reports.map(({ issue }) => issue),
            reason,
          })),
        }
      : {}),
    ...(kinds.includes('properties')
      ? { properties: PROPERTIES.map(({ id, statement }) => ({ id, ...INVARIANT_NAMES[id], demands: statement })) }
      : {}),
    ...(kinds.includes('rules') ? { rules: readRules() } : {}),
    ...(kinds.includes('settings')
      ? {
          settings: [
            ...settingEntries('zoo.cfg', ZOO_CFG_SETTING_TEXT),
            ...settingEntries('property', SYSTEM_PROPERTY_TEXT),
          ],
          idleSettings: unsupportedSettings(),
        }
      : {}),
  };
}

function settingEntries(
  kind: 'zoo.cfg' | 'property',
  words: Readonly<Record<string, SettingText>>,
): NonNullable<ListJson['settings']> {
  return Object.entries(words).map(([name, { does, default: usual }]) => ({ name, kind, does, default: usual }));
}

function mutationEntry(mutation: Mutation, scenarios: readonly string[]): NonNullable<ListJson['mutations']>[number] {
  const scenario = bugScenarioId(mutation);
  const {
    issues,
    breaks,
    harm: _harm,
    ...bugEntry
  } = makeBugCatalogEntry(mutation, scenarios.includes(scenario) ? scenarioEntry(scenario) : null);
  return { ...bugEntry, issues: [...issues], breaks: [...breaks], modelOnly: isModelOnly(mutation.id) };
}

/** Returns a bug's title, starting with its ID. */
export function mutationTitle(id: string): string {
  const mutation = findMutation(id);
  if (mutation === null) return id;
  if (mutation.file !== undefined) return mutation.id;

  const { title } = mutationEntry(mutation, listBuiltInScenarios());
  return title.startsWith(id) ? title : `${id}: ${title}`;
}

/** Returns the list entry of a scenario. If the file is invalid, the entry contains the error message. */
function scenarioEntry(id: string): NonNullable<ListJson['scenarios']>[number] {
  try {
    const { name, about } = parseScenario(readBuiltInScenario(id), `scenarios/${id}.yaml`).document;
    return { id, name, about: (about ?? '').trim() };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { id, name: id, about: error.message };
  }
}

const KIND_TEXT: Readonly<Record<ListKind, string>> = {
  scenarios: 'built-in runs, for `zablab run`',
  verbs: 'faults and other lines of a script',
  presets: 'releases to simulate, for --preset',
  mutations: 'bugs to enable, for --bug',
  properties: 'what Zablab checks, for --invariant',
  rules: 'rules and plans that your own bug can replace',
  settings: 'zoo.cfg keys and system properties, for `zablab serve`',
};

function formatCounts(list: ListJson): string {
  const rows = Object.entries(KIND_NAMES).map(([name, kind]) => [
    name,
    String(list[kind]?.length ?? 0).padStart(3),
    KIND_TEXT[kind],
  ]);
  return formatTable(rows, '');
}

const COUNTS_ADVICE = '\nTo see one of these lists, name it: `zablab list bugs`. To search, add --search WORDS.\n';

/** One name per line, for scripts. */
function formatNames({
  hits,
  scenarios,
  presets,
  mutations,
  properties,
  verbs = [],
  rules = [],
  settings = [],
}: ListJson): string {
  const ids = (hits ?? scenarios ?? presets ?? mutations ?? properties)?.map(({ id }) => id);
  const names = ids ?? [
    ...rules.map(({ layer, name }) => `${layer}.${name}`),
    ...[...verbs, ...settings].map(({ name }) => name),
  ];
  return names.map((name) => `${name}\n`).join('');
}

type ListedPresets = NonNullable<ListJson['presets']>;

/** Returns one row for all the presets that have the same bugs, so that the list fits a screen. */
function mergeAlikePresets(presets: ListedPresets): ListedPresets {
  const groups = Map.groupBy(presets, ({ mutations }) => mutations.join());
  return [...groups.values()].map((alike) => ({
    id: alike.map(({ id }) => id).join(', '),
    mutations: alike[0]?.mutations ?? [],
  }));
}

/** The first number is the one that `zablab releases` and hunts give. */
function countPresetBugs(ids: readonly string[]): string {
  const others = ids.filter((id) => findMutation(id)?.shownOnlyBy !== undefined).length;
  return (
    pluralize(ids.length - others, 'bug') +
    (others === 0 ? '' : `, and ${others} only in the model or with a test flag`)
  );
}

function formatLists(
  {
    hits,
    meaning,
    partial,
    scenarios,
    verbs,
    presets,
    mutations,
    notModelled,
    properties,
    rules,
    settings,
    idleSettings: idle,
  }: ListJson,
  isShort: boolean,
  { colors, outWidth: room }: Terminal,
): string {
  if (hits !== undefined) {
    const shown = isShort ? hits.slice(0, HITS_SHOWN) : hits;
    const more = shown.length === hits.length ? '' : `To see all ${hits.length} matches, add --level detail\n`;
    const rows =
      formatTable(
        shown.map(({ id, title, why }) => [id, stripIssueId(title, id) + modelOnlyMark(id) + formatMatchReasons(why)]),
        '',
        room,
      ) + more;

    if (meaning === undefined) {
      return hits.length === 0 ? NO_MATCH_TEXT : `${partial === true ? PARTIAL_MATCH_TEXT : ''}${rows}`;
    }

    return `${wrapText(`${meaning.title}. ${meaning.advice}`, room, '')}\n${hits.length === 0 ? '' : `\n${rows}`}`;
  }

  const sections: [string, readonly string[][]][] = [];
  if (scenarios !== undefined) sections.push(...groupScenarios(scenarios, isShort));
  if (verbs !== undefined) sections.push(...groupVerbs(verbs));
  if (presets !== undefined) {
    sections.push([
      isShort ? "Presets (to name each one's bugs, add --level detail)" : 'Presets',
      (isShort ? mergeAlikePresets(presets) : presets).map(({ id, mutations: bugs }) => [
        id,
        bugs.length === 0 ? 'no bugs' : isShort ? countPresetBugs(bugs) : bugs.map(markBugId).join(', '),
      ]),
    ]);
  }

  if (mutations !== undefined) {
    sections.push([
      'Bugs (enable one with --bug)',
      mutations.map(({ id, title, breaks }) => [
        id,
        `${stripIssueId(title, id)}${modelOnlyMark(id)}${breaks.length === 0 ? '' : ` (violates ${breaks.join(', ')})`}`,
      ]),
    ]);
  }

  if (notModelled !== undefined) {
    sections.push(["Bugs that aren't modeled", notModelled.map(({ slug, reason }) => [slug, reason])]);
  }

  if (properties !== undefined) {
    sections.push([
      'Invariants (--invariant takes the ID or the name)',
      properties.map(({ id, name, demands }) => [id, name, demands]),
    ]);
  }

  if (rules !== undefined) {
    sections.push([
      'Rules and plans (docs/rules.md has their types)',
      rules.map((rule) => [`${rule.layer}.${rule.name}`, ruleSummary(rule)]),
    ]);
  }

  if (settings !== undefined) {
    sections.push(['Settings', settings.map(({ name, does, default: usual }) => [name, usual, does])]);
  }

  if (idle !== undefined) {
    sections.push(['Settings that are rejected or ignored', idle.map(({ name, use, reason }) => [name, use, reason])]);
  }

  return sections
    .map(([title, rows]) => `${colors.bold(title)}\n${rows.length === 0 ? '  none\n' : formatTable(rows, '  ', room)}`)
    .join('\n');
}

const HITS_SHOWN = 10;
const PARTIAL_MATCH_TEXT = 'Nothing matches all of that. These entries match part of it:\n';
const NO_MATCH_TEXT = 'No matches. Try fewer words, a log line, a release, or an issue number.\n';

/** Removes the leading `ZOOKEEPER-1412: ` from a title. */
export function stripIssueId(title: string, id: string): string {
  return title.startsWith(`${id}: `) || title.startsWith(`${id}, `)
    ? title.charAt(id.length + 2).toUpperCase() + title.slice(id.length + 3)
    : title;
}

/** Explains matches through synonyms, as in `"failover": old leader`. Literal matches are omitted. */
function formatMatchReasons(why: readonly MatchReason[]): string {
  const reasons = indirectMatches(why).map(({ said, here }) => `"${said}": ${here}`);
  return reasons.length === 0 ? '' : ` (${reasons.join('; ')})`;
}
