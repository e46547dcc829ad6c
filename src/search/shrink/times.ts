/**
 * Passes that simplify times in a script. They remove a time, replace it by a condition, or make it rounder and
 * shorter.
 */

import { formatDuration, parseDuration } from '../../base/duration.ts';
import {
  clientName,
  clientsOf,
  isActionLine,
  isPlainMapping,
  scriptLinesOf,
  parseNameList,
  asText,
  lineVerb,
  withKey,
  withScriptLine,
  withScriptLines,
  type PlainMapping,
} from './document.ts';
import { acceptFirstCandidate, type ShrinkState } from './state.ts';

/** Removes the time of each line, from first to last. A line without a time follows the previous one immediately. */
export function* removeLineTimes(shrinking: ShrinkState): Generator<void> {
  if (yield* acceptFirstCandidate(shrinking, withoutAnyTime(shrinking.best))) return;
  for (let i = 0; i < scriptLinesOf(shrinking.best).length; i++) {
    const { best } = shrinking;
    const lines = scriptLinesOf(best);
    const line = lines[i];
    if (line === undefined || !('at' in line)) continue;

    const free = withKey(line, 'at', null);
    const candidates = [
      withScriptLines(best, lines.with(i, free)),
      ...conditionsBefore(best, i).map((until) =>
        withScriptLines(best, [...lines.slice(0, i), { until }, free, ...lines.slice(i + 1)]),
      ),
    ];

    yield* acceptFirstCandidate(shrinking, candidates);
  }
}

/** Removes all times at once. The second candidate waits until all servers are serving before the first line. */
function* withoutAnyTime(document: PlainMapping): Generator<PlainMapping> {
  const lines = scriptLinesOf(document);
  if (!lines.some((line) => 'at' in line)) return;

  const free = lines.map((line) => withKey(line, 'at', null));
  yield withScriptLines(document, free);
  yield withScriptLines(document, [{ until: 'all serving' }, ...free]);
}

/** Returns conditions that could replace the time of a line, the simplest first. */
function conditionsBefore(document: PlainMapping, index: number): string[] {
  const lines = scriptLinesOf(document).slice(0, index);
  const line = scriptLinesOf(document)[index];
  const clients = clientsOf(document).map(clientName);
  const general = lines.some(isActionLine) ? ['leader elected', 'all serving'] : ['all serving'];
  const touched = lines
    .flatMap((each) => (['start', 'resume'].includes(lineVerb(each)) ? parseNameList(each[lineVerb(each)]) : []))
    .toReversed();
  const own = line !== undefined && clients.includes(lineVerb(line)) ? [`${lineVerb(line)} is connected`] : [];
  const states = [...new Set(touched)]
    .slice(0, 2)
    .flatMap((name) => (clients.includes(name) ? [] : STATES.map((state) => `${name} ${state}`)));
  return [...own, ...general, ...states];
}

const STATES = ['serving', 'is LEADING', 'is FOLLOWING', 'is SYNCHRONIZATION', 'is DISCOVERY'];

/** Replaces absolute times by waits relative to the previous line, so that earlier lines can become shorter. */
export function* makeTimesRelative(shrinking: ShrinkState): Generator<void> {
  for (let i = 0; i < scriptLinesOf(shrinking.best).length; i++) {
    const { best, checked } = shrinking;
    const lines = scriptLinesOf(best);
    const line = lines[i];
    const at = parseDuration(asText(line?.['at']) ?? '');
    if (line === undefined || at === null) continue;

    const gap = at - (i === 0 ? 0 : (checked.entered[i - 1] ?? at));
    if (gap <= 0) continue;

    const free = withKey(line, 'at', null);
    const waits = [...rounderDurations(gap), gap].map((us) => ({ wait: formatDuration(us) }));
    yield* acceptFirstCandidate(
      shrinking,
      waits.map((wait) => withScriptLines(best, [...lines.slice(0, i), wait, free, ...lines.slice(i + 1)])),
    );
  }
}

const UNITS_US = [1_000_000, 100_000, 10_000, 1_000, 100] as const;

/** Returns rounder durations, the roundest first. None exceeds `us` by more than half. */
function rounderDurations(us: number): number[] {
  const found = UNITS_US.flatMap((unit) => [Math.floor(us / unit) * unit, Math.ceil(us / unit) * unit]);
  return [...new Set(found)].filter(
    (each) => each > 0 && each !== us && each <= us + us / 2 && hasShorterText(each, us),
  );
}

function hasShorterText(each: number, us: number): boolean {
  return formatDuration(each).length < formatDuration(us).length;
}

/** Rounds every duration in the script. */
export function* roundDurations(shrinking: ShrinkState): Generator<void> {
  for (let i = 0; i < scriptLinesOf(shrinking.best).length; i++) {
    const line = scriptLinesOf(shrinking.best)[i];
    if (line === undefined) continue;
    for (const path of durationPaths(line)) {
      const us = parseDuration(asText(valueAt(line, path)) ?? '');
      if (us === null) continue;
      yield* acceptFirstCandidate(
        shrinking,
        rounderDurations(us).map((round) =>
          withScriptLine(shrinking.best, i, withValue(line, path, formatDuration(round))),
        ),
      );
    }
  }
}

/** Returns the paths of all durations in a line: `at`, `within`, `wait`, `for`, and the options `for` and `by`. */
function durationPaths(line: PlainMapping): (readonly string[])[] {
  const verb = lineVerb(line);
  const value = line[verb];
  const inner = isPlainMapping(value) ? ['for', 'by'].filter((key) => key in value).map((key) => [verb, key]) : [];
  return [...['at', 'within', 'wait', 'for'].filter((key) => key in line).map((key) => [key]), ...inner];
}

function valueAt(value: unknown, path: readonly string[]): unknown {
  return path.reduce((found, key) => (isPlainMapping(found) ? found[key] : undefined), value);
}

function withValue(values: PlainMapping, [key = '', ...rest]: readonly string[], to: string): PlainMapping {
  const inner = values[key];
  return { ...values, [key]: rest.length === 0 || !isPlainMapping(inner) ? to : withValue(inner, rest, to) };
}
