/** Sorts votes and handshakes into takeovers and rejoins. A takeover begins and ends where Story's election does. */

import { counterOf } from '../../base/zxid.ts';
import type { Step } from '../live/steps.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { Message, NotedEvent } from '../record/transcript.ts';
import { makeExchange, type Exchange } from './exchange.ts';

interface Handshake {
  readonly exchange: Exchange;
  /** Whether NEWLEADER was sent. Later proposals are ordinary writes. */
  isSealed: boolean;
  isAcked: boolean;
}

export interface JoinSorter {
  /** The one that's under way. */
  takeover: Exchange | null;
  /** By node, for each server that isn't serving yet. */
  readonly joining: Map<number, Exchange>;
  /** By link. */
  readonly handshakes: Map<number, Handshake>;
}

export function makeJoinSorter(): JoinSorter {
  return { takeover: null, joining: new Map(), handshakes: new Map() };
}

export function sortJoinNote(sorter: JoinSorter, noted: NotedEvent, steps: readonly Step[]): Exchange | undefined {
  const { event, node, note } = noted;
  const { joining } = sorter;
  const step = steps[countUpToEvent(steps, event) - 1];
  const election = step?.event === event && step.sequence.topic === 'election' ? step : undefined;
  if (election?.sequence.first === event) sorter.takeover ??= makeExchange('takeover', noted, node);
  const own = sorter.takeover ?? joining.get(node);

  switch (note.type) {
    case 'election-started':
    case 'notification-timeout': {
      // A server that's still looking after a takeover has missed it.
      const isRetry = note.type === 'notification-timeout' && own?.kind === 'rejoin';
      const exchange = sorter.takeover ?? (isRetry ? own : makeExchange('rejoin', noted, node));
      joining.set(node, exchange);
      return exchange;
    }
    case 'established':
    case 'serving':
      if (note.type === 'serving' && !note.serving) return undefined;
      if (note.type === 'established' || election?.facts.kind === 'called-off') sorter.takeover = null;
      joining.delete(node);
      return own;
    case 'left-role':
    case 'node-down':
      joining.delete(node);
      return own;
    case 'quorum-agrees':
    case 'elected':
    case 'connect-refused':
      if (own !== undefined) joining.set(node, own);
      return own;
    case 'epoch-acked':
    case 'follower-ahead':
    case 'sync-plan':
    case 'newleader-acked':
      return own;
    case 'accepted-epoch':
    case 'current-epoch':
    case 'log-on-disk':
    case 'truncated':
    case 'snapshot-done':
      return joining.has(node) ? own : undefined;
    default:
      return undefined;
  }
}

export function sortJoinMessage({ takeover, joining, handshakes }: JoinSorter, message: Message): Exchange | undefined {
  const { from, to, link, packet } = message;
  if (packet.type === 'NOTIFICATION') return takeover ?? joining.get(packet.state === 'LOOKING' ? from : to);

  if (packet.type === 'FOLLOWERINFO' || packet.type === 'OBSERVERINFO') {
    const exchange = takeover ?? joining.get(from) ?? makeExchange('rejoin', message, from);
    handshakes.set(link, { exchange, isSealed: false, isAcked: false });
  }

  const handshake = handshakes.get(link);
  if (handshake === undefined || packet.type === 'PING') return undefined;

  const isAck = packet.type === 'ACK' && counterOf(packet.zxid) === 0 && !handshake.isAcked;
  const belongs = packet.type === 'ACK' ? isAck : !handshake.isSealed || packet.type === 'UPTODATE';
  handshake.isSealed ||= packet.type === 'NEWLEADER';
  handshake.isAcked ||= isAck;
  return belongs ? handshake.exchange : undefined;
}
