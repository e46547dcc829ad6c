/**
 * The servers' part of I-LEASE: a session expires between one timeout and one timeout plus a tick after its tracker's
 * server last heard of it (SESS-15, SESS-17). Only messages that the server has processed count, and only the moments
 * at which the tracker polls for due sessions. So a pause, a partition, or a newer leader needs no excuse. It reads
 * none of the tracker's own deadlines.
 */

import { notesOf } from '../../actions/note.ts';
import { incarnationOf, kindOf, type Item } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { hasEditedSettings } from '../../ensemble/server-program.ts';
import type { EventRecord, World } from '../../kernel/world.ts';
import type { ServerRequest } from '../../zookeeper/server/processors/request.ts';
import { REQUEST_THROTTLER } from '../../zookeeper/server/thread-kinds.ts';
import { isQuorumPacket } from '../../zookeeper/zab/packet.ts';
import type { CheckState } from '../check-state.ts';
import { packetIn } from '../fact.ts';
import { sidOfNode, type GhostState } from '../ghost/ghost.ts';
import { ownTimeOf } from './own-time.ts';

/** A moment at which a server heard of a session. A report is a learner's answer to a PING. */
export interface Contact {
  readonly how: 'reconnect' | 'request' | 'report';
  readonly event: number;
  readonly at: number;
  readonly ownTime: number;
}

interface SessionTimer {
  readonly sid: number;
  readonly session: string;
  readonly timeoutMs: number;
  readonly elapsedUs: number;
}

export type ExpiryFinding =
  | {
      readonly property: 'I-LEASE';
      readonly kind: 'early-expiry';
      readonly operands: SessionTimer & { readonly contact: Contact };
    }
  | { readonly property: 'I-LEASE'; readonly kind: 'late-expiry'; readonly operands: SessionTimer };

/** What a server has heard since its latest SessionTracker started. Times are on its own clock. */
interface Term {
  readonly thread: number;
  readonly contacts: Map<string, Contact>;
  /** The first poll at which each session was this tracker's to expire. Its timeout had begun by then. */
  readonly trackedSince: Map<string, number>;
  readonly local: Set<string>;
  readonly expired: Set<string>;
  /** The last request that reached no processor. It may have restarted any session's timeout. */
  unknownContactAt: number;
  polledAt: number;
  pollEvent: number;
  /** The sessions that the latest poll had to expire. */
  due: readonly SessionTimer[];
}

export interface Expiries {
  /**
   * The granted timeouts of the sessions whose clients haven't asked to close them. A closing session's timeout no
   * longer restarts.
   */
  readonly timeoutsMs: Map<string, number>;
  /** By node. */
  readonly terms: Map<number, Term>;
}

export function copyExpiries({ timeoutsMs, terms }: Expiries): Expiries {
  const copyTerm = (term: Term): Term => ({
    ...term,
    contacts: new Map(term.contacts),
    trackedSince: new Map(term.trackedSince),
    local: new Set(term.local),
    expired: new Set(term.expired),
  });
  return { timeoutsMs: new Map(timeoutsMs), terms: new Map([...terms].map(([node, term]) => [node, copyTerm(term)])) };
}

/** Records a LearnerHandler's step. */
export function recordLearnerContact({ terms }: Expiries, world: World): void {
  const { record } = world;
  const packet = packetIn(record.input);
  if (packet?.type !== 'PING' && packet?.type !== 'REVALIDATE') return;

  const term = terms.get(record.node);
  if (term === undefined || !isQuorumPacket(packet)) return;

  if (packet.type === 'PING') for (const { session } of packet.touches) recordContact(term, world, session, 'report');

  const answer = enqueuedItem(record);
  if (answer !== null && isQuorumPacket(answer) && answer.type === 'REVALIDATE' && answer.valid) {
    recordContact(term, world, answer.session, 'reconnect');
  }
}

/**
 * Records a step of a client connection's reader, or of the RequestThrottler. A request counts once it has passed the
 * throttler (PIPE-07).
 */
export function recordClientContact({ terms, timeoutsMs }: Expiries, world: World): void {
  const { record } = world;
  const item = enqueuedItem(record);
  if (isRequest(item) && item.operation.op === 'closeSession') timeoutsMs.delete(item.session);
  const term = terms.get(record.node);
  if (term === undefined) return;

  // A read-only server's threads can overlap with those of the next role.
  const isInTerm = record.effect?.type === 'enqueue' && incarnationOf(record.effect.to) === incarnationOf(term.thread);
  for (const note of notesOf(record)) {
    if (note.type === 'session-attached') recordContact(term, world, note.session, 'reconnect');
    if (note.type !== 'local-session') continue;

    if (note.what === 'opened' && isInTerm) term.local.add(note.session);
    if (note.what === 'upgraded') {
      term.local.delete(note.session);
      term.trackedSince.delete(note.session);
    }
  }

  const hasRequest = kindOf(record.thread) === REQUEST_THROTTLER || packetIn(record.input)?.type === 'OP';
  if (isRequest(item) && isInTerm) recordContact(term, world, item.session, 'request');
  else if (hasRequest && item?.type !== 'submitted') term.unknownContactAt = ownTimeOf(world);
}

