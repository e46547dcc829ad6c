// Reads the records of replies and formats them for the transcript.

import { codeName } from './error-codes.ts';
import { readBool, readBuffer, readInt, readLong, readText, readVector, type Reader } from './jute.ts';
import { dataName, type Names, sessionName, withStableNames, zxidName } from './names.ts';
import type { Fields, Json } from './request.ts';

export function readStat(r: Reader, names: Names): Fields {
  const [czxid, mzxid] = [readLong(r), readLong(r)];
  readLong(r); // Skips ctime and mtime.
  readLong(r);
  const [version, cversion, aversion] = [readInt(r), readInt(r), readInt(r)];
  const owner = sessionName(names, readLong(r));
  const [dataLength, numChildren] = [readInt(r), readInt(r)];
  const [c, m, p] = [czxid, mzxid, readLong(r)].map((zxid) => zxidName(names, zxid));
  return { czxid: c!, mzxid: m!, pzxid: p!, version, cversion, aversion, owner, dataLength, numChildren };
}

/** Keeps the order of the children as received. It is that of Java's HashSet [TREE-23]. */
export function readChildren(r: Reader, names: Names): Fields {
  return { children: readVector(r, readText)?.map((name) => withStableNames(names, name)) ?? null };
}

export function readData(r: Reader, names: Names): Fields {
  return { data: dataName(names, readBuffer(r)), stat: readStat(r, names) };
}

export function byText(a: string | null, b: string | null): number {
  return (a ?? '') < (b ?? '') ? -1 : 1;
}

/**
 * Reads the results of a multi, each according to its type [MULTI-05]. The end header [MULTI-07] appears only if it is
 * unusual.
 */
export function readResults(r: Reader, names: Names): Fields {
  const results: Json[] = [];
  for (;;) {
    const [type, done, err] = [readInt(r), readBool(r), readInt(r)];
    if (done) return type === -1 && err === -1 ? { results } : { results, end: [type, err] };
    const code = err === 0 ? {} : { err: codeName(err) };
    results.push({ type, ...code, ...readResult(type, r, names) });
  }
}

function readResult(type: number, r: Reader, names: Names): Fields {
  switch (type) {
    case -1:
      return { error: codeName(readInt(r)) };
    case 1:
      return { path: withStableNames(names, readText(r)) };
    case 4:
      return readData(r, names);
    case 5:
      return { stat: readStat(r, names) };
    case 8:
      return readChildren(r, names);
    case 15:
    case 19:
    case 21:
      return { path: withStableNames(names, readText(r)), stat: readStat(r, names) };
    default: // Results of delete and check consist only of their header.
      return {};
  }
}
