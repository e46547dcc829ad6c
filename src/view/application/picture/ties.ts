/** The lines between the cards and the znodes. Each tie has one label at its card, and a line to each of its rows. */

import { peek } from '../../../base/parts.ts';
import { groupByKey } from '../../logs/collapse.ts';
import { isCallRecent, latestCalls } from './calls.ts';
import type { ApplicationCard } from './cards.ts';
import { describeRequest, isWrite, latestExchanges, type Exchange, type RequestVerb } from './exchanges.ts';
import type { PictureMoment } from './moment.ts';
import type { Ownership, Process } from './processes.ts';
import type { PictureStep } from './step.ts';
import { findRowKey, type ZnodeSeats } from './tree.ts';

type TieFacts =
  | ({ readonly kind: 'owns' } & Omit<Ownership, 'paths'>)
  /** unheard: no event can reach the program for now. lost: the session has expired, though the process doesn't know. */
  | { readonly kind: 'watches'; readonly state: 'live' | 'unheard' | 'lost' }
  /** The read before the step's, if the two disagree. */
  | { readonly kind: 'earlier'; readonly value: string }
  | { readonly kind: 'step'; readonly exchange: Exchange; readonly isInbound: boolean }
  | { readonly kind: 'waits'; readonly verb: RequestVerb }
  /** ZooKeeper rejected a write that a recipe guards. */
  | { readonly kind: 'refused'; readonly error: string }
  | { readonly kind: 'wrote' };

export interface ProcessTie {
  readonly facts: TieFacts;
  readonly node: number;
  readonly paths: readonly string[];
}

/** `card` and `rows` are keys. */
export type Tie = TieFacts & {
  readonly key: string;
  readonly card: string;
  readonly rows: readonly string[];
  /** The first few. */
  readonly paths: readonly string[];
  /** How many of a shared card's processes it's true of; null on another card. */
  readonly members: number | null;
};

/** A request or a watch event of a moment ago. */
export interface Pulse {
  readonly event: number;
  readonly card: string;
  readonly row: string;
  readonly isWatchEvent: boolean;
  readonly isInbound: boolean;
}

/** A card has room for this many labels. Owners, watches, and the step are drawn regardless. */
const LABELS_MAX = 3;
const ESSENTIAL: readonly Tie['kind'][] = ['owns', 'watches', 'step'];
const PATHS_MAX = 4;
const SLOW_REQUEST_US = 250_000;
const PULSE_US = 400_000;
const PULSE_EXCHANGES = 6;

export function stepTies({ node, exchange, outdated }: PictureStep): ProcessTie[] {
  if (exchange === null) return [];
  const arrow: ProcessTie = {
    facts: { kind: 'step', exchange, isInbound: !isWrite(exchange) },
    node,
    paths: exchange.paths,
  };
  return outdated === null
    ? [arrow]
    : [arrow, { facts: { kind: 'earlier', value: outdated.value }, node, paths: [outdated.path] }];
}

export function standingTies(moment: PictureMoment, process: Process): ProcessTie[] {
  const { client, facts, ownerships, watched } = process;
  const { node } = client;
  const hearing = facts.status === 'connected' ? 'live' : 'unheard';
  return [
    ...ownerships.map(({ paths, ...rest }): ProcessTie => ({ facts: { kind: 'owns', ...rest }, node, paths })),
    { facts: { kind: 'watches', state: facts.isExpired ? 'lost' : hearing }, node, paths: watched },
    ...slowRequestTies(moment, process),
  ];
}

export function writeTies(moment: PictureMoment, seats: ZnodeSeats, stepPaths: readonly string[]): ProcessTie[] {
  const refusals = latestCalls(moment)
    .filter((call) => call.peer.startsWith('/') && call.outcome === 'refused' && isCallRecent(moment, call))
    .map(({ node, peer, error }): ProcessTie => ({ facts: { kind: 'refused', error }, node, paths: [peer] }));

  const writes = seats.flatMap((row): ProcessTie[] => {
    if (row?.kind !== 'znode' || row.setBy === null || stepPaths.includes(row.path)) return [];
    const node = moment.eventLog.sessionOwners.get(row.setBy);
    return node === undefined ? [] : [{ facts: { kind: 'wrote' }, node, paths: [row.path] }];
  });
  return [...refusals, ...writes];
}

