// Runs Debian's Patroni with PostgreSQL. Patroni stores the name of its leader in ZooKeeper.

import { type ChildProcess, spawn } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { freePorts } from '../../conformance/reference.ts';
import type { Tool } from '../../support/suites.ts';

const PATRONI = '/usr/bin/patroni';
const VERSIONS = '/usr/lib/postgresql';

/** Finds the folder with PostgreSQL's commands. */
export function findPatroni(): Tool<string> {
  const [version] = existsSync(VERSIONS)
    ? readdirSync(VERSIONS).filter((each) => existsSync(join(VERSIONS, each, 'bin/postgres')))
    : [];
  return existsSync(PATRONI) && version !== undefined
    ? { found: join(VERSIONS, version, 'bin') }
    : { install: 'on Debian: apt-get install patroni postgresql' };
}

export interface Postgres {
  readonly name: string;
  /** Whether Patroni reports this member as the leader. */
  readonly leads: () => Promise<boolean>;
  /** Whether this member replicates from a leader and has its data. */
  readonly follows: () => Promise<boolean>;
  readonly log: () => string;
}

export interface Cluster {
  readonly nodes: readonly Postgres[];
  readonly end: () => Promise<void>;
}

/** User to run as. PostgreSQL refuses to run as root. */
const user =
  process.getuid?.() === 0 ? { uid: idOf('/etc/passwd', 'postgres'), gid: idOf('/etc/group', 'postgres') } : {};

function idOf(file: string, name: string): number {
  const line = readFileSync(file, 'utf8')
    .split('\n')
    .find((each) => each.startsWith(`${name}:`));
  return Number(line?.split(':')[2] ?? 0);
}

/** Starts the members. The second one waits for a leader, whose data it copies. */
export async function startPatroni(bin: string, connectString: string, names: readonly string[]): Promise<Cluster> {
  const running: ChildProcess[] = [];
  const nodes: Postgres[] = [];
  const folders: string[] = [];
  const end = async (): Promise<void> => {
    await Promise.all(running.map(stop));
    for (const folder of folders) rmSync(folder, { recursive: true, force: true });
  };

  try {
    for (const name of names) {
      // The user `postgres` must be able to read this folder, so it is not inside the test run's own.
      const folder = mkdtempSync(join(tmpdir(), 'patroni-'));
      folders.push(folder);
      const [sql, rest] = (await freePorts(2)) as [number, number];
      own(folder);
      writeFileSync(
        join(folder, 'patroni.json'),
        JSON.stringify(configOf({ name, folder, bin, connectString, sql, rest })),
      );

      const log = openSync(join(folder, 'log'), 'a');
      running.push(
        spawn(PATRONI, [join(folder, 'patroni.json')], {
          ...user,
          cwd: folder,
          stdio: ['ignore', log, log],
          detached: true,
        }),
      );

      const is = (role: string) => async (): Promise<boolean> =>
        fetch(`http://127.0.0.1:${rest}/${role}`, { signal: AbortSignal.timeout(15_000) }).then(
          ({ status }) => status === 200,
          () => false,
        );

      const node = {
        name,
        leads: is('leader'),
        follows: is('replica'),
        log: () => readFileSync(join(folder, 'log'), 'utf8'),
      };

      nodes.push(node);
      await until(nodes.length === 1 ? node.leads : node.follows, () => node.log());
    }
  } catch (error) {
    await end();
    throw error;
  }

  return { nodes, end };
}

/** Polls until the condition holds. */
export async function until(isSo: () => Promise<boolean>, log: () => string, withinMs = 40_000): Promise<void> {
  const deadline = Date.now() + withinMs;
  while (!(await isSo())) {
    if (Date.now() > deadline) throw new Error(`not within ${withinMs} ms:\n${log().slice(-3000)}`);
    await pause(100);
  }
}

function own(folder: string): void {
  mkdirSync(join(folder, 'data'));
  for (const path of [folder, join(folder, 'data')]) {
    chmodSync(path, 0o700);
    if (user.uid !== undefined) chownSync(path, user.uid, user.gid);
  }
}

interface Node {
  readonly name: string;
  readonly folder: string;
  readonly bin: string;
  readonly connectString: string;
  readonly sql: number;
  readonly rest: number;
}

function configOf({ name, folder, bin, connectString, sql, rest }: Node): object {
  const parameters = { unix_socket_directories: folder, fsync: 'off', shared_buffers: '16MB' };
  return {
    scope: 'demo',
    name,
    restapi: { listen: `127.0.0.1:${rest}`, connect_address: `127.0.0.1:${rest}` },
    zookeeper: { hosts: connectString.split(',') },
    bootstrap: {
      dcs: { ttl: 6, loop_wait: 1, retry_timeout: 2, postgresql: { parameters } },
      initdb: [{ encoding: 'UTF8' }, 'no-sync'],
    },
    postgresql: {
      listen: `127.0.0.1:${sql}`,
      connect_address: `127.0.0.1:${sql}`,
      data_dir: join(folder, 'data'),
      bin_dir: bin,
      pgpass: join(folder, 'pgpass'),
      authentication: {
        superuser: { username: 'postgres', password: 'a' },
        replication: { username: 'copy', password: 'b' },
      },
      pg_hba: ['host all all 127.0.0.1/32 trust', 'host replication all 127.0.0.1/32 trust', 'local all all trust'],
      basebackup: [{ checkpoint: 'fast' }, 'no-sync'],
      parameters,
    },
  };
}

/** Stops Patroni, which stops its PostgreSQL too. Then kills any process left in its group. */
async function stop(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const closed = new Promise((resolve) => child.once('close', resolve));
  child.kill('SIGTERM');
  await Promise.race([closed, pause(8000)]);
  if (child.exitCode === null && child.signalCode === null) process.kill(-child.pid, 'SIGKILL');
  await closed;
}
