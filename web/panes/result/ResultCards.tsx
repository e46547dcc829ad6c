/** The result of the latest fault as a card, and the earlier results as one row each. */
import { useEffect, useRef, useState, type ReactElement, type ReactNode } from 'react';
import { MenuTrigger } from 'react-aria-components';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { showStory } from '../../run/navigate.ts';
import { goToStep } from '../../run/next-step.ts';
import { OUTSIDE_FRAMES, useQuery } from '../../run/use-query.ts';
import { getState, useStore } from '../../store/store.ts';
import * as words from '../../text/fault-result.ts';
import type { ResultExplanation } from '../../worker/live/result-replays.ts';
import { canCarryRunOn, huntFromHere, replaySlowly, saveAsTest, undoFaults, varyRun } from './actions.ts';
import { chooseResult, idOf, openResultOf, violatedBy } from './open-result.ts';
import { Replays } from './Replays.tsx';
import { CauseList } from './ResultCauses.tsx';
import { showTakeover } from '../../run/show-exchange.ts';
import { ResultFigures, ResultHeadline } from './ResultFigures.tsx';
import { useCauses } from './use-causes.ts';
import { faultsText, foldedFaultsText, situationText } from '../../text/injected-faults.ts';

const { RESULT_TEXT } = words;

/**
 * The results outside Story. In a small window, the open card covers the pane (`overlay`), and an embedded list of
 * events has only the `rows`. A `folded` card opens in Story.
 */
export function ResultCards({ shows }: { readonly shows: 'all' | 'overlay' | 'rows' | 'folded' }): ReactElement | null {
  const results = useStore(({ live }) => live.results);
  const chosen = useStore(openResultOf);
  const isOverlay = shows === 'overlay';
  const isOneRow = shows === 'rows' || shows === 'folded';
  const open = isOneRow ? null : chosen;
  const folded = isOverlay
    ? []
    : results.filter((result) => shows === 'folded' || result !== chosen).slice(isOneRow ? -1 : 0);
  return (
    <div
      className="results"
      data-folded={shows === 'folded' || undefined}
      data-programs={open?.application?.hasPrograms === true || undefined}
      data-overlay={(isOverlay && open !== null) || undefined}
    >
      {folded.length > 0 && (
        <ul aria-label={RESULT_TEXT.earlier}>
          {folded.map((result) => (
            <li key={idOf(result)}>
              <ResultRow result={result} opensStory={shows === 'folded'} />
            </li>
          ))}
        </ul>
      )}
      {open !== null && <CardWithCauses key={idOf(open)} result={open} />}
    </div>
  );
}

/** For screen readers. It leaves out a running figure, or every revision would be announced. */
export function ResultSummary({ result }: { readonly result: FaultResult }): ReactElement {
  return (
    <>
      {situationText(result)} {result.isRunning ? RESULT_TEXT.running : words.impactText(result).join('')}{' '}
      {words.lostSessionsText(result)}
    </>
  );
}

interface RowProps {
  readonly result: FaultResult;
  readonly opensStory?: boolean;
  /** Story's latest result also says whether anything was lost. Below its takeover, it needn't name the faults again. */
  readonly form?: 'earlier' | 'latest' | 'takeover';
}

export function ResultRow({ result, opensStory = false, form = 'earlier' }: RowProps): ReactElement {
  const violated = useStore((state) => violatedBy(state, result));
  const [before, figure, after] = words.impactText(result);
  const unfold = (): void => {
    chooseResult(idOf(result));
    if (opensStory) showStory(getState().explanation === null ? 'violation' : 'steps');
  };

  const lostSessions = words.lostSessionsText(result);
  const loss = form === 'earlier' || lostSessions === '' ? null : result.sessionLoss;

  return (
    <>
      <button type="button" className="result-row" data-form={form} onClick={unfold}>
        <span>
          {form !== 'takeover' && <b title={faultsText(result)}>{foldedFaultsText(result)} </b>}
          {before}
          {form === 'takeover' ? <b>{figure}</b> : figure}
          {after} <span>{form === 'earlier' ? lostSessions : words.safetyText(result, violated)}</span>
        </span>{' '}
        {form === 'takeover' && RESULT_TEXT.details}
        <Icon name="right" size={12} />
      </button>
      {loss !== null && (
        <button type="button" className="result-loss" onClick={() => goToStep(loss)}>
          <b>{lostSessions}</b> {RESULT_TEXT.toLoss}
          <Icon name="right" size={12} />
        </button>
      )}
    </>
  );
}

