/** A copy of the note that flies from one server to another, once. With reduced motion, it stays halfway. */
import { useEffect, useRef, type ReactElement } from 'react';
import { prefersReducedMotion } from '../../run/clock.ts';
import type { Point } from '../../robots/geometry.ts';
import { ValueCard, type ValueCardStyle } from '../../robots/ValueCard.tsx';

interface Props {
  readonly from: Point;
  readonly to: Point;
  readonly text: string;
  readonly look: ValueCardStyle;
  readonly ms: number;
}

/** Start and end of the flight, as fractions of the distance: from just outside the sender to the receiver's edge. */
const START_FRACTION = 0.12;
const END_FRACTION = 0.92;

export function FlyingNote({ from, to, text, look, ms }: Props): ReactElement {
  const note = useRef<HTMLDivElement>(null);
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  useEffect(() => {
    const at = (part: number): string => `translate(${dx * part}px, ${dy * part}px)`;
    const moving = [
      { transform: at(START_FRACTION), opacity: 0 },
      { opacity: 1, offset: 0.15 },
      { transform: at(END_FRACTION) },
    ];

    const still = [{ transform: at(0.5) }, { transform: at(0.5) }];
    const flight = note.current?.animate(prefersReducedMotion() ? still : moving, {
      duration: ms,
      easing: 'ease-in-out',
      fill: 'both',
    });

    return () => flight?.cancel();
  }, [dx, dy, ms]);

  return (
    <div className="front-flying" ref={note} style={{ left: from.x, top: from.y }}>
      <ValueCard text={text} look={look} />
    </div>
  );
}
