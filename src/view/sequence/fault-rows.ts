/** The faults and repairs that happen during a chart's exchange. */

import { faultEffectOf } from '../../actions/action-effect.ts';
import { FACT_TEXT, faultEndWords } from '../../text/sequence-rows.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { FaultSnapshot, RecordedFault } from '../record/fault-spans.ts';
import type { ChartSource } from './exchange.ts';
import { makeRow, type Row } from './rows.ts';

/**
 * Returns the faults that began or ended after the event `since`, up to `until`. Those of clients that take no part are
 * left out.
 */
export function faultRows(
  { eventLog: { faultSnapshots }, ensemble, names }: ChartSource,
  since: number,
  until: number,
  clients: readonly number[],
): Row[] {
  const first = countUpToEvent(faultSnapshots, since);
  const takesPart = (node: number): boolean =>
    clients.includes(node) || ensemble.servers.some((server) => server.node === node);

  return faultSnapshots.slice(first, countUpToEvent(faultSnapshots, until)).flatMap((snapshot, i) => {
    const { action, active, mark, at } = snapshot;
    if (action?.type === 'remove') return makeRow('fault', snapshot, FACT_TEXT.destroyed(names.node(action.node)));

    const before = faultSnapshots[first + i - 1];
    const listed = active.filter((each) => before?.active.includes(each) !== true);
    const repaired = before === undefined ? [] : listRepaired(before, snapshot);
    const changed = repaired.length > 0 ? repaired : listed;
    if (changed.length === 0 && mark !== null) return makeRow('fault', snapshot, [mark.title, mark.server]);

    return changed
      .filter(({ nodes }) => at > 0 && (nodes.length === 0 || nodes.some(takesPart)))
      .map((fault) => {
        const nodes = fault.nodes.length === 1 ? fault.nodes : [];
        if (active.includes(fault)) return makeRow('fault', snapshot, [fault.title, fault.detail], { nodes });

        // What a repair leaves behind is listed as a new fault.
        const words = listed.length > 0 ? FACT_TEXT.partlyRepaired(fault.title, fault.subject) : faultEndWords(fault);
        return makeRow('fact', snapshot, words, { nodes });
      });
  });
}

/** A fault also leaves the list when a new one replaces it, or when a restart ends its process. Neither is a repair. */
function listRepaired(before: FaultSnapshot, { action, active, mark, onsets }: FaultSnapshot): RecordedFault[] {
  const ended = before.active.filter((each) => !active.includes(each));
  if (action !== null && faultEffectOf(action) === 'heal') return ended;
  if ([...onsets.keys()].some((piece) => !before.onsets.has(piece))) return [];
  return mark === null ? ended : ended.filter(({ kind }) => kind === 'down' || kind === 'off');
}
