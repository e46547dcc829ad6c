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

export interface ClientsLayout extends ApplicationLayout {
  readonly replies: readonly Box[];
}

const WIDTH = { least: 350, slim: 559, beside: 740, usual: 850, most: 960 } as const;
const CARD = { width: 150, height: 66 } as const;
/** A roomy card has a second line, for its session. */
const SLIM_CARDS = { tight: { width: 108, height: 52 }, roomy: { width: 132, height: 58 } } as const;
const PITCH = { least: 120, roomy: 140, most: 190 } as const;
const HEIGHT_MIN = 240;
const SCALE_MAX = 1.8;
const GAP = 8;

/** Returns the height at which the picture needn't shrink. */
export function leastHeight(counts: SeatCounts, frameWidth: number): number {
  const width = frameWidth < WIDTH.beside ? WIDTH.least : WIDTH.usual;
  return Math.max(HEIGHT_MIN, counts.near * PITCH.least, neededHeight(counts, width));
}

export function layOutClients(counts: SeatCounts, frame: Size): ClientsLayout {
  const isSlim = frame.width < WIDTH.beside;
  const growth = Math.max(1, frame.width / (isSlim ? WIDTH.slim : WIDTH.usual));
  const scale = Math.min(SCALE_MAX, growth, frame.width / WIDTH.least, frame.height / leastHeight(counts, frame.width));
  const size = { width: Math.min(isSlim ? WIDTH.slim : WIDTH.most, frame.width / scale), height: frame.height / scale };

  const zooKeeper = placePanel(counts, size);
  const room = leftOf(zooKeeper.panel);
  const pitch = Math.min(PITCH.most, size.height / counts.near);
  const middles = Array.from({ length: counts.near }, (_, i) => size.height / 2 + (i - (counts.near - 1) / 2) * pitch);
  return { ...size, scale, isSlim, ...zooKeeper, ...(isSlim ? placeBelow : placeBeside)(middles, pitch, room) };
}

type Column = Pick<ClientsLayout, 'cards' | 'replies' | 'labelRoom'>;

function placeBeside(middles: readonly number[], pitch: number, room: number): Column {
  const width = Math.round(room * 0.38);
  const left = width + GAP;
  return {
    replies: middles.map((y) => ({ x: width / 2 + 2, y, width, height: pitch - 4 })),
    cards: middles.map((y) => ({ x: left + CARD.width / 2, y, width: CARD.width, height: CARD.height })),
    labelRoom: { width: Math.min(176, room - left - CARD.width - 26), height: pitch },
  };
}

function placeBelow(middles: readonly number[], pitch: number, room: number): Column {
  const { width, height } = pitch >= PITCH.roomy ? SLIM_CARDS.roomy : SLIM_CARDS.tight;
  const across = Math.min(width + 176, room - 3 * GAP);
  return {
    cards: middles.map((y) => ({ x: GAP + width / 2, y: y + GAP + (height - pitch) / 2, width, height })),
    replies: middles.map((y) => ({
      x: GAP + across / 2,
      y: y + (height + GAP) / 2 + 2,
      width: across,
      height: pitch - height - GAP,
    })),
    labelRoom: { width: across - width + GAP, height },
  };
}
