// Runs real servers on free loopback ports. Learners reach the leader through relays, so that a script can hold
// back the leader's packets.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { newFolder } from '../support/folder.ts';
import type { Tool } from '../support/suites.ts';
import type { Address } from './client.ts';
import { openRelay, type Relay } from './relay.ts';
import { BASE_RELEASE } from './releases.ts';
import { type Candidate, placesOf, rolesOf, waitForWord } from './roles.ts';
import { memberLine, type Role, settingLines, type Setup } from './setups.ts';
import type { Running, Target } from './target.ts';

/** The recorded release. Debian puts the version into the file name. */
const JAR = '/usr/share/java/zookeeper-3.8.0.jar';

export interface Reference {
  readonly java: string;
  /** A jar or a class path. */
  readonly jar: string;
}

export function findReference(jar = JAR): Tool<Reference> {
  const isThere = existsSync(jar) && spawnSync('java', ['-version']).status === 0;
  return isThere ? { found: { java: 'java', jar } } : { install: "install Debian's package zookeeper, version 3.8.0" };
}

export const IS_RECORDING = process.env['ZABLAB_RECORD'] === '1';
export const CHOSEN_RELEASE = process.env['ZABLAB_RELEASE'] ?? BASE_RELEASE;

/**
 * Finds the selected release, which must be one of `releases`. Debian has only one, so the others need
 * ZABLAB_CLASSPATH.
 */
export function findRelease(releases: readonly string[]): Tool<Reference> {
  const release = CHOSEN_RELEASE;
  if (!releases.includes(release)) return { install: `set ZABLAB_RELEASE to one of ${releases.join(', ')}` };
  if (release === BASE_RELEASE) return findReference();

  const jar = process.env['ZABLAB_CLASSPATH'];
  if (jar === undefined) throw new Error(`Set ZABLAB_CLASSPATH to the absolute class path of ZooKeeper ${release}`);

  const printed = spawnSync('java', ['-cp', jar, 'org.apache.zookeeper.Version', '--short'], { encoding: 'utf8' });
  if (printed.stdout?.trim().split('-')[0] !== release) {
    throw new Error(`ZABLAB_CLASSPATH isn't ZooKeeper ${release}: ${printed.stdout}${printed.stderr}`);
  }

  return { found: { java: 'java', jar } };
}

/** JVM options for a fast start and little memory, at the expense of peak speed. */
export const JVM = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData', '-Xshare:auto'];

interface Server {
  readonly sid: number;
  readonly folder: string;
  readonly address: Address;
  process: ChildProcess | null;
}

interface Ports {
  readonly client: number;
  readonly quorum: number;
  readonly election: number;
}

export function referenceTarget(release: string, reference: Reference): Target {
  return { release, retries: 2, start: (setup) => startReference(reference, setup) };
}

/**
 * Number of attempts to start an ensemble. Another program may take a port first, and real servers sometimes fail to
 * connect to each other.
 */
const STARTS = 3;

async function startReference(reference: Reference, setup: Setup): Promise<Running> {
  for (let left = STARTS - 1; ; left--) {
    try {
      return await startOnce(reference, setup);
    } catch (error) {
      if (left === 0) throw error;
    }
  }
}

async function startOnce(reference: Reference, setup: Setup): Promise<Running> {
  const folder = newFolder();
  const all = await freePorts(setup.roles.length * 3);
  const ports = setup.roles.map((_, i): Ports => ({
    client: all[i * 3]!,
    quorum: all[i * 3 + 1]!,
    election: all[i * 3 + 2]!,
  }));

  const relays = await openRelays(ports);
  const servers = ports.map((own, i) => {
    const server: Server = {
      sid: i + 1,
      folder: join(folder, `s${i + 1}`),
      address: { host: '127.0.0.1', port: own.client },
      process: null,
    };

    mkdirSync(server.folder);
    writeFileSync(join(server.folder, 'myid'), `${server.sid}\n`);
    writeFileSync(join(server.folder, 'zoo.cfg'), zooCfg(setup, ports, relays, server));
    return server;
  });

  const parts: Parts = { ports, relays, servers, setup, run: (server) => startServer(reference, setup, server) };
  try {
    await startInOrder(servers, setup, parts.run);
    return await running(parts);
  } catch (error) {
    await stop(parts);
    throw error;
  }
}

/** Starts the two voters with the highest sids first. The higher one then always wins the election. */
async function startInOrder(servers: readonly Server[], setup: Setup, run: (server: Server) => void): Promise<void> {
  const voters = servers.slice(0, setup.roles.includes('observer') ? -1 : undefined);
  const first = voters.slice(-2);
  first.forEach(run);
  for (const { address } of first) await waitForWord(address);
  const later = servers.filter((server) => !first.includes(server));
  later.forEach(run);
  for (const { address } of later) await waitForWord(address);
}

