/** Reads a link, and unpacks its parts. */

import { predates } from '../../base/version.ts';
import { MEANINGS_SINCE } from '../former/meanings-version.ts';
import { UNPACKED_BYTES_MAX, type RunLink } from '../link.ts';
import { completeLink, readPackedLink, unpackError, type PackedPart } from '../read-link.ts';
import { pipeThroughStream } from './fragment.ts';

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
