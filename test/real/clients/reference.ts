// A real ensemble of Debian's ZooKeeper on loopback. ZABLAB_CLIENTS_AGAINST=reference runs the suites against it, to
// find out what each client expects of real servers.

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { freePorts } from '../../conformance/reference.ts';
import { newFolder } from '../../support/folder.ts';
import {
  configOfAll,
  jaas,
  leaderOf,
  propertiesOfAll,
  readOnlyConfig,
  wholeConfig,
  type Target,
  type TargetOptions,
  type TargetServer,
} from './target.ts';

const classPath = '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar';

interface Peer extends TargetServer {
  readonly quorumPort: number;
  readonly electionPort: number;
}

export interface Reference extends Target {
  signal(sid: number, signal: NodeJS.Signals): void;
  /** Deletes the data of a server that's down. */
  wipe(sid: number): void;
  /** Returns the server's answer to `srvr`. */
  status(sid: number): Promise<string>;
}

interface ReferenceSetup {
  readonly config?: Readonly<Record<string, number>>;
  /** Returns the port through which the other servers reach a quorum port. */
  readonly route?: (port: number) => Promise<number>;
}

export async function startReference(
  { isWhole = false, isReadOnlyMode = false }: TargetOptions = {},
  { config, route }: ReferenceSetup = {},
): Promise<Reference> {
  const folder = newFolder();
  const peers = await choosePeers(3);
  const routed = await Promise.all(
    peers.map(async (peer) => ({ ...peer, quorumPort: (await route?.(peer.quorumPort)) ?? peer.quorumPort })),
  );
  const settings = { ...(isWhole ? wholeConfig : {}), ...(isReadOnlyMode ? readOnlyConfig : {}), ...config };
  for (const peer of peers) writeFilesOf(peer, routed.with(peer.sid - 1, peer), folder, settings);
  const running = new Map(peers.map(({ sid }) => [sid, startServer(sid, folder, isWhole)]));
  const target: Reference = {
    servers: peers.map(({ sid, host, port }) => ({ sid, host, port })),
    leader: () => leaderAmong(peers),
    crash: (sid) => end(running.get(sid)),
    restart: async (sid) => {
      await end(running.get(sid));
      running.set(sid, startServer(sid, folder, isWhole));
    },
    signal: (sid, signal) => void running.get(sid)?.kill(signal),
    wipe: (sid) => rmSync(join(folder, String(sid), 'version-2'), { recursive: true }),
    status: (sid) => askOperator(peers[sid - 1]!),
    stop: async () => void (await Promise.all([...running.values()].map(end))),
  };

  await leaderOf(target);
  return target;
}

async function leaderAmong(peers: readonly TargetServer[]): Promise<number | null> {
  for (const peer of peers) if (/^Mode: leader$/m.test(await askOperator(peer))) return peer.sid;
  return null;
}

/**
 * Returns the answer to `srvr`. It is empty when the server refuses or resets the connection, because it is down or
 * stopping.
 */
function askOperator({ host, port }: TargetServer): Promise<string> {
  return new Promise((resolve) => {
    let answer = '';
    const socket = connect(port, host, () => socket.write('srvr'));
    socket.setTimeout(5_000, () => socket.destroy());
    socket.on('data', (bytes) => (answer += bytes.toString()));
    socket.on('error', () => resolve(answer));
    socket.on('close', () => resolve(answer));
  });
}

async function choosePeers(count: number): Promise<Peer[]> {
  const ports = await freePorts(3 * count);
  const portAt = (at: number): number => ports[at] ?? 0;
  return Array.from({ length: count }, (_, index) => ({
    sid: index + 1,
    host: '127.0.0.1',
    port: portAt(3 * index),
    quorumPort: portAt(3 * index + 1),
    electionPort: portAt(3 * index + 2),
  }));
}

function writeFilesOf(
  peer: Peer,
  peers: readonly Peer[],
  folder: string,
  config: Readonly<Record<string, string | number | boolean>>,
): void {
  const dataDir = join(folder, String(peer.sid));
  mkdirSync(dataDir);
  writeFileSync(join(dataDir, 'myid'), String(peer.sid));
  writeFileSync(join(folder, 'jaas.conf'), jaas);
  const lines = [
    `dataDir=${dataDir}`,
    `clientPort=${peer.port}`,
    'admin.enableServer=false',
    ...Object.entries({ ...configOfAll, ...config }).map(([key, value]) => `${key}=${value}`),
    ...peers.map(({ sid, host, quorumPort, electionPort }) => `server.${sid}=${host}:${quorumPort}:${electionPort}`),
  ];

  writeFileSync(join(folder, `${peer.sid}.cfg`), `${lines.join('\n')}\n`);
}

function startServer(sid: number, folder: string, isWhole: boolean): ChildProcess {
  const properties = {
    ...propertiesOfAll,
    'file.encoding': 'UTF-8',
    ...(isWhole
      ? { 'readonlymode.enabled': 'true', 'java.security.auth.login.config': join(folder, 'jaas.conf') }
      : {}),
  };

  const settings = Object.entries(properties).map(([key, value]) => `-D${key}=${value}`);
  const main = ['org.apache.zookeeper.server.quorum.QuorumPeerMain', join(folder, `${sid}.cfg`)];
  const log = openSync(join(folder, `${sid}.log`), 'a');
  return spawn('java', ['-Xmx256m', ...settings, '-cp', classPath, ...main], { stdio: ['ignore', log, log] });
}

async function end(process: ChildProcess | undefined): Promise<void> {
  if (process === undefined || process.exitCode !== null || process.signalCode !== null) return;
  const closed = new Promise((resolve) => process.once('close', resolve));
  process.kill('SIGKILL');
  await closed;
}
