/** A scenario file as plain values, in which every scalar is text. Shrinking operates on this form. */

import { resolveVerbAlias, isControlVerb, isVerb, VERBS_BY_NAME } from '../../actions/catalog.ts';
import type { ScenarioDocument } from '../../scenario/document.ts';
import { isEarlierCounterexample } from '../../scenario/former/meanings-version.ts';
import { actorKey } from '../../scenario/modifiers.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { readScenarioYaml } from '../../scenario/variables.ts';
import { expandBareVerbs } from '../../scenario/verb-schema.ts';
import { withValueAt } from '../../scenario/yaml-text.ts';
import { findFaultAwaitingSessions } from '../../simulation/conditions/first-sessions.ts';

export type PlainMapping = Readonly<Record<string, unknown>>;

/** Keys that describe or check a run, but don't change it or the verdicts of its invariants. */
const COMMENTARY_KEYS: readonly string[] = [
  'about',
  'mark',
  'traceHash',
  'traceVersion',
  'beats',
  'begin',
  'ask',
  'answer',
  'watch',
  'try',
  'next',
  'problem',
  'outages',
  'explore',
  'expect',
  'studentFile',
] satisfies (keyof ScenarioDocument)[];

export function readAllKeys({ source, file }: Scenario): PlainMapping {
  const plain = normalizeVerbAliases(readScenarioYaml(source, file).plain);
  return isPlainMapping(plain) ? plain : {};
}

/** Returns what a counterexample keeps of a scenario's file. */
export function readRunKeys(scenario: Scenario): PlainMapping {
  const keys = Object.fromEntries(
    Object.entries(readAllKeys(scenario)).filter(([key]) => !COMMENTARY_KEYS.includes(key)),
  );
  const fault = findFaultToTime(scenario);
  const timed = fault === null ? keys : withValueAt(keys, [...fault.path.slice(0, -1), 'at'], '0s');
  return isPlainMapping(timed) ? timed : keys;
}

/** Returns the fault of an earlier counterexample that would wait for sessions in a copy without the file's version. */
export function findFaultToTime({ document, lines, schedule }: Scenario): ScriptLine | null {
  return isEarlierCounterexample(document) && schedule.length === 0 ? findFaultAwaitingSessions(lines) : null;
}

export function isPlainMapping(value: unknown): value is PlainMapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function asText(value: unknown): string | null {
  return typeof value === 'string' ? value : null;
}

export function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Returns the names in a list or in a comma-separated text. */
export function parseNameList(value: unknown): string[] {
  const found = typeof value === 'string' ? value.split(',') : asList(value).filter((each) => typeof each === 'string');
  return found.map((each) => each.trim()).filter((each) => each !== '');
}

export function scriptLinesOf(document: PlainMapping): readonly PlainMapping[] {
  return asList(document['script']).filter(isPlainMapping);
}

export function clicksOf(document: PlainMapping): readonly PlainMapping[] {
  return asList(document['clicks']).filter(isPlainMapping);
}

export function scheduleOf(document: PlainMapping): readonly unknown[] {
  return asList(document['schedule']);
}

/** Returns a copy with `key` set to `value`. Null removes the key. */
export function withKey(values: PlainMapping, key: string, value: unknown): PlainMapping {
  if (value !== null) return { ...values, [key]: value };
  return Object.fromEntries(Object.entries(values).filter(([own]) => own !== key));
}

export function withoutEmptyLists(values: PlainMapping): PlainMapping {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => !Array.isArray(value) || value.length > 0));
}

export function withScriptLines(document: PlainMapping, lines: readonly PlainMapping[]): PlainMapping {
  return withKey(document, 'script', lines);
}

export function withScriptLine(document: PlainMapping, index: number, line: PlainMapping): PlainMapping {
  return withScriptLines(document, scriptLinesOf(document).with(index, line));
}

