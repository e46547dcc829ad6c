/** The spare clients that haven't started by the cursor, which no pane lists. */
import { useMemo } from 'react';
import type { LiveViewModel } from '../../src/view/live/view-model.ts';
import { useStore } from './store.ts';

export function listUnstartedClients({ clients }: LiveViewModel): number[] {
  return clients.flatMap(({ node, spare }) => (spare === 'unused' ? node : []));
}

/** The clients' activity changes with every frame, but this list keeps its identity until one of them starts. */
export function useUnstartedClients(): readonly number[] {
  const key = useStore(({ live }) => listUnstartedClients(live).join());
  return useMemo(() => (key === '' ? [] : key.split(',').map(Number)), [key]);
}
