/** Describes a hunt's counterexamples: a single one in full, or one line per bug with the worst harm first. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { joinWithAnd, pluralize, withPeriod } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { customMutationRules, isCustomMutation } from '../../mutations/custom-mutations.ts';
import { presetMutations } from '../../mutations/presets.ts';
import { invariantLabel } from '../../properties/names.ts';
import { compareHarm, HARM_LEVELS, harmLevelOf, isBrokenRule } from '../../search/hunt/harm-level.ts';
import { majorityNotes } from '../../search/hunt/own-change.ts';
import {
  describeBrokenRule,
  describeHarmSearch,
  describeRefinementFailures,
  harmHeading,
  isOwnDeparture,
  OWN_DEPARTURE,
  showedNoHarm,
} from '../../search/hunt/refinement-text.ts';
import { countedStepsText } from '../../search/shrink/document.ts';
import { APPLICATION_STRATEGY } from '../../search/strategies/strategy.ts';
import { modelOnlyMark } from '../../text/bugs/model-only.ts';
import { RELEASE_TEXT } from '../../text/bugs/releases.ts';
import { tenthsText } from '../../text/time.ts';
import { isCheckout } from '../checkout.ts';
import { carriedCodeLines } from '../io/carry-code.ts';
import { listMainFiles } from '../io/corrected-program.ts';
import { ORIGINAL } from '../io/original.ts';
import { isDetailed } from '../io/printer.ts';
import { customMutationFlags, shellQuote } from '../io/run-options.ts';
import { hangingIndent, wrapText, type Terminal } from '../io/terminal.ts';
import { mutationTitle } from '../list/list.ts';
import type { CounterexampleJson, HuntJson } from './json.ts';
import { isFromThisBuild } from './other-builds.ts';
import { counterexampleFileName, unusedOutFlag } from './output-directory.ts';
import {
  againstFlag,
  bugArguments,
  huntCommandText,
  sameRunsFlags,
  strategyFlags,
  unrequestedSeeds,
  type HuntRequest,
} from './request.ts';

const FALSE_ALARM_NOTE =
  "may be a false alarm, caused by Zablab's model or invariants: check it with `zablab explain`, and on a real server with `zablab confirm`.";

const STALE_SYNC_NOTE =
  "ZooKeeper doesn't guarantee this, because a deposed leader is known to answer a sync without a quorum. `zablab run failures/stale-sync` shows how.";

export function formatFindings(json: HuntJson, request: HuntRequest, terminal: Terminal): string[] {
  const sorted = worstFirst(json.found);
  const [worst] = sorted;
  if (worst === undefined) return [];

  const inFull = (found: CounterexampleJson): string[] => [
    ...describeFinding(json, found, request, terminal),
    ...(request.quiet === true ? [] : ['', ...nextStepLines(json, found, request, `${sizeText(found)} To`, 'it')]),
  ];

  const isOneBug = (isDetailed(request) ? sorted : distinctBugs(json)).length === 1;
  if (isOneBug && !isReleaseHunt(json)) return inFull(worst);

  const list = listFindings(json, terminal);
  if (request.quiet === true) return list;

  const shown = sorted.filter(({ mutations }) => isDetailed(request) || mutations.length === 0);
  return [
    ...list,
    ...shown.flatMap((found) => ['', ...inFull(found)]),
    ...(shown.includes(worst) ? [] : ['', ...linesAfterList(json, worst, request)]),
  ];
}

function linesAfterList(json: HuntJson, worst: CounterexampleJson, request: HuntRequest): string[] {
  const example = request.out === undefined ? exampleLines(json) : [];
  if (example.length === 0) return nextStepLines(json, worst, request, 'To', 'the worst one');

  // A hunt that its budget ended could get through fewer seeds next time.
  const range = request.merge === undefined ? unrequestedSeeds(json) : null;
  const seeds = range === null ? [] : [`--seeds ${range.first}..${range.last}`, ...strategyFlags(json)];
  return [
    ...example,
    `To repeat this and save each bug's run as a scenario, add \`${[...seeds, unusedOutFlag()].join(' ')}\`.`,
  ];
}

/** Returns the count, and then each bug under the worst harm that a run has shown. */
function listFindings(json: HuntJson, terminal: Terminal): string[] {
  const bugs = distinctBugs(json);
  return [countText(json, bugs.length), ...groupByHarm(bugs, terminal)];
}

