/** Passes that remove or simplify script lines and schedule entries. */

import { isControlVerb, VERBS_BY_NAME, VERB_NAMES } from '../../actions/catalog.ts';
import { deltaDebug, removeItemPairs } from './delta-debugging.ts';
import {
  countSteps,
  isActionLine,
  isPlainMapping,
  scriptLinesOf,
  parseNameList,
  scheduleOf,
  lineVerb,
  withKey,
  withScriptLine,
  withScriptLines,
  type PlainMapping,
} from './document.ts';
import { tryAcceptCandidate, acceptFirstCandidate, PREFERRED_SEEDS, type ShrinkState } from './state.ts';

/** Removes lines that were not reached before the violation. */
export function* removeLinesAfterViolation(shrinking: ShrinkState): Generator<void> {
  const { best, checked } = shrinking;
  if (scheduleOf(best).length > 0) return;
  const reached = scriptLinesOf(best).slice(0, checked.entered.length);
  if (reached.length < scriptLinesOf(best).length) yield* tryAcceptCandidate(shrinking, withScriptLines(best, reached));
}

export function* removeScriptLines(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  yield* deltaDebug(scriptLinesOf(best), (part) => tryAcceptCandidate(shrinking, withScriptLines(best, part)));
}

export function* removeScheduleEntries(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  const entries = scheduleOf(best);
  if (entries.length === 0) return;
  yield* deltaDebug(entries, (part) =>
    tryAcceptCandidate(shrinking, withKey(best, 'schedule', part.length === 0 ? null : part)),
  );
}

/** Moves the lines of a schedule into the script if the schedule contains no events. */
export function* inlineSchedule(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  const lines = scheduleOf(best).filter(isPlainMapping);
  if (lines.length === 0 || lines.length < scheduleOf(best).length) return;
  yield* tryAcceptCandidate(
    shrinking,
    withScriptLines(withKey(best, 'schedule', null), [...scriptLinesOf(best), ...lines]),
  );
}

/**
 * Maximum length of a script whose lines are also removed in pairs, because a crash and its restart may depend on each
 * other. Longer scripts have too many pairs.
 */
const PAIR_REMOVAL_LINES_MAX = 24;

export function* removeLinePairs(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  const lines = scriptLinesOf(best);
  if (lines.length > PAIR_REMOVAL_LINES_MAX || countSteps(best) < 2) return;
  yield* removeItemPairs(lines, (part) => tryAcceptCandidate(shrinking, withScriptLines(best, part)));
}

/** Removes single lines while trying other seeds. Different delays may make a line unnecessary. */
export function* removeLinesWithOtherSeeds(shrinking: ShrinkState): Generator<void> {
  for (let i = scriptLinesOf(shrinking.best).length - 1; i >= 0; i--) {
    const { best } = shrinking;
    const lines = scriptLinesOf(best);
    const line = lines[i];
    if (line === undefined || lines.length > PAIR_REMOVAL_LINES_MAX || !isActionLine(line)) continue;

    const fewer = withScriptLines(best, lines.toSpliced(i, 1));
    yield* acceptFirstCandidate(
      shrinking,
      PREFERRED_SEEDS.map((seed) => withKey(fewer, 'seed', seed)),
    );
  }
}

/**
 * Tries to keep only the first lines and the final `calm`. Applies if the violation appears only after the faults have
 * ended. Short scripts are also tried with other seeds.
 */
export function* endFaultsEarlier(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  const lines = scriptLinesOf(best);
  const last = lines.at(-1);
  if (last === undefined || lineVerb(last) !== 'calm') return;

  const beginnings = lines.flatMap((line, i) =>
    isActionLine(line) && i < lines.length - 2 ? [lines.slice(0, i + 1)] : [],
  );
  const sooner = beginnings.map((beginning) => withScriptLines(best, [...beginning, withKey(last, 'at', null)]));
  const seeds = countSteps(best) > PAIR_REMOVAL_LINES_MAX ? [] : PREFERRED_SEEDS;
  yield* acceptFirstCandidate(
    shrinking,
    sooner.flatMap((each) => [each, ...seeds.map((seed) => withKey(each, 'seed', seed))]),
  );
}

/** Verbs that accept several servers in one line. */
const MULTI_SERVER_VERBS: readonly string[] = VERB_NAMES.filter(
  (verb) => VERBS_BY_NAME[verb].valueShape.is === 'refs' && !isControlVerb(verb),
);

