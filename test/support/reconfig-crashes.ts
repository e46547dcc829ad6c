// Enumerates crashes during a reconfiguration. At each step, each subset of the servers crashes, and the others go on
// for a while. Then each subset that could form a quorum runs alone, and at last every server returns.

import { notesOf } from '../../src/actions/note.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { serverContextOf } from '../../src/ensemble/views.ts';
import type { DecisionTable } from '../../src/mutations/mutation.ts';
import { findUnhinderedServers, runningServers } from '../../src/properties/causes/hindrances.ts';
import { isEnsembleHealthy } from '../../src/properties/checks/liveness.ts';
import { scenarioFromPlainData } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { advanceSimulation, applyInput, forkSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { CONFIG_FILES, isConfigRecord } from '../../src/zookeeper/zab/quorum-config.ts';

/** The voters before and after. The last one of `from` leads. */
export interface MemberChange {
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** A run just after some servers have crashed and the others have gone on. */
export interface Crash {
  readonly name: string;
  readonly simulation: ScenarioSimulation;
}

export interface Restart extends Crash {
  /** The servers that run alone. */
  readonly sids: readonly number[];
}

const TICK_US = 400_000;
const INIT_LIMIT = 4;
/** How long the writes and the reconfiguration take without a crash. */
const CHANGE_US = 100_000;
/** Latencies from the leader to the other servers, which make them take each step at different times. */
const LATENCIES_MS = [1, 4, 10, 25];
/** An election may first have to wait out the timeouts of a few earlier ones. */
const RECOVERY_US = 6 * INIT_LIMIT * TICK_US;

export const serversOf = ({ from, to }: MemberChange): number[] =>
  [...new Set([...from, ...to])].toSorted((a, b) => a - b);
const namesOf = (sids: readonly number[]): string[] => sids.map((sid) => `s${sid}`);

function subsetsOf(sids: readonly number[]): number[][] {
  return Array.from({ length: 2 ** sids.length }, (_, bits) => sids.filter((_sid, i) => ((bits >> i) & 1) === 1));
}

function hasMajority(sids: readonly number[], voters: readonly number[]): boolean {
  return 2 * voters.filter((sid) => sids.includes(sid)).length > voters.length;
}

/** Returns the run just before its writes: one ahead of the reconfiguration, one during it, and one after it. */
function openChange(
  change: MemberChange,
  fastestFirst: readonly number[],
  waitUs: number,
  adapt: Adapt,
): ScenarioSimulation {
  const leader = `s${change.from.at(-1)}`;
  const joiners = namesOf(change.to.filter((sid) => !change.from.includes(sid)));
  const members = change.to.map((sid) => `server.${sid}=s${sid}:2888:3888;2181`).join();
  const file = {
    name: 'A reconfiguration during writes',
    check: ['I-RULE', 'I-SPEC'],
    ensemble: {
      servers: `${change.from.length}`,
      reconfigEnabled: 'true',
      skipACL: 'true',
      standaloneEnabled: 'false',
      tickTime: `${TICK_US}us`,
      initLimit: `${INIT_LIMIT}`,
      syncLimit: '3',
      maxNotificationInterval: '800ms',
    },
    clients: ['alice', 'bob', 'carol'].map((name) => ({ name, servers: leader })),
    script: [
      { until: 'all serving' },
      ...(joiners.length === 0 ? [] : [{ add: joiners }, { until: 'all serving' }]),
      { alice: 'create /a' },
      { bob: 'get /a' },
      { carol: 'get /a' },
      { wait: `${waitUs}us` },
      ...fastestFirst.map((sid, i) => ({
        link: { from: leader, to: `s${sid}`, latency: `${LATENCIES_MS[i]}ms` },
        for: `${CHANGE_US}us`,
      })),
      { bob: 'create /before', async: 'true' },
      { wait: '1ms' },
      { alice: `reconfig -members ${members}`, async: 'true' },
      // Late enough for a follower to ack the reconfiguration before it logs this write.
      { wait: '5ms' },
      { carol: 'create /during', async: 'true' },
      { wait: '50ms' },
      { bob: 'create /after', async: 'true' },
    ],
  };

  const simulation = openSimulation(openRun(scenarioFromPlainData(file, 'change'), { adaptDecisions: adapt }));
  simulation.ensemble.world.hashed = false;
  const isProposed = ({ world }: Ensemble): boolean =>
    notesOf(world.record).some(
      (note) => note.type === 'broadcast' && JSON.stringify(note.txn.body).includes('/before'),
    );

  if (advanceSimulation(simulation, { stops: isProposed }) !== 'asked') {
    throw new Error('The first write was never proposed');
  }

  return simulation;
}

type Adapt = (table: DecisionTable) => DecisionTable;

/** Decides whether to try a crash of these servers. */
type CrashFilter = (sids: readonly number[]) => boolean;

/**
 * Whether the last event changed what a crash of its server leaves behind: on its disk, or on the way to another
 * server.
 */
function isStep({ world: { record }, servers }: Ensemble): boolean {
  const { effect, node } = record;
  if (effect === null || !servers.some((server) => server.node === node)) return false;
  if (effect.type === 'send') return /^(PROPOSAL|ACK|COMMIT)/.test(effect.packet.type);
  return effect.type === 'append' ? effect.file.startsWith('log.') : effect.type === 'rename';
}

/**
 * Yields each subset's crash at each step. If a subset doesn't include the step's server, its crash is the same as one
 * step earlier.
 */
function* listCrashes(change: MemberChange, adapt: Adapt, isTried: CrashFilter): Generator<Crash> {
  const sids = serversOf(change);
  const followers = sids.filter((sid) => sid !== change.from.at(-1));
  // A leader checks its quorum only at every other half tick.
  for (const waitUs of [TICK_US / 2, TICK_US]) {
    for (const order of [followers.toReversed(), followers]) {
      const run = openChange(change, order, waitUs, adapt);
      const until = run.ensemble.world.now + CHANGE_US;

      while (advanceSimulation(run, { until, stops: isStep }) === 'asked') {
        const { id, node } = run.ensemble.world.record;
        const actor = run.ensemble.servers.find((server) => server.node === node)!.sid;
        for (const crashed of subsetsOf(sids).filter((subset) => subset.includes(actor) && isTried(subset))) {
          const simulation = forkSimulation(run);
          for (const sid of crashed) act(simulation, 'kill', sid);
          advanceSimulation(simulation, { until: until + TICK_US / 2 });
          yield {
            name: `fastest ${order.join()}, after ${waitUs} us: ${crashed.join()} crash at event ${id}`,
            simulation,
          };
        }
      }
    }
  }
}

/**
 * Yields each restart of each crash, except those that start from the same disks, commits, and running servers as an
 * earlier one.
 */
export function* listRestarts(change: MemberChange, adapt: Adapt, isTried: CrashFilter): Generator<Restart> {
  const all = serversOf(change);
  const quorums = subsetsOf(all).filter((sids) => hasMajority(sids, change.from) || hasMajority(sids, change.to));
  const seen = new Set<string>();

  for (const { name, simulation } of listCrashes(change, adapt, isTried)) {
    const { disks, processes } = describeState(simulation);
    for (const sids of quorums) {
      const key = `${disks} ${sids.map((sid) => `${sid} ${processes.get(sid)}`).join()}`;
      if (seen.has(key)) continue;
      seen.add(key);
      yield { name: `${name}, then ${sids.join()} run`, simulation, sids };
    }
  }
}

/**
 * Whether some of the servers that run alone lack the last commit, and are a quorum before or after the change. Only
 * those can lose it.
 */
export function risksLoss({ from, to }: MemberChange, { simulation, sids }: Restart): boolean {
  const servers = simulation.ensemble.servers.map(({ node }) => simulation.monitor.checker.state.ghost.servers[node]!);
  const lastCommit = Math.max(...servers.map((server) => server.lastCommit));
  const behind = servers
    .filter(({ sid, lastLogged }) => sids.includes(sid) && lastLogged < lastCommit)
    .map(({ sid }) => sid);
  return hasMajority(behind, from) || hasMajority(behind, to);
}

function describeState({ ensemble, monitor }: ScenarioSimulation): { disks: string; processes: Map<number, string> } {
  const { ghost } = monitor.checker.state;
  const servers = ensemble.servers.map(({ node }) => ghost.servers[node]!);
  const disks = servers.map(({ node, lastLogged, acceptedEpoch, currentEpoch }) => {
    const records = CONFIG_FILES.map((file) => serverContextOf(ensemble, node).disk.record(file, 0));
    const versions = records.map((record) =>
      record !== null && isConfigRecord(record) ? record.config.version : null,
    );
    return [lastLogged, acceptedEpoch, currentEpoch, ...versions].join();
  });

  const lastCommit = Math.max(...servers.map((server) => server.lastCommit));
  return {
    disks: `${disks.join(';')} ${lastCommit}`,
    processes: new Map(servers.map(({ sid, up, state }) => [sid, up ? state : 'down'])),
  };
}

/**
 * Runs the subset alone and then all servers. Returns what went wrong: the violated invariants, `no leader`, or `no
 * recovery`.
 */
export function tryRestart({ simulation: crashed, sids }: Restart): string[] {
  const simulation = forkSimulation(crashed);
  const { ensemble, monitor } = simulation;
  const { ghost } = monitor.checker.state;
  const runFor = (us: number, stops: () => boolean): void =>
    void advanceSimulation(simulation, { until: ensemble.world.now + us, stops });
  const failures: string[] = [];

  for (const { sid } of ensemble.servers) if (!sids.includes(sid)) act(simulation, 'kill', sid);
  for (const sid of sids) act(simulation, 'start', sid);

  // Even a subset that can't establish a leader gets the time to try, because that may change its epochs.
  const epoch = ghost.maxEstablished;
  const hasNewLeader = (): boolean => ghost.maxEstablished > epoch;
  const hasLeader = (): boolean =>
    runningServers(ghost).some(({ state, zabState }) => state === 'LEADING' && zabState === 'BROADCAST');
  runFor(3 * TICK_US, hasNewLeader);
  if (!hasNewLeader() && !hasLeader() && findUnhinderedServers(ghost, ensemble) !== null) {
    runFor(RECOVERY_US, hasNewLeader);
    if (!hasNewLeader() && findUnhinderedServers(ghost, ensemble) !== null) failures.push('no leader');
  }

  for (const { sid } of ensemble.servers) act(simulation, 'start', sid);
  const isSettled = (): boolean => ensemble.world.record.notes.length > 0 && isEnsembleHealthy(monitor.checker.state);
  if (advanceSimulation(simulation, { until: ensemble.world.now + RECOVERY_US, stops: isSettled }) !== 'asked') {
    failures.push('no recovery');
  }

  return [...monitor.checker.violations.map(({ property }) => property), ...failures];
}

function act(simulation: ScenarioSimulation, type: 'kill' | 'start', sid: number): void {
  const { node } = simulation.ensemble.servers.find((server) => server.sid === sid)!;
  applyInput(simulation, { type, node });
}
