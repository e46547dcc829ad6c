/** Copies a link with the visitor's note and attempts. Without clipboard access, the address bar shows the link. */
import { useState, type ReactElement } from 'react';
import { copyText } from '../../browser/clipboard.ts';
import { HOME_TEXT } from '../../text/home.ts';
import { formatChallengeLink } from './challenge-link.ts';
import type { HomeGame } from './game.ts';
import { ActionIcon } from './icons.tsx';

export function ShareButton({ play: { note, attempts } }: { readonly play: HomeGame }): ReactElement {
  const [shared, setShared] = useState<{ readonly fragment: string; readonly text: string } | null>(null);
  const fragment = formatChallengeLink({ note, acts: attempts.map(({ choice }) => choice) });
  const share = async (): Promise<void> => {
    // Changes the address without a `hashchange` event, which would make the page open the link.
    history.replaceState(null, '', fragment);
    const isCopied = await copyText(location.href);
    setShared({ fragment, text: isCopied ? HOME_TEXT.shared : HOME_TEXT.inAddress });
  };

  const said = shared?.fragment === fragment ? shared.text : '';
  return (
    <>
      <button type="button" className="front-bare" onClick={() => void share()}>
        <ActionIcon name="share" />
        {said === '' ? HOME_TEXT.share : said}
      </button>
      <output className="hidden">{said}</output>
    </>
  );
}
