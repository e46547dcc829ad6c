/** A button on each link between servers, which cuts or reconnects it. */
import type { ReactElement } from 'react';
import { interpolatePoint } from '../../robots/geometry.ts';
import { HOME_TEXT } from '../../text/home.ts';
import { serverPosition } from './layout.ts';
import { performHomeAction } from './game.ts';
import { SERVER_LINKS, type HomeSceneProps } from './scene-props.ts';
import { ActionIcon } from './icons.tsx';

export function CutLinkButtons({ play, step, layout }: HomeSceneProps): ReactElement {
  const { cuts } = step.moment;
  /** A link with a note in flight has no button, because the note would cover it. */
  const mail = [...step.flights, ...(play.phase === 'play' ? [] : [{ from: 's3', to: 's1' }])];
  return (
    <>
      {SERVER_LINKS.map(([a, b]) => {
        if (mail.some(({ from, to }) => [from, to].includes(a) && [from, to].includes(b))) return null;
        const isCut = cuts.some((ends) => ends.includes(a) && ends.includes(b));
        const { x, y } = interpolatePoint(
          serverPosition(layout, a),
          serverPosition(layout, b),
          a === 's1' ? 0.45 : 0.5,
        );
        return (
          <button
            key={a + b}
            type="button"
            className="front-snip"
            style={{ left: x, top: y }}
            aria-label={isCut ? HOME_TEXT.joinCable(a, b) : HOME_TEXT.cutCable(a, b)}
            onClick={() => void performHomeAction({ act: isCut ? 'join' : 'cut', of: [a, b] })}
          >
            <ActionIcon name={isCut ? 'mend' : 'cut-off'} />
          </button>
        );
      })}
    </>
  );
}
