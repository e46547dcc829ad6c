/** Ways to share the run: a link, a test, or a picture, with the rarer ones folded away. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { CopyableText } from '../../browser/ui/CopyableText.tsx';
import { currentUrl } from '../../run/copy-link.ts';
import { showPopup, togglePresentation } from '../../run/navigate.ts';
import { RUN_BAR_TEXT } from '../../text/run-bar.ts';
import { linkCommand, SHARE_TEXT } from '../../text/share.ts';
import { embedAddress, iframeSnippet } from '../../store/embed.ts';
import { PANE_NAMES, PANES, type PaneName } from '../../store/panes.ts';
import { ExportOptions, PaneImage } from './Exports.tsx';
import { isChaosOn } from '../../store/state.ts';
import { saveAsTest } from '../../panes/result/actions.ts';
import { getState, useStore } from '../../store/store.ts';
import { RESULT_TEXT } from '../../text/fault-result.ts';
import './share.css';

const EMBEDDABLE_PANES = PANE_NAMES.filter((pane) => pane !== 'code');

export function ShareOptions(): ReactElement {
  const content = useRef<HTMLDivElement>(null);
  const isScenario = useStore(({ run }) => run?.recorded === null);
  const hasChaos = useStore(isChaosOn);
  const [address, setAddress] = useState('');
  useEffect(() => void currentUrl().then(setAddress), []);

  // Selecting the link lets the user copy it by hand, unless they've already moved on to another control.
  useEffect(() => {
    if (address !== '' && content.current?.contains(document.activeElement) === false) {
      content.current.querySelector('input')?.focus();
    }
  }, [address]);

  return (
    <div className="share-content" ref={content}>
      <CopyableText
        title={SHARE_TEXT.link}
        text={address}
        hint={`${SHARE_TEXT.linkHint} ${SHARE_TEXT.receiver(address)} ${SHARE_TEXT.length(address.length)}`.trim()}
      />
      {hasChaos && <p>{SHARE_TEXT.chaos}</p>}
      {isScenario && (
        <section>
          <h2>{SHARE_TEXT.test}</h2>
          <div className="actions">
            <button type="button" onClick={() => void saveAsTest(getState().cursor.event)}>
              {RESULT_TEXT.save}
            </button>
          </div>
          <p className="muted">{SHARE_TEXT.testHint}</p>
        </section>
      )}
      <section>
        <h2>{SHARE_TEXT.image}</h2>
        <PaneImage />
      </section>
      <details>
        <summary>{SHARE_TEXT.more}</summary>
        <MoreOptions address={address} />
      </details>
    </div>
  );
}

function MoreOptions({ address }: { readonly address: string }): ReactElement {
  return (
    <div className="share-more">
      <Embed address={address} />
      <CopyableText title={SHARE_TEXT.terminal} text={linkCommand('run', address)} hint="" />
      <ExportOptions />
      <section>
        <h2>{SHARE_TEXT.present}</h2>
        <div className="actions">
          <button type="button" onClick={present}>
            {RUN_BAR_TEXT.present}
          </button>
        </div>
      </section>
    </div>
  );
}

function present(): void {
  showPopup(null);
  togglePresentation();
}

function Embed({ address }: { readonly address: string }): ReactElement {
  const [panes, setPanes] = useState<readonly PaneName[]>(['ensemble', 'timeline']);
  const snippet = address === '' ? '' : iframeSnippet(embedAddress(address, panes), SHARE_TEXT.frameTitle);
  const turn = (pane: PaneName): void =>
    setPanes(
      panes.includes(pane)
        ? panes.filter((other) => other !== pane)
        : EMBEDDABLE_PANES.filter((other) => other === pane || panes.includes(other)),
    );
  return (
    <CopyableText title={SHARE_TEXT.embed} text={snippet} hint="">
      <fieldset className="share-panes">
        <legend className="hidden">{SHARE_TEXT.panes}</legend>
        {EMBEDDABLE_PANES.map((pane) => (
          <label key={pane}>
            <input type="checkbox" checked={panes.includes(pane)} onChange={() => turn(pane)} /> {PANES[pane].title}
          </label>
        ))}
      </fieldset>
    </CopyableText>
  );
}
