/** Measures one ensemble, simulated or real, under each client load that the benchmark reports. */

import { setTimeout as pause } from 'node:timers/promises';
import { bytesOfUtf8 } from '../../base/bytes.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import type { ServerProcesses } from './server-process.ts';
import { sendRequest, type WireRequest } from './wire-client.ts';
import { driveLoad, openIdleClients, timeToFirstReply, type LoadResult } from './wire-load.ts';

/** Loads are counted instead of timed, because memory grows with the writes, and a faster machine would do more. */
export interface LoadBenchOptions {
  /** Requests in the pipelined loads, and again in their warm-up. */
  readonly pipelined: Readonly<Record<'reads' | 'writes', number>>;
  /** Requests in each load that sends one at a time. */
  readonly sequential: number;
  /** Numbers of idle sessions to measure with, one measurement each. */
  readonly crowds: readonly number[];
  /** Time in milliseconds that the idle sessions ping before the survivors are counted. */
  readonly idleMs: number;
}

export interface IdleSessionsResult {
  readonly count: number;
  readonly openedPerSecond: number;
  readonly alive: number;
  readonly memory: number | null;
  /** Read load of one active client beside the idle sessions, in a closed loop. */
  readonly reads: LoadResult;
}

export interface LoadMeasurements {
  readonly reads: LoadResult;
  readonly writes: LoadResult;
  readonly readAlone: LoadResult;
  readonly writeAlone: LoadResult;
  /** Resident memory after the loads above, in megabytes; null if unknown. */
  readonly memory: number | null;
  readonly crowds: readonly IdleSessionsResult[];
}

const CLIENTS = 10;
const PIPELINE_DEPTH = 100;
const PATH = '/bench';
const DATA = bytesOfUtf8('x'.repeat(100));
const READ: WireRequest = { op: 'getData', path: PATH, watch: false };
const WRITE: WireRequest = { op: 'setData', path: PATH, data: DATA, version: -1 };

export async function measureUnderLoad(processes: ServerProcesses, size: LoadBenchOptions): Promise<LoadMeasurements> {
  const { addresses } = processes;
  for (const address of addresses) await timeToFirstReply([address], processes.start);
  const idle = await openIdleClients(addresses, CLIENTS);
  const [one] = idle.clients;
  if (one === undefined) throw new Error('there is no server to measure');

  await sendRequest(one, { op: 'create', path: PATH, data: DATA, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' });
  for (const client of idle.clients) await sendRequest(client, { op: 'sync', path: PATH }); // otherwise a read could miss the new znode

  const readLoad = { window: PIPELINE_DEPTH, count: size.pipelined.reads, call: READ };
  const writeLoad = { window: PIPELINE_DEPTH, count: size.pipelined.writes, call: WRITE };
  for (const warmUp of [readLoad, writeLoad]) await driveLoad(idle.clients, warmUp);

  const reads = await driveLoad(idle.clients, readLoad);
  const writes = await driveLoad(idle.clients, writeLoad);
  const readAlone = await driveLoad([one], { window: 1, count: size.sequential, call: READ });
  const writeAlone = await driveLoad([one], { window: 1, count: size.sequential, call: WRITE });
  const memory = processes.memory();
  idle.leave();

  const crowds: IdleSessionsResult[] = [];
  for (const count of size.crowds) crowds.push(await measureIdleSessions(processes, count, size));
  return { reads, writes, readAlone, writeAlone, memory, crowds };
}

async function measureIdleSessions(
  { addresses, memory }: ServerProcesses,
  count: number,
  { sequential, idleMs }: LoadBenchOptions,
): Promise<IdleSessionsResult> {
  const start = performance.now();
  const idle = await openIdleClients(addresses, count);
  const openedPerSecond = (count * 1000) / (performance.now() - start);
  await pause(idleMs);
  const [one] = idle.clients;
  if (one === undefined) throw new Error('there is no server to measure');

  const reads = await driveLoad([one], { window: 1, count: sequential, call: READ });
  const result = { count, openedPerSecond, alive: idle.alive(), memory: memory(), reads };
  idle.leave();
  return result;
}
