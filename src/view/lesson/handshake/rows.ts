/**
 * The rows of a lesson's handshake that lie on servers' lines: messages, saves, and faults. A lesson's holds and cuts
 * get no rows.
 */

import type { Rule } from '../../../spec/rule.ts';
import { BROADCAST } from '../../../spec/rules.ts';
import { RULES } from '../../../spec/step.ts';
import { arrivalText, SAVE_TEXT } from '../../../text/handshake.ts';
import { packetWords } from '../../../text/sequence-rows.ts';
import type { Message } from '../../record/transcript.ts';
import { wasKeptBack } from '../../sequence/delays.ts';
import { notesOfType, type ChartSource, type Exchange } from '../../sequence/exchange.ts';
import { faultRows } from '../../sequence/fault-rows.ts';
import { describeStep, isHandshakeStep } from '../../sequence/handshake-rows.ts';
import { batchMessages, type Batch } from '../../sequence/rows.ts';
import { listSaves } from '../../sequence/saves.ts';
import { arrowState, describeTrouble, type ArrowState } from '../../sequence/view-model.ts';

export interface MessageRow {
  readonly kind: 'message';
  readonly event: number;
  readonly name: string;
  readonly detail: string;
  /** Why it hasn't arrived; '' if nothing is wrong. */
  readonly trouble: string;
  /** Its name in the Zab paper; '' if the paper has no such message. */
  readonly paperName: string;
  readonly from: number;
  readonly arrows: readonly { readonly to: number; readonly state: ArrowState }[];
}

export interface MarkRow {
  readonly kind: 'save' | 'fault' | 'arrival';
  readonly event: number;
  readonly text: string;
  readonly nodes: readonly number[];
}

const BROADCAST_TYPES: ReadonlySet<string> = new Set(['PROPOSAL', 'ACK', 'COMMIT', 'INFORM']);

export function isJoin({ kind }: Exchange): boolean {
  return kind === 'takeover' || kind === 'rejoin';
}

/**
 * Returns the messages that get a row each. What a DIFF carries has none, because its COMMIT would pass for the one
 * that commits it.
 */
export function listBatches(exchange: Exchange): Batch[] {
  if (isJoin(exchange)) return exchange.messages.filter(isHandshakeStep).map((message) => [message]);

  const broadcast = exchange.messages.filter(({ packet }) => BROADCAST_TYPES.has(packet.type));
  return batchMessages(broadcast, [], ({ from, packet }) => `${from} ${packet.type}`);
}

export function messageRow(exchange: Exchange, messages: Readonly<Batch>, source: ChartSource): MessageRow {
  const [first] = messages;
  const [name, detail] = isJoin(exchange) ? describeStep(first, source) : packetWords(first.packet);
  // The ack of NEWLEADER has the earlier of the two rules that send an ACK.
  const rule = Object.values<Rule>(isJoin(exchange) ? RULES : BROADCAST).find(({ message }) => message?.[0] === name);
  return {
    kind: 'message',
    event: first.event,
    name,
    detail,
    trouble: describeTrouble({ messages }, source),
    paperName: rule?.message?.[1] ?? '',
    from: first.from,
    arrows: messages.map((message) => ({ to: message.to, state: arrowState(message, source.cursor.event, source) })),
  };
}

/**
 * An arrow is drawn where it's sent. So one that was kept back gets a mark where it arrives, if its receiver has sent
 * something meanwhile.
 */
export function arrivalRows(messages: readonly Message[], source: ChartSource): MarkRow[] {
  return messages.flatMap((message) => {
    const { event, received, from, to, packet } = message;
    const isOvertaken = messages.some((other) => other.from === to && event < other.event && other.event < received);
    if (!isOvertaken || !wasKeptBack(message, source)) return [];

    return { kind: 'arrival', event: received, text: arrivalText(source.names.node(from), packet.type), nodes: [to] };
  });
}

/** A history that's saved in several steps has the last one's mark. */
export function saveRows(exchange: Exchange, source: ChartSource): MarkRow[] {
  if (!isJoin(exchange)) {
    return notesOfType(exchange, 'log-on-disk').flatMap(({ event, node, note }) => {
      // A server that gets the write from a later leader saves it as part of that leader's history.
      const isSyncing = source.eventLog.live.syncs.some(
        (sync) => sync.learner === source.names.node(node) && exchange.event < sync.event && sync.event < event,
      );
      return isSyncing ? [] : { kind: 'save', event, text: SAVE_TEXT.write(note.zxid), nodes: [node] };
    });
  }

  const saves = listSaves(exchange, source);
  const isLeader = (node: number, event: number): boolean => {
    const elected = notesOfType(exchange, 'elected').findLast((each) => each.node === node && each.event < event);
    return elected !== undefined && source.names.server(elected.note.leader) === source.names.node(node);
  };
  return saves
    .filter(
      ({ kind, node }, i) => kind !== 'history' || saves.slice(i + 1).find((next) => next.node === node)?.kind !== kind,
    )
    .map(({ kind, event, value, node }) => {
      // The leader's write races with the acks, so its row would seem to follow from one.
      const describe = kind === 'currentEpoch' && isLeader(node, event) ? SAVE_TEXT.leaderEpoch : SAVE_TEXT[kind];
      return { kind: 'save', event, text: describe(value), nodes: [node] };
    });
}

/** Returns the faults of single servers, and their repairs. Servers that go down or start together share a row. */
export function serverFaultRows(source: ChartSource, since: number): MarkRow[] {
  const faults = faultRows(source, since, source.horizon.event, []).filter(({ nodes }) => nodes.length === 1);
  const rows: MarkRow[] = [];

  for (const [i, { name, event, at, nodes }] of faults.entries()) {
    const isTogether = faults[i - 1]?.name === name && faults[i - 1]?.at === at;
    const earlier = isTogether ? rows.pop() : undefined;
    rows.push({
      kind: 'fault',
      event: earlier?.event ?? event,
      text: name,
      nodes: [...(earlier?.nodes ?? []), ...nodes],
    });
  }
  return rows;
}
