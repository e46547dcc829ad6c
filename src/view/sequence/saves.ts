/**
 * What each server puts on its disk during a handshake. Zab is safe because of their order, so they're marked on its
 * line.
 */

import { zxidText } from '../../base/zxid.ts';
import { traceRowAt } from '../../ensemble/trace.ts';
import { isRead, type NotedEvent } from '../record/transcript.ts';
import type { ChartSource, Exchange, Moment } from './exchange.ts';
import { isSyncHeader } from './handshake-rows.ts';
import { LONG_US, type Row } from './rows.ts';

export type SaveKind = 'acceptedEpoch' | 'history' | 'currentEpoch';

export interface Save extends Moment {
  readonly kind: SaveKind;
  readonly node: number;
  /** The epoch, or the zxid at which the history ends. */
  readonly value: string;
}

const TURNS: readonly NotedEvent['note']['type'][] = ['elected', 'left-role', 'node-down'];

/** Oldest first. */
export function listSaves(exchange: Exchange, source: ChartSource): Save[] {
  if (exchange.kind !== 'takeover' && exchange.kind !== 'rejoin') return [];

  const headers = exchange.messages.filter(isSyncHeader);
  const lastTurnOf = ({ node, event }: NotedEvent): NotedEvent | undefined =>
    exchange.notes.findLast((each) => each.node === node && each.event < event && TURNS.includes(each.note.type));

  return exchange.notes.flatMap((noted) => {
    const { event, at, node } = noted;
    const saved = describeSave(noted, source);
    const turn = saved && lastTurnOf(noted);
    // A server also writes these files when it starts, and flushes its log when it leaves a role.
    if (saved === null || turn?.note.type !== 'elected') return [];

    const isSyncing = headers.some(
      (header) => header.to === node && header.event > turn.event && isRead(header, event),
    );
    return saved.kind !== 'history' || isSyncing ? { ...saved, event, at, node } : [];
  });
}

/**
 * Returns the index of the row that the save follows. Servers that share a row don't keep pace, so each one's own
 * messages decide.
 */
export function findRowAbove(rows: readonly Row[], { event, at, node }: Save): number {
  // The wait for a slow disk ends with the message that follows the save.
  const reached = rows.findLastIndex(
    (row) => row.event <= event || (row.kind === 'wait' && row.at - at < LONG_US && row.nodes.includes(node)),
  );
  const nextSent = rows.findIndex(({ messages }) => (messages.find(({ from }) => from === node)?.event ?? 0) >= event);
  return nextSent === -1 ? reached : Math.min(reached, nextSent - 1);
}

function describeSave({ event, note }: NotedEvent, { trace }: ChartSource): Pick<Save, 'kind' | 'value'> | null {
  switch (note.type) {
    case 'accepted-epoch':
    case 'current-epoch': {
      // With some bugs, the epoch changes in memory without its file.
      const isOnDisk = traceRowAt(trace, event)?.kind.startsWith('epoch-written') === true;
      return isOnDisk
        ? { kind: note.type === 'accepted-epoch' ? 'acceptedEpoch' : 'currentEpoch', value: String(note.epoch) }
        : null;
    }
    case 'log-on-disk':
    case 'truncated':
    case 'snapshot-done':
      return { kind: 'history', value: zxidText(note.zxid) };
    default:
      return null;
  }
}
