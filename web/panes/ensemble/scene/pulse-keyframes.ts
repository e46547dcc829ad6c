/**
 * A pulse's way along a link. It's made of transforms, which the browser's compositor animates by itself. `offset-path`
 * would take a style recalculation and a paint for every frame.
 */
import { distance, type LinkRoute } from '../layout/routes.ts';

/** The fractions of the link at which a pulse starts and ends. */
const FROM = 0.04;
const TO = 0.96;

interface PulseKeyframe extends Keyframe {
  readonly offset: number;
}

const FADE: readonly PulseKeyframe[] = [
  { offset: 0, opacity: 0.3 },
  { offset: 0.25, opacity: 1 },
  { offset: 0.75, opacity: 1 },
  { offset: 1, opacity: 0.3 },
];

/** Each straight stretch has a keyframe at both ends, so the pulse turns at once at a corner. */
export function pulseKeyframes({ points, length, at }: LinkRoute): PulseKeyframe[] {
  const keyframes = [...FADE];
  let passed = 0;
  for (const [i, point] of points.entries()) {
    const start = Math.max(FROM, passed / length);
    passed += distance(points[i - 1] ?? point, point);
    const end = Math.min(TO, passed / length);
    if (start >= end) continue;

    const { angle } = at((start + end) / 2);
    for (const part of [start, end]) {
      const { x, y } = at(part);
      keyframes.push({ offset: (part - FROM) / (TO - FROM), transform: `translate(${x}px,${y}px)rotate(${angle}deg)` });
    }
  }

  return keyframes.sort((a, b) => a.offset - b.offset);
}
