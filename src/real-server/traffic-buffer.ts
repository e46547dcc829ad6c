/**
 * Holds back a real server's packets and connection attempts in both directions, until the lockstep schedule reaches
 * them.
 */

import type { HostInput, LinkId } from '../base/step.ts';
import type { RealServerInput } from '../ensemble/real-action.ts';
import { QUORUM_PORT } from '../zookeeper/zab/packet.ts';
import { CLOSE_LABEL, packetLabel } from './steps.ts';

type ConnectAttempt = Extract<RealServerInput, { type: 'dial' }>;

interface HeldItem {
  readonly label: string;
  /** The virtual time since which it's been held, in microseconds. */
  readonly since: number;
  readonly letGo: () => void;
}

export interface BufferedConnection {
  readonly socket: number;
  /** The same connection in the model's run; null while unknown. */
  link: LinkId | null;
  port: string;
  /** Whether the real server opened it. */
  isOutgoing: boolean;
  /** What the real server has sent, and what it has yet to receive. A direction is null once it's no longer held back. */
  send: HeldItem[] | null;
  receive: HeldItem[] | null;
  /** Which side closed it first; null while it's open. */
  closedBy: 'real' | 'peer' | null;
}

export type TrafficDirection = 'send' | 'receive';

export class TrafficBuffer {
  readonly #act: (input: RealServerInput) => void;
  readonly #connections = new Map<number, BufferedConnection>();
  /** The real server's latest attempt to connect to each port of each server. */
  readonly #connects = new Map<string, ConnectAttempt>();

  constructor(act: (input: RealServerInput) => void) {
    this.#act = act;
  }

  get connections(): readonly BufferedConnection[] {
    return [...this.#connections.values()];
  }

  /** Buffers something that the real server has sent. */
  fromServer(input: Exclude<RealServerInput, { type: 'fact' }>, since: number): void {
    const connection = this.#connectionOf(input.socket);
    if (input.type === 'dial') {
      Object.assign(connection, { port: input.port, isOutgoing: true });
      this.#connects.set(`${input.server} ${input.port}`, input);
      return;
    }
    if (input.type === 'hang-up') connection.closedBy ??= 'real';
    hold(connection.send, {
      label: input.type === 'say' ? packetLabel(input.packet) : CLOSE_LABEL,
      since,
      letGo: () => this.#act(input),
    });
  }

  /** Buffers something that has arrived for the real server. */
  toServer(socket: number, port: string, input: HostInput, since: number, letGo: () => void): void {
    if (input.type !== 'packet' && input.type !== 'closed') return letGo();
    const connection = this.#connectionOf(socket);
    connection.link ??= input.link;
    connection.port = port;
    if (input.type === 'closed') connection.closedBy ??= 'peer';
    hold(connection.receive, {
      label: input.type === 'packet' ? packetLabel(input.packet) : CLOSE_LABEL,
      since,
      letGo,
    });
  }

  #connectionOf(socket: number): BufferedConnection {
    const known = this.#connections.get(socket) ?? {
      socket,
      link: null,
      port: '',
      isOutgoing: false,
      send: [],
      receive: [],
      closedBy: null,
    };
    this.#connections.set(socket, known);
    return known;
  }

  on(link: LinkId): BufferedConnection | null {
    return this.connections.find((connection) => connection.link === link) ?? null;
  }

  /** Lets the real server's attempt to connect go ahead, and returns whether it has made one. */
  connect(server: number, port: string, link: LinkId): boolean {
    const attempt = this.#connects.get(`${server} ${port}`);
    if (attempt === undefined) return false;

    this.#connects.delete(`${server} ${port}`);
    this.#connectionOf(attempt.socket).link = link;
    this.#act(attempt);
    return true;
  }

  /** Forgets attempts to reach a leader, which end with the server's role. */
  forgetLeaders(): void {
    for (const [key, { port }] of this.#connects) if (port === QUORUM_PORT) this.#connects.delete(key);
  }

  /** Releases the first packet with this label and those ahead of it. Returns false if there is no such packet. */
  pass(connection: BufferedConnection, direction: TrafficDirection, label: string): boolean {
    const queue = connection[direction];
    if (queue === null) return true;

    const last = queue.findIndex((held) => held.label === label);
    if (last === -1) return false;

    const isDue = (held: HeldItem, i: number): boolean =>
      i === last || (i < last && !isResentOnTimer(connection, direction, held.label));

    // A server that learns of a broken connection may never read the packets that were queued before the break.
    const isAlone = isResentOnTimer(connection, direction, label) || (direction === 'receive' && label === CLOSE_LABEL);
    const due = isAlone ? queue.slice(last, last + 1) : queue.filter(isDue);
    connection[direction] = queue.filter((held) => !due.includes(held));
    for (const { letGo } of due) letGo();
    return true;
  }

  /** Stops holding back one direction of a connection. Of the repeated packets, only the latest still matters. */
  free(connection: BufferedConnection, direction: TrafficDirection): void {
    const queue = connection[direction] ?? [];
    connection[direction] = null;
    const latest = queue.findLast(({ label }) => isResentOnTimer(connection, direction, label));
    for (const held of queue) if (held === latest || !isResentOnTimer(connection, direction, held.label)) held.letGo();
  }

  freeAll(): void {
    for (const attempt of this.#connects.values()) this.#act(attempt);
    for (const connection of this.connections) {
      for (const direction of ['send', 'receive'] as const) this.free(connection, direction);
    }
  }
}

function hold(queue: HeldItem[] | null, held: HeldItem): void {
  if (queue === null) held.letGo();
  else queue.push(held);
}

/**
 * Whether the real server repeats this packet on a timer: a vote, or a leader's ping. Its timers follow the wall clock,
 * so it sends more of them than the model does, and the extra ones are dropped.
 */
export function isResentOnTimer(
  { isOutgoing }: BufferedConnection,
  direction: TrafficDirection,
  label: string,
): boolean {
  return direction === 'send' && (label.startsWith('NOTIFICATION') || (label === 'PING' && !isOutgoing));
}
