/** The buttons below the text that restart the game and share the attempts. `children` adds more buttons. */
import type { ReactElement, ReactNode } from 'react';
import { HOME_TEXT } from '../../text/home.ts';
import { resetGame, type HomeGame } from './game.ts';
import { ShareButton } from './ShareButton.tsx';
import { ActionIcon } from './icons.tsx';

export function SecondaryActions({
  play,
  children,
}: {
  readonly play: HomeGame;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <div className="front-less">
      {children}
      <button type="button" className="front-bare" onClick={() => resetGame('before')}>
        <ActionIcon name="again" />
        {HOME_TEXT.again}
      </button>
      <ShareButton play={play} />
    </div>
  );
}
