/**
 * Yellow area around the servers that stored a write, and dashed line around the servers that remain. A server in both
 * still has the write.
 */
import { useId, type ReactElement } from 'react';

interface Props {
  /** Outlines as SVG path data. */
  readonly wrote: string;
  readonly left: string;
}

export function QuorumOverlapShapes({ wrote, left }: Props): ReactElement {
  const id = useId();
  return (
    <>
      <clipPath id={id}>
        <path d={left} />
      </clipPath>
      <path className="group-stored" d={wrote} />
      <path className="group-overlap" d={wrote} clipPath={`url(#${id})`} />
      <path className="group-outline" d={left} />
    </>
  );
}
