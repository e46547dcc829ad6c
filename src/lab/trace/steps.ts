/** Chooses the few entries that a trace numbers as the steps leading to its violation. They're likely causes, not proven ones. */
import { lastTimerEntries } from '../replicated-log/diagnosis.ts';
import { canonicalJson, messageKind } from '../replicated-log/protocol.ts';
import { classifyArrival, relevantEntries } from '../replicated-log/relevant-events.ts';
import type { RunEntry, RunOutcome } from '../replicated-log/state.ts';
import { conflictSignature } from '../replicated-log/conflict.ts';

const STEPS_MAX = 16;
const ELECTION_MESSAGES_MAX = 5;

const persists = ({ actions }: RunEntry): boolean => actions.some((action) => action.do === 'persist');
const isElection = ({ actions }: RunEntry): boolean => actions.some((action) => action.do === 'lead' && action.epoch !== null);

/** Indexes of entries, in order. The last one is where the violation shows. */
export function pickViolationSteps(outcome: RunOutcome): number[] {
  const { violation } = outcome;
  const named = [...new Set(violation?.entries)].filter((id) => id >= 0).sort((a, b) => a - b);
  const last = named.at(-1);
  if (last === undefined) return [];
  const idle = violation?.rule === 'liveness' ? lostTimers(outcome) : [];
  const stuck = violation?.stuck === undefined ? [] : stuckSince(outcome, violation.stuck);
  if (stuck.length > 0) return inOrder([...stuck, ...idle]);
  const origins = violation?.rule === 'state machine safety' ? named.map((id) => writeOfConflict(outcome, id)) : [];
  const chosen = idle.length > 0 ? idle : [...named, ...origins, ...pathOfWrite(outcome, named), ...senders(outcome, named)];
  const first = Math.min(...chosen.filter((id) => id >= 0));
  const isOverwrite = origins.length > 0 || violation?.symptom === 'lost';
  const election = isOverwrite ? electionBefore(outcome, first, last) : [];
  return inOrder(
    [last, ...chosen, ...election, ...(idle.length > 0 ? [] : turningPoints(outcome, first, last))].filter((id) => id <= last),
  );
}

/** Keeps the first few of a ranked list. */
function inOrder(ranked: readonly number[]): number[] {
  return [...new Set(ranked)]
    .filter((id) => id >= 0)
    .slice(0, STEPS_MAX)
    .sort((a, b) => a - b);
}

/** Finds the write that put one of two conflicting entries on the disk of the server that applies it in entry `id`; -1 if there's none. */
function writeOfConflict(outcome: RunOutcome, id: number): number {
  const { entries } = outcome;
  const needle = conflictSignature(outcome, id);
  const keys = new Set<string>();
  let found = -1;
  let latest = -1;
  for (const [at, { server, actions }] of entries.slice(0, id + 1).entries()) {
    if (server !== entries[id]?.server) continue;
    for (const [key, value] of actions.flatMap((action) => (action.do === 'persist' ? Object.entries(action.values) : []))) {
      const isStored = value !== null && canonicalJson(value).includes(needle);
      if (isStored && keys.size === 0) found = at;
      if (isStored) keys.add(key);
      else keys.delete(key);
      latest = at;
    }
  }
  return found === -1 ? latest : found;
}

/** Finds the last election between entries `first` and `last`, and the last message of each kind that its winner had recently received. */
function electionBefore({ entries }: RunOutcome, first: number, last: number): number[] {
  const election = entries.findLastIndex((entry, id) => id > first && id <= last && isElection(entry));
  const winner = entries[election]?.server;
  const byKind = new Map<string, number>();
  for (let id = election; id >= 0; id--) {
    const entry = entries[id];
    if (entry === undefined || (id < election && isElection(entry)) || (entry.server === winner && entry.line['event'] === 'start')) break;
    const kind = entry.server === winner && entry.line['event'] === 'message' ? messageKind(entry.line['message'] ?? null) : null;
    if (kind !== null && !byKind.has(kind)) byKind.set(kind, id);
  }
  return [election, ...[...byKind.values()].slice(0, ELECTION_MESSAGES_MAX)];
}

