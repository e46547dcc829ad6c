/** One row of a lesson's handshake: a message with its arrows, marks on servers' lines, or a sentence. */
import type { CSSProperties, ReactElement } from 'react';
import type { HandshakeRow } from '../../../../src/view/lesson/handshake/blocks.ts';
import type { LessonServer } from '../../../../src/view/lesson/view-model.ts';
import { HANDSHAKE_TEXT } from '../../../text/lesson-stage.ts';

interface Props {
  readonly row: HandshakeRow;
  readonly servers: readonly LessonServer[];
}

export function RowContent({ row, servers }: Props): ReactElement {
  const nameOf = (node: number): string => servers.find((each) => each.node === node)?.name ?? '';
  /** A line's place, as a share of the width. */
  const xOf = (node: number): number => (servers.findIndex((each) => each.node === node) + 0.5) / servers.length;

  if ('nodes' in row) {
    return (
      <>
        {row.nodes.map((node, i) => (
          <span key={i} className="handshake-mark" style={placeAt(xOf(node))}>
            <span className="hidden">{nameOf(node)}</span> {row.text}
          </span>
        ))}
      </>
    );
  }

  if (row.kind !== 'message') {
    const place: Record<string, string> = {
      '--line-x': `${100 * xOf(row.node)}cqw`,
      '--column': `${100 / servers.length}cqw`,
    };
    return (
      <span className="handshake-outcome" style={place}>
        {row.text}
      </span>
    );
  }

  const { name, detail, trouble, paperName, from, arrows } = row;
  const receivers = arrows.map(({ to }) => to);
  const ends = [from, ...receivers].map(xOf);
  return (
    <>
      <span className="handshake-words" style={placeAt((Math.min(...ends) + Math.max(...ends)) / 2)}>
        <span className="hidden">{HANDSHAKE_TEXT.route(nameOf(from), receivers.map(nameOf))}</span> <b>{name}</b>{' '}
        {detail} <em>{trouble}</em>
      </span>
      {arrows.map(({ to, state }) => (
        <i
          key={to}
          className="handshake-arrow"
          data-state={state}
          style={{
            left: `${100 * xOf(from)}%`,
            width: `${100 * Math.abs(xOf(to) - xOf(from))}%`,
            scale: xOf(to) < xOf(from) ? '-1 1' : '1',
          }}
        />
      ))}
      <small className="handshake-paper">{paperName}</small>
    </>
  );
}

/** Centers words on a place, but keeps them inside the figure. */
function placeAt(x: number): CSSProperties {
  return { left: `${100 * x}%`, translate: `clamp(${-100 * x}cqw, -50%, ${100 * (1 - x)}cqw - 100%)` };
}
