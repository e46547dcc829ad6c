/**
 * Decides why no write can commit although a quorum can talk: who waits for what, and whether the attempts keep
 * failing. The caption, result cards, the terminal's story, and Why? all take it from here.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, listServersInContact } from '../../ensemble/health.ts';
import { nextTime } from '../../kernel/run.ts';
import type { CauseEvidence } from '../causes/evidence.ts';
import { findStandstill, makeElectionHistory, recordElectionNote, type Standstill } from '../facts/standstill.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { findFirstWait, isForVote, serverCountdowns, type CountdownKind, type Wait } from './countdowns.ts';
import type { Departure } from './loops.ts';
import { findStuckServer, type StuckServer } from './stuck-server.ts';

/** A server that has taken a role more than once without a leader coming of it, and how its last attempt ended. */
export type FailingServer = Pick<Departure, 'name' | 'note'>;

/** At least one of its facts is set. A wait says what its timer will do, and not that the outage ends then. */
export interface Holdup {
  /** Set if the outage can't end by itself, which says more than the other facts. */
  readonly standstill: Standstill | null;
  readonly wait: Wait | null;
  readonly failing: FailingServer | null;
  /** Set only if there's no timer to wait for. */
  readonly stuck: StuckServer | null;
  /** Virtual time of the last fault, repair, or change of role. */
  readonly since: number;
}

/** A holdup that lasted long enough to be told afterward. */
export interface LastingHoldup extends Holdup {
  /** The latest event by `at`. */
  readonly event: number;
  /** When it had lasted that long. The run may not have come so far yet, and an action may still prevent it. */
  readonly at: number;
  /** The event of the fault, repair, or new leader that it followed. */
  readonly after: number;
}

type Evidence = Pick<CauseEvidence, 'entries' | 'faultSnapshots' | 'details'>;

/** A server that still waits for its old leader can't join a new one, and a winner's wait explains its followers'. */
const PRIORITY: readonly CountdownKind[] = [
  'follower',
  'leader',
  'quorum-connect',
  'quorum-epoch',
  'quorum-sync',
  'joining',
  'vote',
  'vote-connect',
];

/** A slow disk that answers within this time holds nobody up. */
const STUCK_US = 1_000_000;
export const LASTING_US = 2_000_000;
const SAMPLE_US = 1_000_000;

/** Returns what holds up the ensemble at `time`; null if writes can commit, if none is possible, or if nothing does. */
export function findHoldup(ensemble: Ensemble, evidence: Evidence, time: number): Holdup | null {
  if (findWorkingQuorum(ensemble) !== null) {
    const standstill = findStandstill(ensemble, makeElectionHistory());
    if (standstill === null) return null;

    const since = findLastFaultChange(evidence, ensemble.world.events).at;
    return { standstill, wait: null, failing: null, stuck: null, since };
  }

  // What a minority waits for doesn't matter.
  const servers = listServersInContact(ensemble);
  if (servers.length === 0) return null;

  const { failing, since } = reviewAttempts(evidence, servers, ensemble.world.events);
  const stuck = time - since >= STUCK_US ? findStuckServer(ensemble, servers) : null;

  // Another vote can't help while a server that the quorum needs is stuck.
  const countdowns = serverCountdowns(ensemble, time)
    .filter(({ node }) => servers.some((each) => each.node === node))
    .filter((countdown) => stuck === null || !isForVote(countdown));
  const wait = findFirstWait(countdowns, PRIORITY);
  const standstill = findRecordedStandstill(ensemble, evidence);
  if (wait !== null) return { standstill, wait, failing, stuck: null, since };

  return (standstill ?? failing ?? stuck) === null ? null : { standstill, wait, failing, stuck, since };
}

