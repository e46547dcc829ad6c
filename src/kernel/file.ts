/** Files of one disk: lists of records whose full chunks are immutable. */

import { allocate, own, peek, release, type Parts, type Ref } from '../base/parts.ts';
import type { Item, PartialWrite } from '../base/step.ts';
import { CHUNK_RECORDS, FILE, type DiskPart, type FilePart, type SyncMark } from './disk-state.ts';

/** Creates an empty file, replacing one of that name. */
export function createFile(parts: Parts, ref: Ref<DiskPart>, name: string): Ref<FilePart> {
  removeFile(parts, ref, name);
  const disk = own(parts, ref);
  const file = allocate(parts, FILE, makeFile(disk.node, name));
  disk.files.set(name, file);
  return file;
}

function makeFile(node: number, name: string): FilePart {
  return {
    node,
    name,
    full: [],
    records: [],
    sizes: [],
    length: 0,
    bytes: 0,
    synced: 0,
    durable: false,
    namedAt: 0,
    dirtiedAt: 0,
  };
}

export function appendRecord(parts: Parts, ref: Ref<FilePart>, record: Item, bytes: number): void {
  const file = own(parts, ref);
  file.records.push(record);
  file.sizes.push(bytes);
  file.length += 1;
  file.bytes += bytes;
  if (file.records.length < CHUNK_RECORDS) return;

  // slice() drops the spare capacity that the growing array has.
  file.full.push({ records: file.records.slice(), sizes: textOfSizes(file.sizes) });
  file.records = [];
  file.sizes = [];
}

/** Returns null if the record does not exist or cannot be read. */
export function recordAt(file: Readonly<FilePart>, index: number): Item | null {
  if (index < 0 || index >= file.length) return null;
  const chunk = file.full[Math.floor(index / CHUNK_RECORDS)];
  return (chunk === undefined ? file.records : chunk.records)[index % CHUNK_RECORDS] ?? null;
}

/** Returns false if there is no such file. */
export function renameFile(parts: Parts, ref: Ref<DiskPart>, from: string, to: string): boolean {
  const moved = peek(parts, ref).files.get(from);
  if (moved === undefined) return false;
  if (from === to) return true;

  removeFile(parts, ref, to);
  const disk = own(parts, ref);
  disk.files.delete(from);
  disk.files.set(to, moved);

  // A pending fsync follows the file to its new name.
  changeMarks(disk, from, (mark) => ({ ...mark, file: to }));
  const file = own(parts, moved);
  file.name = to;
  file.namedAt = 0;
  return true;
}

/** Keeps the first `records`. A pending fsync does not cover what is later written in place of the removed ones. */
export function truncateFile(parts: Parts, ref: Ref<DiskPart>, name: string, records: number): void {
  const file = peek(parts, ref).files.get(name);
  if (file === undefined) return;
  cutFile(parts, file, records);
  changeMarks(own(parts, ref), name, (mark) => ({ ...mark, length: Math.min(mark.length, records) }));
}

/** Keeps the first `records`. */
export function cutFile(parts: Parts, ref: Ref<FilePart>, records: number): void {
  if (records >= peek(parts, ref).length) return;
  const file = own(parts, ref);
  reopenChunk(file, Math.floor(records / CHUNK_RECORDS));
  file.records.length = records % CHUNK_RECORDS;
  file.sizes.length = file.records.length;
  file.length = records;
  file.synced = Math.min(file.synced, records);
  file.bytes = 0;
  for (const { sizes } of file.full) for (const size of sizesOfText(sizes)) file.bytes += size;
  for (const size of file.sizes) file.bytes += size;
}

/** Reopens chunk `index` for appending and removes the chunks after it. */
function reopenChunk(file: FilePart, index: number): void {
  const chunk = file.full[index];
  if (chunk === undefined) return;

  file.full = file.full.slice(0, index);
  file.records = chunk.records.slice();
  file.sizes = sizesOfText(chunk.sizes);
}

/**
 * Packs record sizes into a compact string, because only truncation reads them. Each UTF-16 unit holds 15 bits, lowest
 * first, and its top bit means that more follow.
 */
function textOfSizes(sizes: readonly number[]): string {
  const units: number[] = [];
  for (const size of sizes) {
    let rest = size;
    for (; rest >= 0x8000; rest = Math.floor(rest / 0x8000)) units.push(0x8000 + (rest % 0x8000));
    units.push(rest);
  }
  return String.fromCharCode(...units);
}

function sizesOfText(text: string): number[] {
  const sizes: number[] = [];
  let size = 0;
  let unit = 1;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    size += (code % 0x8000) * unit;
    unit *= 0x8000;
    if (code >= 0x8000) continue;

    sizes.push(size);
    size = 0;
    unit = 1;
  }

  return sizes;
}

/** Makes a record unreadable for good; `left` is what remains of it. It still counts, and appending does not repair it. */
export function tearRecord(parts: Parts, ref: Ref<FilePart>, index: number, left: PartialWrite | null = null): void {
  const file = own(parts, ref);
  const at = Math.floor(index / CHUNK_RECORDS);
  const chunk = file.full[at];
  if (chunk === undefined) file.records[index % CHUNK_RECORDS] = left;
  else file.full = file.full.with(at, { records: chunk.records.with(index % CHUNK_RECORDS, left), sizes: chunk.sizes });
}

export function removeFile(parts: Parts, ref: Ref<DiskPart>, name: string): void {
  const removed = peek(parts, ref).files.get(name);
  if (removed === undefined) return;

  release(parts, removed);
  const disk = own(parts, ref);
  disk.files.delete(name);

  // A pending fsync does not cover a later file of that name.
  changeMarks(disk, name, () => null);
}

function changeMarks(disk: DiskPart, name: string, change: (mark: SyncMark) => SyncMark | null): void {
  if (disk.pending.length === 0) return;
  const changed = (mark: SyncMark): SyncMark[] => {
    const made = mark.file === name ? change(mark) : mark;
    return made === null ? [] : [made];
  };
  disk.pending = disk.pending.map((sync) => ({ ...sync, marks: sync.marks.flatMap(changed) }));
}
