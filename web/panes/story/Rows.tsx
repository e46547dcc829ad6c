/** The kinds of row in Story. A click on one goes to its moment. */
import { lazy, memo, type ReactElement, type ReactNode } from 'react';
import { tenthsText } from '../../../src/text/time.ts';
import type { Print } from '../../../src/view/application/story/record.ts';
import type { FailedLine } from '../../../src/view/live/history.ts';
import type { Step } from '../../../src/view/live/steps.ts';
import type { StoryRow } from '../../../src/view/live/story-rows.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { Disclosure } from '../../run/Disclosure.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { goTo } from '../../run/controller.ts';
import { goToStep } from '../../run/next-step.ts';
import { useStore } from '../../store/store.ts';
import { FAILED_LINE_TEXT } from '../../text/failed-line.ts';
import { foldedText, printText } from '../../text/process-steps.ts';
import { stepText } from '../../text/steps.ts';
import { rowText, STORY_TEXT, summarizeRequest, upcomingFaultText, type RequestSummary } from '../../text/story.ts';
import type { ResultCause } from '../../../src/view/live/story-entries.ts';
import { performEnsembleActions } from '../ensemble/actions.ts';
import { isSending, trafficLines } from '../ensemble/traffic.ts';
import { useNames } from './use-names.ts';

const CodeLink = lazy(async () => ({ default: (await import('./CodeLink.tsx')).CodeLink }));
const LineWhy = lazy(async () => ({ default: (await import('./LineWhy.tsx')).LineWhy }));

/** An answer that takes this long gets a time of its own. */
const LATE_US = 100_000;

