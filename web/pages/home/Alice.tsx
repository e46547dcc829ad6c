/** Alice, the client on the home page. She holds the note while the visitor writes it, and the success reply afterward. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { leaderWithFollower } from '../../../src/view/home/state.ts';
import { Icon } from '../../browser/icons.tsx';
import { PersonFigure } from '../../robots/Person.tsx';
import { displayWidth, ValueCard } from '../../robots/ValueCard.tsx';
import { HOME_TEXT } from '../../text/home.ts';
import { FILMSTRIP_FRAMES } from './precomputed.ts';
import { NOTE_LENGTH_MAX } from '../../protocol/home.ts';
import { resetGame, submitNote } from './game.ts';
import type { HomeSceneProps } from './scene-props.ts';

/** Id of the form that the main button submits. */
export const NOTE_FORM_ID = 'front-writing';

export function AliceFigure({ play, step, layout }: HomeSceneProps): ReactElement {
  const { alice, em } = layout;
  return (
    <PersonFigure name={HOME_TEXT.alice} at={{ x: alice.x, y: alice.y - 2.1 * em }} width={5 * em}>
      <div className="front-held">
        <HeldItem play={play} step={step} />
      </div>
    </PersonFigure>
  );
}

function HeldItem({
  play: { phase, note, frame, attempts },
  step,
}: Pick<HomeSceneProps, 'play' | 'step'>): ReactElement {
  if (phase === 'write') return <NoteForm note={note} />;
  if (phase === 'way' || attempts[0]?.before.isConfirmed === false) return <ValueCard text={note} look="uncommitted" />;
  const isViolated = phase === 'bug' && frame === FILMSTRIP_FRAMES.length - 1;
  return (
    <>
      <p className={isViolated ? 'front-reply is-violated' : 'front-reply'}>
        <Icon name="check" />{' '}
        {isViolated || leaderWithFollower(step.moment)?.note === 'none' ? HOME_TEXT.wasConfirmed : HOME_TEXT.done}
      </p>
      {phase === 'before' && (
        <button type="button" className="front-own" onClick={() => resetGame('write')}>
          {HOME_TEXT.own}
        </button>
      )}
    </>
  );
}

function NoteForm({ note }: { readonly note: string }): ReactElement {
  const [text, setText] = useState(note);
  const left = Math.max(0, NOTE_LENGTH_MAX - text.length);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);
  return (
    <form
      id={NOTE_FORM_ID}
      className="front-paper"
      onSubmit={(event) => {
        event.preventDefault();
        submitNote(text);
      }}
    >
      <input
        ref={input}
        aria-label={HOME_TEXT.yourNote}
        maxLength={NOTE_LENGTH_MAX}
        value={text}
        className={displayWidth(text) > 18 ? 'is-long' : ''}
        onChange={(event) => setText(event.target.value)}
      />
      <small className={left === 0 ? 'full' : ''}>{HOME_TEXT.lettersLeft(left)}</small>
    </form>
  );
}
