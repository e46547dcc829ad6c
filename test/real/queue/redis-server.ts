// Runs a Redis server for the test on a free port. Its files are in a temporary folder.

import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { Redis } from 'ioredis';
import { freePorts } from '../../conformance/reference.ts';
import { newFolder } from '../../support/folder.ts';
import type { Tool } from '../../support/suites.ts';

export function findRedis(): Tool<string> {
  const has = spawnSync('redis-server', ['--version']).status === 0;
  return has ? { found: 'redis-server' } : { install: 'on Debian: apt-get install redis-server' };
}

export interface RedisServer {
  readonly url: string;
  readonly client: Redis;
  /** Kills the process, which loses everything in memory, and starts a new one on the same port. */
  readonly crash: () => Promise<void>;
  readonly end: () => Promise<void>;
}

export async function startRedis(): Promise<RedisServer> {
  const port = (await freePorts(1))[0]!;
  let server = await start(port);
  const client = new Redis({ port, host: '127.0.0.1', maxRetriesPerRequest: null });
  client.on('error', () => {});
  const kill = async (): Promise<void> => {
    const ended = once(server, 'exit');
    server.kill('SIGKILL');
    await ended;
  };

  return {
    url: `redis://127.0.0.1:${port}`,
    client,
    crash: async () => {
      await kill();
      server = await start(port);
    },
    end: async () => {
      client.disconnect();
      await kill();
    },
  };
}

async function start(port: number): Promise<ChildProcess> {
  const options = { port, bind: '127.0.0.1', dir: newFolder(), save: '' };
  const argv = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const server = spawn('redis-server', argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  for await (const chunk of server.stdout.iterator({ destroyOnReturn: false })) {
    if (String(chunk).includes('Ready to accept')) break;
  }

  server.stdout.resume();
  return server;
}
