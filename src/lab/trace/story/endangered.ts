/** Finds an entry that was in danger in a run that hangs, throws, or replies wrongly before any two servers disagree. */

import { entryCommand, writesIn } from '../payloads.ts';
import { isSameEntry, trackEntry } from './copies.ts';
import { entrySteps } from './entry-steps.ts';
import type { Step } from './findings.ts';
import { isElection, pastOf, serversAt, type History, type Moment } from './history.ts';
import { entryText } from './phrases.ts';

interface AppliedEntry {
  readonly index: number;
  readonly value: unknown;
  readonly command: string | null;
  readonly moment: Moment;
}

/** An entry that a quick look at the disks shows to be in danger at the event `at`. */
interface Suspect extends AppliedEntry {
  readonly at: Moment;
}

/** Confirming a suspect takes a pass over the run, so only this many of each kind are tried. */
const SUSPECTS_MAX = 2;

export function endangeredEntrySteps(history: History, end: Moment): Step[] {
  const moments = history.moments.slice(0, end.number);
  const applied = [...history.firstApplied]
    .map(([index, first]) => ({ index, ...first, command: entryCommand(first.value) }))
    .filter(({ moment }) => moment.number <= end.number);
  const suspects = [
    moments.flatMap((moment) => deletedBy(moment, applied)),
    moments.filter(isElection).flatMap((win) => lackedBy(history, win, applied, end)),
    applied.filter((entry) => isOnMinority(history, entry)).map((entry) => ({ ...entry, at: entry.moment })),
  ].flatMap((kind) => kind.slice(0, SUSPECTS_MAX));

  for (const { index, value, moment, at } of suspects.sort((a, b) => a.at.number - b.at.number)) {
    const steps = entrySteps(history, trackEntry(history, entryText(value), index, value), moment, at, 'apply');
    if (steps.some((step) => step.moment === at && step.isDanger === true)) return steps;
  }

  return [];
}

function deletedBy(at: Moment, applied: readonly AppliedEntry[]): Suspect[] {
  const { deleted, keys } = at.change;
  const replaced = at.disk.log === null && keys.length > 0 ? writesIn(keys.map(({ before }) => before)) : [];
  if (deleted.length + replaced.length === 0) return [];

  const kept = new Set(writesIn(keys.map(({ after }) => after)));
  const gone = new Set<string | null>(replaced.filter((write) => !kept.has(write)));
  const isDeleted = ({ index, value }: AppliedEntry): boolean =>
    deleted.some((each) => each.index === index && isSameEntry(each.value, value));
  const lost = applied.find(
    (entry) => entry.moment.number < at.number && (gone.has(entry.command) || isDeleted(entry)),
  );
  return lost === undefined ? [] : [{ ...lost, at }];
}

/** A leader that goes on to apply an entry has recovered it, as in Paxos. */
function lackedBy(history: History, win: Moment, applied: readonly AppliedEntry[], end: Moment): Suspect[] {
  const reach = pastOf(history, win.node, end).reduce((most, moment) => Math.max(most, moment.applied), 0);
  const lacked = applied.find(
    (entry) => entry.index > reach && entry.moment.number < win.number && !mayStore(win, entry),
  );
  return lacked === undefined ? [] : [{ ...lacked, at: win }];
}

function isOnMinority(history: History, entry: AppliedEntry): boolean {
  if (entry.command === null || entry.command === 'get') return false;
  return (
    2 * serversAt(history, entry.moment).filter((server) => mayStore(server, entry)).length <=
    history.trace.servers.length
  );
}

function mayStore({ disk: { log, keys } }: Moment, { index, value, command }: AppliedEntry): boolean {
  if (log !== null) return log.has(index) && isSameEntry(log.get(index)?.value, value);
  return command === null || command === 'get' || writesIn([...keys.values()]).includes(command);
}
