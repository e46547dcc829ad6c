/**
 * Remaining time of a session. Each sign of life fills the ring, and the session's timeout empties it. The ring is visible while a sign of life is
 * overdue, or while a znode depends on it. Times are in virtual microseconds.
 */
import { useLayoutEffect, useRef, type ReactElement } from 'react';
import { onTick } from '../run/clock.ts';

interface Props {
  readonly from: number;
  readonly until: number;
  /** Whether the client has a newer session. The ring is then visible all the time. */
  readonly isFormer?: boolean;
  /** Whether the session owns a znode on the stage. */
  readonly isOwner?: boolean;
}

/** Remaining fraction below which a sign of life is overdue. Clients send a ping after a third of the timeout. */
const OVERDUE = 0.6;

export function SessionRing({ from, until, isFormer = false, isOwner = false }: Props): ReactElement {
  const ring = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    let drawn = '';
    return onTick((time) => {
      const left = Math.min(1, Math.max(0, (until - time) / Math.max(1, until - from)));
      const dashes = `${left.toFixed(3)} 2`;
      if (dashes === drawn) return;
      drawn = dashes;
      ring.current?.classList.toggle('shown', isOwner || left < OVERDUE);
      ring.current?.lastElementChild?.setAttribute('stroke-dasharray', dashes);
    });
  }, [from, until, isOwner]);
  return (
    <svg className={isFormer ? 'session former' : 'session'} viewBox="0 0 100 100" aria-hidden="true" ref={ring}>
      <circle cx="50" cy="50" r="45" />
      <circle className="left" cx="50" cy="50" r="45" pathLength={1} />
    </svg>
  );
}
