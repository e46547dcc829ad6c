/** A client drawn as a person, with `children` below the name. It's sized in em. */
import type { ComponentProps, ReactElement, ReactNode } from 'react';
import type { Point } from './geometry.ts';

interface Props {
  readonly name: string;
  /** The middle of its top edge. */
  readonly at: Point;
  readonly width: number;
  readonly caption?: string;
  readonly className?: string;
  /** The fraction of the session timeout that's left, drawn as a ring; null for no ring. */
  readonly timeLeft?: number | null;
  readonly button?: ComponentProps<'button'> | undefined;
  readonly children?: ReactNode;
}

export function PersonFigure({
  name,
  at,
  width,
  caption = '',
  className = '',
  timeLeft = null,
  button,
  children,
}: Props): ReactElement {
  return (
    <div className={`client-figure ${className}`} data-name={name} style={{ left: at.x - width / 2, top: at.y, width }}>
      <div className="client-portrait">
        <svg viewBox="0 0 64 64" aria-hidden="true">
          <circle className={timeLeft === null ? 'no-ring' : 'ring-track'} cx="32" cy="32" r="29" />
          {timeLeft !== null && (
            <circle className="ring-left" cx="32" cy="32" r="29" pathLength={1} strokeDasharray={`${timeLeft} 1`} />
          )}
          <Bust />
        </svg>
        {button !== undefined && <button type="button" {...button} className="figure-button" />}
      </div>
      <p className="robot-caption">
        <b translate="no">{name}</b> {caption}
      </p>
      {children}
    </div>
  );
}

/** A head and shoulders, in the middle of a 64 by 64 drawing. */
export function Bust(): ReactElement {
  return (
    <>
      <path d="M16 50c0-9 7-14 16-14s16 5 16 14z" />
      <circle cx="32" cy="23" r="9" />
    </>
  );
}
