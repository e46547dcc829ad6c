/** The row below an application: a button that ends each active fault, and the scenario's things to try. */
import type { ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { performSuggestion } from '../../run/perform-action.ts';
import { useStore } from '../../store/store.ts';
import { APPLICATION_TEXT, repairLabel } from '../../text/application.ts';
import { performEnsembleActions } from './actions.ts';
import { AddFaultButton, mergeSimilarFaults } from './FaultBar.tsx';

export function TryBar(): ReactElement {
  const faults = useStore(({ stage }) => stage.faults);
  const tries = useStore(({ run }) => run?.tries);
  return (
    <fieldset className="fault-bar try-bar" aria-label={APPLICATION_TEXT.tries}>
      <span className="muted" aria-hidden="true">
        {APPLICATION_TEXT.tries}
      </span>
      <div className="fault-chips">
        {mergeSimilarFaults(faults).map((fault) => (
          <Button key={fault.key} variant="primary" onPress={() => void performEnsembleActions(fault.ends)}>
            {repairLabel(fault)}
          </Button>
        ))}
        {tries?.map((each) => (
          <Button key={each.text} onPress={() => void performSuggestion(each)}>
            {each.text}
          </Button>
        ))}
      </div>
      <AddFaultButton />
    </fieldset>
  );
}
