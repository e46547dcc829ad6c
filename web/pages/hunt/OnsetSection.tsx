/** Shows when the open run's violation becomes likely, as a curve that grows while a worker computes it. */
import type { ReactElement } from 'react';
import { shortTimeText } from '../../../src/text/time.ts';
import { runKey } from '../../run/job-input.ts';
import { goTo } from '../../run/controller.ts';
import { useStore } from '../../store/store.ts';
import { showPage } from '../../run/navigate.ts';
import { ONSET_TEXT } from '../../text/hunt.ts';
import { stopOnsetSearch, startOnsetSearch, useOnsetSearch } from './onset.ts';
import { OnsetPlot } from './OnsetPlot.tsx';

export function OnsetSection(): ReactElement | null {
  const onset = useOnsetSearch();
  const name = useStore((state) => state.run?.name ?? null);
  const clicks = useStore((state) => state.clicks.length);
  const run = useStore(runKey);
  if (name === null) return null;

  const isMine = onset.run === run;
  const { soFar, narration, isRunning, problem } = onset;
  return (
    <section className="hunt-card">
      <h3>{ONSET_TEXT.title}</h3>
      {isMine && soFar !== null ? (
        <>
          <OnsetPlot soFar={soFar} rise={narration?.rise ?? null} onEvent={jumpToEvent} />
          {narration !== null && <OnsetNarrationView narration={narration} />}
          {isRunning && <p className="muted">{ONSET_TEXT.progress(soFar.runs, soFar.runsMax)}</p>}
        </>
      ) : (
        <p className="muted">{clicks > 0 ? ONSET_TEXT.clicks : ONSET_TEXT.about}</p>
      )}
      {isMine && problem !== '' && <p>{problem}</p>}
      {isMine && isRunning ? (
        <button type="button" onClick={stopOnsetSearch}>
          {ONSET_TEXT.stop}
        </button>
      ) : (
        (!isMine || soFar === null) && (
          <button type="button" disabled={clicks > 0} onClick={() => void startOnsetSearch(ONSET_TEXT.holds)}>
            {ONSET_TEXT.start}
          </button>
        )
      )}
    </section>
  );
}

function jumpToEvent(event: number): void {
  showPage('workbench');
  goTo(event);
}

type OnsetNarration = NonNullable<ReturnType<typeof useOnsetSearch>['narration']>;

/** Events around the steepest rise of the curve. */
function OnsetNarrationView({
  narration: { rise, words, lines },
}: {
  readonly narration: OnsetNarration;
}): ReactElement {
  return (
    <div>
      <p>
        <b>{words}</b>{' '}
        {rise !== null && (
          <button type="button" className="link" onClick={() => jumpToEvent(rise.to.event)}>
            {ONSET_TEXT.goTo(rise.to.event)}
          </button>
        )}
      </p>
      <ul>
        {lines.map(({ at, who, words: sentence }) => (
          <li key={`${at} ${who} ${sentence}`}>
            <time>{shortTimeText(at)}</time> <b>{who}</b> {sentence}
          </li>
        ))}
      </ul>
    </div>
  );
}
