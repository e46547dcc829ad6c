/** Reads and writes links (src/scenario/link.ts), using the compression streams that browsers and Node share. */

import { predates } from '../../base/version.ts';
import { MEANINGS_SINCE } from '../former/meanings-version.ts';
import {
  formatLinkFragment,
  completeLink,
  checkpointEvents,
  shortenHash,
  partsToPack,
  readPackedLink,
  unpackError,
  UNPACKED_BYTES_MAX,
  type RunLink,
  type PackedPart,
} from '../link.ts';

export interface DecodedLink {
  readonly link: RunLink;
  readonly isChanged: boolean;
  readonly unknownFields: readonly string[];
}

/** Reads a link from the fragment of a URL; null if it is empty. Rejects with an InputError. */
export async function readFragment(fragment: string): Promise<DecodedLink | null> {
  const read = readPackedLink(fragment);
  if (read === null) return null;

  const { unknownFields, ...packed } = read;
  const { scenario, clicks, isChanged } = packed;
  const link = completeLink(packed, {
    text: 'packed' in scenario ? await unpack(scenario.packed, 'text', isChanged) : null,
    clicks: clicks === null ? null : await unpack(clicks, 'clicks', isChanged),
  });
  return { link: await convertIfEarlier(link), isChanged, unknownFields };
}

/** The conversion is loaded on demand, because it needs the scenario's parser. */
async function convertIfEarlier(link: RunLink): Promise<RunLink> {
  const hasLines = 'text' in link.scenario || link.clicks.length > 0;
  if (!hasLines || !predates(link.engine, MEANINGS_SINCE)) return link;

  const { convertStoredLink } = await import('../former/stored-text.ts');
  return convertStoredLink(link);
}

export async function writeFragment(link: RunLink): Promise<string> {
  const { text, clicks } = partsToPack(link);
  return formatLinkFragment(link, {
    text: text === null ? null : await pack(text),
    clicks: clicks === null ? null : await pack(clicks),
  });
}

/** For a caller that can't wait. Without a way to `deflate`, the link is longer. */
export function writeFragmentSync(link: RunLink, deflate = (bytes: Uint8Array): Uint8Array => bytes): string {
  const packSync = (text: string | null): string | null =>
    text === null ? null : toBase64Url(deflate(new TextEncoder().encode(text)));
  const { text, clicks } = partsToPack(link);
  return formatLinkFragment(link, { text: packSync(text), clicks: packSync(clicks) });
}

/** Adds the hashes at earlier events, so that a reader's version can show where its run diverges. */
export async function withCheckpointHashes(
  link: RunLink,
  hashesAt: (events: readonly number[]) => Promise<readonly string[]>,
): Promise<RunLink> {
  if (link.event === null || link.hash === null) return link;
  const hashes = await hashesAt(checkpointEvents(link.event));
  return { ...link, marks: hashes.map(shortenHash) };
}

async function pack(text: string): Promise<string> {
  return toBase64Url(
    await pipeThroughStream(new TextEncoder().encode(text), new CompressionStream('deflate-raw'), Infinity),
  );
}

function toBase64Url(bytes: Uint8Array): string {
  return bytes.toBase64({ alphabet: 'base64url', omitPadding: true });
}

async function unpack(packed: string, expected: PackedPart, isChanged: boolean): Promise<string> {
  if (!/^[\w-]+=*$/.test(packed)) throw unpackError('characters', expected, isChanged);
  const bytes = bytesOf(packed);
  const inflated = bytes === null ? null : await inflate(bytes, expected, isChanged);
  const text = bytes === null ? null : decode(inflated ?? bytes);
  if (text === null) throw unpackError('coding', expected, isChanged);
  return text;
}

function bytesOf(packed: string): Uint8Array<ArrayBuffer> | null {
  try {
    return Uint8Array.fromBase64(packed, { alphabet: 'base64url' });
  } catch {
    return null;
  }
}

/** Inflates the bytes; null if they are not deflated. */
async function inflate(
  bytes: Uint8Array<ArrayBuffer>,
  expected: PackedPart,
  isChanged: boolean,
): Promise<Uint8Array | null> {
  try {
    return await pipeThroughStream(bytes, new DecompressionStream('deflate-raw'), UNPACKED_BYTES_MAX);
  } catch (error) {
    if (error instanceof RangeError) throw unpackError('size', expected, isChanged);
    return null;
  }
}

function decode(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

async function pipeThroughStream(
  bytes: Uint8Array<ArrayBuffer>,
  stream: CompressionStream | DecompressionStream,
  limit: number,
): Promise<Uint8Array> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;

    length += value.length;
    if (length > limit) {
      await reader.cancel();
      throw new RangeError('too long');
    }

    chunks.push(value);
  }

  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}
