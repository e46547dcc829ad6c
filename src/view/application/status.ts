/** How the application is doing at one moment, for the scoreboard and the caption. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isRunning } from '../../ensemble/health.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isMeasured, type RequestRecord } from '../live/requests.ts';
import type { ApplicationHealth } from './health.ts';
import { hasApplication, hasPrograms, isSessionExpired, latestAt, type ApplicationHistory } from './history.ts';
import { findStatus, type ProcessStatus } from './picture/processes.ts';
import type { Role } from './roles.ts';

export interface RoleHolder {
  readonly name: string;
  readonly role: Role;
}

const ABSENCES = ['paused', 'frozen', 'stalled', 'down', 'cut-off'] as const satisfies readonly ProcessStatus[];

export interface ApplicationStatus {
  readonly hasPrograms: boolean;
  readonly health: Pick<ApplicationHealth, 'items' | 'excuse'>;
  readonly workloads: readonly {
    readonly name: string;
    readonly succeeded: number;
    readonly failed: number;
    readonly hasJustFailed: boolean;
  }[];
  /** The only process with a holder's role, unless that role has just changed hands. */
  readonly holder: RoleHolder | null;
  /**
   * A process that has kept a holder's role beyond its session. `rival` is the only other one that has had that role
   * for a while.
   */
  readonly stale: (RoleHolder & { readonly rival: string | null }) | null;
  /** The oldest measured request of a running process, once it has taken LONG_WAIT_US. */
  readonly overdue: { readonly client: string; readonly workload: string } | null;
  /** The processes that a fault keeps from working, by the status on their cards. */
  readonly absent: readonly { readonly status: ProcessStatus; readonly names: readonly string[] }[];
}

export const LONG_WAIT_US = 5_000_000;
const RECENT_US = 2_500_000;

export function applicationStatus(
  ensemble: Ensemble,
  history: ApplicationHistory,
  waiting: readonly RequestRecord[],
  time: number,
): ApplicationStatus | null {
  if (!hasApplication(ensemble, history)) return null;
  const { world } = ensemble;
  const processes = ensemble.clients.flatMap((client) => {
    const { node, name } = client;
    const change = latestAt(history.processes.get(node), world.events);
    return change === undefined ? [] : { node, name, ...change, status: findStatus(ensemble, client) };
  });

  const holders = processes.flatMap(({ role, ...rest }) => (role?.isHolder === true ? { ...rest, role } : []));
  const peersOf = ({ name, role }: RoleHolder): typeof holders =>
    holders.filter((each) => each.name !== name && each.role.name === role.name && each.role.recipe === role.recipe);

  // A caption can't keep up with a role that's taken in turns.
  const isSteady = ({ at }: { readonly at: number }): boolean => time - at > RECENT_US;
  const holder = holders.find((each) => isSteady(each) && peersOf(each).length === 0);
  const stale = holders.find(({ node }) => isSessionExpired(ensemble, node));
  const rivals = stale === undefined ? [] : peersOf(stale);
  const overdue = waiting.find(
    (each) => isMeasured(each) && time - each.at > LONG_WAIT_US && isRunning(world, each.node),
  );
  const { items = [], excuse = null } = latestAt(history.health, world.events) ?? {};
  return {
    health: { items, excuse },
    hasPrograms: hasPrograms(ensemble),
    workloads: [...history.scores].flatMap(([name, scores]) => {
      const score = latestAt(scores, world.events);
      if (score === undefined) return [];
      return {
        name,
        succeeded: score.succeeded,
        failed: score.failed,
        hasJustFailed: time - (score.lastFailedAt ?? -Infinity) < RECENT_US,
      };
    }),
    holder: holder === undefined ? null : { name: holder.name, role: holder.role },
    stale:
      stale === undefined
        ? null
        : {
            name: stale.name,
            role: stale.role,
            rival: rivals.length === 1 ? (rivals.find(isSteady)?.name ?? null) : null,
          },
    overdue: overdue === undefined ? null : { client: nodeOf(world, overdue.node).name, workload: overdue.workload },
    absent: ABSENCES.flatMap((status) => {
      const names = processes.flatMap((each) => (each.status === status ? each.name : []));
      return names.length === 0 ? [] : { status, names };
    }),
  };
}
