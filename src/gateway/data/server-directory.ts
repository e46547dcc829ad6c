/** Mirrors one simulated server's disk in a directory that a real server can open. */

import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { peek } from '../../base/parts.ts';
import type { Item } from '../../base/step.ts';
import { zxidHex } from '../../base/zxid.ts';
import { parseZxidFromFileName } from '../../datadir/directory.ts';
import { encodeSimulatedFile } from '../../datadir/encode-simulated-file.ts';
import type { ServerHandle } from '../../ensemble/ensemble.ts';
import type { FilePart } from '../../kernel/disk-state.ts';
import { recordAt } from '../../kernel/file.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { configText, isConfigFile, isConfigRecord } from '../../zookeeper/zab/quorum-config.ts';
import { replaceFile } from '../replace-file.ts';
import { VERSION_2_DIRECTORY, type ServerFiles } from './contents.ts';

/**
 * A file as it was last written. Records are immutable, so the same last record at the same position means that all
 * earlier ones are the same too.
 */
interface WrittenFile {
  readonly length: number;
  readonly last: Item | null;
  /**
   * Whether this process wrote the file. Only then can it append, because an older log may end in zeros or half a
   * record.
   */
  readonly isOurs: boolean;
  /** The file's names on the real disk. They can differ from its simulated name, as in snapshot.3.gz. */
  readonly names: readonly string[];
}

export interface DiskMirror {
  readonly home: string;
  readonly node: number;
  readonly written: Map<string, WrittenFile>;
}

/**
 * Starts mirroring a simulated disk in `home`. Call it before the server writes. `found` holds the files that the disk
 * was loaded from.
 */
export function openDiskMirror(
  world: World,
  { node, sid }: ServerHandle,
  home: string,
  found?: ServerFiles,
): DiskMirror {
  mkdirSync(join(home, VERSION_2_DIRECTORY), { recursive: true });
  rmSync(temporaryFilePath(home), { force: true });
  const myid = join(home, 'myid');
  if (!existsSync(myid) || readFileSync(myid, 'utf8').trim() === '') {
    replaceFile(myid, `${sid}\n`, temporaryFilePath(home));
  }

  const written = new Map<string, WrittenFile>();
  for (const [name, ref] of found === undefined ? [] : peek(world.parts, nodeOf(world, node).disk).files) {
    // Configuration files are always rewritten, because their client ports may have been updated.
    const state = isConfigFile(name) ? { length: 0, last: null } : stateOf(peek(world.parts, ref));
    written.set(name, { ...state, isOurs: false, names: realNames(name, found) });
  }

  return { home, node, written };
}

function realNames(name: string, found: ServerFiles | undefined): string[] {
  const named = (prefix: string, files: readonly { readonly name: string; readonly zxid: number }[] = []): string[] =>
    files.filter(({ zxid }) => `${prefix}.${zxidHex(zxid)}` === name).map((file) => file.name);
  return [name, ...named('log', found?.directory.logs), ...named('snapshot', found?.directory.snapshots)];
}

function stateOf(part: Readonly<FilePart>): Pick<WrittenFile, 'length' | 'last'> {
  return { length: part.length, last: recordAt(part, part.length - 1) };
}

/**
 * Order of the changes in one save. The process can be killed between any two, and each prefix must be a state that a
 * server can safely start from. Above all, currentEpoch must never be newer than the log, or the server could win an
 * election without its epoch's history.
 */
const SAVE_ORDER = [
  'delete currentEpoch',
  'write acceptedEpoch',
  'write snapshot',
  'delete log',
  'delete snapshot',
  'write log',
  'write zoo',
  'delete zoo',
  'write currentEpoch',
  'delete acceptedEpoch',
];

interface FileChange {
  readonly name: string;
  /** The file's new content; null to delete it. */
  readonly part: Readonly<FilePart> | null;
}

export function saveServerDisk(world: World, directory: DiskMirror): void {
  const { files } = peek(world.parts, nodeOf(world, directory.node).disk);
  const changes: FileChange[] = [];
  for (const [name, ref] of files) {
    const part = peek(world.parts, ref);
    const before = directory.written.get(name);
    if (before?.length !== part.length || !isAppendOnlyChange(part, before)) changes.push({ name, part });
  }

  for (const name of directory.written.keys()) if (!files.has(name)) changes.push({ name, part: null });
  for (const { name, part } of changes.sort(
    (a, b) => saveOrderRank(a) - saveOrderRank(b) || zxidSortKey(a) - zxidSortKey(b),
  )) {
    if (part === null) deleteFile(directory, name);
    else writeFile(directory, name, part);
  }
}

function isAppendOnlyChange(part: Readonly<FilePart>, before: WrittenFile): boolean {
  return recordAt(part, before.length - 1) === before.last;
}

function saveOrderRank({ name, part }: FileChange): number {
  return SAVE_ORDER.indexOf(`${part === null ? 'delete' : 'write'} ${name.split('.')[0]}`);
}

/** Files are written oldest first and deleted newest first, so that the log never has a gap in the middle. */
function zxidSortKey({ name, part }: FileChange): number {
  const zxid = parseZxidFromFileName(name, 'log') ?? parseZxidFromFileName(name, 'snapshot') ?? 0;
  return part === null ? -zxid : zxid;
}

function pathOf(home: string, name: string): string {
  return isConfigFile(name) ? join(home, name) : join(home, VERSION_2_DIRECTORY, name);
}

function deleteFile({ home, written }: DiskMirror, name: string): void {
  for (const each of written.get(name)?.names ?? []) rmSync(pathOf(home, each), { force: true });
  written.delete(name);
}

function writeFile({ home, written }: DiskMirror, name: string, part: Readonly<FilePart>): void {
  const before = written.get(name);
  const from =
    name.startsWith('log.') && before?.isOurs === true && isAppendOnlyChange(part, before) ? before.length : 0;
  const content = isConfigFile(name) ? configOf(name, part) : encodeSimulatedFile(name, part, from);
  if (content === null) return;

  if (from > 0) appendFileSync(pathOf(home, name), content);
  else replaceFile(pathOf(home, name), content, temporaryFilePath(home));
  for (const other of before?.names ?? []) if (other !== name) rmSync(pathOf(home, other), { force: true });
  written.set(name, { ...stateOf(part), isOurs: true, names: [name] });
}

function configOf(name: string, part: Readonly<FilePart>): string | null {
  const record = name.endsWith('.tmp') ? null : recordAt(part, 0);
  return record !== null && isConfigRecord(record) ? `${configText(record.config)}\n` : null;
}

/** The temporary file stays out of version-2, where a real server would try to read it. */
export function temporaryFilePath(directory: string): string {
  return join(directory, '.zablab-tmp');
}
