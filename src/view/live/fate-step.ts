/**
 * The last step of a write whose client never got an answer. It says whether the write took effect, once nothing can
 * change that.
 */

import { peek } from '../../base/parts.ts';
import { epochOf, zxidText } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isRunning } from '../../ensemble/health.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { serverView } from '../../ensemble/views.ts';
import { packetsInFlight } from '../../kernel/network-faults.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import { peerRoleOf } from '../facts/processes.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { committedUpTo, isCommitted } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { eventThatLogged } from '../record/log-history.ts';
import { messageCategory } from '../stage/messages.ts';
import type { FollowedCall, FollowedHistory, FollowedWrite } from './followed.ts';
import { rejectionIn, type RequestStep } from './request-steps.ts';
import type { NextStep } from './steps.ts';

export type Fate =
  /** The request was lost on its way to a proposal. */
  | { readonly is: 'unproposed' }
  | { readonly is: 'rejected'; readonly leader: string; readonly error: ErrorCode }
  /** `leader` committed it, or took over with it in its history. */
  | { readonly is: 'committed' | 'kept'; readonly leader: string; readonly zxid: string }
  /** `leader` took over without it. `loggers` are the servers that had logged it. */
  | { readonly is: 'dropped'; readonly leader: string; readonly zxid: string; readonly loggers: readonly string[] };

/** If a write's leader is gone, what its successor kept says more than the commit, so that waits for this long. */
const SUCCESSOR_US = 2_000_000;
/** Only this many of the oldest unsettled writes are checked after an event. */
const CHECKED_MAX = 8;
/** Requests are nested this deep in a thread's effects at most. */
const DEPTH_MAX = 6;

/**
 * Returns a step that tells what became of a write whose client never got a reply, such as that it was committed or
 * dropped. It picks the oldest write whose outcome is decided, and returns null if there's none.
 */
export function fateStep(eventLog: EventLog, ensemble: Ensemble): NextStep | null {
  const { unsettled, followed } = eventLog.live;
  let left = CHECKED_MAX;
  for (const last of unsettled.values()) {
    if (left-- === 0) break;
    const { sequence, index, facts, focus, isQuiet } = last;
    const call = followed.callIndex.get(sequence);
    const write = followed.writes
      .slice(countUpToEvent(followed.writes, call?.event ?? Infinity))
      .find((each) => each.sequence === sequence);

    // A deposed leader may propose a write after its successor has taken over.
    const proposedIn = write === undefined ? Infinity : epochOf(write.txn.zxid);
    const successor = followed.leaders.find(
      ({ event, epoch }) => event > (call?.event ?? Infinity) || epoch > proposedIn,
    );
    const fate =
      write === undefined
        ? findLoss(ensemble, call, successor !== undefined)
        : findOutcome(eventLog, ensemble, last, write, successor);
    if (fate === null) continue;

    const node = successor?.node ?? write?.leader ?? sequence.node;
    return {
      sequence,
      index,
      facts: {
        kind: 'fate',
        isStandalone: ensemble.servers.length === 1,
        client: facts.client,
        command: facts.command,
        fate,
      },
      focus: { ...focus, node, ...(write !== undefined && { zxid: write.txn.zxid }) },
      ...(isQuiet === true && facts.kind !== 'abandoned' && { isQuiet }),
    };
  }
  return null;
}

/**
 * Whether the latest leader is established, but not serving yet. A line that waits for it ends then, so what it
 * discarded is told afterward.
 */
export function isTakingOver({ leaders }: FollowedHistory, ensemble: Ensemble): boolean {
  const node = leaders.at(-1)?.node;
  if (node === undefined || !isRunning(ensemble.world, node)) return false;

  return peerRoleOf(ensemble.world, node) === 'leader' && !serverView(ensemble, node).serving;
}

function findOutcome(
  eventLog: EventLog,
  ensemble: Ensemble,
  last: RequestStep,
  { txn, leader }: FollowedWrite,
  successor: FollowedHistory['leaders'][number] | undefined,
): Fate | null {
  const { events, now } = ensemble.world;
  const names = makeNameLookup(ensemble);
  const error = rejectionIn(txn);
  if (error !== null) return { is: 'rejected', leader: names.node(leader), error };

  const zxid = zxidText(txn.zxid);
  const hasCommit = isCommitted(committedUpTo(eventLog, events), txn.zxid);
  if (successor === undefined) {
    const isFinal = hasCommit && (now - last.at > SUCCESSOR_US || findWorkingQuorum(ensemble)?.leader.node === leader);
    return isFinal ? { is: 'committed', leader: names.node(leader), zxid } : null;
  }

  if (hasCommit && txn.zxid <= successor.history) return { is: 'kept', leader: names.node(successor.node), zxid };
  const loggers = ensemble.servers
    .filter(({ node }) => eventThatLogged(eventLog.logs, node, txn.zxid, events) > 0)
    .map(({ name }) => name);
  return { is: 'dropped', leader: names.node(successor.node), zxid, loggers };
}

/**
 * No server carries a request over into the next epoch. Until then it can still be proposed, for as long as a link or a
 * thread has it.
 */
function findLoss(ensemble: Ensemble, call: FollowedCall | undefined, hasSuccessor: boolean): Fate | null {
  if (call === undefined || hasSuccessor) return { is: 'unproposed' };
  // The search is slow, so it waits for a heartbeat, a vote, or a new connection.
  const { effect } = ensemble.world.record;
  const isDue =
    effect?.type === 'send' &&
    (effect.packet.type === 'CONNECT' || ['ping', 'election'].includes(messageCategory(effect.packet)));
  return isDue && !isUnderWay(ensemble, call) ? { is: 'unproposed' } : null;
}

function isUnderWay({ world, servers }: Ensemble, call: FollowedCall): boolean {
  const isInFlight = packetsInFlight(world).some(
    ({ link, to, packet }) =>
      (link === call.link && to === call.server && 'xid' in packet && packet.xid === call.xid) ||
      containsRequest(packet, call, DEPTH_MAX),
  );
  const threads = servers.flatMap(({ node }) => [...peek(world.parts, nodeOf(world, node).part).threads.values()]);
  return (
    isInFlight ||
    threads.some((thread) => {
      const { mailbox, todo } = peek(world.parts, thread);
      return containsRequest([mailbox.items.slice(mailbox.head), todo], call, DEPTH_MAX + 2);
    })
  );
}

function containsRequest(value: unknown, call: FollowedCall, depth: number): boolean {
  if (typeof value !== 'object' || value === null || depth === 0) return false;
  if ('cxid' in value && 'session' in value) return value.cxid === call.xid && value.session === call.session;
  return Object.values(value).some((part) => containsRequest(part, call, depth - 1));
}
