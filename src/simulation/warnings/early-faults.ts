/**
 * Warns about a fault that lands before a client's first session, because `until: all serving` doesn't wait for
 * clients.
 */

import { affectedNodes, refsInLine } from '../../actions/line.ts';
import type { ActionNote } from '../../actions/note.ts';
import { isUp, parseServerRefs, resolveNodes } from '../../actions/server-ref.ts';
import { joinFirstFew } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { expectedCondition } from '../../scenario/expected-condition.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { lineBefore, type RunWarning } from './warning.ts';

export interface EnteredLine {
  readonly line: ScriptLine;
  readonly at: number;
  readonly acted: readonly ActionNote[];
}

/** A client that has never had a session. */
export interface Newcomer {
  readonly name: string;
  readonly group: string;
  /** The first outage that began while it was running. A wait for its session is only sure to end before that one. */
  readonly firstOutage: ScriptLine | null;
}

/** Other faults, such as `link` or `lose-reply`, are often set up before the clients connect. */
const PROCESS_OUTAGES: readonly string[] = ['stop', 'kill', 'power-loss', 'pause', 'restart'];
const NETWORK_OUTAGES: readonly string[] = ['cut-off', 'isolate', 'partition', 'cut'];

export function listNewcomers({ document }: Scenario): Newcomer[] {
  return (document.clients ?? []).map(({ name, group = name }) => ({ name, group, firstOutage: null }));
}

/** Call this when a line has ended. Returns the newcomers that haven't been warned about. */
export function checkEarlyFault(
  scenario: Scenario,
  ensemble: Ensemble,
  newcomers: readonly Newcomer[],
  { line, at, acted }: EnteredLine,
): { readonly newcomers: readonly Newcomer[]; readonly warning: RunWarning | null } {
  const isNetwork = NETWORK_OUTAGES.includes(line.verb);
  const actions = acted.flatMap(({ action, applied }) => (applied ? action : []));
  if (newcomers.length === 0 || actions.length === 0 || !(isNetwork || PROCESS_OUTAGES.includes(line.verb))) {
    return { newcomers, warning: null };
  }

  const nodes = new Map(ensemble.clients.map(({ name, node }) => [name, node]));
  const hit = new Set(isNetwork ? [] : affectedNodes(ensemble, actions));
  const running = newcomers.flatMap((client) => {
    const node = nodes.get(client.name);
    return node !== undefined && (hit.has(node) || isUp(ensemble, node)) ? { client, node } : [];
  });

  // A script that opens with the fault keeps the client out on purpose.
  const named =
    at === 0 ? [] : refsInLine(line).flatMap(({ text }) => parseServerRefs(text)?.map(({ name }) => name) ?? []);
  const asked = listExpirySubjects(scenario);
  const early = running.flatMap(({ client, node }) => {
    const isIn = (names: readonly string[]): boolean => names.includes(client.name) || names.includes(client.group);
    return isIn(asked) || (isIn(named) && (isNetwork ? isInMinority(ensemble, node) : hit.has(node))) ? client : [];
  });

  const groups = [...new Set(early.map(({ group }) => group))];
  const delayed = new Set(running.map(({ client }) => client));
  const rest = newcomers
    .filter(({ group }) => !groups.includes(group))
    .map((each) => (delayed.has(each) ? { ...each, firstOutage: each.firstOutage ?? line } : each));
  if (early.length === 0) return { newcomers: rest, warning: null };

  const subjects = listSubjects(scenario, ensemble, [...named, ...asked], hit, early);
  const first = scenario.lines.find((each) => early.some(({ firstOutage }) => firstOutage === each));
  const wait = waitForClients(subjects);
  const text = `"${line.text}" began before ${joinFirstFew(subjects)} had ${subjects.length > 1 ? 'all connected' : 'a session'}. Add "${wait}" before ${first === undefined ? 'it' : `"${first.text}"`}`;
  return {
    newcomers: rest,
    warning: { kind: 'too-early', text, place: line.place, advisedLines: [lineBefore(first ?? line, wait)] },
  };
}

export function waitForClients(names: readonly string[]): string {
  return `until: ${names.join(', ')} ${names.length > 1 ? 'are' : 'is'} connected`;
}

/** Which members of a group are late depends on the seed, so this names the group, unless some of its members are down. */
function listSubjects(
  { document }: Scenario,
  ensemble: Ensemble,
  wanted: readonly string[],
  hit: ReadonlySet<number>,
  early: readonly Newcomer[],
): string[] {
  const isRunning = (name: string): boolean =>
    resolveNodes(ensemble, name, []).every((node) => hit.has(node) || isUp(ensemble, node));
  const names = (document.clients ?? []).flatMap(({ name, group = name }) => {
    if (!early.some((each) => each.group === group)) return [];
    if (!wanted.includes(group) && !wanted.includes(name)) return [];
    return wanted.includes(group) && isRunning(group) ? group : isRunning(name) ? name : [];
  });
  return [...new Set(names)];
}

/** The clients and groups whose `expired` the scenario shows or checks. */
function listExpirySubjects({ shown, lines, document }: Scenario): string[] {
  const texts = [
    ...shown,
    ...(document.eventually ?? []),
    ...(document.expect ?? []).flatMap((each) => expectedCondition(each) ?? []),
    ...lines.flatMap((line) => (line.verb === 'check' ? line.value : [])),
  ];
  const subjects = texts.flatMap((text) => /^(\S+) (?:has )?expired\b/.exec(text)?.[1] ?? []);
  const senders = lines.flatMap((line) =>
    line.verb === 'workload' && subjects.some((name) => name === line.value.as) ? line.value.clients : [],
  );
  return [...subjects, ...senders];
}

export function isInMinority(ensemble: Ensemble, node: number): boolean {
  const voters = resolveNodes(ensemble, 'voters', []);
  return (
    2 * voters.filter((other) => other === node || canRoundTrip(ensemble.world, node, other)).length <= voters.length
  );
}
