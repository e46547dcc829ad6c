/** The story's last row. It says what will be checked, and once it's reached, gives the verdict. */
import { lazy, type ReactElement } from 'react';
import { tenthsText } from '../../../src/text/time.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { goTo } from '../../run/controller.ts';
import { play, replayStory } from '../../run/play.ts';
import { useStore } from '../../store/store.ts';
import { isAtEnd } from '../../store/story.ts';
import { withLibrary } from '../../run/load-library.ts';
import { END_TEXT, STORY_TEXT, verdictText } from '../../text/story.ts';
import { FirstFailureWhy } from './Rows.tsx';
import { describeFailure, summarizeFailure } from '../../../src/text/failures.ts';

const Conclusion = lazy(async () => ({ default: (await withLibrary(import('./Conclusion.tsx'))).Conclusion }));

const MISSED_MAX = 3;

export function EndRow(): ReactElement {
  const end = useStore(({ outlook }) => outlook.end);
  const hasMore = useStore(({ outlook }) => outlook.hasMore);
  const isReached = useStore(({ outlook, cursor }) => cursor.event >= (outlook.end?.event ?? Infinity));
  const isHere = useStore(isAtEnd);
  const isExcused = useStore(({ clicks, scenario }) => clicks.length > 0 && !scenario.isOwn);
  const hasFailedLine = useStore(({ live }) => live.progress.failedLines.length > 0);
  const canContinue = useStore(({ cursor }) => cursor.nextAt !== null);
  const violatedSoFar = useStore(({ invariants }) => invariants.violated);
  const { total = 0, missed = [], violated = violatedSoFar } = useStore(({ verdict }) => verdict.scripted) ?? {};

  const heading = (
    <button
      type="button"
      className="story-summary"
      tabIndex={-1}
      disabled={end === null}
      onClick={() => end !== null && goTo(end.event)}
    >
      <time>{end !== null && tenthsText(end.time)}</time>{' '}
      <span>
        <b>{END_TEXT.title}</b>
        {!isReached && END_TEXT.pending(total)}
      </span>
    </button>
  );

  if (!isReached) {
    return (
      <>
        {hasMore && <li className="story-note">{STORY_TEXT.later}</li>}
        <li className="story-row story-end" data-upcoming>
          {heading}
        </li>
      </>
    );
  }

  return (
    <li className="story-row story-end" data-present={isHere || undefined}>
      {heading}
      <div className="story-verdict">
        <output>{verdictText(total - missed.length, total, violated)}</output>
        {isExcused && <p className="muted">{END_TEXT.changed}</p>}
        {missed.slice(0, MISSED_MAX).map((result, i) => (
          <p key={`${i} ${result.text}`} className={result.mayMiss === true ? 'muted' : 'error'}>
            {summarizeFailure(describeFailure(result))}
          </p>
        ))}
        {!hasFailedLine && missed.some(({ mayMiss }) => mayMiss !== true) && <FirstFailureWhy />}
        {isHere && (
          <div className="story-buttons">
            <Button icon="again" onPress={replayStory}>
              {END_TEXT.replay}
            </Button>
            <Button icon="play" isDisabled={!canContinue} onPress={play}>
              {END_TEXT.keepRunning}
            </Button>
          </div>
        )}
      </div>
      <GuideConclusion />
    </li>
  );
}

/** A guided scenario's answer, once its script is over. */
export function GuideConclusion(): ReactElement | null {
  const run = useStore((state) => state.run);
  const isOver = useStore(({ outline, cursor }) => outline !== null && cursor.event >= outline.end);
  if (run === null || !isOver) return null;
  return (
    <LiveSuspense fallback={null}>
      <Conclusion run={run} />
    </LiveSuspense>
  );
}
