/** The result of the latest fault as a card, and the earlier results as one row each. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { showPane } from '../../run/navigate.ts';
import type { State } from '../../store/state.ts';
import { getState, update, useStore } from '../../store/store.ts';
import * as words from '../../text/fault-result.ts';
import { canCarryRunOn, huntFromHere, replaySlowly, saveAsTest, undoFaults, varyRun } from './actions.ts';
import { ResultCauses } from './ResultCauses.tsx';
import { ResultFigures, ResultHeadline } from './ResultFigures.tsx';
import { faultsText, situationText } from '../../text/injected-faults.ts';

const { RESULT_TEXT } = words;

/** Stays the same while a result is revised. */
const idOf = (result: FaultResult | undefined): number => result?.faults[0].event ?? 0;

export function openResultOf({ live: { results, isResultCurrent }, resultChoice, light, maximized, isBroad }: State): FaultResult | null {
  const latest = results.at(-1);
  if (latest !== undefined && resultChoice?.latest === idOf(latest))
    return results.find((result) => idOf(result) === resultChoice.open) ?? null;
  // A violation's own explanation needs the room, and so does a pane that was maximized in a small window.
  return isResultCurrent && light.first === null && (isBroad || maximized === null) ? (latest ?? null) : null;
}

function choose(open: number): void {
  update((draft) => void (draft.resultChoice = { latest: idOf(getState().live.results.at(-1)), open }));
}

/** In a small window, the open card covers the pane (`overlay`), and the Events tab has only the `rows`. A `folded` card opens in Now. */
export function ResultCards({ shows }: { readonly shows: 'all' | 'overlay' | 'rows' | 'folded' }): ReactElement | null {
  const results = useStore(({ live }) => live.results);
  const chosen = useStore(openResultOf);
  const isOverlay = shows === 'overlay';
  const isOneRow = shows === 'rows' || shows === 'folded';
  const open = isOneRow ? null : chosen;
  const folded = isOverlay ? [] : results.filter((result) => shows === 'folded' || result !== chosen).slice(isOneRow ? -1 : 0);
  const unfold = (result: FaultResult): void => {
    choose(idOf(result));
    if (shows === 'folded') showPane('now');
  };
  return (
    <div
      className="results"
      data-folded={shows === 'folded' || undefined}
      data-programs={open?.application?.hasPrograms === true || undefined}
      data-broken={open?.application?.broken?.state}
      data-overlay={(isOverlay && open !== null) || undefined}
    >
      {folded.length > 0 && (
        <ul aria-label={RESULT_TEXT.earlier}>
          {folded.map((result) => (
            <li key={idOf(result)}>
              <button type="button" className="result-row" onClick={() => unfold(result)}>
                <span>
                  <b>{faultsText(result)}</b> {words.impactText(result).join('')}
                </span>
                <Icon name="right" size={12} />
              </button>
            </li>
          ))}
        </ul>
      )}
      {open !== null && <ResultCard key={idOf(open)} result={open} />}
      {/* A screen reader would announce every revision of a running figure. */}
      <output className="hidden">
        {open !== null && `${situationText(open)} ${open.isRunning ? RESULT_TEXT.running : words.impactText(open).join('')}`}
      </output>
    </div>
  );
}

function ResultCard({ result }: { readonly result: FaultResult }): ReactElement {
  const violated = useStore(({ light: { first } }) => (first !== null && first.event <= result.event ? first.id : null));
  const [showsCauses, setShowsCauses] = useState(false);
  const canCarryOn = useStore(canCarryRunOn);
  const canHunt = useStore(({ light }) => light.first === null);
  return (
    <section className="result-card" aria-label={RESULT_TEXT.title}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard has to scroll it. */}
      <section className="result-body" tabIndex={0} aria-label={RESULT_TEXT.figures}>
        <ResultHeadline result={result} violated={violated} />
        {showsCauses ? <ResultCauses result={result} /> : <ResultFigures result={result} />}
        <MoreBelow />
      </section>
      <Button variant="plain" className="result-close" icon="x" label={RESULT_TEXT.close} onPress={() => choose(0)} />
      <div className="result-actions">
        <Button variant="primary" aria-expanded={showsCauses} onPress={() => setShowsCauses(!showsCauses)}>
          {RESULT_TEXT.why}
        </Button>
        <Button onPress={() => void replaySlowly(result)}>{RESULT_TEXT.replay}</Button>
        {result.faults[0].isClick && <Button onPress={() => void undoFaults(result)}>{RESULT_TEXT.undo}</Button>}
        {canCarryOn && (
          <MenuTrigger>
            <Button className="result-menu" icon="more" label={RESULT_TEXT.more} />
            <Menu title={RESULT_TEXT.more} placement="bottom end">
              <MenuItem label={RESULT_TEXT.save} onAction={() => void saveAsTest(result.event)} />
              <MenuItem label={RESULT_TEXT.vary} onAction={() => void varyRun(result)} />
              {canHunt && <MenuItem label={RESULT_TEXT.hunt} onAction={() => void huntFromHere()} />}
            </Menu>
          </MenuTrigger>
        )}
      </div>
    </section>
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
