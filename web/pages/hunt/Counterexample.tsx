/**
 * A counterexample that the hunt found. Its harm shows at once, and its steps and their pictures once it has been
 * minimized.
 */
import type { ReactElement } from 'react';
import { findMutation } from '../../../src/mutations/catalog.ts';
import { isHarmful } from '../../../src/mutations/mutation.ts';
import { harmLevelOf } from '../../../src/search/hunt/harm-level.ts';
import { harmHeading, isOwnDeparture } from '../../../src/search/hunt/refinement-text.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { addressOf } from '../../store/route.ts';
import { CHANGE_ID } from '../../text/change.ts';
import { causeNote, foundAfterText, HUNT_TEXT, refinementText } from '../../text/hunt.ts';
import { StepStrip } from '../bugs/StepStrip.tsx';
import { bugTitle } from './bug-title.ts';
import { FindingActions } from './FindingActions.tsx';
import type { CounterexampleCard } from './hunt-store.ts';
import { openFindingAt } from './open-finding.ts';
import { stopRefining } from './refine-cards.ts';
import { withTitle } from './retitle.ts';

export function Counterexample({
  card,
  preset,
}: {
  readonly card: CounterexampleCard;
  readonly preset: string;
}): ReactElement {
  const { found, refined, progress, explained } = card;
  const { property, mutation, mutations, seed, repro } = refined;
  const explanation = explained?.explanation;
  const isDeparture = isOwnDeparture(refined);
  const harm = explanation?.headline ?? harmHeading(harmLevelOf(refined), [refined]);
  const title = isDeparture ? HUNT_TEXT.departure : harm;
  const text = withTitle(repro, title);

  return (
    <li className={`hunt-card counterexample${isDeparture ? ' is-harmless' : ''}`} aria-label={HUNT_TEXT.card(seed)}>
      <div>
        <h2>{title}</h2>
        {mutations.map((id, i) => (
          <p key={id}>
            {i === 0 ? HUNT_TEXT.causedBy : HUNT_TEXT.togetherWith} <BugName id={id} />
          </p>
        ))}
        <FindingActions text={text} file={`${property}-${mutation ?? preset}-${seed}.yaml`} opensAt="violation">
          {progress !== null && progress !== 'waits' && (
            <Button onPress={stopRefining}>
              {progress.stage === 'extending' ? HUNT_TEXT.enoughSearching : HUNT_TEXT.enough}
            </Button>
          )}
        </FindingActions>
        <p className="muted small">
          {explanation?.blame} {causeNote(refined, preset)} {foundAfterText(refined)}{' '}
          {refinementText(found, refined, progress)}{' '}
          {progress === null && explained === undefined && HUNT_TEXT.explaining}
        </p>
      </div>
      {explained !== undefined && explained !== null && (
        <StepStrip run={explained} inside="card" targetOf={(event) => () => void openFindingAt(text, event)} />
      )}
    </li>
  );
}

/** A user's own change and a release's harmless quirk have no page to link to. */
function BugName({ id }: { readonly id: string }): ReactElement {
  const mutation = findMutation(id);
  return mutation !== null && isHarmful(mutation) ? (
    <a href={addressOf('bug', id)}>{bugTitle(id)}</a>
  ) : (
    <span>{id.startsWith(`${CHANGE_ID}@`) ? HUNT_TEXT.ownChange : id}</span>
  );
}