/** Without Story's rows above it, a card lists the causes itself. */
function CardWithCauses({ result }: { readonly result: FaultResult }): ReactElement {
  const [isExplained, setExplained] = useState(false);
  const answer = useCauses(isExplained ? result : null);
  return (
    <ResultCard result={result} why={isExplained ? answer : undefined} onWhy={() => setExplained(!isExplained)}>
      {answer !== null && <CauseList causes={answer.causes} />}
    </ResultCard>
  );
}

interface CardProps {
  readonly result: FaultResult;
  /** The answer to Why?: null while it's being worked out, and undefined if nobody asked. */
  readonly why: ResultExplanation | null | undefined;
  readonly onWhy: () => void;
  readonly children?: ReactNode;
}

export function ResultCard({ result, why, onWhy, children }: CardProps): ReactElement {
  const violated = useStore((state) => violatedBy(state, result));
  const canCarryOn = useStore(canCarryRunOn);
  const canUndo = result.faults[0].isClick;
  const canHunt = useStore(({ invariants }) => invariants.first === null);
  return (
    <section className="result-card" aria-label={RESULT_TEXT.title} data-running={result.isRunning || undefined}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard has to scroll it. */}
      <section className="result-body" tabIndex={0} aria-label={RESULT_TEXT.figures}>
        <ResultHeadline result={result} violated={violated} />
        {why === null && <output className="muted">{RESULT_TEXT.tracing}</output>}
        {why?.replays && <Replays report={why.replays} />}
        <ResultFigures result={result} onElection={showTakeover} />
        {children}
        <MoreBelow />
      </section>
      <Button
        variant="plain"
        className="result-close"
        icon="x"
        label={RESULT_TEXT.close}
        onPress={() => chooseResult(0)}
      />
      <div className="result-actions">
        <Button variant="primary" aria-expanded={why !== undefined} onPress={onWhy}>
          {RESULT_TEXT.why}
        </Button>
        <Button onPress={() => void replaySlowly(result)}>{RESULT_TEXT.replay}</Button>
        {canCarryOn && <VaryButton result={result} />}
        {(canCarryOn || canUndo) && (
          <MenuTrigger>
            <Button className="result-menu" icon="more" label={RESULT_TEXT.more} />
            <Menu title={RESULT_TEXT.more} placement="bottom end">
              {canUndo && <MenuItem label={RESULT_TEXT.undo} onAction={() => void undoFaults(result)} />}
              {canCarryOn && <MenuItem label={RESULT_TEXT.save} onAction={() => void saveAsTest(result.event)} />}
              {canCarryOn && canHunt && <MenuItem label={RESULT_TEXT.hunt} onAction={() => void huntFromHere()} />}
            </Menu>
          </MenuTrigger>
        )}
      </div>
    </section>
  );
}

function VaryButton({ result }: { readonly result: FaultResult }): ReactElement | null {
  const setting = useQuery('variedSetting', { event: result.event }, OUTSIDE_FRAMES);
  return setting === undefined ? null : (
    <Button onPress={() => void varyRun(result)}>{RESULT_TEXT.vary(setting)}</Button>
  );
}

/** Many systems hide their scrollbars, so this says when the end of its parent is out of view. */
function MoreBelow(): ReactElement {
  const end = useRef<HTMLDivElement>(null);
  const [isCut, setIsCut] = useState(false);
  useEffect(() => {
    const options = { root: end.current?.parentElement ?? null, rootMargin: '2px' };
    const observer = new IntersectionObserver((entries) => setIsCut(entries.at(-1)?.isIntersecting === false), options);
    if (end.current !== null) observer.observe(end.current);
    return () => observer.disconnect();
  }, []);
  return (
    <>
      <div className="result-end" ref={end} />
      <div className="result-end result-more" aria-hidden="true">
        {isCut && (
          <span>
            {RESULT_TEXT.moreBelow} <Icon name="down" size={12} />
          </span>
        )}
      </div>
    </>
  );
}
