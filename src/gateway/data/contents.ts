/**
 * Reads what an earlier `zablab serve --data`, or a real server, left in the directory, and refuses what can't be
 * served without losing writes.
 */

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { counterOf, zxidText } from '../../base/zxid.ts';
import { readDataDirectory, type DataDirectory } from '../../datadir/directory.ts';
import { directoryFile } from '../../datadir/embedded-directory.ts';
import type { RecordPool } from '../../datadir/record-pool.ts';
import { readConfigText } from '../../zookeeper/server/config/config-text.ts';
import { CONFIG_FILES } from '../../zookeeper/zab/quorum-config.ts';
import { dataDirectoryError } from './errors.ts';
import { createRecordPool, guardHeap } from './loading.ts';
import { parseServersFile, SERVERS_FILE, type SavedServer } from './members.ts';

export const VERSION_2_DIRECTORY = 'version-2';

/** Unfinished temporary files of earlier versions. A real server would read them as logs and snapshots. */
const UNFINISHED = /^((log|snapshot)\.[0-9a-f]+|(current|accepted)Epoch)\.new$/;

export interface ServerFiles {
  readonly directory: DataDirectory;
  /** Text of each dynamic configuration file, by name. */
  readonly configs: ReadonlyMap<string, string>;
}

export interface StoredEnsemble {
  /** Contents of servers.json: saved edits to the configured servers, followed by the servers that were added. */
  readonly saved: readonly SavedServer[];
  readonly files: ReadonlyMap<string, ServerFiles>;
  readonly warnings: readonly string[];
}

interface ServerIdentity {
  readonly name: string;
  readonly sid: number;
}

export function readStoredEnsemble(dir: string, configured: readonly ServerIdentity[]): StoredEnsemble {
  const saved = savedServers(dir, configured);
  const servers = [...configured, ...saved.filter(({ added }) => added)];
  for (const { name, sid } of servers) checkMyid(join(dir, name), sid);
  const pool = createRecordPool(guardHeap(dir));
  const files = new Map(
    servers.flatMap(({ name }) => (hasData(dir, name) ? [[name, readServer(join(dir, name), pool)] as const] : [])),
  );
  const strangers = readdirSync(dir).filter((name) => hasData(dir, name) && !files.has(name));
  const warnings = [
    ...checkNotDataDir(dir, files.size > 0, configured),
    ...checkForeignDirectories(dir, strangers, files, pool),
  ];

  return { saved, files, warnings };
}

function hasData(dir: string, name: string): boolean {
  return existsSync(join(dir, name, VERSION_2_DIRECTORY));
}

function savedServers(dir: string, configured: readonly ServerIdentity[]): SavedServer[] {
  const path = join(dir, SERVERS_FILE);
  const all = existsSync(path) ? parseServersFile(readFileSync(path, 'utf8'), path) : [];
  const isConfigured = ({ name }: ServerIdentity): boolean => configured.some((server) => server.name === name);
  const original = all.filter(({ added }) => !added);
  if (original.length === configured.length && original.every(isConfigured)) return all;

  // The user has changed the list of servers since the last run, and the new list overrides the saved edits.
  const kept = all.filter((server) => server.added || isConfigured(server));
  return kept.map((server) => (isConfigured(server) ? { ...server, added: false, members: null } : server));
}

function checkMyid(home: string, sid: number): void {
  const path = join(home, 'myid');
  const text = existsSync(path) ? readFileSync(path, 'utf8').trim() : '';
  if (text !== '' && Number(text) !== sid) {
    throw dataDirectoryError(
      `${path} says "${text.slice(0, 20)}", but this server's ID is ${sid}. Set its ID in the scenario or zoo.cfg, or choose another directory.`,
    );
  }
}

function readServer(home: string, pool: RecordPool): ServerFiles {
  const inner = join(home, VERSION_2_DIRECTORY);
  for (const name of readdirSync(inner)) if (UNFINISHED.test(name)) rmSync(join(inner, name));
  const configs = CONFIG_FILES.filter((name) => existsSync(join(home, name))).map(
    (name) => [name, readConfig(join(home, name))] as const,
  );
  return { directory: readData(home, pool), configs: new Map(configs) };
}

function readData(home: string, pool: RecordPool): DataDirectory {
  const inner = join(home, VERSION_2_DIRECTORY);
  const names = readdirSync(inner).filter(
    (name) => statSync(join(inner, name), { throwIfNoEntry: false })?.isFile() === true,
  );
  return readDataDirectory(
    names.toSorted().map((name) => directoryFile(name, readFileSync(join(inner, name)))),
    pool,
  );
}

function readConfig(path: string): string {
  const text = readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  const listed = text.match(/^server\./gm)?.length ?? 0;
  if (listed === 0 || readConfigText(text).servers.length < listed) {
    throw dataDirectoryError(
      `${path} isn't a valid list of members. Each line should look like server.1=s1:2888:3888:participant.`,
    );
  }
  return text;
}

function checkNotDataDir(dir: string, hasServers: boolean, [first]: readonly ServerIdentity[]): string[] {
  if (!existsSync(join(dir, VERSION_2_DIRECTORY))) return [];
  if (hasServers) {
    return [`${join(dir, VERSION_2_DIRECTORY)} is ignored, because each server's data is in its own subdirectory.`];
  }
  throw dataDirectoryError(
    `${dir} is a single server's data directory, but --data needs a subdirectory for each server. ` +
      `Copy it to DIR/${first?.name ?? 's1'} and pass --data DIR.`,
  );
}

/** Checks the data directories that belong to no server of this ensemble. */
function checkForeignDirectories(
  dir: string,
  names: readonly string[],
  files: ReadonlyMap<string, ServerFiles>,
  pool: RecordPool,
): string[] {
  if (names.length === 0) return [];
  const served = Math.max(0, ...[...files.values()].map(({ directory }) => lastZxidOf(directory)));
  const ahead = names.filter((name) => lastZxidOf(readData(join(dir, name), pool)) > served);
  const paths = (some: readonly string[]): string => some.map((name) => join(dir, name)).join(', ');
  if (ahead.length === 0) {
    return [`ignoring ${paths(names)}: that data belongs to servers outside this ensemble, and has no newer writes.`];
  }

  throw dataDirectoryError(
    `found writes after zxid ${zxidText(served)} in ${paths(ahead)}, but those servers are outside this ensemble, so those writes would be missing. ` +
      'Add the servers to the scenario or zoo.cfg, or move their directories elsewhere.',
  );
}

function lastZxidOf({ logs, snapshots }: DataDirectory): number {
  // A snapshot at the start of an epoch holds no new write.
  const written = snapshots.filter(({ zxid }) => counterOf(zxid) > 0);
  return Math.max(0, ...written.map(({ zxid }) => zxid), ...logs.map(({ txns }) => txns.at(-1)?.zxid ?? 0));
}