interface Parts {
  readonly ports: readonly Ports[];
  readonly relays: ReadonlyMap<string, Relay>;
  readonly servers: readonly Server[];
  readonly setup: Setup;
  readonly run: (server: Server) => void;
}

async function stop({ relays, servers }: Parts): Promise<void> {
  for (const server of servers) await end(server);
  for (const relay of relays.values()) relay.close();
}

async function running(parts: Parts): Promise<Running> {
  const { ports, relays, servers, setup, run } = parts;
  const sids = new Map<Role, number>();
  const reelected = async (): Promise<void> => {
    const candidates: Candidate[] = [];
    for (const { sid, address, process } of servers) {
      candidates.push({ sid, mode: process === null ? 'dead' : await waitForWord(address) });
    }
    sids.clear();
    for (const [role, sid] of rolesOf(setup, candidates)) sids.set(role, sid);
  };

  await reelected();
  const serverOf = (role: Role): Server => {
    const server = servers.find(({ sid }) => sid === sids.get(role));
    if (server === undefined) throw new Error(`nobody plays ${role}`);
    return server;
  };

  const relayOf = (role: Role): Relay[] =>
    [...relays].filter(([key]) => key.startsWith(`${sids.get(role)} `)).map(([, relay]) => relay);
  return {
    sids,
    address: (role) => serverOf(role).address,
    places: placesOf([
      ...ports.flatMap((own) => Object.entries(own).map(([kind, port]) => [port, kind] as const)),
      ...[...relays.values()].map(({ port }) => [port, 'quorum'] as const),
    ]),
    hold: (role) => relayOf(role).forEach((relay) => relay.hold()),
    release: (role) => relayOf(role).forEach((relay) => relay.release()),
    kill: (role) => end(serverOf(role)),
    restart: (role) => Promise.resolve(run(serverOf(role))),
    reelected,
    stop: () => stop(parts),
  };
}

/** Opens a relay from each learner to each possible leader, by `<learner> <leader>`. */
async function openRelays(ports: readonly Ports[]): Promise<ReadonlyMap<string, Relay>> {
  const relays = new Map<string, Relay>();
  for (let from = 1; from <= ports.length; from += 1) {
    for (let to = 1; to <= ports.length; to += 1) {
      if (from !== to) relays.set(`${from} ${to}`, await openRelay(ports[to - 1]!.quorum));
    }
  }
  return relays;
}

function zooCfg(
  setup: Setup,
  ports: readonly Ports[],
  relays: ReadonlyMap<string, Relay>,
  { sid, folder }: Server,
): string {
  const own = {
    dataDir: folder,
    clientPort: ports[sid - 1]!.client,
    clientPortAddress: '127.0.0.1',
    'admin.enableServer': 'false',
  };
  const lines = settingLines({ ...setup, settings: { ...own, ...setup.settings } });
  if (ports.length > 1) {
    for (const [i, { quorum, election }] of ports.entries()) {
      const port = relays.get(`${sid} ${i + 1}`)?.port ?? quorum;
      lines.push(memberLine(i + 1, setup.roles[i], port, election));
    }
    if (setup.roles[sid - 1] === 'observer') lines.push('peerType=observer');
  }
  return `${lines.join('\n')}\n`;
}

function startServer({ java, jar }: Reference, setup: Setup, server: Server): void {
  const log = openSync(join(server.folder, 'out.txt'), 'a');
  const properties = Object.entries(setup.properties).map(([key, value]) => `-D${key}=${value}`);

  // Fsyncs would take most of the time, and these tests do not need durable disks.
  const more = ['-Dzookeeper.forceSync=no', '-Dzookeeper.preAllocSize=64'];
  const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
  const args = [...JVM, ...more, ...properties, '-cp', jar, main, join(server.folder, 'zoo.cfg')];
  const child = spawn(java, args, { stdio: ['ignore', log, log], cwd: server.folder });
  closeSync(log);
  server.process = child;
  const endWithUs = (): void => void child.kill('SIGKILL');
  process.on('exit', endWithUs);
  child.on('exit', () => process.off('exit', endWithUs));
}

async function end(server: Server): Promise<void> {
  const child = server.process;
  server.process = null;
  if (child === null || child.exitCode !== null) return;

  child.kill('SIGKILL');
  await once(child, 'exit');
}

/**
 * Returns ports that were free a moment ago, below the system's range for outgoing connections. Within that range, a
 * client that polls a server's port could be assigned the same port and connect to itself.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = randomInt(10_000, 32_000);
    if (!ports.includes(port) && (await isFree(port))) ports.push(port);
  }
  return ports;
}

async function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.on('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