function distinctBugs({ found }: HuntJson): CounterexampleJson[] {
  return worstFirst(found).filter((bug, i, all) => all.findIndex((each) => bugText(each) === bugText(bug)) === i);
}

function groupByHarm(bugs: readonly CounterexampleJson[], { colors }: Terminal): string[] {
  return HARM_LEVELS.flatMap((level) => {
    const group = bugs.filter((found) => harmLevelOf(found) === level);
    const heading = harmHeading(level, group);
    return group.length === 0 ? [] : [colors.red(`${heading}:`), ...group.map((found) => `  ${bugText(found)}`)];
  });
}

/** A release's bugs have built-in scenarios, so this command needs nothing from the hunt. */
function exampleLines(json: HuntJson): string[] {
  const id = worstFirst(json.found)[0]?.mutations[0];
  const isKnown = presetMutations(json.preset)?.some((each) => each.id === id) === true;
  return isKnown ? ['To see an example of the worst one:', `  zablab explain ${id}`] : [];
}

function worstFirst(found: readonly CounterexampleJson[]): CounterexampleJson[] {
  const doubt = ({ mutations }: CounterexampleJson): number => Number(mutations.some((id) => evidenceMark(id) !== ''));
  return found.toSorted((a, b) => compareHarm(a, b) || doubt(a) - doubt(b));
}

function isReleaseHunt({ preset, strategy }: HuntJson): boolean {
  return preset !== 'fixed' && strategy !== APPLICATION_STRATEGY;
}

/**
 * Counts a release's bugs as `zablab releases` does, which leaves out those that a production server isn't known to
 * have.
 */
function countText(json: HuntJson, count: number): string {
  const { preset, found } = json;
  if (!isReleaseHunt(json)) return `Found ${pluralize(count, 'violation')}.`;

  const known = (presetMutations(preset) ?? [])
    .filter(({ shownOnlyBy }) => shownOnlyBy === undefined)
    .map(({ id }) => id);
  const ids = [...new Set(found.flatMap(({ mutations }) => mutations))];
  const others = ids.filter((id) => !known.includes(id));
  const bySetting = found.filter(({ settingCause }) => settingCause !== undefined).length;
  const unknown = found.filter(({ mutations }) => mutations.length === 0).length - bySetting;
  const added = others.filter((id) => findMutation(id)?.shownOnlyBy === undefined);
  const rare = others.length - added.length;
  const more = [
    ...added.map((id) => escapeControlChars(id) + evidenceMark(id)),
    ...(rare === 0 ? [] : [`${pluralize(rare, 'bug')} that ${rare === 1 ? "isn't" : "aren't"} expected in production`]),
    ...(bySetting === 0 ? [] : [`${pluralize(bySetting, 'violation')} that a setting causes`]),
    ...(unknown === 0 ? [] : [`${pluralize(unknown, 'violation')} that no known bug explains`]),
  ];

  const counted = `Found ${ids.length - others.length} of the ${pluralize(known.length, 'known bug')} in ${escapeControlChars(preset)}`;
  return more.length === 0 ? `${counted}.` : `${counted}. The hunt also found ${joinWithAnd(more)}.`;
}

export function evidenceMark(id: string): string {
  const shownOnlyBy = findMutation(id)?.shownOnlyBy;
  return shownOnlyBy === undefined
    ? modelOnlyMark(id)
    : ` (not expected in production: ${RELEASE_TEXT.onlyBy[shownOnlyBy]})`;
}

function bugText(found: CounterexampleJson): string {
  const title = (id: string): string => (isCustomMutation(id) ? `your change (${id})` : mutationTitle(id));
  const causes = found.mutations.map((id) => title(id) + evidenceMark(id)).join(' + ');
  return escapeControlChars(causes || `${headlineText(found)} with seed ${found.seed}`);
}

