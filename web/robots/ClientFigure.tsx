/** A lesson's client: its connection and sessions, what it's waiting for, and the replies it has received. */
import type { ComponentProps, ReactElement } from 'react';
import type { ClientSession, LessonClient } from '../../src/view/lesson/client-activity.ts';
import { describeReply, shortenNames, type Reply } from '../text/replies.ts';
import { CLIENT_STATE_CAPTIONS } from '../text/lesson-stage.ts';
import { CLIENT_TEXT, personName } from '../text/robots.ts';
import { PersonFigure } from './Person.tsx';
import { ClientBubble } from './Signs.tsx';
import { CLIENT_ROWS, visibleClientUpdates, type StepFocus } from './visible-details.ts';

interface Props extends Pick<ComponentProps<typeof PersonFigure>, 'at' | 'width' | 'className' | 'button'> {
  readonly client: LessonClient;
  readonly focus: StepFocus;
  /** Virtual time, in microseconds. */
  readonly time: number;
  readonly hasSessions: boolean;
  readonly rowsMax?: number;
}

export const clientCaption = ({ server, state }: LessonClient): string =>
  state === 'connected' && server !== null ? CLIENT_TEXT.connectedTo(server) : CLIENT_STATE_CAPTIONS[state];

/** The leader rounds expiry up to its next tick, which would show more time than the timeout. */
function secondsLeft({ expiresAt, timeoutMs, isEnding, end }: ClientSession, time: number): number | null {
  if (isEnding || end !== null) return 0;
  return expiresAt === null ? null : Math.max(0, Math.min(timeoutMs / 1e3, (expiresAt - time) / 1e6));
}

function describeSession(session: ClientSession, time: number): string {
  if (session.end !== null) return CLIENT_TEXT.ends[session.end];
  if (session.isEnding) return CLIENT_TEXT.ending;

  const left = secondsLeft(session, time);
  return left === null ? CLIENT_TEXT.untracked : CLIENT_TEXT.timeLeft(left);
}

export function ClientFigure({
  client,
  focus,
  time,
  hasSessions,
  rowsMax = CLIENT_ROWS,
  ...place
}: Props): ReactElement {
  const sessions = hasSessions ? client.sessions : [];
  const current = sessions.at(-1);
  const timeLeft = current === undefined ? null : ((secondsLeft(current, time) ?? Infinity) * 1e3) / current.timeoutMs;
  return (
    <PersonFigure
      {...place}
      name={personName(client.name)}
      caption={hasSessions && client.state === 'disconnected' ? CLIENT_TEXT.reportsDisconnected : clientCaption(client)}
      timeLeft={timeLeft && Math.min(1, timeLeft)}
    >
      {sessions.map((session) => (
        <p key={session.number} className="robot-remark num">
          {CLIENT_TEXT.session(session.number)} <b>{describeSession(session, time)}</b>
        </p>
      ))}
      {visibleClientUpdates(client, focus, rowsMax).map((news) => (
        <ReplyBubble key={news.event + news.kind + news.request} {...shortenNames(describeReply(news, focus.draw))} />
      ))}
      {client.waiting.slice(0, rowsMax).map((request, i) => (
        <ClientBubble key={i} kind="waiting" heading={request}>
          {CLIENT_TEXT.waiting}
        </ClientBubble>
      ))}
    </PersonFigure>
  );
}

function ReplyBubble({ kind, heading, answer }: Reply): ReactElement {
  return (
    <ClientBubble kind={kind} heading={heading}>
      {answer}
    </ClientBubble>
  );
}
