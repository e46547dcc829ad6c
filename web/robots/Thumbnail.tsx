/** A small static diagram: servers drawn as robots in a row, optionally with a client beside them. */
import type { ReactElement } from 'react';
import type { ThumbnailData, ThumbnailRobot } from './thumbnail-data.ts';
import './thumbnail.css';

const PITCH = 66;
const HEIGHT = 104;

export function Thumbnail({
  sketch: { robots, people, outlines, caption },
}: {
  readonly sketch: ThumbnailData;
}): ReactElement {
  const width = Math.max(3, robots.length + people.length) * PITCH + 16;
  const xOf = (i: number): number => width / 2 + (i - (robots.length + people.length - 1) / 2) * PITCH;
  return (
    <svg className="run-thumbnail" viewBox={`0 0 ${width} ${HEIGHT}`} aria-hidden="true">
      {outlines.map(({ first, last, look }, i) => (
        <rect
          key={i}
          className="thumbnail-outline"
          data-look={look}
          x={xOf(first) - 31}
          y={look === 'stored' ? 12 : 17}
          width={(last - first) * PITCH + 62}
          height={look === 'stored' ? 82 : 72}
          rx={12}
        />
      ))}
      {robots.map((robot, i) => (
        <SmallRobot key={i} robot={robot} x={xOf(i)} />
      ))}
      {people.map(({ says, timeLeft }, i) => (
        <g key={i} transform={`translate(${xOf(robots.length + i)} 0)`}>
          {timeLeft !== null && (
            <circle className="thumbnail-ring" cy={64} r={21} pathLength={1} strokeDasharray={`${timeLeft} 1`} />
          )}
          <path d="M-11 76c0-7 5-10 11-10s11 3 11 10z" />
          <circle cy={57} r={6.5} />
          <Bubble text={says} />
        </g>
      ))}
      <text x={width / 2} y={99} className="thumbnail-caption">
        {caption}
      </text>
    </svg>
  );
}

function SmallRobot({
  robot: { power, isLeader, text, look, says },
  x,
}: {
  readonly robot: ThumbnailRobot;
  readonly x: number;
}): ReactElement {
  return (
    <g transform={`translate(${x} 0)`} data-power={power} data-look={look}>
      <g className={isLeader ? 'thumbnail-leader' : ''} transform={power === 'on' ? '' : 'rotate(-7 0 52)'}>
        {isLeader && <path d="M-6 32l-1.5-8 4.5 3.5 3-5.5 3 5.5 4.5-3.5-1.5 8z" />}
        <path d="M-13 53V42q0-7 7-7h12q7 0 7 7v11z" />
        {power !== 'off' && (
          <path className="thumbnail-eyes" d={power === 'on' ? 'M-4.5 44h.1M4.5 44h.1' : 'M-6 44h3M3 44h3'} />
        )}
      </g>
      {power === 'off' && <path className="thumbnail-bolt" d="M2 12l-8 10h5l-2 8 9-11H1z" />}
      <rect x={-26} y={52} width={52} height={29} rx={7} />
      {look !== 'missing' && <rect className="thumbnail-card" x={-21} y={57} width={42} height={19} rx={3} />}
      <text y={71}>{text}</text>
      <Bubble text={says} y={isLeader ? 1 : 12} />
    </g>
  );
}

function Bubble({ text, y = 20 }: { readonly text: string; readonly y?: number }): ReactElement | null {
  if (text === '') return null;
  const width = Math.max(24, text.length * 6.6 + 12);
  return (
    <g className="thumbnail-bubble">
      <rect x={-width / 2} y={y} width={width} height={18} rx={9} />
      <text y={y + 13}>{text}</text>
    </g>
  );
}
