/** Ticks of the space-time diagram's axis, at round event numbers or round times. */
import { scaleLinear } from 'd3';
import { formatCount } from '../../../src/base/english.ts';
import type { SpaceTimeAxis } from '../../../src/view/space-time/window.ts';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';

export interface Tick {
  readonly place: number;
  readonly text: string;
}

export function axisTicks(axis: SpaceTimeAxis, from: number, to: number, count: number): Tick[] {
  const places = scaleLinear([from, to], [0, 1]).ticks(Math.max(2, count));
  if (axis === 'order') {
    return places.filter(Number.isInteger).map((place) => ({ place, text: SPACE_TIME_TEXT.event(formatCount(place)) }));
  }

  const step = (places[1] ?? 1) - (places[0] ?? 0);
  const digits = step >= 1_000_000 ? 0 : step >= 1000 ? 3 : 6;
  return places.map((place) => ({ place, text: `${(place / 1_000_000).toFixed(digits)} s` }));
}
