/**
 * Fixed positions for a lesson's servers and clients. They depend only on the diagram's size and the number of each, so
 * no figure ever moves.
 */
import type { Size } from '../browser/use-size.ts';
import type { Point } from './geometry.ts';

/** Each position is the middle of a figure's top edge. Sizes are in pixels. */
export interface LessonLayout extends Size {
  readonly isNarrow: boolean;
  /** The font size. Everything on the stage is measured in it. */
  readonly em: number;
  readonly minHeight: number;
  readonly robotWidth: number;
  readonly clientWidth: number;
  /** Clockwise from the top. */
  readonly servers: readonly Point[];
  readonly clients: readonly Point[];
}

/** Smaller text would be hard to read, so the stage scrolls instead. */
const EM_MIN = 11;
const NARROW_BELOW = 680;
/** Heights, in em, of a row of clients on a wide and on a narrow stage, and of the captions at the bottom. */
const CLIENT_ROW = 11;
const SPARE_ROW = 10.5;
const CAPTIONS_HEIGHT = 3.4;
/** How far a count of acks extends from its robot's middle, in em. */
const SIGN_REACH = 13.4;
/** How much height a ring can lose before its robots touch, in em. */
const FLATTENING_MAX = 4;

const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** Returns the positions for a stage of this size. `hasLogs` leaves room for robots that show their logs. */
export function computeLessonLayout(size: Size, servers: number, clients: number, hasLogs: boolean): LessonLayout {
  return (size.width < NARROW_BELOW ? layOutInRows : layOutInRing)(size, servers, clients, hasLogs);
}

function layOutInRing(size: Size, servers: number, clients: number, hasLogs: boolean): LessonLayout {
  const spareRows = Math.ceil(Math.max(0, clients - 3) / 4);
  const [columns, ringRows] =
    servers <= 3 ? [58, hasLogs ? 48 : 45] : servers <= 5 ? [60, hasLogs ? 66 : 53] : [servers * 11, servers * 9.5];
  const rows = ringRows + spareRows * CLIENT_ROW;
  const em = Math.max(EM_MIN, Math.min(24, size.width / columns, size.height / rows));
  const width = Math.max(size.width, columns * em);

  // In a short window, the ring flattens, so that its lowest robots keep their names in view.
  const canFlatten = (servers === 4 || servers === 5) && !hasLogs;
  const height = Math.max(size.height, (canFlatten ? rows - FLATTENING_MAX : rows) * em);
  const ringHeight = height - spareRows * CLIENT_ROW * em;
  const slack = Math.min(10 * em, ringHeight - ringRows * em);
  const top = (ringHeight - ringRows * em - slack) / 2 + 1.6 * em;
  const drop = (ringRows - (hasLogs ? 28.5 : clients > 2 ? 26 : 23.5)) * em + slack;
  const reach = Math.min(width / 2 - (servers <= 5 ? SIGN_REACH : 9.5) * em, columns * 0.4 * em);
  const angles = range(servers).map((i) => (2 * Math.PI * i) / servers + (servers === 2 ? -Math.PI / 2 : 0));
  const widest = Math.max(0.5, ...angles.map(Math.sin));
  const lowest = Math.max(1.5, ...angles.map((angle) => 1 - Math.cos(angle)));
  const corner = Math.min(width / 2 - 8 * em, reach + 4 * em);
  const corners = [-corner, corner].map((x) => ({ x: width / 2 + x, y: top + 3.4 * em }));
  const middle = { x: width / 2, y: top + (servers <= 3 ? drop + 9 * em : drop * 0.62) };
  const spare = range(clients).map((i) => ({
    x: (width * ((i % 4) + 0.5)) / 4,
    y: ringHeight + (Math.floor(i / 4) * CLIENT_ROW - CAPTIONS_HEIGHT) * em,
  }));

  return {
    isNarrow: false,
    em,
    width,
    height,
    minHeight: 0,
    robotWidth: 16.25 * em,
    clientWidth: 13.5 * em,
    servers: angles.map((angle) => ({
      x: width / 2 + (reach * Math.sin(angle)) / widest,
      y: top + (drop * (1 - Math.cos(angle))) / lowest,
    })),
    clients: [...(servers <= 3 ? [...corners, middle] : [middle, ...corners]), ...spare].slice(0, clients),
  };
}

/** s1 sits on top between two clients. The other servers go down the right side and come back up on the left. */
function layOutInRows({ width, height }: Size, servers: number, clients: number, hasLogs: boolean): LessonLayout {
  const serverRows = 1 + Math.ceil((servers - 1) / 2);
  const spareRows = Math.ceil(Math.max(0, clients - 2) / 2);
  const rows = serverRows * (hasLogs ? 20 : servers <= 3 ? 16 : 15) + spareRows * SPARE_ROW + CAPTIONS_HEIGHT;
  const em = Math.max(EM_MIN, Math.min(width / 42, height / (rows + 6)));
  const full = Math.max(height, rows * em);
  const pitch = (full - (spareRows * SPARE_ROW + CAPTIONS_HEIGHT) * em) / serverRows;
  const top = Math.max(0.3 * em, (pitch - 19 * em) / 2);
  const robotWidth = Math.min(16.25 * em, width * 0.42);
  const clientWidth = (width - robotWidth) / 2 - 8;
  const seat = (i: number): Point => {
    const side = i === 0 || i * 2 === servers ? 0 : i * 2 < servers ? 1 : -1;
    return { x: width * (0.5 + side * 0.265), y: top + Math.min(i, servers - i) * pitch };
  };

  const client = (i: number): Point => {
    if (i < 2) return { x: i === 0 ? clientWidth / 2 + 4 : width - clientWidth / 2 - 4, y: top + 1.5 * em };
    return {
      x: width * (clients === 3 ? 0.5 : 0.25 + (i % 2) * 0.5),
      y: serverRows * pitch + (Math.floor(i / 2 - 1) * SPARE_ROW - 1) * em,
    };
  };

  return {
    isNarrow: true,
    em,
    width,
    height: full,
    minHeight: rows * EM_MIN,
    robotWidth,
    clientWidth,
    servers: range(servers).map(seat),
    clients: range(clients).map(client),
  };
}