interface SummaryProps {
  /** The time, or a mark in its place. */
  readonly margin: ReactNode;
  readonly isStop?: boolean;
  readonly isCurrent?: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

function Summary({ margin, isStop = false, isCurrent = false, onClick, children }: SummaryProps): ReactElement {
  return (
    <button
      type="button"
      className="story-summary"
      tabIndex={isStop ? 0 : -1}
      aria-current={isCurrent ? 'step' : undefined}
      onClick={onClick}
    >
      {margin} <span>{children}</span>
    </button>
  );
}

const timeOf = ({ at }: { readonly at: number }): ReactElement => <time>{tenthsText(at)}</time>;

const faultMark = ({ facts }: Step): ReactNode =>
  facts.kind === 'fault' && !facts.actions[0].isRepair && <i className="story-fault" />;

interface PastProps {
  readonly row: StoryRow;
  /** What Why? adds; '' for nothing. */
  readonly reason: string;
  readonly isCurrent: boolean;
  readonly isStop: boolean;
}

export const PastRow = memo(({ row, reason, isCurrent, isStop }: PastProps): ReactElement => {
  const run = useStore((state) => state.run);
  const { quoted, last } = row;
  const request = summarizeRequest(row);
  const sentence = isCurrent ? stepText(last.facts, false, run) : rowText(row, run);
  const remark = `${foldedText(row)} ${reason}`.trim();
  const place = isCurrent && last.facts.kind === 'process' ? last.facts.place : null;

  return (
    <li
      className="story-row"
      data-present={isCurrent || undefined}
      data-cause={reason !== '' || undefined}
      data-action={quoted.facts.kind === 'fault' || undefined}
    >
      <Summary
        margin={timeOf(row)}
        isStop={isStop}
        isCurrent={isCurrent}
        onClick={() => goToStep((request === null ? quoted : last).event)}
      >
        {faultMark(quoted)}
        {request === null || isCurrent ? (
          <Sentence text={sentence} step={last} />
        ) : (
          <Request row={row} request={request} isOpen={false} />
        )}
        {remark !== '' && <small> {remark}</small>}
      </Summary>
      <LiveSuspense>{place !== null && <CodeLink place={place} />}</LiveSuspense>
      <StopTraffic row={row} />
    </li>
  );
});

/** A process's name stands out, so that its rows are easy to follow among the others'. */
function Sentence({ text, step: { facts } }: { readonly text: string; readonly step: Step }): ReactElement {
  const name = facts.kind === 'process' && text.startsWith(facts.client) ? facts.client : '';
  // Browsers would break the line between a sequential znode's ellipsis and its number.
  const pieces = text.slice(name.length).split(/(…\d+)/);
  return (
    <>
      {name !== '' && <b>{name}</b>}
      {pieces.map((piece, i) =>
        i % 2 === 0 ? (
          piece
        ) : (
          <span key={i} className="story-number">
            {piece}
          </span>
        ),
      )}
    </>
  );
}

export function Request({
  row,
  request,
  isOpen,
}: {
  readonly row: StoryRow;
  readonly request: RequestSummary;
  readonly isOpen: boolean;
}): ReactElement {
  const answer = row.steps.find(({ facts }) => facts.kind === 'reply' || facts.kind === 'abandoned');
  const isLate = answer !== undefined && answer.at - row.quoted.at >= LATE_US;
  return (
    <>
      <b>{request.client}</b> <code>{request.command}</code>
      {request.result !== null && ` → ${request.result}`}
      {isLate && <span className="muted"> {STORY_TEXT.answeredAt(tenthsText(answer.at))}</span>}{' '}
      {request.isStale && <b className="story-stale">{STORY_TEXT.stale}</b>}
      {!isOpen && request.remark !== '' && <small> {request.remark}</small>}
    </>
  );
}

/** Offered if the row's request waits behind its client's background traffic. */
export function StopTraffic({ row }: { readonly row: StoryRow }): ReactElement | null {
  const [name] = row.steps.flatMap(({ facts }) =>
    facts.kind === 'blocked' && facts.blocker.isBackground ? facts.client : [],
  );
  const client = useStore(({ live }) => live.clients.find((each) => each.name === name && isSending(each)));
  if (client === undefined) return null;
  return (
    <Button
      className="story-action"
      onPress={() => void performEnsembleActions(trafficLines([client], { rate: 0, kind: null }))}
    >
      {STORY_TEXT.stopTraffic(client.name)}
    </Button>
  );
}

export const UpcomingRow = memo(({ step, isStop }: { readonly step: Step; readonly isStop: boolean }): ReactElement => {
  const run = useStore((state) => state.run);
  const { facts } = step;
  return (
    <li className="story-row" data-upcoming>
      <Summary margin={timeOf(step)} isStop={isStop} onClick={() => goToStep(step.event)}>
        <span className="hidden">{STORY_TEXT.upcoming} </span>
        {faultMark(step)}
        {facts.kind === 'fault' && upcomingFaultText(facts, run)}
        {facts.kind === 'request' && (
          <>
            {facts.client} <code>{facts.command}</code>
          </>
        )}
      </Summary>
    </li>
  );
});

export function CauseRow({ cause }: { readonly cause: ResultCause }): ReactElement {
  return (
    <li className="story-row" data-cause>
      <Summary margin={timeOf(cause)} onClick={() => goTo(cause.event)}>
        {cause.subject} {cause.text}.{cause.reason !== '' && <small> {cause.reason}</small>}
      </Summary>
    </li>
  );
}

export function PrintRow({ print }: { readonly print: Print }): ReactElement {
  return (
    <li className="story-row">
      <Summary margin={timeOf(print)} onClick={() => goTo(print.event)}>
        {printText(print.client, print.text)}
      </Summary>
    </li>
  );
}

export function FailureRow({
  failure,
  isFirst,
}: {
  readonly failure: FailedLine;
  readonly isFirst: boolean;
}): ReactElement {
  return (
    <li className="story-row">
      <Summary margin={timeOf(failure)} onClick={() => goTo(failure.event)}>
        <b className="error">{FAILED_LINE_TEXT.failed(failure.line)}</b> <code>{failure.text}</code>{' '}
        <small>{failure.mismatch}</small>
      </Summary>
      {isFirst && <FirstFailureWhy />}
    </li>
  );
}

/** Only the run's first failed line has an explanation. */
export function FirstFailureWhy(): ReactElement {
  return (
    <Disclosure title={FAILED_LINE_TEXT.why}>
      <LineWhy count={1} />
    </Disclosure>
  );
}

/** Says what to watch for until the cursor has passed it, and then what happened. */
export function PointRow({ index }: { readonly index: number }): ReactElement | null {
  const point = useStore(({ run }) => run?.points[index]);
  const seen = useStore(({ outline }) => outline?.points[index]);
  const event = seen?.event ?? null;
  const isPast = useStore(({ cursor }) => event !== null && cursor.event >= event);
  const fill = useNames();
  if (point === undefined || seen === undefined || event === null) return null;

  const mark = (
    <span className="story-mark">
      <Icon name={isPast ? 'check' : 'eye'} size={12} />
    </span>
  );

  return (
    <li className="story-row story-point" data-seen={isPast || undefined}>
      <Summary margin={mark} onClick={() => goTo(event)}>
        <b>{isPast ? seen.saw : `${STORY_TEXT.watchFor}: ${fill(point.title)}`}</b>{' '}
        <small>{isPast ? seen.why : fill(point.say)}</small>
      </Summary>
    </li>
  );
}
