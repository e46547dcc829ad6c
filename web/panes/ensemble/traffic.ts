/**
 * The clients' requests and background traffic as script lines, so that links, undo, and export reproduce them like any
 * other action.
 */
import { LOCK_PATH, TRAFFIC_COMMANDS, TRAFFIC_NAME, type TrafficKind } from '../../../src/view/live/traffic.ts';
import type { ClientActivity, LiveViewModel } from '../../../src/view/live/view-model.ts';
import type { FaultEndingLine } from '../../../src/view/stage/faults.ts';

export interface TrafficSetting {
  /** Requests per second from each client. */
  readonly rate: number;
  /** Null keeps the commands that the scenario chose. */
  readonly kind: TrafficKind | null;
}

export const isOnStage = ({ spare }: ClientActivity): boolean => spare !== 'unused' && spare !== 'removed';
export const isSending = ({ traffic }: ClientActivity): boolean => traffic !== null && traffic.rate !== 0;

/** The setting of the first client that has traffic. Its rate is null if it sends as fast as it can. */
export function currentTraffic({ clients }: LiveViewModel): {
  readonly rate: number | null;
  readonly kind: TrafficKind | null;
} {
  const shown = clients.filter(isOnStage);
  return (
    (shown.find(isSending) ?? shown.find(({ traffic }) => traffic !== null))?.traffic ?? { rate: 0, kind: 'write' }
  );
}

interface TrafficPlan {
  /** Creates the znodes that the workloads need. */
  readonly setup: readonly FaultEndingLine[];
  readonly workloads: readonly FaultEndingLine[];
}

export function trafficLines(clients: readonly ClientActivity[], setting: TrafficSetting): FaultEndingLine[] {
  const { setup, workloads } = planTraffic(clients, setting);
  return [...setup, ...workloads];
}

/** Clients that share a workload share a line, which spreads their requests evenly. */
export function planTraffic(clients: readonly ClientActivity[], { rate, kind }: TrafficSetting): TrafficPlan {
  const changed = clients.filter(({ traffic }) => traffic !== null || rate > 0 || kind !== null);
  const kindOf = ({ traffic }: ClientActivity): TrafficKind | null =>
    traffic === null ? (kind ?? 'write') : traffic.kind === kind ? null : kind;
  const groupOf = (client: ClientActivity): string => `${client.traffic?.name ?? TRAFFIC_NAME} ${kindOf(client)}`;
  const setup = (rate === 0 ? [] : changed).flatMap((client, i) => {
    const wanted = kind ?? kindOf(client);
    if (wanted === 'lock') return i === 0 && !client.hasLock ? [runOnce(client, `create ${LOCK_PATH}`)] : [];
    return wanted === null || client.hasZnode ? [] : [runOnce(client, 'create /$client 0')];
  });

  const firsts = changed.filter((client, i) => changed.findIndex((other) => groupOf(other) === groupOf(client)) === i);
  const workloads = firsts.map((first): FaultEndingLine => {
    const commands = kindOf(first);
    const names = changed.filter((other) => groupOf(other) === groupOf(first)).map(({ name }) => name);
    const as = first.traffic?.name ?? TRAFFIC_NAME;
    return [
      'workload',
      { clients: names, as, ...(commands !== null && { do: TRAFFIC_COMMANDS[commands] }), rate: `${rate}/s` },
    ];
  });

  return { setup, workloads };
}

/** Unlike a request, a workload runs in the background, and waits for a client that's still starting. */
function runOnce({ name }: ClientActivity, command: string): FaultEndingLine {
  return ['workload', { clients: name, as: 'setup', do: command, rate: '1/s', for: '1s' }];
}

/** Returns the lines that bring in the next spare client with the others' traffic; empty if there's none. */
export function addClientLines(live: LiveViewModel): FaultEndingLine[] {
  const spare = live.clients.find((client) => !isOnStage(client));
  if (spare === undefined) return [];
  const { rate, kind } = currentTraffic(live);
  return [
    [spare.spare === 'unused' ? 'start' : 'open', spare.name],
    ...trafficLines([spare], { rate: rate ?? 1, kind }),
  ];
}

/** Returns the command that writes to the client's own znode, and the one that reads it. */
export function ownCommands({ name, hasZnode }: ClientActivity): { readonly write: string; readonly read: string } {
  return hasZnode
    ? { write: `set /${name} hello`, read: `get /${name}` }
    : { write: `create /${name} hello`, read: 'ls /' };
}
