/** The entries of `show` that read the run's state, as conditions do: numbers, conditions, and the sessions of clients. */

import { WORKLOAD_MEASURES } from '../measurements/measure.ts';
import { METRIC_NAMES } from '../zookeeper/server/admin/four-letter-mntr.ts';
import { checkCondition } from './check-conditions.ts';
import { parseCondition, type Condition } from './condition.ts';
import { InputError, nearestName, unknownNameMessage } from './input-error.ts';
import { checkRefs, type Scope } from './name-scope.ts';
import type { Scenario } from './parse-scenario.ts';
import { isMomentary } from './run-condition.ts';
import { parseThreshold } from './workloads/measurement-names.ts';

const SESSION_MEASURES = ['expired', 'disconnections', 'disconnected'] as const;
const EPOCHS = ['currentEpoch', 'acceptedEpoch'] as const;

export type NumberSource =
  | { readonly from: 'metric' | 'report' | 'znode'; readonly subject: string; readonly key: string }
  | { readonly from: 'epoch'; readonly subject: string; readonly key: (typeof EPOCHS)[number] };

export type Reading = { readonly name: string } & (
  | { readonly is: 'number'; readonly which: 'last' | 'highest' | 'lowest'; readonly source: NumberSource }
  | { readonly is: 'state' | 'event'; readonly condition: Condition }
  | { readonly is: (typeof SESSION_MEASURES)[number]; readonly clients: string }
);

export interface ParsedReadings {
  readonly readings: readonly Reading[];
  /** Says what's wrong with each entry that's neither a reading nor a measurement. */
  readonly problems: ReadonlyMap<string, string>;
}

export function parseReadings(scenario: Scenario, scope: Scope): ParsedReadings {
  const names = [...new Set(scenario.shown)].filter((name) => !scope.measurements.has(name));
  const parsed = names.map((name) => [name, tryParseReading(name, scenario, scope)] as const);
  return {
    readings: parsed.flatMap(([, result]) => (typeof result === 'string' ? [] : [result])),
    problems: new Map(
      parsed.flatMap(([name, result]) => (typeof result === 'string' ? [[name, result] as const] : [])),
    ),
  };
}

/**
 * A condition is measured three times: whether it holds at the end, and under these names, for how long it did and
 * didn't.
 */
export function durationNames(condition: string): readonly [whileTrue: string, whileFalse: string] {
  return [`${condition} (time true)`, `${condition} (time false)`];
}

function tryParseReading(name: string, scenario: Scenario, scope: Scope): Reading | string {
  try {
    return parseReading(name, scenario, scope);
  } catch (error) {
    if (error instanceof InputError) return error.what.replace(/\.$/, '');
    throw error;
  }
}

function parseReading(name: string, scenario: Scenario, scope: Scope): Reading | string {
  const limited = parseThreshold(name)?.name;
  if (limited !== undefined && scope.measurements.has(limited)) {
    return `"${name}" is a limit. Put it under "expect", and show "${limited}"`;
  }

  const condition = parseCondition(name);
  if (condition?.is === 'new-owner') {
    return `"${name}" only works in a script line. To time it, write "{ until: ${name}, measure: takeover }"`;
  }

  if (condition !== null) {
    checkCondition(name, scope);
    return { name, is: isMomentary(condition) ? 'event' : 'state', condition };
  }

  const [, extreme, rest = name] = /^(highest|lowest) (.+ .+)$/.exec(name) ?? [];
  const [, clients = '', word] = /^(\S+) (?:has )?(\w+)$/.exec(name) ?? [];
  const measure = SESSION_MEASURES.find((each) => each === word);
  if (measure !== undefined && [...scope.clients, ...scope.groups].includes(clients)) {
    return { name, is: measure, clients };
  }

  const source = parseSource(rest, scenario, scope);
  if (typeof source === 'string') return source;
  return { name, is: 'number', which: extreme === 'highest' || extreme === 'lowest' ? extreme : 'last', source };
}

function parseSource(text: string, { document }: Scenario, scope: Scope): NumberSource | string {
  const isServer = (name: string): boolean =>
    ['leader', 'follower', 'observer', ...scope.servers, ...scope.bound].includes(name);
  const [, path, server = ''] = /^(\/\S*) on (\S+)$/.exec(text) ?? [];
  if (path !== undefined) {
    checkRefs(server, scope, false);
    return isServer(server)
      ? { from: 'znode', subject: server, key: path }
      : `a number comes from one server, as in "${path} on leader"`;
  }

  const [, subject = '', key = ''] = /^(\S+) (?:has |reports? )?(\S+)$/.exec(text) ?? [];
  const metric = key.replace(/^zk_/, '');
  if (isServer(subject)) {
    const epoch = EPOCHS.find((each) => each === key);
    if (epoch !== undefined) return { from: 'epoch', subject, key: epoch };
    return METRIC_NAMES.includes(metric)
      ? { from: 'metric', subject, key: metric }
      : describeUnknownMetric(subject, metric);
  }

  const members = (document.clients ?? []).filter(({ name, group }) => name === subject || group === subject);
  if (members.some(({ run }) => run !== undefined)) return { from: 'report', subject, key };

  if (METRIC_NAMES.includes(metric)) {
    return `unknown measurement "${text}". An mntr value needs one of the servers and a metric, as in "leader ${metric}"`;
  }

  const own = members.length === 0 ? [] : SESSION_MEASURES.map((each) => `${subject} ${each}`);
  const message = unknownNameMessage('measurement', text, [...new Set([...scope.measurements.keys(), ...own])]);
  if (Object.hasOwn(WORKLOAD_MEASURES, key) && !scope.measurements.has(`${subject} outage`)) {
    return `${message}. Only a workload has "${key}", and none is named ${subject}`;
  }

  return `${message}. A condition such as "leader elected" works too`;
}

function describeUnknownMetric(subject: string, metric: string): string {
  const words = metric.split('_').filter((word) => word.length > 2);
  const [sameWords] = METRIC_NAMES.filter(
    (name) => words.length > 0 && words.every((word) => name.includes(word)),
  ).toSorted((a, b) => a.length - b.length);
  const near = sameWords ?? nearestName(metric, METRIC_NAMES);
  const advice =
    near === null
      ? "It models about half of a real server's, which docs/reference/settings.md lists"
      : `Did you mean "${subject} ${near}"?`;

  return `"${metric}" isn't an mntr value that Zablab models. ${advice}`;
}
