/** The latest messages of a run, as arrows between the servers. Time runs downward. */
import type { ReactElement } from 'react';
import { RULES } from '../../../src/spec/step.ts';
import { ZAB_TEXT } from '../../text/zab.ts';
import type { SentMessage } from './sent-messages.ts';
import type { Naming } from './Servers.tsx';

const ROWS = 5;
const ROW_HEIGHT = 21;
const HEIGHT = 24 + ROWS * ROW_HEIGHT;
const xOf = (server: number): number => 20 + server * 160;

interface Props {
  readonly messages: readonly SentMessage[];
  readonly servers: readonly string[];
  readonly position: number;
  readonly forbidden: number;
  readonly naming: Naming;
}

export function MessageChart({ messages, servers, position, forbidden, naming }: Props): ReactElement {
  const shown = messages.filter((each) => each.position <= position).slice(-ROWS);
  return (
    <svg className="zab-messages" viewBox={`0 0 360 ${HEIGHT}`}>
      <title>{ZAB_TEXT.messages}</title>
      {servers.map((name, i) => (
        <g key={name}>
          <text x={xOf(i)} y={11}>
            {name}
          </text>
          <line x1={xOf(i)} x2={xOf(i)} y1={16} y2={HEIGHT} />
        </g>
      ))}
      {shown.map(({ position: sent, from, to, rule, about }, row) => (
        <g
          key={sent}
          transform={`translate(0 ${16 + (row + 1) * ROW_HEIGHT})`}
          data-current={sent === position}
          data-forbidden={sent === forbidden}
        >
          {to.map((each) => (
            <path key={each} d={`M${xOf(from)} 0H${xOf(each)}${each > from ? 'm-7 -4l7 4l-7 4' : 'm7 -4l-7 4l7 4'}`} />
          ))}
          <text x={xOf(from + Math.sign((to[0] ?? from) - from) / 2)} y={-4}>
            {RULES[rule].message?.[naming === 'paper' ? 1 : 0]} {about}
          </text>
        </g>
      ))}
    </svg>
  );
}
