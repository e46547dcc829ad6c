/**
 * Draws a yellow area around the servers that stored the note, and a dashed line around the surviving quorum. A server
 * in both still has the note.
 */
import type { ReactElement } from 'react';
import { QuorumOverlapShapes } from '../../robots/Overlap.tsx';
import { HOME_TEXT } from '../../text/home.ts';
import { outlineAroundServers, type HomeLayout } from './layout.ts';
import { findQuorumPairs, type QuorumPairs } from './quorum-pairs.ts';
import type { HomeSceneProps } from './scene-props.ts';

export function QuorumOverlap({ play, layout }: HomeSceneProps): ReactElement | null {
  const pairs = findQuorumPairs(play);
  if (pairs === null) return null;

  const wrote = outlineAroundServers(layout, pairs.wrote, layout.isNarrow ? 3 : 16);
  const left = outlineAroundServers(layout, pairs.left, layout.isNarrow ? 1 : 8);
  return (
    <g className="pair-fields" key={pairs.left.join()}>
      <QuorumOverlapShapes wrote={wrote} left={left} />
    </g>
  );
}

/** Labels of the two quorums. They avoid the servers, and are drawn over Alice's connection. */
export function QuorumOverlapLabels({ play, layout }: HomeSceneProps): ReactElement | null {
  const pairs = findQuorumPairs(play);
  return (
    pairs && (
      <g className="pair-fields" key={pairs.left.join()}>
        <QuorumLabels pairs={pairs} layout={layout} />
      </g>
    )
  );
}

function QuorumLabels({ pairs, layout }: { readonly pairs: QuorumPairs; readonly layout: HomeLayout }): ReactElement {
  const { s1, s2, s3 } = layout.servers;
  const { isNarrow } = layout;
  const below = (s2?.y ?? 0) + layout.height / 2 + (isNarrow ? 18 : 42);
  if (pairs.both === null) {
    return (
      <text x={((s2?.x ?? 0) + (s3?.x ?? 0)) / 2 + (isNarrow ? 0 : layout.width * 0.6)} y={below}>
        {HOME_TEXT.wroteAndLeft}
      </text>
    );
  }

  const isRight = pairs.left.includes('s2');
  const x = (s1?.x ?? 0) + (isRight ? 1 : -1) * layout.width * (isNarrow ? 0.96 : 1.12);
  return (
    <>
      <text x={isNarrow ? s1?.x : s3?.x} y={below}>
        {HOME_TEXT.wroteIt}
      </text>
      <text x={x} y={(s1?.y ?? 0) - (isNarrow ? 26 : 4)} className={isRight ? 'right' : 'left-hand'}>
        {HOME_TEXT.areLeft.map((line, i) => (
          <tspan key={line} x={x} dy={i === 0 ? 0 : '1.3em'}>
            {line}
          </tspan>
        ))}
      </text>
    </>
  );
}
