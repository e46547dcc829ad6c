/**
 * The directory of `zablab serve --data`: a subdirectory for each server, in ZooKeeper's own layout. Changes are
 * written before clients get their replies, so killing this process loses no acknowledged write.
 */

import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { establishedLeader } from '../../actions/server-ref.ts';
import type { DataDirectory } from '../../datadir/directory.ts';
import { copyDirectoryToDisk, putConfigFile } from '../../datadir/simulated-disk.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverProgramOf, type KnownMembers } from '../../ensemble/server-program.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isUp } from '../../kernel/node.ts';
import { readConfigText } from '../../zookeeper/server/config/config-text.ts';
import { replaceFile } from '../replace-file.ts';
import { readStoredEnsemble, VERSION_2_DIRECTORY, type StoredEnsemble } from './contents.ts';
import { explainFailedStarts } from './damage.ts';
import { dataDirectoryError, wrapFsErrors } from './errors.ts';
import { guardRecovery, type RecoveryGuard } from './loading.ts';
import { lockDirectory } from './lock.ts';
import { describeServers, makePortUpdater, restoreServers, SERVERS_FILE, formatServersFile } from './members.ts';
import { openDiskMirror, saveServerDisk, type DiskMirror, temporaryFilePath } from './server-directory.ts';

export class DataStore {
  readonly #dir: string;
  readonly #contents: StoredEnsemble;
  readonly #directories = new Map<string, DiskMirror>();
  readonly #release: () => void;
  #original: KnownMembers | undefined;
  #ports: readonly number[] = [];
  #serversText = '';
  /** Set after a failed write. Appending after half a record would hide every later one from recovery. */
  #isClosed = false;

  /** Locks and reads the directory. Throws InputError if it's in use or doesn't fit these servers. */
  constructor(dir: string, servers: readonly { readonly name: string; readonly sid: number }[]) {
    this.#dir = dir;
    this.#release = wrapFsErrors(`can't write to ${dir}`, () => {
      mkdirSync(dir, { recursive: true });
      return lockDirectory(dir);
    });
    try {
      this.#contents = wrapFsErrors(`can't read ${dir}`, () => readStoredEnsemble(dir, servers));
    } catch (error) {
      this.#release();
      throw error;
    }
  }

  get warnings(): readonly string[] {
    return this.#contents.warnings;
  }

  /** Number of servers that `restore` adds to the configured ones. */
  get addedCount(): number {
    return this.#contents.saved.filter(({ added }) => added).length;
  }

  /** The data that each server starts with. */
  get initial(): ReadonlyMap<string, DataDirectory> {
    const filled = [...this.#contents.files].filter(([, { directory }]) => !isEmpty(directory));
    return new Map(filled.map(([name, { directory }]) => [name, directory]));
  }

  /**
   * Restores the membership of an ensemble that was opened with `initial` and hasn't started. `ports` has a client port
   * for every server.
   */
  restore(ensemble: Ensemble, ports: readonly number[]): void {
    const { saved, files } = this.#contents;
    const { world, spec } = ensemble;
    const names = [...spec.servers, ...saved.filter(({ added }) => added)].map(({ name }) => name);
    const withNewPorts = makePortUpdater(saved, (name) => ports[names.indexOf(name)]);
    this.#original = serverProgramOf(nodeOf(world, 0))?.known;
    this.#ports = ports;
    restoreServers(ensemble, saved, withNewPorts);
    for (const [i, { name, node }] of ensemble.servers.entries()) {
      const found = files.get(name);
      if (found === undefined) continue;
      if (i >= spec.servers.length) copyDirectoryToDisk(world, node, found.directory);
      for (const [file, text] of found.configs) {
        if (!spec.zoo.reconfigEnabled) {
          throw dataDirectoryError(
            `${join(this.#dir, name, file)} holds a reconfiguration that would be undone. Set reconfigEnabled to true.`,
          );
        }
        putConfigFile(world, node, file, readConfigText(withNewPorts(text)));
      }
    }

    this.save(ensemble, ports);
  }

  /** The guard throws InputError if the heap fills up while the servers load their data. */
  guardRecovery(): RecoveryGuard {
    return guardRecovery(this.#dir);
  }

  /** Explains, for each server that couldn't start from its files, what's damaged and what to do. */
  explainFailedStarts(ensemble: Ensemble, preset: string): string[] {
    const { initial } = this;
    const stopped = ensemble.servers.flatMap(({ name, sid, node }) => {
      const directory = initial.get(name);
      return directory === undefined || isUp(ensemble.world, node) ? [] : [{ name, sid, directory }];
    });
    return explainFailedStarts(this.#dir, stopped, preset, establishedLeader(ensemble) !== null);
  }

  /**
   * Writes what has changed. `ports` are the servers' client ports now. Throws InputError if the disk fails, and then
   * writes nothing more.
   */
  save(ensemble: Ensemble, ports: readonly number[]): void {
    if (this.#isClosed) return;
    try {
      wrapFsErrors(`can't write to ${this.#dir}`, () => this.#save(ensemble, ports));
    } catch (error) {
      this.#isClosed = true;
      throw error;
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#release();
  }

  #save(ensemble: Ensemble, ports: readonly number[]): void {
    const { world, servers } = ensemble;
    for (const { name } of servers) if (!this.#directories.has(name)) this.#checkUnused(name);
    if (ports.length > this.#ports.length) this.#ports = [...this.#ports, ...ports.slice(this.#ports.length)];
    const text = formatServersFile(describeServers(ensemble, this.#original, this.#ports));
    if (text !== this.#serversText) replaceFile(join(this.#dir, SERVERS_FILE), text, temporaryFilePath(this.#dir));
    this.#serversText = text;
    for (const server of servers) {
      const { name } = server;
      const found = this.#contents.files.get(name);
      const directory = this.#directories.get(name) ?? openDiskMirror(world, server, join(this.#dir, name), found);
      this.#directories.set(name, directory);
      saveServerDisk(world, directory);
    }
  }

  /** A server that's added now starts empty, so it must not take over files that it never read. */
  #checkUnused(name: string): void {
    const home = join(this.#dir, name);
    if (
      !this.#contents.files.has(name) &&
      existsSync(join(home, VERSION_2_DIRECTORY)) &&
      readdirSync(join(home, VERSION_2_DIRECTORY)).length > 0
    ) {
      throw dataDirectoryError(
        `can't add ${name}, because ${home} holds another server's data. Move or rename that directory, or use another name.`,
      );
    }
  }
}

function isEmpty({ logs, snapshots, epochs }: DataDirectory): boolean {
  return logs.length + snapshots.length === 0 && Object.values(epochs).every((epoch) => epoch === null);
}
