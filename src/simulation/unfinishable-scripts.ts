/**
 * Refuses a script that can't do what it says when it runs alone. Tests, hunts, and served ensembles continue a script
 * or add to it, so only the commands that run a file to its end call this.
 */

import { refsInLine } from '../actions/line.ts';
import { parseServerRefs } from '../actions/server-ref.ts';
import { formatDuration } from '../base/duration.ts';
import { parseCondition } from '../scenario/condition.ts';
import { hasLiteralWaits } from '../scenario/former/waits.ts';
import { InputError } from '../scenario/input-error.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { isStaged } from './lapses.ts';
import type { Run } from './run-scenario.ts';

const ENDING_VERBS: readonly ScriptLine['verb'][] = ['kill', 'stop', 'power-loss'];
const STARTING_VERBS: readonly ScriptLine['verb'][] = ['start', 'calm', 'recover'];
/** These can start a server at a later time, or change which servers `all` means. */
const UNPREDICTABLE_VERBS: readonly ScriptLine['verb'][] = ['chaos', 'restart', 'upgrade', 'add', 'remove'];
/** A line that names one of these fails if it finds no server. */
const SERVER_ROLES: readonly string[] = ['leader', 'follower', 'voters', 'all'];

/** The advice gives chaos time for this many faults. */
const ADVISED_FAULTS = 10;

/** Throws InputError. */
export function refuseUnfinishableScript(run: Run): void {
  const { scenario, entries, recorded } = run;
  const isContinued = scenario.document.beats !== undefined || entries.length > 0 || recorded !== null;
  if (isContinued || isStaged(scenario) || hasLiteralWaits(scenario)) return;

  refuseWaitForDownServer(run);
  refuseFinalChaos(run);
}

function refuseFinalChaos({ scenario: { lines }, untilUs }: Run): void {
  const last = lines.findLast(({ verb, at }) => at !== undefined || !['say', 'check', 'pick'].includes(verb));
  if (last?.verb !== 'chaos' || untilUs !== null) return;

  const wait = `wait: ${formatDuration(ADVISED_FAULTS * last.value.every)}`;
  throw new InputError(
    last.place,
    `the run would end right after "chaos" begins. Give it an end: add "${wait}" and "calm: all" after it, or "until" beside "script"`,
  );
}

function refuseWaitForDownServer({ scenario: { lines }, ensemble }: Run): void {
  const servers = ensemble.servers.map(({ name }) => name);
  const serverNames = new Set([...servers, ...SERVER_ROLES]);
  /** The line that took each server down, by the name that it used. */
  const down = new Map<string, ScriptLine>();

  for (const line of lines) {
    const isEnding = ENDING_VERBS.includes(line.verb);
    const isReconfig = line.text.includes('reconfig');
    if (UNPREDICTABLE_VERBS.includes(line.verb) || isReconfig || (isEnding && line.for !== undefined)) return;

    const names = listNames(line);
    const ownServers = names.filter((name) => serverNames.has(name));
    if (line.verb === 'pick' && line.as !== undefined) {
      if (ownServers.length > 0) serverNames.add(line.as);
      else serverNames.delete(line.as);
    }

    if (isEnding) for (const name of ownServers) down.set(name, line);

    if (STARTING_VERBS.includes(line.verb)) {
      const isExact = line.verb === 'start' && names.length > 0 && names.every((name) => servers.includes(name));
      for (const name of down.keys()) {
        if (!isExact || names.includes(name) || !servers.includes(name)) down.delete(name);
      }
    }

    const awaited = listAwaitedServers(line);
    const [, cause] =
      down.entries().find(([name]) => awaited.includes('all') || (servers.includes(name) && awaited.includes(name))) ??
      [];
    if (cause !== undefined) {
      throw new InputError(
        line.place,
        `"${line.text}" would wait in vain, because nothing starts a server after "${cause.text}". Add "start: down" before it, or write "until: leader elected"`,
      );
    }
  }
}

/** Returns none if the line makes an exception, since that could leave any server out. */
function listNames(line: ScriptLine): string[] {
  const refs = refsInLine(line).flatMap(({ text }) => parseServerRefs(text) ?? []);
  return refs.some(({ except }) => except.length > 0) ? [] : refs.map(({ name }) => name);
}

/** Returns the names whose servers must all be serving. A measured wait may be meant to last forever. */
function listAwaitedServers(line: ScriptLine): string[] {
  const condition = line.verb === 'until' && line.measure === undefined ? parseCondition(line.value) : null;
  if (condition?.is !== 'serving' || condition.not) return [];

  return condition.servers.flatMap(({ name, except }) => (except.length === 0 ? name : []));
}
