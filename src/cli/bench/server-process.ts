/** Starts ensembles as separate processes: `zablab serve`, and Debian's ZooKeeper where it is installed. */

import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { javaCommand } from '../../real-server/java-command.ts';
import type { ServerAddress } from './wire-client.ts';

export interface ServerProcesses {
  /** Start time of the first process, on the clock of performance.now(). */
  readonly start: number;
  readonly addresses: readonly ServerAddress[];
  /** Returns the resident memory of all processes in megabytes; null where the system does not report it. */
  readonly memory: () => number | null;
  readonly stop: () => Promise<void>;
}

const SERVER_IDS = [1, 2, 3];
/** The benchmark opens thousands of connections from one address, so maxClientCnxns=0 removes the limit. */
const ZOO_CFG_SETTINGS = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\nmaxClientCnxns=0\n';

/** Starts `zablab serve` with three servers. */
export async function startGateway(launcher: string): Promise<ServerProcesses> {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-bench-'));
  const file = join(folder, 'zoo.cfg');
  writeFileSync(
    file,
    `${ZOO_CFG_SETTINGS}${SERVER_IDS.map((sid) => `server.${sid}=127.0.0.1:2888:3888;0\n`).join('')}`,
  );

  const start = performance.now();
  const child = spawn(process.execPath, [launcher, 'serve', file, '--port', '0', '--control-port', '0'], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  killOnExit(child);
  const stop = async (): Promise<void> => {
    await stopProcess(child);
    rmSync(folder, { recursive: true, force: true });
  };

  try {
    return { start, addresses: await readyAddresses(child), memory: () => memoryOf([child]), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Parses the server addresses from the line that `zablab serve` prints when it is ready. */
async function readyAddresses(child: ChildProcess): Promise<ServerAddress[]> {
  let said = '';
  child.stderr?.on('data', (chunk) => (said += String(chunk)));
  for await (const chunk of child.stdout ?? []) {
    said += String(chunk);
    const places = / at (\S+) \(/.exec(said)?.[1];
    if (places !== undefined) return places.split(',').map((place) => parseAddress(place));
  }
  throw new Error(`zablab serve exited before it was ready: ${said.trim()}`);
}

function parseAddress(place: string): ServerAddress {
  const at = place.lastIndexOf(':');
  return { host: place.slice(0, at), port: Number(place.slice(at + 1)) };
}

/** ZooKeeper as Debian's package `zookeeper` installs it. */
export interface ZooKeeperInstallation {
  readonly jar: string;
  /** Release, which is part of the name of the jar. */
  readonly release: string;
}

export function findZooKeeper(): ZooKeeperInstallation | null {
  const release = '3.8.0';
  const jar = `/usr/share/java/zookeeper-${release}.jar`;
  return existsSync(jar) && spawnSync(javaCommand(), ['-version']).status === 0 ? { jar, release } : null;
}

/** JVM flags of the real servers. They skip fsync, because simulated servers do not wait for a disk either. */
export const JVM_FLAGS = {
  load: [
    '-Xmx512m',
    '-XX:+UseSerialGC',
    '-XX:-UsePerfData',
    '-Dzookeeper.forceSync=no',
    '-Dzookeeper.admin.enableServer=false',
  ],
  /** Flags that shorten the start and slow down the running server. Only the start-up benchmark uses them. */
  quickStart: ['-XX:TieredStopAtLevel=1', '-Xshare:auto'],
} as const;

/** Starts three real servers, one process each, with their data in a temporary folder. */
export async function startZooKeeper(
  { jar }: ZooKeeperInstallation,
  flags: readonly string[],
): Promise<ServerProcesses> {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-bench-'));
  const ports = await freePorts(3 * SERVER_IDS.length);
  const portsOf = (sid: number): number[] => ports.slice(3 * (sid - 1), 3 * sid);
  const lines = SERVER_IDS.map((sid) => `server.${sid}=127.0.0.1:${portsOf(sid)[1]}:${portsOf(sid)[2]}\n`).join('');
  const start = performance.now();
  const children = SERVER_IDS.map((sid) => {
    const own = join(folder, String(sid));
    mkdirSync(own);
    writeFileSync(join(own, 'myid'), `${sid}\n`);
    writeFileSync(
      join(own, 'zoo.cfg'),
      `${ZOO_CFG_SETTINGS}dataDir=${own}\nclientPort=${portsOf(sid)[0]}\nclientPortAddress=127.0.0.1\n${lines}`,
    );

    const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
    const child = spawn(javaCommand(), [...flags, '-cp', jar, main, join(own, 'zoo.cfg')], {
      stdio: 'ignore',
      cwd: own,
    });
    killOnExit(child);
    return child;
  });

  const stop = async (): Promise<void> => {
    await Promise.all(children.map(stopProcess));
    rmSync(folder, { recursive: true, force: true });
  };

  const addresses = SERVER_IDS.map((sid) => ({ host: '127.0.0.1', port: portsOf(sid)[0] ?? 0 }));
  return { start, addresses, memory: () => memoryOf(children), stop };
}

/** Returns distinct free ports. All are held open at once, so that the system cannot return one twice. */
async function freePorts(count: number): Promise<number[]> {
  const holders = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(holders.map(async (holder) => once(holder, 'listening')));
  const ports = holders.map((holder) => addressPort(holder.address()));
  await Promise.all(holders.map(async (holder) => once(holder.close(), 'close')));
  return ports;
}

function addressPort(address: ReturnType<ReturnType<typeof createServer>['address']>): number {
  return address === null || typeof address === 'string' ? 0 : address.port;
}

/** Kills the child when this process exits for any reason, including a second Ctrl-C. */
function killOnExit(child: ChildProcess): void {
  const kill = (): void => void child.kill('SIGKILL');
  process.on('exit', kill);
  child.on('exit', () => process.off('exit', kill));
}

async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const gone = once(child, 'exit');
  child.kill('SIGKILL');
  await gone;
}

function memoryOf(children: readonly ChildProcess[]): number | null {
  const sizes = children.map(({ pid }) => residentKb(pid ?? 0));
  return sizes.includes(null) ? null : sizes.reduce<number>((sum, size) => sum + (size ?? 0), 0) / 1024;
}

/** Returns the resident memory in kilobytes, from /proc on Linux and from `ps` elsewhere. */
function residentKb(pid: number): number | null {
  const status = `/proc/${pid}/status`;
  const text = existsSync(status)
    ? /VmRSS:\s+(\d+)/.exec(readFileSync(status, 'utf8'))?.[1]
    : spawnSync('ps', ['-o', 'rss=', '-p', String(pid)])
        .stdout?.toString()
        .trim();
  return text === undefined || text === '' ? null : Number(text);
}
