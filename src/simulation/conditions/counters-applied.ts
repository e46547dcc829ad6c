/** The moment at which a `set-counter` line is done, so that the next line reads the new values from any server. */

import { notesOf } from '../../actions/note.ts';
import { isUp } from '../../actions/server-ref.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isCountersTxn } from '../../zookeeper/server/processors/prep-counters.ts';

/** Whether the last server that's in touch with the others has just applied the transaction. */
export function haveCountersBeenApplied(ensemble: Ensemble): boolean {
  const { world, servers } = ensemble;
  const { parts, record } = world;
  const isInTouch = ({ node, refs }: ServerHandle): boolean =>
    isUp(ensemble, node) &&
    peek(parts, refs.peer).serving &&
    !peek(parts, nodeOf(world, node).part).paused &&
    canRoundTrip(world, record.node, node);
  return notesOf(record).some(
    (note) =>
      note.type === 'delivered' &&
      isCountersTxn(note.txn) &&
      servers.filter(isInTouch).every(({ refs }) => peek(parts, refs.database).lastProcessedZxid >= note.zxid),
  );
}
