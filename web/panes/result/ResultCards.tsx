/** The result of the latest fault as a card, and the earlier results as one row each. */
import { useState, type ReactElement } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import { timeSpanText } from '../../../src/text/time.ts';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { OutcomeMark } from '../../browser/ui/OutcomeMark.tsx';
import { showPopup } from '../../run/navigate.ts';
import { EMBEDDED } from '../../store/embed.ts';
import type { State } from '../../store/state.ts';
import { update, useStore } from '../../store/store.ts';
import * as words from '../../text/fault-result.ts';
import { replaySlowly, undoFaults } from './actions.ts';
import { ResultCauses } from './ResultCauses.tsx';
import { WhatIfLink } from './WhatIfLink.tsx';
import { costRows } from '../../text/application.ts';
import './result.css';

const { RESULT_TEXT } = words;

function openResultOf({ live: { results, isResultCurrent }, resultChoice, light, maximized, isBroad }: State): FaultResult | null {
  const latest = results.at(-1);
  if (latest !== undefined && resultChoice?.latest === latest.event)
    return results.find(({ event }) => event === resultChoice.open) ?? null;
  // A violation's own explanation needs the room, and so does a pane that was maximized in a small window.
  return isResultCurrent && light.first === null && (isBroad || maximized === null) ? (latest ?? null) : null;
}

/** A hunt of an application ends its faults with `recover`. */
function hasHuntedClicks({ clicks }: State): boolean {
  return clicks.some(({ line }) => line.startsWith('{"recover":'));
}

function choose(open: number): void {
  update((draft) => void (draft.resultChoice = { latest: draft.live.results.at(-1)?.event ?? 0, open }));
}

/** In a small window, the open card covers the pane (`overlay`), and the Events tab has only the `rows`. */
export function ResultCards({ shows }: { readonly shows: 'all' | 'overlay' | 'rows' }): ReactElement | null {
  const results = useStore(({ live }) => live.results);
  const chosen = useStore(openResultOf);
  const isHunted = useStore(hasHuntedClicks);
  const isOverlay = shows === 'overlay';
  const open = shows === 'rows' ? null : chosen;
  const folded = isOverlay ? [] : results.filter((result) => result !== chosen).slice(shows === 'rows' ? -1 : 0);
  return (
    <div
      className="results"
      data-programs={open?.application?.hasPrograms === true || undefined}
      data-overlay={(isOverlay && open !== null) || undefined}
    >
      {folded.length > 0 && (
        <ul aria-label={RESULT_TEXT.earlier}>
          {folded.map((result) => (
            <li key={result.event}>
              <button type="button" className="result-row" onClick={() => choose(result.event)}>
                <span>
                  <b>{words.faultsText(result, isHunted)}</b> {words.impactText(result).join('')}
                </span>
                <Icon name="right" size={12} />
              </button>
            </li>
          ))}
        </ul>
      )}
      {open !== null && <ResultCard key={open.event} result={open} />}
      <output className="hidden">{open !== null && `${words.faultsText(open, isHunted)} ${words.impactText(open).join('')}`}</output>
    </div>
  );
}

function ResultCard({ result }: { readonly result: FaultResult }): ReactElement {
  const violated = useStore(({ light: { first } }) => (first !== null && first.event <= result.event ? first.id : null));
  const isHunted = useStore(hasHuntedClicks);
  const [showsCauses, setShowsCauses] = useState(false);
  const [before, figure, after] = words.impactText(result);
  return (
    <section className="result-card" aria-label={RESULT_TEXT.title}>
      <h3>
        <span>{words.faultsText(result, isHunted)}</span>{' '}
        <span>
          {before}
          <b>{figure}</b>
          {after}
        </span>{' '}
        <span>{words.outcomeText(result, violated)}</span>
      </h3>
      <Button variant="plain" className="result-close" icon="x" label={RESULT_TEXT.close} onPress={() => choose(0)} />
      {showsCauses ? <ResultCauses result={result} /> : <Figures result={result} />}
      <div className="result-actions">
        <Button variant="primary" aria-expanded={showsCauses} onPress={() => setShowsCauses(!showsCauses)}>
          {RESULT_TEXT.why}
        </Button>
        <Button onPress={() => void replaySlowly(result)}>{RESULT_TEXT.replay}</Button>
        {result.faults[0].isByUser && <Button onPress={() => void undoFaults(result)}>{RESULT_TEXT.undo}</Button>}
        {EMBEDDED === null && <Button onPress={() => showPopup('share')}>{RESULT_TEXT.share}</Button>}
      </div>
      <WhatIfLink result={result} />
    </section>
  );
}

function Figures({ result }: { readonly result: FaultResult }): ReactElement {
  const { application, faults } = result;
  const rows = application === null ? [] : costRows(application, faults[0].at);
  return (
    <>
      {rows.length > 0 && (
        <ul className="result-ledger is-plain">
          {rows.map(([label, figure], i) => (
            <li key={i}>
              {label} <b>{figure}</b>
            </li>
          ))}
        </ul>
      )}
      {application?.hasPrograms !== true && <Ledger result={result} />}
    </>
  );
}

function Ledger({ result }: { readonly result: FaultResult }): ReactElement {
  const { parts, writes } = result;
  const rows = [
    { outcome: 'lost', label: words.LOST_LABEL },
    { outcome: 'unknown', label: words.unknownLabel(result) },
    { outcome: 'failed', label: words.failedLabel(result) },
  ] as const;
  const shown = rows.filter(({ outcome }) => writes[outcome] > 0);
  const [waitLabel, waitFigure] = words.longestWaitText(result) ?? [];
  return (
    <>
      {parts.length > 0 && (
        <>
          <div className="result-bar" aria-hidden="true">
            {parts.map(({ phase, durationUs }) => (
              <i key={phase} data-outage={phase} style={{ flexGrow: durationUs }} />
            ))}
          </div>
          <ul className="result-ledger" aria-label={RESULT_TEXT.whereTimeWent}>
            {parts.map((part) => (
              <li key={part.phase}>
                <i data-outage={part.phase} /> {words.partLabel(part, result)} <b>{timeSpanText(part.durationUs)}</b>
              </li>
            ))}
          </ul>
        </>
      )}
      {(shown.length > 0 || waitLabel !== undefined) && (
        <ul className="result-ledger result-writes">
          {waitLabel !== undefined && (
            <li>
              <Icon name="clock" size={12} /> {waitLabel} <b>{waitFigure}</b>
            </li>
          )}
          {shown.map(({ outcome, label }) => (
            <li key={outcome}>
              <OutcomeMark outcome={outcome} /> {label} <b>{formatCount(writes[outcome])}</b>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
