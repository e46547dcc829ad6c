/** The row below an application: a button that ends each active fault, the scenario's things to try, and its options. */
import { useState, type ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { Switch } from '../../browser/ui/Switch.tsx';
import { performSuggestion } from '../../run/perform-action.ts';
import { EMBEDDED_TRY } from '../../store/embed.ts';
import { getState, useStore } from '../../store/store.ts';
import { APPLICATION_TEXT } from '../../text/application.ts';
import { performEnsembleActions } from './actions.ts';
import { listRepairs } from './application/repairs.ts';
import { MoreFaultsButton } from './FaultBar.tsx';

export function TryBar(): ReactElement {
  // The rest of the stage changes with every frame, but the repairs need only its names.
  useStore(({ stage }) => stage.faults);
  const run = useStore((state) => state.run);
  const only = run?.tries.find(({ text }) => text === EMBEDDED_TRY);
  const [tries, switches] = only === undefined ? [run?.tries, run?.switches] : [[only], []];
  return (
    <fieldset
      data-single={only !== undefined || undefined}
      className="fault-bar try-bar"
      aria-label={APPLICATION_TEXT.tries}
    >
      <span className="muted" aria-hidden="true">
        {APPLICATION_TEXT.tries}
      </span>
      {tries?.map((each) => (
        <Button key={each.text} onPress={() => void performSuggestion(each)}>
          {each.text}
        </Button>
      ))}
      {only === undefined && <MoreFaultsButton />}
      <div className="try-remedies">
        {switches?.map((each) => (
          <OptionSwitch key={each.name} {...each} />
        ))}
        {listRepairs(getState().stage).map(({ label, ends }) => (
          <Button key={label} variant="primary" onPress={() => void performEnsembleActions(ends)}>
            {label}
          </Button>
        ))}
      </div>
    </fieldset>
  );
}

/** Flips at once, though the editor's code has to load and the run has to be replayed. */
function OptionSwitch({ name, isOn }: { readonly name: string; readonly isOn: boolean }): ReactElement {
  const [wanted, setWanted] = useState<boolean | null>(null);
  const flip = async (on: boolean): Promise<void> => {
    setWanted(on);
    try {
      const { switchOption } = await import('../code/run-edits.ts');
      await switchOption(name, on);
    } finally {
      setWanted(null);
    }
  };
  return (
    <Switch className="btn" isSelected={wanted ?? isOn} onChange={(on) => void flip(on)}>
      {name}
    </Switch>
  );
}
