/** Client loads for benchmarks: a closed loop, a pipeline, or idle sessions that only ping. */

import { setTimeout as pause } from 'node:timers/promises';
import { quantile } from './measure.ts';
import { sendRequest, openWireClient, type ServerAddress, type WireRequest, type WireClient } from './wire-client.ts';

export interface LoadSpec {
  /** Number of outstanding requests per client; 1 is a closed loop. */
  readonly window: number;
  /** Number of requests of all clients together. */
  readonly count: number;
  readonly call: WireRequest;
}

export interface LoadResult {
  readonly perSecond: number;
  /** Latency quantiles in milliseconds, from sending a request to its answer. */
  readonly p50: number;
  readonly p99: number;
}

/** Returns the load's rate and latencies, once every request is answered. Each answer triggers the next request. */
export async function driveLoad(
  clients: readonly WireClient[],
  { window, count, call }: LoadSpec,
): Promise<LoadResult> {
  const latencies: number[] = [];
  const start = performance.now();
  let sent = 0;
  const loop = async (client: WireClient): Promise<void> =>
    new Promise((resolve, reject) => {
      const next = (): void => {
        if (sent === count) return resolve();

        sent += 1;
        const sentAt = performance.now();
        client.call(call, ({ error }) => {
          if (error !== 'OK') return reject(new Error(`${call.op} failed with ${error}`));
          latencies.push(performance.now() - sentAt);
          next();
        });
      };
      next();
    });

  await Promise.all(clients.flatMap((client) => Array.from({ length: window }, () => loop(client))));
  const seconds = (performance.now() - start) / 1000;
  return { perSecond: latencies.length / seconds, p50: quantile(latencies, 0.5), p99: quantile(latencies, 0.99) };
}

const RETRY_MS = 5;
const STARTUP_TIMEOUT_MS = 60_000;

/** Returns the milliseconds from `start` to the first answered request. The ensemble need not listen yet. */
export async function timeToFirstReply([address]: readonly ServerAddress[], start: number): Promise<number> {
  if (address === undefined) throw new Error('the ensemble has no servers');
  for (;;) {
    try {
      const client = await openWireClient(address, SESSION_MS);
      const reply = await sendRequest(client, { op: 'exists', path: '/', watch: false });
      const took = performance.now() - start;
      client.close();
      if (reply.error === 'OK') return took;
    } catch (error) {
      if (performance.now() - start > STARTUP_TIMEOUT_MS) throw error;
      await pause(RETRY_MS);
    }
  }
}

/** Maximum number of concurrent handshakes, as in a burst of real clients. */
const HANDSHAKES_MAX = 200;
/** Session timeout of an idle client, in milliseconds. The client pings three times per timeout. */
const SESSION_MS = 30_000;

export interface IdleClients {
  readonly clients: readonly WireClient[];
  /** Returns the number of clients that are still connected. */
  readonly alive: () => number;
  readonly leave: () => void;
}

/** Opens `count` idle sessions. Each one pings from the moment it exists. */
export async function openIdleClients(addresses: readonly ServerAddress[], count: number): Promise<IdleClients> {
  const clients: WireClient[] = [];
  const pings: NodeJS.Timeout[] = [];
  let opened = 0;
  const open = async (): Promise<void> => {
    for (let i = opened++; i < count; i = opened++) {
      const address = addresses[i % addresses.length];
      if (address === undefined) return;

      const client = await openWireClient(address, SESSION_MS);
      clients.push(client);
      pings.push(setInterval(() => client.call({ op: 'ping' }, () => undefined), client.timeoutMs / 3));
    }
  };

  await Promise.all(Array.from({ length: Math.min(HANDSHAKES_MAX, count) }, open));
  return {
    clients,
    alive: () => clients.filter((client) => !client.isLost()).length,
    leave: () => {
      pings.forEach((ping) => clearInterval(ping));
      clients.forEach((client) => client.close());
    },
  };
}