/** A hunt has no headlines until it ends, and earlier versions saved none. */
function headlineText({ headline, property }: CounterexampleJson): string {
  return escapeControlChars(headline === '' ? `${invariantLabel(property)} violated` : `${headline} (${property})`);
}

function describeFinding(
  json: HuntJson,
  found: CounterexampleJson,
  request: HuntRequest,
  { colors, columns }: Terminal,
): string[] {
  const { mutations, sentence, account } = found;
  const indented = (text: string): string => wrapText(escapeControlChars(text), columns, '  ');
  const summary = [
    isOwnDeparture(found)
      ? colors.yellow(`${OWN_DEPARTURE} (${found.property})`)
      : colors.red(hangingIndent(headlineText(found), columns)),
    ...(sentence === '' ? [] : [indented(withPeriod(sentence))]),
    ...(mutations.length === 0 ? [] : [indented(`Cause: ${bugText(found)}`)]),
  ];
  if (request.quiet === true) return summary;
  return [
    ...summary,
    ...[...evidenceLines(json, found, request), ...carriedCodeLines(found)].map(indented),
    ...(account === undefined || account.blame === '' ? [] : [indented(account.blame)]),
    ...(account?.steps ?? []).map(
      (step, i) => `  ${i + 1}. ${wrapText(escapeControlChars(step), columns, '     ').trimStart()}`,
    ),
    ...(isDetailed(request) ? searchLines(found).map(indented) : []),
  ];
}

/** Says how much a counterexample proves. */
function evidenceLines(json: HuntJson, found: CounterexampleJson, request: HuntRequest): string[] {
  const { property, mutations, moreSeeds } = found;
  const seeds = `${moreSeeds.length === 1 ? 'seed' : 'seeds'} ${moreSeeds.join(', ')}`;
  return [
    ...harmSearchLines(found),
    ...(isBrokenRule(property) ? majorityNotes(mutations.flatMap(customMutationRules)) : []),
    ...describeRefinementFailures(found),
    ...(mutations.length === 0 ? unexplainedLines(found) : []),
    ...(isFromThisBuild(found)
      ? otherCheckoutLines(found, request)
      : ['Another build found it, so it may not happen in this one.']),
    ...(moreSeeds.length === 0
      ? []
      : [
          `It also happened with ${seeds}, possibly for a different reason (use ${[`--seed ${moreSeeds[0]}`, ...strategyFlags(json)].join(' ')} to run just one).`,
        ]),
  ];
}

function harmSearchLines(found: CounterexampleJson): string[] {
  const isHarmless = showedNoHarm(found);
  if (isBrokenRule(found.property)) {
    return [`${describeBrokenRule(found)}${isHarmless ? ' to a client. Other runs might' : ''}.`];
  }
  return describeHarmSearch(found).map((sentence) => (isHarmless ? `${sentence} Other runs might.` : sentence));
}

function unexplainedLines(found: CounterexampleJson): string[] {
  const { property, brokenRule, settingCause, account, violatedThere } = found;
  if (property === 'I-APP') return [];

  // An account's blame says the same.
  if (settingCause !== undefined) return account === undefined ? [settingCause.text] : [];
  if (property === 'I-SYNC') return [STALE_SYNC_NOTE];
  return [
    ...(brokenRule === null || violatedThere === false
      ? []
      : [`The hunt first found a broken rule (${brokenRule}). This harm may have another cause.`]),
    ['No known bug explains it.', ...suspicionsAbout(found)].join(' '),
  ];
}

function suspicionsAbout({ violatedThere }: CounterexampleJson): string[] {
  if (violatedThere === false) return [];
  if (violatedThere === true || !isCheckout()) return [`It ${FALSE_ALARM_NOTE}`];
  return [
    'If you edited the source, `zablab explain FILE --against ../before` compares it with an unedited checkout.',
    `Otherwise it ${FALSE_ALARM_NOTE}`,
  ];
}

