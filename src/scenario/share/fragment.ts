/** Writes links (src/scenario/link.ts), using the compression streams that browsers and Node share. */

import { checkpointEvents, formatLinkFragment, partsToPack, shortenHash, type RunLink } from '../link.ts';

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

export async function pipeThroughStream(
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
