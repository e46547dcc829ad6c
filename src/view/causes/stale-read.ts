/**
 * Explains a read that missed an already completed write. It shows the write, the leader that committed it, and what separates the reader's
 * server from that leader.
 */
import { faultEffectOf } from '../../actions/action-effect.ts';
import type { EventNote } from '../../actions/note.ts';
import type { TraceEvent } from '../../actions/trace-event.ts';
import { epochOf } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { isTreeRead } from '../../properties/history/history.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import { blockingFaults } from './obstacles.ts';
import { affectsRoute } from './session-expiry.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { isSlightFaultAt } from '../record/fault-spans.ts';
import { causalStep, type CausalStep, type CauseEvidence, type EvidenceEntry } from './evidence.ts';

type ClientReturnedNote = Extract<EventNote, { readonly type: 'client-returned' }>;

/** Returns the steps that made the read stale, oldest first; none for any other event. */
export function explainStaleRead(
  before: Ensemble,
  { id, node, notes }: TraceEvent,
  { entries, faultSnapshots }: CauseEvidence,
  names: NameLookup,
): CausalStep[] {
  const read = notes.find(isReturned);
  if (read === undefined || read.server === null || read.zxid < 0 || !isTreeRead(read.operation)) return [];
  const past = entries.slice(0, countUpToEvent(entries, id - 1));
  const isCall = (note: EventNote): boolean => note.type === 'client-invoked' && note.call === read.call;
  const requested = past.findLast((entry) => entry.node === node && entry.notes.some(isCall));
  const earlier = past.slice(0, countUpToEvent(past, requested?.event ?? 0));
  const isNewer = (note: EventNote): note is ClientReturnedNote => isReturned(note) && isWriteAfter(note, read);
  const write = earlier.findLast((entry) => entry.notes.some(isNewer));
  const epoch = epochOf(write?.notes.find(isNewer)?.zxid ?? 0);
  if (write === undefined) return [];
  const isLeader = (note: EventNote): boolean => note.type === 'established' && note.epoch === epoch;
  const leader = earlier.findLast((entry) => entry.notes.some(isLeader));
  const way = { session: read.session, client: read.server, server: read.server, leader: leader?.node ?? read.server };
  const isObstacle = (note: EventNote): boolean => note.type === 'acted' && note.applied && affectsRoute(before, note.action, way);
  const suspects = earlier.filter((entry) => entry.notes.some(isObstacle) && !isSlightFaultAt(faultSnapshots, entry.event));
  const blocking = blockingFaults(faultSnapshots, [{ listener: way.server, peer: way.leader, since: write.event, until: id }]);
  const obstacle = suspects.findLast(({ event }) => blocking.includes(event)) ?? suspects.at(-1);
  const isFault = obstacle?.notes.some((note) => note.type === 'acted' && faultEffectOf(note.action) === 'fault') === true;
  return [
    ...(obstacle !== undefined && isFault ? [stepOf(obstacle, isObstacle, names)] : []),
    ...(leader !== undefined && epoch > epochOf(read.zxid) ? [stepOf(leader, isLeader, names)] : []),
    stepOf(write, isNewer, names),
  ];
}

const isReturned = (note: EventNote): note is ClientReturnedNote => note.type === 'client-returned';

/** Whether the call changed the node that was read, after the state that the reader saw. */
function isWriteAfter({ operation, error, zxid }: ClientReturnedNote, read: ClientReturnedNote): boolean {
  if (error !== 'OK' || zxid <= read.zxid || !isWrite(operation)) return false;
  return 'path' in operation && 'path' in read.operation && operation.path === read.operation.path;
}

function stepOf(entry: EvidenceEntry, isMeant: (note: EventNote) => boolean, names: NameLookup): CausalStep {
  return { ...causalStep({ ...entry, notes: entry.notes.filter(isMeant) }, names), isDecisive: true };
}
