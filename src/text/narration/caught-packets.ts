/** Narration for the packets that a fault catches. Unlike network.ts, which the page loads, it imports the simulator. */

import { truncateText } from '../../base/text.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { cargoOf, type Cargo } from '../../ensemble/packet-cargo.ts';
import { makesLate, type CaughtNote } from '../../kernel/network-note.ts';
import { timeSpanText } from '../time.ts';
import { packetName } from './network.ts';
import { operationText } from './operations.ts';
import { txnSummary } from './txn-summary.ts';

/** A fault's later catches are details. This many are enough for each follower of five servers. */
export const CATCHES_TOLD = 4;

/** The key that makes a fault apply to each follower, for the packets that the leader exchanges with all of them. */
const FOLLOWER_KEYS: Readonly<Record<string, 'to' | 'from'>> = {
  PROPOSAL: 'to',
  COMMIT: 'to',
  PING: 'to',
  ACK: 'from',
};

const CATCH_VERBS = {
  hold: { present: 'holds', past: 'held' },
  delay: { present: 'delays', past: 'delayed' },
  drop: { present: 'drops', past: 'dropped' },
  duplicate: { present: 'duplicates', past: 'duplicated' },
} as const;

/** Returns a phrase such as `COMMIT 1.2 (create /x) from s3 to s1`. */
export function describeCaughtPacket(note: CaughtNote, w: NameLookup): string {
  const subject = describeSubject(note, w);
  return `${packetName(note, w)}${subject === null ? '' : ` (${truncateText(subject)})`} from ${w.node(note.sender)} to ${w.node(note.receiver)}`;
}

export function describeCargo({ txn, operation, event }: Cargo): string | null {
  if (event !== undefined) return `${event.event} ${event.path}`;
  if (txn !== undefined) return txnSummary(txn);

  return operation === undefined ? null : operationText(operation);
}

function describeSubject(note: CaughtNote, w: NameLookup): string | null {
  const { txn, operation, client } = cargoOf(note);
  const text = describeCargo(cargoOf(note));
  const isAboutSession = (txn?.body.type ?? operation?.op)?.endsWith('Session') === true;
  return isAboutSession && client !== undefined && note.port === 'quorum' ? `${text} for ${w.node(client)}` : text;
}

/** Returns a clause such as `the network holds ACK 1.2 (create /x) from s1 to s3, and later packets wait behind it`. */
export function describeCatch(note: CaughtNote, w: NameLookup): string {
  const deed = `the network ${CATCH_VERBS[note.action].present} ${describeCaughtPacket(note, w)}${describeDelay(note)}`;
  if (!makesLate(note)) return `${deed}, which can't happen on TCP`;

  return note.blocks ? `${deed}, and later packets wait behind it` : deed;
}

/** Returns a clause such as `the network had held ACK 1.2 (create /x) from s1 to s3`. `others` follows the packet. */
export function describePastCatch(note: CaughtNote, w: NameLookup, others = ''): string {
  return `the network had ${CATCH_VERBS[note.action].past} ${describeCaughtPacket(note, w)}${others}${describeDelay(note)}`;
}

function describeDelay({ delayUs }: CaughtNote): string {
  return delayUs === null ? '' : ` by ${timeSpanText(delayUs)}`;
}

/**
 * Returns sentences that say that this catch used up its fault before it had reached every follower or every vote; null
 * if it didn't.
 */
export function describePartialReach(note: CaughtNote): string | null {
  const { packet, match, nth, isLast, side } = note;
  if (packet === 'NOTIFICATION' && isLast && nth === 1) {
    return 'The fault caught only one vote, but a server sends its vote to each peer, and repeats it. For all of them, add "for: 5s" beside the fault.';
  }

  const { followers = 0, txn } = cargoOf(note);
  const key = FOLLOWER_KEYS[packet];

  // The leader is side 1. A sync's packets go to one learner in any case.
  const isBroadcast = (key === 'to') === (side === 1) && (packet === 'PING' || txn !== undefined);
  if (key === undefined || !isBroadcast || match[key] !== undefined || !isLast || nth >= followers) return null;

  const reached = nth === 1 ? 'only one' : `at most ${nth}`;
  return `The fault on the ${packet} has no "${key}", so it reached ${reached} of the ${followers} followers. For all of them, add "${key}: followers".`;
}