function otherCheckoutLines({ property, violatedThere }: CounterexampleJson, { against }: HuntRequest): string[] {
  if (violatedThere === undefined) return [];
  const checkout = against === undefined || against === ORIGINAL ? 'The original' : `The checkout in ${against}`;
  return [
    violatedThere
      ? `${checkout} also violates ${property} in this run, so the violation doesn't come from your change.`
      : `${checkout} doesn't violate ${property} in this run, so your change makes the difference.`,
  ];
}

function searchLines({ seed, strategy, runsToFind, wallMsToFind, brokenRule }: CounterexampleJson): string[] {
  return [
    `Found with seed ${seed} (faults: ${strategy}) after ${pluralize(runsToFind, 'run')} and ${tenthsText(wallMsToFind * 1000)}.`,
    ...(brokenRule === null ? [] : [`That run violated ${brokenRule}, so the hunt looked for worse harm.`]),
  ];
}

function sizeText({ shrunk, strategy, deviations, deviationsBefore = deviations }: CounterexampleJson): string {
  const isApplication = strategy === APPLICATION_STRATEGY;
  if (deviations === 0) return 'It needs no added fault.';

  const steps = (count: number): string => (isApplication ? pluralize(count, 'fault') : countedStepsText(count, false));
  if (!shrunk) return `It has ${steps(deviations)}, and isn't minimized.`;
  return deviationsBefore > deviations
    ? `Minimized from ${steps(deviationsBefore)} to ${deviations}.`
    : `Minimized to ${steps(deviations)}.`;
}

function nextStepLines(
  json: HuntJson,
  found: CounterexampleJson,
  request: HuntRequest,
  opening: string,
  subject: string,
): string[] {
  if (request.out === undefined) {
    return [
      `${opening} save ${subject} for \`zablab explain\`:`,
      `  ${repeatCommand(json, found, request)} ${unusedOutFlag()}`,
    ];
  }

  const file = shellQuote(join(request.out, counterexampleFileName(json, found, json.found.indexOf(found))));
  // --bug replaces the scenario's bugs, so one from a file needs the others beside it.
  const bugs =
    found.includesCode === true || customMutationFlags(found.mutations) === ''
      ? []
      : bugArguments(found.mutations).map(shellQuote);

  const programs = found.property === 'I-APP' ? programFlags(found, request) : [];
  const watch = ['zablab page', file, ...bugs].join(' ');
  const comparing = [
    'To see where your change makes the difference:',
    `  ${['zablab explain', file, ...bugs, againstFlag(request)].join(' ')}`,
  ];

  const isFromEdit = found.violatedThere === false && isFromThisBuild(found);
  if (programs.length === 0) return [`${opening} watch ${subject}:`, `  ${watch}`, ...(isFromEdit ? comparing : [])];
  return [
    `${opening} test a fix:`,
    `  ${['zablab run', file, ...programs, ...bugs].join(' ')}`,
    `To watch ${subject}:`,
    `  ${watch}`,
  ];
}

/** A scenario names its programs relative to itself. One that's built in or written inline has no file to pass. */
function programFlags({ repro }: CounterexampleJson, { named = '.' }: HuntRequest): string[] {
  const files = new Set(listMainFiles(repro).map(({ main }) => join(dirname(named), main)));
  return [...files].filter((file) => existsSync(file)).map((file) => `--program ${shellQuote(file)}`);
}

const REPEAT_SEEDS = 1000;

/** Returns a hunt for this bug alone. Without the other bugs, its seed may run differently, so it gets more seeds. */
function repeatCommand(json: HuntJson, found: CounterexampleJson, request: HuntRequest): string {
  const { merge, preset: _, ...rest } = request;
  if (merge !== undefined) return `zablab hunt --merge ${merge.map(shellQuote).join(' ')}`;

  const { seed, mutations } = found;
  const isFirst = found === json.found[0];
  const alone = {
    ...rest,
    ...(rest.named === undefined ? {} : { preset: 'fixed' }),
    bug: mutations.length === 0 ? ['none'] : mutations,
  };

  return [
    huntCommandText(isFirst ? request : alone),
    ...sameRunsFlags(json, request),
    isFirst ? `--seed ${seed}` : `--seeds ${seed}..${seed + REPEAT_SEEDS}`,
  ].join(' ');
}
