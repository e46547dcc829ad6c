/** The steps so far, with a row for each request, notification, fault, or election. It's one tab stop, and the arrow keys move within it. */
import { memo, useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { StepRow } from '../../../src/view/live/progress.ts';
import type { Step } from '../../../src/view/live/steps.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { useSize } from '../../browser/use-size.ts';
import { goToStep } from '../../run/next-step.ts';
import { useStore } from '../../store/store.ts';
import { stepText } from '../../text/steps.ts';
import { NOW_TEXT, rowText, rowTitle, summarizeRequest } from '../../text/now.ts';
import { performEnsembleActions } from '../ensemble/actions.ts';
import { isSending, trafficLines } from '../ensemble/traffic.ts';
import { openResultOf } from '../result/ResultCards.tsx';
import { DemonstrationOffer } from './Demonstrations.tsx';
import { tenthsText } from '../../../src/text/time.ts';

const OPEN_ROWS = 2;

const lastStepOf = ({ steps }: StepRow): Step => steps.at(-1) ?? steps[0];
const canOpen = ({ steps }: StepRow): boolean => steps.length > 1 || steps[0].sequence.topic === 'request';

/** The setup is background, so its list leaves out reconnections and the like. */
const isSetupDetail = ({ isSetup, steps: [{ facts, isQuiet }] }: StepRow): boolean => isSetup && isQuiet === true && facts.kind === 'event';

/** A straggler's synchronization names the earlier learners again. */
function isRetold(row: StepRow, rows: readonly StepRow[]): boolean {
  const facts = row.steps.map((step) => step.facts).find((each) => each.kind === 'synced');
  if (facts === undefined) return false;
  return rows.some((other) => {
    const later = lastStepOf(other).facts;
    return other.first > row.first && later.kind === 'synced' && facts.learners.every((name) => later.learners.includes(name));
  });
}

/** Below a card, which names the faults, it lists only the requests that they caught, what the servers did, and what's current. */
export function StepList({ isBrief }: { readonly isBrief: boolean }): ReactElement {
  const all = useStore(({ live }) => live.progress.rows);
  const current = useStore(({ live }) => live.progress.current);
  const since = useStore((state) => openResultOf(state)?.faults[0].event ?? 0);
  const about = useStore(({ run }) => run?.about ?? '');
  const isTurn = ({ first, steps }: StepRow): boolean =>
    first >= since && steps.some(({ sequence, isQuiet }) => isQuiet !== true && ['election', 'sync', 'expiry'].includes(sequence.topic));
  const isCaught = (row: StepRow): boolean =>
    row.steps[0].sequence.topic === 'request' && row.first < since && lastStepOf(row).event >= since;
  const rows = isBrief
    ? all.filter((row) => isCaught(row) || (isTurn(row) && !isRetold(row, all)) || row.first === current?.sequence.first)
    : all.filter((row) => !isSetupDetail(row));
  const byAge = rows.toSorted((a, b) => lastStepOf(a).event - lastStepOf(b).event);
  const latest = isBrief ? [] : byAge.filter((row) => canOpen(row) && !row.isSetup).slice(-OPEN_ROWS);
  const newest = byAge.at(-1);
  // The scenario's description stays in view until something happens after the first election.
  const isOpening = !isBrief && rows.every(({ isSetup, steps }, i) => isSetup || (i === 0 && steps[0].sequence.topic === 'election'));
  const followed = isOpening || newest === undefined ? 0 : lastStepOf(newest).event;
  const box = useRef<HTMLElement>(null);
  const { height } = useSize(box);
  useLayoutEffect(() => {
    if (height > 0) scrollToNewest(box.current, followed);
  }, [followed, height]);
  return (
    <section className="now-story" ref={box} aria-label={NOW_TEXT.soFar} data-brief={isBrief || undefined}>
      {!isBrief && about !== '' && <p className="now-about">{about}</p>}
      {!isBrief && <DemonstrationOffer />}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- It handles the keys of its buttons. */}
      <ol onKeyDown={moveFocus}>
        {rows.map((row) => (
          <Row
            key={row.first}
            row={row}
            isLatest={latest.includes(row) || (!isBrief && !row.isSetup && row.first === current?.sequence.first)}
            isNewest={row === newest}
            isCurrent={row.first === current?.sequence.first}
          />
        ))}
      </ol>
    </section>
  );
}

