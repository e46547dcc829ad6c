/** A client's latest requests, replies, and notifications, next to its card. */
import type { ReactElement } from 'react';
import { Icon } from '../../../browser/icons.tsx';
import { boxStyle, type Box } from '../../../robots/geometry.ts';
import { CLIENTS_TEXT, type Reply } from '../../../text/replies.ts';
import { fitReplies } from './fit-replies.ts';

interface Props {
  readonly name: string;
  readonly replies: readonly Reply[];
  readonly box: Box;
  readonly isSlim: boolean;
}

export function Replies({ name, replies, box, isSlim }: Props): ReactElement | null {
  if (replies.length === 0) return null;

  const { shown, earlier } = fitReplies(replies, box, isSlim);
  return (
    <ol
      className="client-replies"
      data-below={isSlim || undefined}
      aria-label={CLIENTS_TEXT.replies(name)}
      style={boxStyle(box)}
    >
      {shown.map(({ kind, heading, answer }, i) => (
        <li key={i} data-reply={kind}>
          {i === 0 && earlier.length > 0 && (
            <em title={CLIENTS_TEXT.list(earlier)}>{CLIENTS_TEXT.earlier(earlier.length)}</em>
          )}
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