/** Merges the ties that are alike. Of several countdowns, the first to end is shown. */
export function attachTies(card: ApplicationCard, all: readonly ProcessTie[], seats: ZnodeSeats): Tie[] {
  const own = all.filter(({ node, paths }) => paths.length > 0 && card.nodes.includes(node));
  const ties = groupByKey(own, ({ facts }) => variantOf(facts)).flatMap((alike): Tie[] => {
    const { facts } = alike.reduce((first, each) => (endOf(each.facts) < endOf(first.facts) ? each : first));
    const paths = [...new Set(alike.flatMap((each) => each.paths))];
    const rows = [...new Set(paths.flatMap((path) => findRowKey(seats, path) ?? []))];
    const members = card.nodes.length === 1 ? null : new Set(alike.map(({ node }) => node)).size;
    const key = `${card.key} ${variantOf(facts)}`;
    return rows.length === 0
      ? []
      : [{ ...facts, key, card: card.key, rows, paths: paths.slice(0, PATHS_MAX), members }];
  });

  const essential = ties.filter(({ kind }) => ESSENTIAL.includes(kind));
  const optional = ties.filter((tie) => !essential.includes(tie));
  return [...essential, ...optional.slice(0, Math.max(0, LABELS_MAX - essential.length))];
}

/** Returns the card's latest watch event and its main request, which is a write if it has made one. */
export function listPulses(
  { eventLog, ensemble, time }: PictureMoment,
  card: ApplicationCard,
  seats: ZnodeSeats,
): Pulse[] {
  const recent = card.nodes
    .flatMap((node) => latestExchanges(eventLog.exchanges, node, ensemble.world.events, PULSE_EXCHANGES))
    .filter((each) => time - each.at < PULSE_US && (!('error' in each) || each.error === 'OK'));
  const watchEvent = recent.findLast(({ verb }) => verb === 'notify');
  const request = recent.findLast(isWrite) ?? recent.findLast(({ verb }) => verb !== 'notify');

  return [watchEvent, request].flatMap((exchange) => {
    if (exchange === undefined) return [];
    const rows = new Set(exchange.paths.slice(0, PATHS_MAX).flatMap((path) => findRowKey(seats, path) ?? []));
    const pulse = {
      event: exchange.event,
      card: card.key,
      isWatchEvent: exchange === watchEvent,
      isInbound: !isWrite(exchange),
    };
    return [...rows].map((row) => ({ ...pulse, row }));
  });
}

function slowRequestTies(
  { ensemble: { world }, eventLog, time }: PictureMoment,
  { client, facts }: Process,
): ProcessTie[] {
  const { pending } = peek(world.parts, client.client);
  const oldest = pending.items[pending.head];
  if (oldest === undefined || facts.status === 'down') return [];

  const request = describeRequest(oldest.operation, null);
  if (request === null) return [];

  const sent = eventLog.exchanges
    .get(client.node)
    ?.invoked.findLast(({ event, call }) => call === oldest.call && event <= world.events);
  if (sent === undefined || time - sent.at < SLOW_REQUEST_US) return [];
  return [{ facts: { kind: 'waits', verb: request.verb }, node: client.node, paths: request.paths }];
}

function variantOf(facts: TieFacts): string {
  if (facts.kind === 'owns') return `owns ${facts.session}`;
  if (facts.kind === 'waits') return `waits ${facts.verb}`;
  return facts.kind === 'watches' ? `watches ${facts.state}` : facts.kind;
}

function endOf(facts: TieFacts): number {
  return facts.kind === 'owns' ? (facts.countdown?.endsAt ?? Infinity) : Infinity;
}