/** Joins consecutive lines with the same verb and time, such as `kill: s1` and `kill: s2`. */
export function* mergeAdjacentLines(shrinking: ShrinkState): Generator<void> {
  for (let i = 0; i + 1 < scriptLinesOf(shrinking.best).length;) {
    const joined = joinAt(shrinking.best, i);
    if (joined === null || !(yield* tryAcceptCandidate(shrinking, joined))) i += 1;
  }
}

function joinAt(document: PlainMapping, i: number): PlainMapping | null {
  const lines = scriptLinesOf(document);
  const line = lines[i];
  const next = lines[i + 1];
  if (line === undefined || next === undefined) return null;

  const verb = lineVerb(line);
  if (
    !MULTI_SERVER_VERBS.includes(verb) ||
    lineVerb(next) !== verb ||
    'as' in line ||
    'as' in next ||
    line['for'] !== next['for']
  ) {
    return null;
  }

  const names = [...parseNameList(line[verb]), ...parseNameList(next[verb])];
  const joined = { ...line, [verb]: [...new Set(names)].join(', ') };
  return withScriptLines(document, [...lines.slice(0, i), joined, ...lines.slice(i + 2)]);
}

/** Simplifies single lines: fewer servers, smaller partitions, fewer options, and a crash instead of a power loss. */
export function* simplifyLines(shrinking: ShrinkState): Generator<void> {
  for (let i = 0; i < scriptLinesOf(shrinking.best).length; i++) {
    for (let again = true; again;) {
      const { best } = shrinking;
      const line = scriptLinesOf(best)[i];
      again = false;
      if (line === undefined || !isActionLine(line)) break;

      for (const smaller of simplerVariants(line)) {
        again = yield* tryAcceptCandidate(shrinking, withScriptLine(best, i, smaller));
        if (again) break;
      }
    }
  }
}

function* simplerVariants(line: PlainMapping): Generator<PlainMapping> {
  const verb = lineVerb(line);
  const value = line[verb];
  if (MULTI_SERVER_VERBS.includes(verb)) {
    const names = parseNameList(value);
    if (names.length > 1) {
      for (const name of names) yield { ...line, [verb]: names.filter((each) => each !== name).join(', ') };
    }
  }

  if (verb === 'power-loss') {
    const server = isPlainMapping(value) ? value['server'] : value;
    yield replaceVerb(line, 'kill', server);
    if (isPlainMapping(value)) yield { ...line, [verb]: server };
  }

  if (verb === 'partition' && Array.isArray(value)) yield* smallerPartitions(line, value);
  if (isPlainMapping(value)) {
    for (const key of Object.keys(value)) {
      if (!REQUIRED_OPTIONS.includes(key)) yield { ...line, [verb]: withKey(value, key, null) };
    }
  }

  if (verb === 'break' && isPlainMapping(value) && Object.keys(value).length === 1) {
    yield { ...line, [verb]: parseNameList(value['between']).join(' - ') };
  }

  for (const key of ['expect', 'within', 'for', 'size']) {
    if (key in line && key !== verb) yield withKey(line, key, null);
  }
}

/** Options that a line cannot omit. */
const REQUIRED_OPTIONS = ['server', 'thread', 'from', 'to', 'client', 'between', 'file', 'type', 'by'];

function replaceVerb(line: PlainMapping, verb: string, value: unknown): PlainMapping {
  return Object.fromEntries(
    Object.entries(line).map(([key, own]) => (key === lineVerb(line) ? [verb, value] : [key, own])),
  );
}

/**
 * Removes groups or single names from a partition. Nodes that are not named form their own group, so one group may be
 * omitted.
 */
function* smallerPartitions(line: PlainMapping, groups: readonly unknown[]): Generator<PlainMapping> {
  for (let i = 0; i < groups.length && groups.length > 1; i++) {
    yield { ...line, partition: groups.filter((_, at) => at !== i) };
  }
  for (let i = 0; i < groups.length; i++) {
    const names = parseNameList(groups[i]);
    for (const name of names.length > 1 ? names : []) {
      yield {
        ...line,
        partition: groups.with(
          i,
          names.filter((each) => each !== name),
        ),
      };
    }
  }
}
