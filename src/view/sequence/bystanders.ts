/** Accounts for the servers that a takeover's rows don't mention. */

import { FACT_TEXT } from '../../text/sequence-rows.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import { notesOfType, type ChartSource, type Exchange } from './exchange.ts';
import { isHello } from './handshake-rows.ts';
import { cutsAt, type ChartLine } from './lines.ts';

/** A server that misses a takeover rejoins in an exchange of its own. The lines show which are down, paused, or cut off. */
export function describeAbsent(exchange: Exchange, lines: readonly ChartLine[], source: ChartSource): string {
  const { eventLog, horizon, names } = source;
  const [leader] = notesOfType(exchange, 'established');
  if (exchange.kind !== 'takeover' || leader === undefined) return '';

  const isCut = cutsAt(source, leader.event);
  const learners = new Set(exchange.messages.filter(isHello).map(({ from }) => from));
  const running = lines.flatMap(({ role, nodes }) => (role === 'server' || role === 'observer' ? nodes : []));
  const absent = running.filter((node) => !learners.has(node) && !isCut(leader.node, node)).map(names.node);

  const rejoins = eventLog.live.syncs.filter(
    (sync) =>
      sync.event > leader.event &&
      sync.leader === names.node(leader.node) &&
      (sync.released ?? Infinity) <= horizon.event,
  );

  const joined = absent.filter((name) => rejoins.some(({ learner }) => learner === name));
  const missing = absent.filter((name) => !joined.includes(name));

  const clauses = [
    joined.length > 0 && FACT_TEXT.joinsLater(joined),
    missing.length > 0 && FACT_TEXT.notJoined(missing),
  ];

  return clauses.filter((clause) => clause !== false).join('; ');
}

/** Once a server has chosen a new leader, a lost connection may be to that one. */
export function listLeavers(exchange: Exchange, { cursor, names }: ChartSource): string[] {
  const [decision] = notesOfType(exchange, 'elected');
  return entriesUpTo(notesOfType(exchange, 'left-role'), Math.min(cursor.event, decision?.event ?? Infinity))
    .filter(({ note }) => note.role === 'FOLLOWING' && note.why === 'leader-lost')
    .map(({ node }) => names.node(node));
}