export function ensembleOf(document: PlainMapping): PlainMapping {
  const { ensemble } = document;
  return isPlainMapping(ensemble) ? ensemble : {};
}

export function withEnsemble(document: PlainMapping, key: string, value: string | null): PlainMapping {
  const ensemble = withKey(ensembleOf(document), key, value);
  return withKey(document, 'ensemble', Object.keys(ensemble).length === 0 ? null : ensemble);
}

/** Returns the verb of a line, or the name of the client that acts. Empty if there is neither. */
export function lineVerb(line: PlainMapping): string {
  return actorKey(Object.keys(line)) ?? '';
}

/** Whether the line acts on a server, on a connection or through a client. */
export function isActionLine(line: PlainMapping): boolean {
  return !isControlVerb(lineVerb(line));
}

/** Whether the line is a client's request. Its key is then the client's name, which is never a verb. */
export function isRequestLine(line: PlainMapping): boolean {
  const verb = lineVerb(line);
  return !isVerb(verb) && verb !== 'repeat';
}

/** A client may be named `recover`, but none of its commands is `all`. */
export function isRecoveryLine(line: PlainMapping): boolean {
  return /^all\b/.test(asText(line['recover']) ?? '');
}

/** Whether the line only ends a fault. */
export function isRepairLine(line: PlainMapping): boolean {
  const verb = lineVerb(line);
  if (verb === 'link') return Object.keys(line[verb] ?? {}).every((key) => key === 'from' || key === 'to');
  const definition = isVerb(verb) ? VERBS_BY_NAME[verb] : {};
  return 'effect' in definition && definition.effect === 'heal';
}

/** Returns the number of action lines, clicks, and scheduled events. This is the size that shrinking minimizes. */
export function countSteps(document: PlainMapping): number {
  // In an application's counterexample, the script is only the setup.
  if (clicksOf(document).some(isRecoveryLine)) return clicksOf(document).filter((click) => !isRepairLine(click)).length;
  return scriptLinesOf(document).filter(isActionLine).length + clicksOf(document).length + scheduleOf(document).length;
}

/** Says what `countSteps` counted. It's less than the number of lines in the script, because waits don't count. */
export function countedStepsText(count: number, hasSchedule: boolean): string {
  if (hasSchedule) return `${count} ${count === 1 ? 'action or scheduled event' : 'actions and scheduled events'}`;
  return `${count} ${count === 1 ? 'fault or request' : 'faults and requests'}`;
}

/**
 * Replaces the verb `crash` with `kill`, and `heal` with `heal: all`, so that code which edits steps has only one form
 * to recognize.
 */
export function normalizeVerbAliases(written: unknown): unknown {
  const document = expandBareVerbs(written);
  if (!isPlainMapping(document)) return document;

  const clients = clientsOf(document).map(clientName);
  const renamed = (step: unknown): unknown =>
    isPlainMapping(step)
      ? Object.fromEntries(Object.entries(step).map(([key, value]) => [resolveVerbAlias(key, clients), value]))
      : step;

  const hasSteps = (key: string): boolean => ['script', 'clicks', 'schedule'].includes(key);
  return Object.fromEntries(
    Object.entries(document).map(([key, value]) => [
      key,
      hasSteps(key) && Array.isArray(value) ? value.map(renamed) : value,
    ]),
  );
}

export function clientsOf(document: PlainMapping): readonly (string | PlainMapping)[] {
  return asList(document['clients']).filter((each) => typeof each === 'string' || isPlainMapping(each));
}

export function clientName(client: string | PlainMapping): string {
  return typeof client === 'string' ? client : (asText(client['name']) ?? '');
}

/** Returns a copy in which every text is replaced by `map(text)`. */
export function mapStrings(value: unknown, map: (text: string) => string): unknown {
  if (typeof value === 'string') return map(value);
  if (Array.isArray(value)) return value.map((each) => mapStrings(each, map));
  if (!isPlainMapping(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, mapStrings(each, map)]));
}