/** A stuck server's last progress, its last restart, and the first and last of the message that it has received most often since then. */
function stuckSince({ entries }: RunOutcome, server: number): number[] {
  const own = entries.flatMap((entry, id) => (entry.server === server ? [{ entry, id }] : []));
  const latest = (isWanted: (entry: RunEntry) => boolean): number => own.findLast(({ entry }) => isWanted(entry))?.id ?? -1;
  const start = latest(({ line }) => line['event'] === 'start');
  const progress = latest(({ line, actions }) => line['event'] !== 'start' && actions.some((action) => action.do === 'apply'));
  const byKind = new Map<string, number[]>();
  for (const { entry, id } of own) {
    if (id <= Math.max(start, progress) || entry.line['event'] !== 'message') continue;
    const kind = messageKind(entry.line['message'] ?? null);
    if (byKind.get(kind)?.push(id) === undefined) byKind.set(kind, [id]);
  }
  const ignored = [...byKind.values()].sort((a, b) => b.length - a.length).slice(0, 2);
  const ends = ignored.flatMap((ids) => [ids[0] ?? -1, ids.at(-1) ?? -1]);
  return [
    progress,
    latest(persists),
    latest(({ line }) => line['event'] === 'crash'),
    start,
    ...(ends.length > 0 ? ends : [own.at(-1)?.id ?? -1]),
  ];
}

/** Finds the entries that sent the messages received in `named`, such as the votes that elected two leaders. */
function senders({ entries, violation }: RunOutcome, named: readonly number[]): number[] {
  if (violation?.rule === 'liveness' || violation?.rule === 'linearizability') return [];
  return named.flatMap((id) => (entries[id]?.line['event'] === 'message' ? [entries[id].cause] : []));
}

/**
 * For each running server with no timer left, finds the entry that ended its last timer, and the disk write before it (often a role
 * change).
 */
function lostTimers({ entries, names }: RunOutcome): number[] {
  if (names.length === 1) return [];
  return lastTimerEntries(entries, names).flatMap((end, server) => {
    if (end === null || entries.findLast((entry) => entry.server === server)?.line['event'] === 'crash') return [];
    return [entries.findLastIndex((entry, id) => id <= end && entry.server === server && persists(entry)), end];
  });
}

/** If an entry in `named` replies to a write, finds where servers accepted that write, and where the last server to reply applied it. */
function pathOfWrite({ entries, calls }: RunOutcome, named: readonly number[]): number[] {
  const write = calls.find(({ op, entry }) => op !== 'get' && named.includes(entry));
  const last = named.at(-1) ?? 0;
  if (write === undefined) return [];
  const idsOf = (isWanted: (entry: RunEntry) => boolean): number[] =>
    entries.slice(0, last + 1).flatMap((entry, id) => (isWanted(entry) ? [id] : []));
  const accepted = idsOf((entry) => entry.line['event'] === 'request' && entry.line['value'] === write.value && persists(entry));
  const byReader = (isWanted: (applied: string | null) => boolean): number[] =>
    idsOf(({ server, actions }) => server === entries[last]?.server && actions.some((each) => each.do === 'apply' && isWanted(each.entry)));
  const applied = byReader((text) => text?.includes(JSON.stringify(write.value)) === true).slice(-2);
  const snapshots = byReader((text) => text === null).filter((id) => id > (accepted[0] ?? 0) && id <= (applied.at(-1) ?? last));
  return [...accepted.slice(0, 1), ...accepted.slice(-1), ...applied, ...snapshots.slice(-1)];
}

/** The latest late or duplicated messages, crashes, restarts, and elections between two entries. */
function turningPoints(outcome: RunOutcome, first: number, last: number): number[] {
  const { entries } = outcome;
  const between = relevantEntries(outcome).filter((id) => id > first && id < last);
  const latest = (isWanted: (entry: RunEntry, id: number) => boolean): number[] =>
    between.filter((id) => entries[id] !== undefined && isWanted(entries[id], id)).slice(-2);
  return [
    ...latest((entry, id) => entry.line['event'] === 'message' && persists(entry) && classifyArrival(outcome, id) !== null),
    ...latest(isElection),
    ...latest(({ line }) => line['event'] === 'crash'),
    ...latest(({ line }) => line['event'] === 'start'),
  ];
}
