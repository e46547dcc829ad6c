/** A client's latest requests, replies, and notifications, next to its card. */
import type { ReactElement } from 'react';
import { Icon } from '../../../browser/icons.tsx';
import { measureText } from '../../../panes/ensemble/layout/text-fit.ts';
import { boxStyle, type Box } from '../../../robots/geometry.ts';
import { CLIENTS_TEXT, type Reply } from '../../../text/replies.ts';

interface Props {
  readonly name: string;
  readonly replies: readonly Reply[];
  readonly box: Box;
  readonly isSlim: boolean;
}

const REPLIES_MAX = 4;
const SIZES = { wide: { line: 14, frame: 10 }, slim: { line: 13, frame: 4 } } as const;
const PADDING = 14;

export function Replies({ name, replies, box, isSlim }: Props): ReactElement | null {
  if (replies.length === 0) return null;

  const { line, frame } = isSlim ? SIZES.slim : SIZES.wide;
  const countLines = (text: string, size: number): number => Math.ceil(measureText(text, size) / (box.width - PADDING));
  const heights = replies.map(({ heading, answer }) => frame + line * (countLines(heading, 10.5) + countLines(answer, 12)));
  const fitting = heights.filter((_, i) => heights.slice(i).reduce((sum, height) => sum + height) <= box.height).length;
  const shown = replies.slice(-Math.max(1, Math.min(REPLIES_MAX, fitting)));
  const earlier = replies.length - shown.length;
  return (
    <ol className="client-replies" data-below={isSlim || undefined} aria-label={CLIENTS_TEXT.replies(name)} style={boxStyle(box)}>
      {shown.map(({ kind, heading, answer }, i) => (
        <li key={i} data-reply={kind}>
          {i === 0 && earlier > 0 && <em>{CLIENTS_TEXT.earlier(earlier)}</em>}
          <span>{heading}</span>{' '}
          <b>
            {kind === 'notified' && <Icon name="eye" size={12} />}
            {answer}
          </b>
        </li>
      ))}
    </ol>
  );
}
