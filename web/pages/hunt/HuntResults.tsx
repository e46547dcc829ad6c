/** A hunt's verdict, its counterexamples, and how much it has searched. */
import type { ReactElement } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import { describeEffects } from '../../../src/search/effect/effect-text.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { workStore } from '../../store/saved-work.ts';
import { CHANGE_TEXT } from '../../text/change.ts';
import {
  abortedText,
  canaryText,
  HUNT_TEXT,
  minutesAndSecondsText,
  VERDICT_TEXT,
  workersText,
} from '../../text/hunt.ts';
import { readChange } from './change-texts.ts';
import { ChangedRunCard } from './ChangedRunCard.tsx';
import { Counterexample } from './Counterexample.tsx';
import { rankCards, type HuntViewState } from './hunt-store.ts';
import { RunGrid } from './RunGrid.tsx';
import { huntFromScenario, searchLonger } from './submit-hunt.ts';
import { untestedBugsOf, verdictOf } from './verdict.ts';

export function HuntResults({ hunt }: { readonly hunt: HuntViewState }): ReactElement | null {
  const { phase, order, cards, aborted, codeNotes, problem, changedRun } = hunt;
  const { title, sentences, isOpen } = verdictOf(hunt);
  workStore.use();
  const isOutdated = hunt.target === 'change' && codeNotes.source !== '' && codeNotes.source !== readChange();

  // A hunt that never began has nothing to show but an error in code that has changed since.
  if (isOutdated && phase === 'over' && hunt.runs === 0) return null;

  const errors = [
    ...(problem === '' ? [] : [HUNT_TEXT.failed(problem)]),
    ...codeNotes.notes.map(({ line, message, isError }) =>
      CHANGE_TEXT.atLine(line, isError ? message : CHANGE_TEXT.warning(message)),
    ),
    ...aborted.map(abortedText),
  ];

  // Once the search is over, its figures would push the counterexample or the changed run out of view. A failed
  // self-test stays visible.
  const isFolded = phase === 'over' && (cards.length > 0 || (changedRun !== null && hunt.canary?.found !== false));
  const hasFigures = order !== null && (phase === 'running' || hunt.runs > 0);
  const scenarios = new Set(untestedBugsOf(hunt).flatMap(({ suggestion }) => suggestion?.scenario ?? []));
  return (
    <>
      <section className={isFolded ? 'hunt-card is-folded' : 'hunt-card'} aria-label={HUNT_TEXT.progress}>
        {isOutdated && <p className="muted small">{VERDICT_TEXT.outdated}</p>}
        <h2 aria-live="polite">{title}</h2>
        {sentences.map((text) => (
          <p key={text}>{text}</p>
        ))}
        {errors.map((text) => (
          <p key={text} className="error">
            {text}
          </p>
        ))}
        {isOpen && (
          <div className="actions">
            {[...scenarios].map((id) => (
              <Button key={id} variant="primary" onPress={() => void huntFromScenario(id)}>
                {HUNT_TEXT.huntFrom(id)}
              </Button>
            ))}
            <Button onPress={searchLonger}>{HUNT_TEXT.searchLonger}</Button>
          </div>
        )}
        {hasFigures && !isFolded && <Figures hunt={hunt} />}
        {hasFigures && isFolded && (
          <details className="small hunt-figures-fold">
            <summary>{HUNT_TEXT.searched}</summary>
            <Figures hunt={hunt} />
          </details>
        )}
      </section>
      {changedRun !== null && <ChangedRunCard run={changedRun} />}
      {cards.length > 0 && (
        <ul className="hunt-results" aria-label={HUNT_TEXT.found}>
          {rankCards(cards).map((card) => (
            <Counterexample
              key={`${card.found.seed} ${card.found.property}`}
              card={card}
              preset={order?.settings.preset ?? ''}
            />
          ))}
        </ul>
      )}
    </>
  );
}

/** A hunt that finds nothing also looks for a known bug, as a check that it can find one. */
function Figures({ hunt }: { readonly hunt: HuntViewState }): ReactElement {
  const { cards, boxes, runs, events, coverage, ms, workers, canary, faults } = hunt;
  const pace = runs / Math.max(0.001, ms / 1000);
  const effects = hunt.phase === 'running' && cards.length === 0 ? describeEffects(hunt, runs) : [];
  const figures = [
    [formatCount(runs), HUNT_TEXT.runs],
    [pace > 0 && pace < 1 ? pace.toFixed(1) : formatCount(Math.round(pace)), HUNT_TEXT.pace],
    [formatCount(events), HUNT_TEXT.events],
    [formatCount(coverage), HUNT_TEXT.states],
    [minutesAndSecondsText(ms), workersText(workers)],
  ] as const;

  return (
    <div className="hunt-search">
      <dl className="hunt-figures">
        {figures.map(([figure, of]) => (
          <div key={of}>
            <dt className="muted small">{of}</dt>
            <dd className="serif num">{figure}</dd>
          </div>
        ))}
      </dl>
      <RunGrid boxes={boxes} />
      <p className="muted small">{HUNT_TEXT.legend(boxes.each)}</p>
      {canary !== null && cards.length === 0 && (
        <p className={canary.found ? '' : 'error'}>{canaryText(canary.mutation, canary.found, canary.runs)}</p>
      )}
      {effects.length > 0 && (
        <details className="small">
          <summary>{HUNT_TEXT.searched}</summary>
          <p className="muted">{effects.join(' ')}</p>
        </details>
      )}
      <details className="small">
        <summary>{HUNT_TEXT.faults}</summary>
        <p className="muted">{faults.map(([name, times]) => `${name} ${formatCount(times)}`).join(' · ')}</p>
      </details>
    </div>
  );
}
