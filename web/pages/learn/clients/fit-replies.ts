/** Chooses which of a client's replies get a bubble. */
import { measureText } from '../../../panes/ensemble/layout/text-fit.ts';
import type { Size } from '../../../robots/geometry.ts';
import { joinNotifications, type Reply } from '../../../text/replies.ts';

interface FittedReplies {
  readonly shown: readonly Reply[];
  readonly earlier: readonly Reply[];
}

const BUBBLES_MAX = 4;
const SIZES = { wide: { line: 14, frame: 10 }, slim: { line: 13, frame: 4 } } as const;
const PADDING = 14;

/**
 * Keeps the latest replies. Notifications at the end share a bubble if that leaves out fewer, such as the request that
 * set their watch.
 */
export function fitReplies(replies: readonly Reply[], room: Size, isSlim: boolean): FittedReplies {
  const hidden = Math.min(replies.length - 1, countHidden(replies, room, isSlim));
  const separate = { shown: replies.slice(hidden), earlier: replies.slice(0, hidden) };

  const first = replies.findLastIndex(({ kind }) => kind !== 'notified') + 1;
  if (replies.length - first < 2) return separate;

  const joined = [...replies.slice(0, first), joinNotifications(replies.slice(first))];
  const stillHidden = countHidden(joined, room, isSlim);
  const showsMore = stillHidden < Math.min(hidden, joined.length);
  return showsMore ? { shown: joined.slice(stillHidden), earlier: joined.slice(0, stillHidden) } : separate;
}

/** Returns the height at which no reply is left out for lack of room. */
export function neededReplyHeight(replies: readonly Reply[], width: number, isSlim: boolean): number {
  const { shown } = fitReplies(replies, { width, height: Infinity }, isSlim);
  return measureBubbles(shown, width, isSlim);
}

function countHidden(replies: readonly Reply[], room: Size, isSlim: boolean): number {
  const fitting = replies.filter((_, i) => measureBubbles(replies.slice(i), room.width, isSlim) <= room.height).length;
  return replies.length - Math.min(BUBBLES_MAX, fitting);
}

function measureBubbles(replies: readonly Reply[], width: number, isSlim: boolean): number {
  const { line, frame } = isSlim ? SIZES.slim : SIZES.wide;
  const countLines = (text: string, size: number): number =>
    text.split('\n').reduce((sum, each) => sum + Math.ceil(measureText(each, size) / (width - PADDING)), 0);

  const heights = replies.map(
    ({ heading, answer }) => frame + line * (countLines(heading, 10.5) + countLines(answer, 12)),
  );
  return heights.reduce((sum, height) => sum + height, 0);
}
