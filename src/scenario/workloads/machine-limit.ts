/** Rejects a scenario whose groups of clients need more nodes than a run can have. */

import { formatCount } from '../../base/english.ts';
import { NODES_MAX } from '../../kernel/link-connect.ts';
import type { Scenario } from '../parse-scenario.ts';

/** `others` is the number of nodes that aren't simulated clients. Throws InputError. */
export function checkMachineCount({ document: { clients = [] }, errorAt }: Scenario, others: number): void {
  const first = clients[Math.max(0, NODES_MAX - others)];
  if (others + clients.length <= NODES_MAX) return;

  const path = first === undefined ? ['script'] : ['clients', first.entry];
  const fits = NODES_MAX - others - clients.findIndex(({ entry }) => entry === first?.entry);
  const message = `a run can have at most ${formatCount(NODES_MAX)} servers and clients, but this one has ${formatCount(others + clients.length)}`;
  throw errorAt(
    path,
    message,
    first?.group === undefined || fits < 1 ? { isUnwanted: true } : { at: [...path, 'count'], value: String(fits) },
  );
}
