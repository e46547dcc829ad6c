/** Chooses the blocks of a lesson's handshake that fold into one row. It imports only types, because the page loads it. */

import type { HandshakeBlock } from './blocks.ts';

/**
 * One phase stays open: the last one, or the one with a refusal since the question in event `askedIn`, because that's
 * the answer. Earlier attempts and later phases always fold. The phases before it fold if the rows don't fit, oldest
 * first.
 */
export function listFoldable(
  blocks: readonly HandshakeBlock[],
  askedIn = Infinity,
): Record<'always' | 'forRoom', HandshakeBlock[]> {
  const answer = blocks.findIndex(
    ({ isEarlier, rows }) => !isEarlier && rows.some(({ kind, event }) => kind === 'refused' && event > askedIn),
  );
  const open = answer === -1 ? blocks.length - 1 : answer;

  const finished = blocks.slice(0, open).filter(({ gist, rows }) => gist.length > 0 && rows.length > gist.length);
  return {
    always: [...finished.filter(({ isEarlier }) => isEarlier), ...blocks.slice(open + 1)],
    forRoom: finished.filter(({ isEarlier }) => !isEarlier),
  };
}
