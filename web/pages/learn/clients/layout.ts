/**
 * Places a lesson's cards with room for their replies: on their left, or below them in a narrow window. It all grows
 * with the room.
 */
import {
  leftOf,
  neededHeight,
  placePanel,
  type ApplicationLayout,
  type SeatCounts,
} from '../../../panes/ensemble/application/layout.ts';
import type { Box, Size } from '../../../robots/geometry.ts';
import type { Reply } from '../../../text/replies.ts';
import { neededReplyHeight } from './fit-replies.ts';

export interface ClientsLayout extends ApplicationLayout {
  readonly replies: readonly Box[];
}

/** For each card, the replies that must be in view at every size. */
type KeptReplies = readonly (readonly Reply[])[];

/** The strip of the picture that holds one card and its replies. */
type Band = Pick<Box, 'y' | 'height'>;

type Column = Pick<ClientsLayout, 'cards' | 'replies' | 'labelRoom'>;

const WIDTH = { least: 350, slim: 559, beside: 740, usual: 850, most: 960 } as const;
const CARD = { width: 150, height: 66 } as const;
/** A roomy card has a second line, for its session. */
const SLIM_CARDS = { tight: { width: 108, height: 52 }, roomy: { width: 132, height: 58 } } as const;
const PITCH = { least: 120, roomy: 140, most: 190 } as const;
const HEIGHT_MIN = 240;
const SCALE_MAX = 1.8;
const GAP = 8;

/** Returns the height at which the picture needn't shrink. */
export function leastHeight(counts: SeatCounts, kept: KeptReplies, frameWidth: number): number {
  const width = frameWidth < WIDTH.beside ? WIDTH.least : WIDTH.usual;
  return Math.max(HEIGHT_MIN, sum(leastBandHeights(counts, kept, frameWidth)), neededHeight(counts, width));
}

export function layOutClients(counts: SeatCounts, kept: KeptReplies, frame: Size): ClientsLayout {
  const isSlim = frame.width < WIDTH.beside;
  const growth = Math.max(1, frame.width / (isSlim ? WIDTH.slim : WIDTH.usual));
  const heightScale = frame.height / leastHeight(counts, kept, frame.width);
  const scale = Math.min(SCALE_MAX, growth, frame.width / WIDTH.least, heightScale);
  const size = { width: Math.min(isSlim ? WIDTH.slim : WIDTH.most, frame.width / scale), height: frame.height / scale };

  const zooKeeper = placePanel(counts, size);
  const bands = placeBands(leastBandHeights(counts, kept, frame.width), size.height);
  const column = (isSlim ? placeBelow : placeBeside)(bands, leftOf(zooKeeper.panel));
  return { ...size, scale, isSlim, ...zooKeeper, ...column };
}

/** Measures the replies in the narrowest picture that the frame can get, because the scale depends on the result. */
function leastBandHeights(counts: SeatCounts, kept: KeptReplies, frameWidth: number): number[] {
  const isSlim = frameWidth < WIDTH.beside;
  const width = Math.max(WIDTH.least, Math.min(frameWidth, isSlim ? WIDTH.slim : WIDTH.usual));
  const room = leftOf(placePanel(counts, { width, height: HEIGHT_MIN }).panel);
  const replyWidth = isSlim ? widthBelow(SLIM_CARDS.tight, room) : widthBeside(room);
  const margin = GAP + (isSlim ? SLIM_CARDS.roomy.height : 0);

  return kept.map((replies) => Math.max(PITCH.least, margin + neededReplyHeight(replies, replyWidth, isSlim)));
}

/** The bands are equally high, except those that need more. */
function placeBands(leastHeights: readonly number[], room: number): Band[] {
  const heightsAt = (pitch: number): number[] => leastHeights.map((least) => Math.max(least, pitch));
  let pitch: number = PITCH.most;
  while (pitch > PITCH.least && sum(heightsAt(pitch)) > room) pitch -= 1;

  const heights = heightsAt(pitch);
  const top = (room - sum(heights)) / 2;
  return heights.map((height, i) => ({ y: top + sum(heights.slice(0, i)) + height / 2, height }));
}

function placeBeside(bands: readonly Band[], room: number): Column {
  const width = widthBeside(room);
  const left = width + GAP;
  return {
    replies: bands.map(({ y, height }) => ({ x: width / 2 + 2, y, width, height: height - 4 })),
    cards: bands.map(({ y }) => ({ x: left + CARD.width / 2, y, ...CARD })),
    labelRoom: { width: Math.min(176, room - left - CARD.width - 26), height: lowestHeight(bands) },
  };
}

function placeBelow(bands: readonly Band[], room: number): Column {
  const card = lowestHeight(bands) >= PITCH.roomy ? SLIM_CARDS.roomy : SLIM_CARDS.tight;
  const width = widthBelow(card, room);
  return {
    cards: bands.map(({ y, height }) => ({
      x: GAP + card.width / 2,
      y: y + GAP + (card.height - height) / 2,
      ...card,
    })),
    replies: bands.map(({ y, height }) => ({
      x: GAP + width / 2,
      y: y + (card.height + GAP) / 2 + 2,
      width,
      height: height - card.height - GAP,
    })),
    labelRoom: { width: width - card.width + GAP, height: card.height },
  };
}

const widthBeside = (room: number): number => Math.round(room * 0.38);
const widthBelow = (card: Size, room: number): number => Math.min(card.width + 176, room - 3 * GAP);
const lowestHeight = (bands: readonly Band[]): number => Math.min(...bands.map(({ height }) => height));
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