/** Shows as much of the end of the list as it can without hiding the newest step. `event` is 0 to show its start instead. */
function scrollToNewest(box: HTMLElement | null, event: number): void {
  if (box === null) return;
  box.scrollTop = event === 0 ? 0 : box.scrollHeight;
  const step = box.querySelector('[data-newest] .now-steps li:last-child') ?? box.querySelector('[data-newest]');
  if (event !== 0 && step !== null) box.scrollTop -= Math.max(0, box.getBoundingClientRect().top - step.getBoundingClientRect().top);
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  buttons[buttons.findIndex((button) => button === document.activeElement) + by]?.focus();
}

interface RowProps {
  readonly row: StepRow;
  /** Whether it's open unless the user folds it. */
  readonly isLatest: boolean;
  readonly isNewest: boolean;
  /** Whether its last step is the caption. */
  readonly isCurrent: boolean;
}

const Row = memo(({ row, isLatest, isNewest, isCurrent }: RowProps): ReactElement => {
  const run = useStore((state) => state.run);
  const [choice, setChoice] = useState<boolean | null>(null);
  const last = lastStepOf(row);
  const isOpen = canOpen(row) && (choice ?? isLatest);
  const request = summarizeRequest(row);
  const winner = row.steps.findLast(({ facts }) => facts.kind === 'winner');
  const target = winner ?? last;
  const time = tenthsText(row.steps[0].at);
  return (
    <li className="now-row" data-current={isCurrent || undefined} data-newest={isNewest || undefined}>
      <button
        type="button"
        className="now-summary"
        tabIndex={isNewest ? 0 : -1}
        aria-current={isCurrent && !isOpen ? 'step' : undefined}
        onClick={() => goToStep(target.event)}
      >
        <time>{time}</time>{' '}
        {request === null ? (
          <span>{isOpen ? rowTitle(row, run) : isCurrent ? stepText(last.facts, false, run) : rowText(row, run)}</span>
        ) : (
          <span>
            <b>{request.client}</b> <code>{request.command}</code>
            {request.result !== null && ` → ${request.result}`} {request.isStale && <b className="now-stale">{NOW_TEXT.stale}</b>}
            {!isOpen && request.remark !== '' && <small> {request.remark}</small>}
          </span>
        )}
      </button>
      {canOpen(row) && (
        <button
          type="button"
          className="now-fold"
          tabIndex={-1}
          aria-label={NOW_TEXT.steps(time)}
          aria-expanded={isOpen}
          onClick={() => setChoice(!isOpen)}
        >
          <Icon name={isOpen ? 'down' : 'right'} size={12} />
        </button>
      )}
      {isOpen && (
        <ol className="now-steps">
          {row.steps.map((step) => (
            <li key={step.event}>
              <button
                type="button"
                tabIndex={-1}
                aria-current={isCurrent && step === last ? 'step' : undefined}
                onClick={() => goToStep(step.event)}
              >
                {stepText(step.facts, false, run)}
              </button>
            </li>
          ))}
        </ol>
      )}
      {isOpen && row.steps.some((step) => step.facts.kind === 'blocked' && step.facts.blocker.isBackground) && request !== null && (
        <StopTraffic name={request.client} />
      )}
    </li>
  );
});

function StopTraffic({ name }: { readonly name: string }): ReactElement | null {
  const client = useStore(({ live }) => live.clients.find((each) => each.name === name && isSending(each)));
  if (client === undefined) return null;
  return (
    <Button className="now-action" onPress={() => void performEnsembleActions(trafficLines([client], { rate: 0, kind: null }))}>
      {NOW_TEXT.stopTraffic(name)}
    </Button>
  );
}
