/** A counterexample that the hunt found. Its headline and steps come from running its file, so they appear once that has been minimized. */
import type { ReactElement } from 'react';
import { shortTimeText } from '../../../src/text/time.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { causeText, foundAfterText, HUNT_TEXT, refinementText } from '../../text/hunt.ts';
import { FindingActions } from './FindingActions.tsx';
import type { CounterexampleCard } from './hunt-store.ts';
import { stopRefining } from './refine-cards.ts';

export function Counterexample({ card, preset }: { readonly card: CounterexampleCard; readonly preset: string }): ReactElement {
  const { found, refined, progress, explanation } = card;
  const { property, mutation, seed, runsToFind, wallMsToFind, repro: text } = refined;
  return (
    <li className="hunt-card counterexample" aria-label={HUNT_TEXT.card(seed)}>
      <div>
        <h2>{explanation?.headline ?? HUNT_TEXT.card(seed)}</h2>
        {explanation !== null && explanation !== undefined && (
          <p>
            <span className="tag bad">{explanation.invariant.id}</span> {explanation.invariant.statement}
          </p>
        )}
        <p className="muted">
          {explanation?.blame} {property !== 'I-APP' && causeText(refined, preset)} {foundAfterText(seed, runsToFind, wallMsToFind)}{' '}
          {refinementText(found, refined, progress)} {progress === null && explanation === undefined && HUNT_TEXT.explaining}
        </p>
        <FindingActions text={text} file={`${property}-${mutation ?? preset}-${seed}.yaml`} opensAt="violation">
          {progress !== null && progress !== 'waits' && (
            <Button onPress={stopRefining}>{progress.stage === 'extending' ? HUNT_TEXT.enoughSearching : HUNT_TEXT.enough}</Button>
          )}
        </FindingActions>
      </div>
      <ol>
        {explanation?.steps.map(({ number, kind, title, text: detail, at, contrast, sequel }) => (
          <li key={number}>
            <StepBadge step={number} isBad={kind === 'violation'} />
            <p>
              <b>{title}</b> <br />{' '}
              <span className="muted">
                {detail} {contrast !== null && HUNT_TEXT.contrast(contrast.bug.join(', '), contrast.fix.join(', '))} {sequel}
              </span>
            </p>
            <time className="small">{shortTimeText(at)}</time>
          </li>
        ))}
      </ol>
    </li>
  );
}
