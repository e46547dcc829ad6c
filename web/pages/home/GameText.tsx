/**
 * Left side of the home page: a headline, the main button with the next action, an explanation, and the visitor's
 * attempts so far.
 */
import type { ReactElement, ReactNode } from 'react';
import { chooseVerdict, type DataLossAttempt } from '../../../src/view/home/verdict.ts';
import { hasBegunCourse, lessonAddress } from '../../store/lesson-address.ts';
import { addressOf } from '../../store/route.ts';
import {
  BUG_FILMSTRIP_TEXT,
  describeAttempt,
  ATTEMPT_RESULT_LABELS,
  HOME_TEXT,
  MAIN_BUTTON_TEXT,
  VERDICT_TEXTS,
} from '../../text/home.ts';
import { SERVICES } from '../../text/services.ts';
import { NOTE_FORM_ID } from './Alice.tsx';
import { BugFilmstrip } from './BugFilmstrip.tsx';
import { nextAction } from './next-action.ts';
import { SecondaryActions } from './SecondaryActions.tsx';
import {
  performHomeAction,
  resetGame,
  showFilmstripFrame,
  submitNote,
  continueSharedGame,
  type HomeGame,
} from './game.ts';
import { Headline, RichText } from './RichText.tsx';
import { ActionIcon } from './icons.tsx';

export function GameText({ play }: { readonly play: HomeGame }): ReactElement {
  switch (play.phase) {
    case 'before':
      return <IntroText friend={play.friend} />;
    case 'write':
      return (
        <SetupText headline={HOME_TEXT.write.headline} why={HOME_TEXT.write.why}>
          <button type="submit" form={NOTE_FORM_ID} className="front-go" data-inherits-focus>
            {MAIN_BUTTON_TEXT.save}
          </button>
        </SetupText>
      );
    case 'way':
      return <SetupText headline={HOME_TEXT.way.headline} why={HOME_TEXT.way.why} />;
    case 'armed':
      return (
        <SetupText headline={HOME_TEXT.armed.headline} why={HOME_TEXT.armed.why}>
          <KillLeaderButton />
        </SetupText>
      );
    case 'bug':
      return <BugFilmstrip play={play} />;
    default:
      return <ResultText play={play} />;
  }
}

function KillLeaderButton(): ReactElement {
  return (
    <button
      type="button"
      className="front-go"
      data-inherits-focus
      onClick={() => void performHomeAction({ act: 'kill', of: ['s3'] })}
    >
      {MAIN_BUTTON_TEXT.killFirst}
    </button>
  );
}

function IntroText({ friend }: { readonly friend: readonly DataLossAttempt[] }): ReactElement {
  const [address, label] = hasBegunCourse()
    ? [addressOf('learn'), HOME_TEXT.toCourse]
    : [addressOf('learn', SERVICES[0].id), HOME_TEXT.toServices];
  return (
    <>
      <p className="front-dare front-kind">{HOME_TEXT.kind}</p>
      <Headline text={HOME_TEXT.before.headline} mark={HOME_TEXT.before.mark} />
      <div className="front-acts">
        <KillLeaderButton />
        <a className="front-application" href={address}>
          {label}
        </a>
      </div>
      <p className="front-why">
        <RichText text={HOME_TEXT.pick} />
      </p>
      {friend.length === 0 ? (
        <p className="front-fine">
          <RichText text={HOME_TEXT.below} />{' '}
          <a className="link" href={addressOf('raft')}>
            {HOME_TEXT.toRaft}
          </a>
        </p>
      ) : (
        <div className="front-friend">
          <p>{HOME_TEXT.friend}</p>
          <AttemptList attempts={friend} />
          <button type="button" className="front-bare" onClick={continueSharedGame}>
            <ActionIcon name="play" />
            {HOME_TEXT.showFriend}
          </button>
        </div>
      )}
    </>
  );
}

function SetupText({
  headline,
  why,
  children,
}: {
  readonly headline: string;
  readonly why: string;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <>
      <p className="front-dare">{HOME_TEXT.dare}</p>
      <Headline text={headline} />
      {children !== undefined && <div className="front-acts">{children}</div>}
      <p className="front-why">
        <RichText text={why} />
      </p>
    </>
  );
}

function ResultText({ play }: { readonly play: HomeGame }): ReactElement {
  const { attempts, at, truth } = play;
  const { says, it, other } = chooseVerdict(attempts);
  const { headline, mark, why, lesson, step = 1 } = VERDICT_TEXTS[says];
  const last = attempts.at(-1);
  const text = headline.replaceAll('{it}', it);
  const isTrue = at >= truth;
  const next = nextAction(attempts);

  // If the headline doesn't mention the visitor's action, a line above it does.
  const namesAct = text.startsWith('You ') || last === undefined;
  return (
    <>
      <p className="front-dare">{namesAct ? HOME_TEXT.dare : HOME_TEXT.you(describeAttempt(last.choice))}</p>
      <Headline text={text} mark={mark} isTrue={isTrue} />
      <div className="front-acts">
        <button
          type="button"
          className="front-go"
          data-inherits-focus
          onClick={() => (next === null ? showFilmstripFrame(0, true) : performNextAction(next.does, play.note))}
        >
          {next?.text ?? BUG_FILMSTRIP_TEXT.watchNext}
        </button>
      </div>
      {isTrue && (
        <p className="front-why front-then">
          <RichText text={why.replaceAll('{it}', it).replaceAll('{other}', other)} />{' '}
          {lesson !== undefined && <a href={lessonAddress(lesson, step)}>{HOME_TEXT.why}</a>}
        </p>
      )}
      {attempts.length > 1 && (
        <div className="front-hint">
          <p>
            {ATTEMPT_RESULT_LABELS[says] === ATTEMPT_RESULT_LABELS.gone
              ? BUG_FILMSTRIP_TEXT.hintLost
              : BUG_FILMSTRIP_TEXT.hint}
          </p>
          <small>{BUG_FILMSTRIP_TEXT.hintWhy}</small>
          {next !== null && (
            <button type="button" onClick={() => showFilmstripFrame(0, true)}>
              <ActionIcon name="play" />
              {BUG_FILMSTRIP_TEXT.watch}
            </button>
          )}
        </div>
      )}
      <AttemptList attempts={attempts} />
      <SecondaryActions play={play} />
    </>
  );
}

function performNextAction(does: NonNullable<ReturnType<typeof nextAction>>['does'], note: string): void {
  if (does === 'again') resetGame('before');
  else if (does === 'write') submitNote(note);
  else void performHomeAction(does);
}

/** Only this many of the latest attempts are listed. */
const ATTEMPTS_SHOWN = 3;

function AttemptList({ attempts }: { readonly attempts: readonly DataLossAttempt[] }): ReactElement {
  const from = Math.max(0, attempts.length - ATTEMPTS_SHOWN);
  return (
    <ol className="front-attempts" aria-label={HOME_TEXT.attempts} start={from + 1}>
      {attempts.slice(from).map(({ choice }, i) => (
        <li key={from + i}>
          <span>{from + i + 1}</span>
          <span>{describeAttempt(choice).replace(/^./, (letter) => letter.toUpperCase())}</span>
          <span>{ATTEMPT_RESULT_LABELS[chooseVerdict(attempts.slice(0, from + i + 1)).says]}</span>
        </li>
      ))}
    </ol>
  );
}
