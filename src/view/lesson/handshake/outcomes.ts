/** The rows of a lesson's handshake that say what its messages have achieved, or failed to. */

import { OUTCOME_TEXT } from '../../../text/handshake.ts';
import { describeLeftRole } from '../../../text/narration/left-role.ts';
import { roleAt, type RoleChange } from '../../facts/processes.ts';
import { learnerDeadline } from '../../live/countdowns.ts';
import type { NotedEvent } from '../../record/transcript.ts';
import { notesOfType, type ChartSource, type Exchange } from '../../sequence/exchange.ts';
import { isHello } from '../../sequence/handshake-rows.ts';

export interface OutcomeRow {
  readonly kind: 'elected' | 'promised' | 'established' | 'committed' | 'refused' | 'failed' | 'left' | 'waiting';
  readonly event: number;
  /** The server that it's about. */
  readonly node: number;
  readonly text: string;
}

export function outcomeRows(exchange: Exchange, source: ChartSource): OutcomeRow[] {
  return exchange.notes.flatMap((noted) => describeNote(exchange, noted, source));
}

/** Returns a row for each learner whose leader is down, until it notices. Nothing else would move in the meantime. */
export function waitingRows(
  exchanges: readonly Exchange[],
  { ensemble, eventLog, horizon, names }: ChartSource,
): OutcomeRow[] {
  const hellos = exchanges.flatMap(({ messages }) => messages.filter(isHello));
  return ensemble.servers.flatMap(({ node }) => {
    const hello = hellos.findLast(({ from }) => from === node);
    const hasMovedOn = eventLog.processes.servers.some(
      (change) => change.node === node && change.event > (hello?.event ?? 0) && change.event <= horizon.event,
    );
    if (hello === undefined || hasMovedOn || roleAt(eventLog.processes, hello.to, horizon.event) !== 'down') return [];

    const leftUs = learnerDeadline(ensemble.world, node) - horizon.at;
    const text = OUTCOME_TEXT.waits(names.node(node), names.node(hello.to), leftUs);
    return leftUs > 0 && leftUs < Infinity ? { kind: 'waiting', event: horizon.event, node, text } : [];
  });
}

function describeNote(exchange: Exchange, noted: NotedEvent, source: ChartSource): OutcomeRow[] {
  const { event, node, note } = noted;
  const { names } = source;
  const name = names.node(node);

  switch (note.type) {
    case 'elected': {
      if (names.server(note.leader) !== name) return [];
      const agreed = notesOfType(exchange, 'quorum-agrees').findLast(
        (each) => each.event <= event && each.node === node,
      );
      return [
        { kind: 'elected', event, node, text: OUTCOME_TEXT.elected(name, agreed?.note.vote) },
        ...failedAttempt(exchange, noted, source),
      ];
    }
    case 'epoch-acked':
      return note.quorum === undefined
        ? []
        : [{ kind: 'promised', event, node, text: OUTCOME_TEXT.promised(name, note.quorum.map(names.server)) }];
    case 'follower-ahead':
      return [{ kind: 'refused', event, node, text: OUTCOME_TEXT.refused(name, names.server(note.sid)) }];
    case 'established':
      return [{ kind: 'established', event, node, text: OUTCOME_TEXT.established(name, note.history) }];
    case 'left-role': {
      // A learner whose connection closes has nothing to explain.
      const isNews = note.role === 'LEADING' || note.limit !== undefined;
      return isNews ? [{ kind: 'left', event, node, text: OUTCOME_TEXT.leaves(name, describeLeftRole(note)) }] : [];
    }
    case 'broadcast': {
      const exit = notesOfType(exchange, 'committed').length === 0 ? findNextRole(noted, source) : undefined;
      return exit === undefined
        ? []
        : [{ kind: 'failed', event: exit.event, node, text: OUTCOME_TEXT.notCommitted(name, note.zxid) }];
    }
    case 'committed':
      return [{ kind: 'committed', event, node, text: OUTCOME_TEXT.committed(name, note.zxid) }];
    default:
      return [];
  }
}

/** Says which quorum an election's winner lacked, if it has gone down or given up. */
function failedAttempt(exchange: Exchange, won: NotedEvent, source: ChartSource): OutcomeRow[] {
  const exit = findNextRole(won, source);
  if (exit === undefined || exit.role === 'leader') return [];

  const hadPromises = notesOfType(exchange, 'epoch-acked').some(
    ({ event, node, note }) =>
      node === won.node && won.event < event && event < exit.event && note.quorum !== undefined,
  );

  const describe = hadPromises ? OUTCOME_TEXT.notEstablished : OUTCOME_TEXT.noPromises;
  return [{ kind: 'failed', event: exit.event, node: won.node, text: describe(source.names.node(won.node)) }];
}

function findNextRole({ node, event }: NotedEvent, { eventLog, horizon }: ChartSource): RoleChange | undefined {
  return eventLog.processes.servers.find(
    (change) =>
      change.node === node && change.role !== 'elected' && change.event > event && change.event <= horizon.event,
  );
}
