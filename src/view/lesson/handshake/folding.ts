/** Chooses the blocks of a lesson's handshake that fold into one row. It imports only types, because the page loads it. */
import type { HandshakeBlock } from './blocks.ts';

/** Earlier attempts always fold. The phases before the last one fold if the rows don't fit, oldest first. */
export function listFoldable(blocks: readonly HandshakeBlock[]): Record<'always' | 'forRoom', HandshakeBlock[]> {
  const finished = blocks.slice(0, -1).filter(({ gist, rows }) => gist.length > 0 && rows.length > gist.length);
  return { always: finished.filter(({ isEarlier }) => isEarlier), forRoom: finished.filter(({ isEarlier }) => !isEarlier) };
}
