/** Divides a takeover or a rejoin into Zab's phases. A time without a possible quorum gets a heading of its own. */

import { PHASE_WORDS, WAIT_TEXT } from '../../text/sequence-rows.ts';
import { timeSpanText } from '../../text/time.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import { notesOfType, type ChartSource, type Exchange, type Moment } from './exchange.ts';
import { isSyncHeader } from './handshake-rows.ts';
import { listTerms } from './retry-loops.ts';
import { LONG_US, makeRow, type Row } from './rows.ts';

interface PhaseChange {
  readonly at: number;
  readonly phase: keyof typeof PHASE_WORDS;
}

/** Puts a heading above the rows of each phase. The last one lasts until `end`. */
export function withPhases(rows: readonly Row[], exchange: Exchange, end: Moment, source: ChartSource): Row[] {
  const own = protocolPhases(exchange, end, source);
  const blocked = exchange.kind === 'takeover' ? listSpansWithoutQuorum(exchange, end, source) : [];
  const times = [...own.map(({ at }) => at), ...blocked.flatMap(({ at, to }) => (to < end.at ? [at, to] : at))].sort(
    (a, b) => a - b,
  );
  const changes = times
    .flatMap((at) => {
      const current =
        blocked.find((span) => span.at <= at && at < span.to) ?? own.findLast((change) => change.at <= at);
      return current === undefined ? [] : { at, phase: current.phase };
    })
    .filter(({ phase }, i, all) => phase !== all[i - 1]?.phase);

  const result = [...rows];
  for (const [i, { at, phase }] of changes.entries()) {
    const durationUs = (changes[i + 1]?.at ?? end.at) - at;
    const found = result.findIndex((row) => row.at > at || (row.at === at && row.kind === 'message'));
    const place = found === -1 ? result.length : found;
    const event = result[place]?.event ?? end.event;

    // The quorum may have been lost before the chart begins. Its heading has the whole time, as the result card does.
    const [name, detail] = PHASE_WORDS[phase];
    const words = [name, at < exchange.at ? WAIT_TEXT.since(at) : detail] as const;
    result.splice(place, 0, makeRow('phase', { event, at: Math.max(at, exchange.at) }, words, { durationUs, phase }));
  }

  // The phases end when the leader serves, although a straggler may still be waiting.
  const lateWait = result.find(({ kind, at }) => kind === 'wait' && at > end.at);
  if (lateWait !== undefined) {
    const durationUs = (result.at(-1) ?? lateWait).at - end.at;
    result.splice(
      result.indexOf(lateWait),
      0,
      makeRow('phase', { event: lateWait.event, at: end.at }, PHASE_WORDS.after, { durationUs }),
    );
  }

  return trimWaits(result);
}

/**
 * Servers wait side by side. A wait keeps only the time that no earlier wait or phase has, so a phase's waits never
 * exceed its length.
 */
function trimWaits(rows: readonly Row[]): Row[] {
  let counted = 0;
  return rows.flatMap((row) => {
    if (row.kind === 'phase') counted = row.at;
    if (row.kind !== 'wait') return row;

    const durationUs = Math.min(row.durationUs, row.at - counted);
    if (durationUs < Math.min(LONG_US, row.durationUs)) return [];

    counted = row.at;
    return { ...row, name: timeSpanText(durationUs), durationUs };
  });
}

function protocolPhases(exchange: Exchange, end: Moment, source: ChartSource): PhaseChange[] {
  const { at: start, notes, messages } = exchange;
  const changes: PhaseChange[] = [{ at: start, phase: 'election' }];
  const entries = [...notes, ...messages.filter(isSyncHeader)].sort((a, b) => a.event - b.event);
  const decided = new Set<number>();

  // After the win that lasted, a learner that starts over holds no new election.
  const [established] = notesOfType(exchange, 'established');
  const term = established && listTerms(exchange, source).findLast(({ from }) => from < established.event);
  const won = term?.from ?? Infinity;

  for (const entry of entriesUpTo(entries, end.event)) {
    const { at } = entry;
    if ('packet' in entry) {
      changes.push({ at, phase: 'sync' });
    } else if (entry.note.type === 'elected') {
      if (decided.size === 0) changes.push({ at, phase: 'discovery' });
      decided.add(entry.node);
    } else if (entry.note.type === 'node-down') {
      // An attempt ends with the last server that took part in it.
      if (decided.delete(entry.node) && decided.size === 0) changes.push({ at, phase: 'again' });
    } else if (entry.note.type === 'election-started' && decided.has(entry.node) && entry.event < won) {
      changes.push({ at, phase: 'again' });
      decided.clear();
    }
  }

  return changes;
}

function listSpansWithoutQuorum(
  exchange: Exchange,
  end: Moment,
  { eventLog: { live } }: ChartSource,
): (PhaseChange & { readonly to: number })[] {
  // Before the first quorum, the servers are only starting.
  const changes = entriesUpTo(live.faults.quorumChanges, end.event);
  return changes.flatMap(({ at, isPossible }, i) => {
    const to = changes[i + 1]?.at ?? end.at;
    return i === 0 || isPossible || to <= Math.max(at, exchange.at) ? [] : { at, to, phase: 'no-quorum' as const };
  });
}
