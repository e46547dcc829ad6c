/** The application on the stage at one moment: its processes as rows of cards, and the calls between them. */
import { utf8OfBytes } from '../../base/bytes.ts';
import { peek } from '../../base/parts.ts';
import { truncateText } from '../../base/text.ts';
import type { ClientHandle, Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { reportAt } from '../../ensemble/with-program.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import type { Report } from '../../programs/program.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { groupByKey } from '../logs/collapse.ts';
import { sessionExpiryTime } from '../stage/session-expiry.ts';
import { hasApplication, hasPrograms, isSessionExpired, latestAt, type ApplicationHistory, type CallEnd } from './history.ts';
import { bestInformedServer, ownedZnodes, type Role } from './roles.ts';

export type ProcessStatus = 'connected' | 'connecting' | 'cut-off' | 'closed' | 'paused' | 'down' | 'not-started';

/** A process, several that are alike, or a znode that a lock guards. */
export interface ApplicationCard {
  readonly names: readonly string[];
  /** Empty for a znode. */
  readonly nodes: readonly number[];
  /** Null for a znode, and for processes that differ. */
  readonly status: ProcessStatus | null;
  readonly role: Role | null;
  readonly report: Report;
  readonly owns: readonly string[];
  readonly isExpired: boolean;
  /** The session's timeout, while the process can't send heartbeats. */
  readonly timeout: { readonly endsAt: number; readonly lengthUs: number } | null;
  readonly failure: string | null;
}

/** The latest call from one card to another. Each card goes by its first name. */
export interface ApplicationCall {
  readonly from: string;
  readonly to: string;
  readonly event: number;
  /** idle: it was long ago. harmful: its handler broke a rule. */
  readonly outcome: CallEnd['outcome'] | 'idle' | 'harmful';
  /** A refusal's error, or a harmful call's message. */
  readonly text: string;
}

export interface ApplicationStage {
  readonly hasPrograms: boolean;
  readonly rows: readonly (readonly ApplicationCard[])[];
  readonly calls: readonly ApplicationCall[];
}

const CARDS_PER_ROW = 4;
const ROWS_MAX = 4;
const TEXT_MAX = 120;
/** How long a call stays on the stage. A refusal stays long enough to be read. */
const SHOWN_US = { answered: 3_000_000, unanswered: 3_000_000, refused: 10_000_000 } as const;
const BLANK = { nodes: [], status: null, role: null, report: [], owns: [], isExpired: false, timeout: null, failure: null } as const;

export function applicationStage(ensemble: Ensemble, history: ApplicationHistory): ApplicationStage | null {
  if (!hasApplication(ensemble, history)) return null;
  const { world, spec } = ensemble;
  const server = bestInformedServer(ensemble);
  const isProgrammed = hasPrograms(ensemble);
  const processes = ensemble.clients.flatMap((client, i) => {
    const entry = spec.clients[i]?.program?.entry;
    const card = processCard(ensemble, history, server, client);
    const isInUse = isProgrammed ? card.role !== null || card.owns.length > 0 : card.status !== 'not-started';
    return entry !== undefined || isInUse ? { card, entry: entry ?? '' } : [];
  });
  const ends = [...history.calls.values()].flatMap((calls) => latestAt(calls, world.events) ?? []);
  const guarded = [...new Set(ends.map(({ peer }) => peer))].flatMap((path): ApplicationCard[] => {
    const znode = server === undefined || !path.startsWith('/') ? null : nodeAt(world.parts, server.refs, path);
    return znode === null
      ? []
      : [{ ...BLANK, names: [path], report: [['data', znode.data === null ? '' : truncateText(utf8OfBytes(znode.data), TEXT_MAX)]] }];
  });
  const groups = groupByKey(processes, ({ entry }) => entry).map((group) => foldCards(group.map(({ card }) => card)));
  const rows = packRows([...groups, foldCards(guarded)].filter((row) => row.length > 0));
  return { hasPrograms: isProgrammed, rows, calls: callsBetween(rows.flat(), ends, history, ensemble) };
}

function processCard(
  ensemble: Ensemble,
  history: ApplicationHistory,
  server: ServerHandle | undefined,
  client: ClientHandle,
): ApplicationCard {
  const { world } = ensemble;
  const { node, name } = client;
  const { session, timeoutMs } = peek(world.parts, client.client);
  const change = latestAt(history.processes.get(node), world.events);
  const status = change?.status === 'running' ? connectionStatus(ensemble, client) : (change?.status ?? 'not-started');
  const isExpired = isSessionExpired(ensemble, history, node);
  const endsAt = status === 'connected' || isExpired ? null : sessionExpiryTime(ensemble, session);
  const failure = latestAt(history.failures.get(node), world.events);
  return {
    names: [name],
    nodes: [node],
    status,
    role: change?.role ?? null,
    report: reportAt(world, node)
      .filter(([key]) => key !== 'role')
      .map(([key, value]) => [key, truncateText(value, TEXT_MAX)]),
    owns: isExpired ? [] : ownedZnodes(ensemble, server, node),
    isExpired,
    timeout: endsAt === null || endsAt < world.now ? null : { endsAt, lengthUs: timeoutMs * 1000 },
    failure: failure === undefined ? null : truncateText(failure.message, TEXT_MAX),
  };
}

function connectionStatus({ world, servers }: Ensemble, { node, client }: ClientHandle): ProcessStatus {
  const { state, server } = peek(world.parts, client);
  if (state === 'CONNECTED') return server === -1 || canRoundTrip(world, node, server) ? 'connected' : 'cut-off';
  if (!servers.some((each) => canRoundTrip(world, node, each.node))) return 'cut-off';
  return state === 'CONNECTING' ? 'connecting' : 'closed';
}

/** In a large group, processes that are alike share a card. If that leaves too many, the least remarkable ones share the last. */
function foldCards(cards: readonly ApplicationCard[]): readonly ApplicationCard[] {
  if (cards.length <= CARDS_PER_ROW) return cards;
  const rankOf = ({ failure, role, status }: ApplicationCard): number =>
    [failure !== null, role?.isHolder, status !== 'connected', true].indexOf(true);
  const ranked = cards.toSorted((a, b) => rankOf(a) - rankOf(b));
  const alike = groupByKey(ranked, ({ role, status, isExpired, failure }) => JSON.stringify([role?.name, status, isExpired, failure]));
  return [...alike.slice(0, CARDS_PER_ROW - 1), alike.slice(CARDS_PER_ROW - 1).flat()].flatMap(mergeCards);
}

/** The merged card says only what is true of every member. */
function mergeCards(cards: readonly ApplicationCard[]): ApplicationCard[] {
  const [first] = cards;
  if (first === undefined) return [];
  const shared = <Key extends keyof typeof BLANK>(key: Key): ApplicationCard[Key] | (typeof BLANK)[Key] =>
    cards.every((card) => JSON.stringify(card[key]) === JSON.stringify(first[key])) ? first[key] : BLANK[key];
  return [
    {
      names: cards.flatMap(({ names }) => names),
      nodes: cards.flatMap(({ nodes }) => nodes),
      status: shared('status'),
      role: shared('role'),
      report: shared('report'),
      owns: shared('owns'),
      isExpired: shared('isExpired'),
      timeout: shared('timeout'),
      failure: shared('failure'),
    },
  ];
}

/** Each program has its own row, unless there are too many. */
function packRows(groups: ApplicationStage['rows']): ApplicationStage['rows'] {
  if (groups.length <= ROWS_MAX) return groups;
  const rows: ApplicationCard[][] = [];
  for (const group of groups) {
    const last = rows.at(-1);
    if (last !== undefined && last.length + group.length < CARDS_PER_ROW) last.push(...group);
    else rows.push([...group]);
  }
  return rows;
}

function callsBetween(
  cards: readonly ApplicationCard[],
  ends: readonly CallEnd[],
  { failures }: ApplicationHistory,
  { world }: Ensemble,
): ApplicationCall[] {
  const cardOf = new Map(cards.flatMap(({ names, nodes }) => [...names, ...nodes].map((each) => [each, names[0]])));
  const calls = new Map<string, ApplicationCall>();
  const add = (caller: string | number, peer: string | number, event: number, outcome: ApplicationCall['outcome'], text: string): void => {
    const [from, to] = [cardOf.get(caller), cardOf.get(peer)];
    if (from !== undefined && to !== undefined && from !== to)
      calls.set(`${from} ${to}`, { from, to, event, outcome, text: truncateText(text, TEXT_MAX) });
  };
  for (const { node, peer, event, at, outcome, error } of ends.toSorted((a, b) => a.event - b.event)) {
    const shown = world.now - at < SHOWN_US[outcome] ? outcome : 'idle';
    add(node, peer, event, shown, shown === 'refused' ? error : '');
  }
  for (const { node, event, call } of [...failures.values()].flatMap((each) => latestAt(each, world.events) ?? []))
    if (call !== null) add(call.peer, node, event, 'harmful', call.message);
  return [...calls.values()];
}