function findRecordedStandstill(ensemble: Ensemble, evidence: Evidence): Standstill | null {
  const { details, faultSnapshots } = evidence;
  const { events } = ensemble.world;

  // Only a cut keeps a winner from hearing its voters, and a large election has many votes to go through.
  const obstacles = faultSnapshots[countUpToEvent(faultSnapshots, events) - 1]?.obstacles ?? [];
  if (!obstacles.some(({ source }) => source === 'cut')) return null;

  const history = makeElectionHistory();
  const since = countUpToEvent(details, findLastTurn(evidence, events));
  for (const { node, notes } of details.slice(since, countUpToEvent(details, events))) {
    for (const note of notes) recordElectionNote(history, node, note);
  }

  return findStandstill(ensemble, history);
}

/** Returns whether a wait is for syncLimit, which every story already tells when it runs out. */
export function isForSyncLimit({ timer }: Wait): boolean {
  return timer === 'follower' || timer === 'leader';
}

/**
 * Adds the holdup that follows the latest event, if it lasts and is news. It looks ahead to the next event, because a
 * silence may have none.
 */
export function recordHoldup(holdups: LastingHoldup[], ensemble: Ensemble, evidence: Evidence): void {
  const { world } = ensemble;
  const next = nextTime(world);
  if (Math.floor(next / SAMPLE_US) === Math.floor(world.now / SAMPLE_US)) return;

  const time = Math.min(next - 1, world.now + LASTING_US);
  const holdup = findHoldup(ensemble, evidence, time);
  if (holdup === null) return;

  const { wait, failing, since } = holdup;
  const at = failing === null ? Math.max(world.now, since + LASTING_US) : world.now;
  if (at > time || (failing === null && wait !== null && isForSyncLimit(wait))) return;

  const after = findLastTurn(evidence, world.events);
  const last = holdups.at(-1);
  const isTold = last?.after === after && gravityOf(last) >= gravityOf(holdup);
  if (!isTold) holdups.push({ ...holdup, event: world.events, at, after });
}

/** Returns a rank. Within one outage, only a holdup of a higher rank is news. */
function gravityOf({ standstill, failing, stuck }: Holdup): number {
  if (standstill !== null) return 3;
  if (failing !== null) return 2;
  return stuck === null ? 0 : 1;
}

function findLastFaultChange({ faultSnapshots }: Evidence, id: number): { event: number; at: number } {
  return faultSnapshots.findLast(({ event, action }) => event <= id && action !== null) ?? { event: 0, at: 0 };
}

/** Returns the event of the last fault, repair, or new leader. */
function findLastTurn(evidence: Evidence, id: number): number {
  const changed = findLastFaultChange(evidence, id).event;
  const turn = evidence.entries.findLast(
    ({ event, notes }) => event <= id && (event <= changed || notes.some(({ type }) => type === 'established')),
  );
  return Math.max(changed, turn?.event ?? 0);
}

/** Returns what these servers have done since the last fault, repair, or new leader. An attempt begins with an election. */
function reviewAttempts(
  evidence: Evidence,
  servers: readonly { readonly node: number; readonly name: string }[],
  id: number,
): Pick<Holdup, 'failing' | 'since'> {
  const change = findLastFaultChange(evidence, id);
  const departures = new Map<number, Departure['note'][]>();
  let since = change.at;
  let stepDown: FailingServer | null = null;

  for (let i = countUpToEvent(evidence.entries, id) - 1; i >= 0; i--) {
    const entry = evidence.entries[i];
    if (entry === undefined || entry.event <= change.event) break;

    const server = servers.find(({ node }) => node === entry.node);
    if (server === undefined) continue;

    for (const note of entry.notes) {
      if (note.type === 'established') return { failing: null, since: Math.max(since, entry.at) };
      if (note.type !== 'left-role' && note.type !== 'elected') continue;

      since = Math.max(since, entry.at);
      const later = departures.get(server.node) ?? [];
      const [last, before] = later;
      if (note.type === 'left-role') {
        departures.set(server.node, [...later, note]);
        if (note.role === 'LEADING') stepDown ??= { name: server.name, note };
      } else if (last !== undefined && before !== undefined) {
        // A follower loses its connection whenever its leader steps down, so the leader's reason says more.
        const own = { name: server.name, note: last };
        return { failing: last.why === 'leader-lost' ? (stepDown ?? own) : own, since };
      }
    }
  }

  return { failing: null, since };
}
