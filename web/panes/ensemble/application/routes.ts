/**
 * Routes the lines from the cards to the znodes. A line runs straight past its label, and only then bends, so none
 * crosses a label.
 */
import type { Pulse, Tie } from '../../../../src/view/application/picture/ties.ts';
import type { ApplicationStage } from '../../../../src/view/application/stage.ts';
import type { Box, Point } from '../../../robots/geometry.ts';
import { leftOf, rightOf, type ApplicationLayout } from './layout.ts';

/** The boxes of the cards and the rows, by their keys. */
export interface Places {
  readonly layout: ApplicationLayout;
  readonly cards: ReadonlyMap<string, Box>;
  readonly rows: ReadonlyMap<string, Box>;
}

export interface RoutedTie {
  readonly tie: Tie;
  /** Where it leaves its card. */
  readonly port: Point;
  readonly lines: readonly { readonly row: string; readonly path: string }[];
}

const PORT_PITCH_MAX = 26;
const END_PITCH_MAX = 8;

export function findPlaces({ cards, znodes }: ApplicationStage, layout: ApplicationLayout): Places {
  const rows = layout.znodes.flatMap((seat, i) => {
    const row = znodes[i] ?? null;
    if (row === null) return [];
    const indent = row.depth * (layout.isSlim ? 9 : 20);
    return [[row.key, { ...seat, x: seat.x + indent / 2, width: seat.width - indent }] as const];
  });
  const seated = layout.cards.flatMap((box, i) => (cards[i] === undefined ? [] : [[cards[i].key, box] as const]));
  return { layout, cards: new Map(seated), rows: new Map(rows) };
}

export function boxAt(boxes: ReadonlyMap<string, Box>, key: string): Box {
  const box = boxes.get(key);
  if (box === undefined) throw new RangeError(`"${key}" has no place in the picture`);
  return box;
}

export function routeTies(ties: readonly Tie[], { layout, cards, rows }: Places): RoutedTie[] {
  const targetOf = (tie: Tie): number => Math.min(...tie.rows.map((row) => boxAt(rows, row).y));
  const ported = ties.map((tie) => {
    const card = boxAt(cards, tie.card);
    const siblings = ties.filter((other) => other.card === tie.card).sort((a, b) => targetOf(a) - targetOf(b));
    const pitch = Math.min(
      PORT_PITCH_MAX,
      layout.labelRoom.height / siblings.length,
      (card.height - 8) / (siblings.length - 1),
    );
    return { tie, port: { x: rightOf(card), y: card.y + offsetAmong(siblings, tie) * pitch } };
  });

  return ported.map((own) => {
    const lines = own.tie.rows.map((row) => {
      const box = boxAt(rows, row);
      const arrivals = ported.filter(({ tie }) => tie.rows.includes(row)).sort((a, b) => a.port.y - b.port.y);
      const pitch = Math.min(END_PITCH_MAX, (box.height - 4) / arrivals.length);
      return {
        row,
        path: drawLine(own.port, { x: leftOf(box), y: box.y + offsetAmong(arrivals, own) * pitch }, layout),
      };
    });
    return { ...own, lines };
  });
}

/** A pulse takes the card's line to its row, if there is one. */
export function routePulse({ card, row }: Pulse, ties: readonly RoutedTie[], { layout, cards, rows }: Places): string {
  const existing = ties.flatMap(({ tie, lines }) => (tie.card === card ? lines : [])).find((line) => line.row === row);
  const [from, to] = [boxAt(cards, card), boxAt(rows, row)];
  return existing?.path ?? drawLine({ x: rightOf(from), y: from.y }, { x: leftOf(to), y: to.y }, layout);
}

function offsetAmong<T>(items: readonly T[], item: T): number {
  return items.indexOf(item) - (items.length - 1) / 2;
}

function drawLine(start: Point, end: Point, { labelRoom, panel }: ApplicationLayout): string {
  const [from, to] = [Math.round(start.y), Math.round(end.y)];
  const bend = start.x + labelRoom.width - 16;
  const middle = (bend + leftOf(panel)) / 2;
  return `M${start.x + 1} ${from}H${bend}C${middle} ${from} ${middle} ${to} ${leftOf(panel)} ${to}H${end.x - 1}`;
}