/** Checks a SessionTracker's step. */
export function checkTracker(check: CheckState, ensemble: Ensemble, expiries: Expiries): ExpiryFinding | null {
  const { record } = ensemble.world;
  if (record.input?.type === 'start') expiries.terms.set(record.node, makeTerm(record.thread));
  const term = expiries.terms.get(record.node);

  // Edited settings and real clients can renegotiate a timeout without any client reporting it.
  const areTimeoutsKnown = !hasEditedSettings(ensemble.world) && ensemble.outside === null;
  if (term?.thread !== record.thread || !areTimeoutsKnown) return null;

  let found = record.input?.type === 'expire-next' ? null : checkPoll(check.ghost, ensemble, expiries, term);
  for (const note of notesOf(record)) {
    if (note.type !== 'session-expired' && note.type !== 'local-session') continue;

    // I-SESS reports an expiry by a learner.
    const isByTimeout = note.type === 'local-session' || (note.isForced !== true && note.isByLearner !== true);
    if (isByTimeout) found ??= checkExpiry(sidOfNode(check.ghost, record.node), note.session, expiries, term);
    term.expired.add(note.session);
  }

  return found;
}

/** A tracker expires one session per step, so only its next poll shows that it has missed one. */
function checkPoll(
  ghost: GhostState,
  { world, spec }: Ensemble,
  { timeoutsMs }: Expiries,
  term: Term,
): ExpiryFinding | null {
  const { node, id } = world.record;
  const missed = term.due.find(
    ({ session }) => !term.expired.has(session) && timeoutsMs.has(session) && term.trackedSince.has(session),
  );
  term.polledAt = ownTimeOf(world);
  term.pollEvent = id;
  term.due = [];

  const server = ghost.servers[node];
  const isLeading = server?.state === 'LEADING' && server.zabState === 'BROADCAST';
  const global = isLeading ? (ghost.reader?.sessions(node) ?? []) : [];
  for (const session of [...global, ...term.local]) {
    const timeoutMs = timeoutsMs.get(session);
    if (timeoutMs === undefined) continue;

    const trackedSince = term.trackedSince.get(session) ?? term.polledAt;
    term.trackedSince.set(session, trackedSince);

    const elapsedUs =
      term.polledAt - Math.max(trackedSince, term.unknownContactAt, term.contacts.get(session)?.ownTime ?? -Infinity);
    if (elapsedUs >= 1000 * (timeoutMs + spec.zoo.tickTimeMs) && !term.expired.has(session)) {
      term.due = [...term.due, { sid: sidOfNode(ghost, node), session, timeoutMs, elapsedUs }];
    }
  }

  return missed === undefined ? null : { property: 'I-LEASE', kind: 'late-expiry', operands: missed };
}

function checkExpiry(sid: number, session: string, { timeoutsMs }: Expiries, term: Term): ExpiryFinding | null {
  const contact = term.contacts.get(session);
  const timeoutMs = timeoutsMs.get(session);
  if (contact === undefined || timeoutMs === undefined) return null;

  // Nothing cancels an expiry that has begun (SESS-16).
  const hadBegun = term.expired.has(session) || contact.event > term.pollEvent;
  const elapsedUs = term.polledAt - contact.ownTime;
  if (hadBegun || elapsedUs >= 1000 * timeoutMs) return null;
  return { property: 'I-LEASE', kind: 'early-expiry', operands: { sid, session, timeoutMs, elapsedUs, contact } };
}

function makeTerm(thread: number): Term {
  return {
    thread,
    contacts: new Map(),
    trackedSince: new Map(),
    local: new Set(),
    expired: new Set(),
    unknownContactAt: -Infinity,
    polledAt: -Infinity,
    pollEvent: 0,
    due: [],
  };
}

function recordContact({ contacts }: Term, world: World, session: string, how: Contact['how']): void {
  contacts.set(session, { how, event: world.record.id, at: world.record.at, ownTime: ownTimeOf(world) });
}

function enqueuedItem({ effect }: EventRecord): Item | null {
  return effect?.type === 'enqueue' ? effect.item : null;
}

function isRequest(item: Item | null): item is ServerRequest {
  return item?.type === 'request';
}
