/** The background traffic that the workbench's controls offer, as workloads. */

import type { ClientState } from '../../zookeeper/client/client-state.ts';

/** Name of the workload that the controls start when a client has none. */
export const TRAFFIC_NAME = 'traffic';

export const LOCK_PATH = '/lock';

export const TRAFFIC_COMMANDS = {
  write: ['set /$client $n'],
  read: ['set /$client $n', 'get /$client', 'get /$client', 'get /$client', 'get /$client'],
  lock: [`lock ${LOCK_PATH}`, `unlock ${LOCK_PATH}`],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type TrafficKind = keyof typeof TRAFFIC_COMMANDS;
export const TRAFFIC_KINDS: readonly TrafficKind[] = ['write', 'read', 'lock'];

export interface ClientTraffic {
  /** Name of the workload. */
  readonly name: string;
  /** Requests per second; null if the client sends the next one as soon as it has a reply. */
  readonly rate: number | null;
  /** Null for commands that a scenario chose. */
  readonly kind: TrafficKind | null;
  /** The rate of all the client's workloads together; null if one has none. */
  readonly totalRate: number | null;
}

/** Returns the client's latest workload that has requests left, preferring one that isn't stopped; null for none. */
export function clientTraffic({ workloads }: Readonly<ClientState>, time: number): ClientTraffic | null {
  const current = workloads.filter(({ nextAt, endsAt }) => endsAt > Math.max(time, nextAt));
  const workload = current.findLast(({ rate }) => rate !== 0) ?? current.at(-1);
  if (workload === undefined) return null;

  const { name, rate, commands } = workload;
  const totalRate = current.some((each) => each.rate === null)
    ? null
    : current.reduce((sum, each) => sum + (each.rate ?? 0), 0);
  return {
    name,
    rate,
    totalRate,
    kind: TRAFFIC_KINDS.find((kind) => TRAFFIC_COMMANDS[kind].join() === commands.join()) ?? null,
  };
}
