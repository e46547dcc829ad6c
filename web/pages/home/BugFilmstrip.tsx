/** Shows a real ZooKeeper 3.8 bug as four thumbnails. Clicking one shows that moment in the main diagram. */
import { lazy, Suspense, type ReactElement } from 'react';
import { addressOf } from '../../store/route.ts';
import { BUG_FILMSTRIP_TEXT } from '../../text/home.ts';
import { isNoteLostInFrame } from './filmstrip-frames.ts';
import { FILMSTRIP_FRAMES } from './precomputed.ts';
import { DEFAULT_NOTE } from '../../protocol/home.ts';
import { SecondaryActions } from './SecondaryActions.tsx';
import { showFilmstripFrame, type HomeGame } from './game.ts';
import { Headline } from './RichText.tsx';
import { ActionIcon } from './icons.tsx';
import { homeThumbnailData } from './thumbnail.ts';

const Thumbnail = lazy(async () => ({ default: (await import('../../robots/Thumbnail.tsx')).Thumbnail }));

export function BugFilmstrip({ play }: { readonly play: HomeGame }): ReactElement {
  const { frame, note } = play;
  const isOver = frame === FILMSTRIP_FRAMES.length - 1;
  const end = note === DEFAULT_NOTE ? BUG_FILMSTRIP_TEXT.forgot : BUG_FILMSTRIP_TEXT.forgotOwn;
  return (
    <>
      <p className="front-dare">{BUG_FILMSTRIP_TEXT.real}</p>
      <Headline text={isOver ? end : BUG_FILMSTRIP_TEXT.hint} />
      <ol className="front-film">
        {BUG_FILMSTRIP_TEXT.frames.map((says, i) => (
          <li key={says}>
            <button type="button" aria-current={i === frame ? 'step' : undefined} onClick={() => showFilmstripFrame(i)}>
              <Suspense>
                <FrameThumbnail frame={i} note={note} />
              </Suspense>
              <span>{says}</span>
            </button>
          </li>
        ))}
      </ol>
      <SecondaryActions play={play}>
        <button type="button" className="front-bare" onClick={() => showFilmstripFrame(0, true)}>
          <ActionIcon name="play" />
          {BUG_FILMSTRIP_TEXT.watchAgain}
        </button>
      </SecondaryActions>
      <nav className="front-doors" aria-label={BUG_FILMSTRIP_TEXT.goOn}>
        {(['learn', 'bugs', 'hunt'] as const).map((page) => (
          <a key={page} href={addressOf(page)}>
            <b>{BUG_FILMSTRIP_TEXT.onward[page][0]}</b> {BUG_FILMSTRIP_TEXT.onward[page][1]}
          </a>
        ))}
      </nav>
    </>
  );
}

function FrameThumbnail({ frame, note }: { readonly frame: number; readonly note: string }): ReactElement | null {
  const moment = FILMSTRIP_FRAMES[frame]?.moment;
  if (moment === undefined) return null;
  const lostOn = moment.servers.flatMap(({ name }) => (isNoteLostInFrame(frame, name) ? [name] : []));
  return <Thumbnail sketch={homeThumbnailData(moment, note, lostOn)} />;
}
