/** Story tells a run of lab 7: as the steps to its violation, as its main steps, or as events. */
import { useRef, type ReactElement } from 'react';
import type { StoryRow, Verdict } from '../../../src/lab/trace/story/rows.ts';
import { shortTimeText } from '../../../src/text/time.ts';
import { moveFocusByArrows } from '../../browser/arrow-keys.ts';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import '../../panes/story/story.css';
import { usePresentInView } from '../../panes/story/use-present-in-view.ts';
import { Disclosure } from '../../run/Disclosure.tsx';
import { timeOf, type TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { goTo, showLevel, traceViewerStore } from '../../run/lab-trace/store.ts';
import {
  isBadStep,
  listRows,
  presentRow,
  shownLevel,
  withPresent,
  type TraceLevel,
} from '../../run/lab-trace/story-level.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { brokenRuleText, TRACE_LEVELS, TRACE_TEXT } from '../../text/trace.ts';
import { ChoiceMenu } from './ChoiceMenu.tsx';
import { CitedLines } from './CitedLines.tsx';
import { Sentence } from './parts.tsx';
import { TraceEvents } from './TraceEvents.tsx';

/** A long story shows this many rows on each side of the present. */
const NEARBY_ROWS = 100;

export function TraceStory({ run }: { readonly run: TracedRun }): ReactElement {
  const level = shownLevel(run, traceViewerStore.use().level);
  const { verdict } = run.story;
  const levels: TraceLevel[] = verdict === null ? ['main', 'output', 'all'] : ['violation', 'main', 'output', 'all'];

  return (
    <div className="story trace-story">
      <PaneControls>
        <ChoiceMenu
          title={STORY_TEXT.detail}
          choices={levels}
          labels={TRACE_LEVELS}
          value={level}
          onChange={showLevel}
        />
      </PaneControls>
      {level === 'output' || level === 'all' ? (
        <TraceEvents run={run} mode={level} />
      ) : (
        <>
          {verdict !== null && <VerdictHead verdict={verdict} />}
          <Rows run={run} />
        </>
      )}
    </div>
  );
}

function VerdictHead({ verdict: { headline, text, rule, output } }: { readonly verdict: Verdict }): ReactElement {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- A long verdict scrolls, which takes the keyboard's focus.
    <header className="story-head" tabIndex={0}>
      <h3 className="story-title">
        <Sentence text={headline} />
      </h3>
      <div>
        <Sentence text={text} />
      </div>
      {output.length > 0 && (
        <Disclosure title={TRACE_TEXT.output}>
          <pre className="trace-value">{output.join('\n')}</pre>
        </Disclosure>
      )}
      {rule !== null && <small className="muted">{brokenRuleText(rule)}</small>}
    </header>
  );
}

function Rows({ run }: { readonly run: TracedRun }): ReactElement {
  const viewer = traceViewerStore.use();
  const present = presentRow(run, viewer);
  const rows = withPresent(listRows(run, viewer.level), present);
  const first = Math.max(0, rows.indexOf(present) - NEARBY_ROWS);
  const end = rows.indexOf(present) + NEARBY_ROWS;

  const box = useRef<HTMLElement>(null);
  const content = useRef<HTMLDivElement>(null);
  usePresentInView(box, content, `${viewer.level} ${present.event}`);

  return (
    <section className="story-list" ref={box} aria-label={STORY_TEXT.rows}>
      <div ref={content}>
        <MoreRows row={rows[first - 1]} label={STORY_TEXT.earlier} />
        <ol className="story-rows">
          {rows.slice(first, end).map((row) => (
            <Row key={row.event} run={run} row={row} present={present.event} />
          ))}
        </ol>
        <MoreRows row={rows[end]} label={TRACE_TEXT.later} />
      </div>
    </section>
  );
}

function MoreRows({ row, label }: { readonly row: StoryRow | undefined; readonly label: string }): ReactElement | null {
  if (row === undefined) return null;
  return (
    <button type="button" className="link story-note" onClick={() => goTo(row.event)}>
      {label}
    </button>
  );
}

function Row({
  run,
  row,
  present,
}: {
  readonly run: TracedRun;
  readonly row: StoryRow;
  readonly present: number;
}): ReactElement {
  const { event, level, step, text, remarks, briefRemarks, citation } = row;
  const isCurrent = event === present;
  const leadsToViolation = level === 'steps';

  return (
    <li
      className="story-row"
      data-present={isCurrent || undefined}
      data-upcoming={(event > present && !leadsToViolation) || undefined}
    >
      <button
        type="button"
        className="story-summary trace-row"
        tabIndex={isCurrent ? 0 : -1}
        aria-current={isCurrent ? 'step' : undefined}
        onKeyDown={moveFocusByArrows}
        onClick={() => goTo(event)}
      >
        <time>{shortTimeText(timeOf(run, event))}</time>{' '}
        <i>{step !== null && <StepBadge step={step} isBad={isBadStep(run, event)} />}</i>{' '}
        <span data-violation={(event === run.steps.at(-1) && isBadStep(run, event)) || undefined}>
          <Sentence text={text} />
          {[...new Set(isCurrent ? remarks : briefRemarks)].map((remark) => (
            <small key={remark}>
              {' '}
              <Sentence text={remark} />
            </small>
          ))}
        </span>
      </button>
      {isCurrent && citation !== null && <CitedLines run={run} citation={citation} />}
    </li>
  );
}
