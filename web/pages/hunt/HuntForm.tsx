/** Settings of a hunt, for the chosen target. */
import { lazy, Suspense, useCallback, useEffect, useState, type ReactElement, type SubmitEvent } from 'react';
import { RELEASE_PRESETS } from '../../../src/mutations/presets.ts';
import { PROPERTY_IDS } from '../../../src/properties/catalog.ts';
import { invariantLabel } from '../../../src/properties/names.ts';
import { StartStopButtons } from '../../browser/ui/StartStopButtons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { pickFile } from '../../panes/editor/open-file.ts';
import type { RunInfo } from '../../protocol/protocol.ts';
import { huntRequestStore } from '../../run/hunt-request.ts';
import { openWorkbench } from '../../run/open-run.ts';
import { readDraft, scenarioKey } from '../../store/saved-draft.ts';
import { getState, useStore } from '../../store/store.ts';
import { HUNT_TEXT, METHOD_TEXT, presetName, STRATEGY_TEXT } from '../../text/hunt.ts';
import {
  chooseTarget,
  huntFormStore,
  isStrategy,
  methodFor,
  methodsFor,
  seedRangeOf,
  SEEDS_MAX,
  wantsSweep,
} from './form-values.ts';
import { huntStore, isWorking } from './hunt-store.ts';
import { MutationPicker } from './MutationPicker.tsx';
import { stopHunt, submitHuntForm } from './submit-hunt.ts';

const ChangeFields = lazy(async () => ({ default: (await import('./ChangeFields.tsx')).ChangeFields }));

export function HuntForm(): ReactElement {
  const values = huntFormStore.use();
  const { target, mutations } = values;
  const hunt = huntStore.use();
  const isRunning = hunt.target === target && isWorking(hunt);
  const run = useStore((state) => state.run);
  const { problem, start } = useStart();
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    start();
  };

  useEffect(() => {
    if (!huntRequestStore.get().isPending) return;
    huntRequestStore.set({ isPending: false });
    chooseTarget('scenario', { method: 'script' });
    start();
  }, [start]);

  if (target === 'scenario' && run === null) return <NoScenario />;
  const isSweep = run !== null && wantsSweep(values, run);
  return (
    <form className="hunt-card hunt-form" noValidate onSubmit={submit}>
      {target === 'change' ? (
        <Suspense fallback={<div className="editor" />}>
          <ChangeFields onStart={start} />
        </Suspense>
      ) : (
        <fieldset disabled={isRunning} aria-label={HUNT_TEXT.settings}>
          {target === 'bug' && (
            <MutationPicker selected={mutations} onChange={(ids) => huntFormStore.set({ mutations: ids })} />
          )}
          {target === 'release' && <ReleaseField />}
          {target === 'scenario' && run !== null && <ScenarioFields run={run} />}
        </fieldset>
      )}
      <StartStopButtons isPrimary isBig isRunning={isRunning} onStop={stopHunt}>
        {isSweep ? HUNT_TEXT.startSweep : HUNT_TEXT.start}
      </StartStopButtons>
      {problem !== '' && (
        <p className="error" role="alert">
          {problem}
        </p>
      )}
      {!isSweep && <AdvancedFields isDisabled={isRunning} />}
    </form>
  );
}

/** A refusal lasts only until the settings or the open scenario change. */
function useStart(): { readonly problem: string; readonly start: () => void } {
  const values = huntFormStore.use();
  const run = useStore((state) => state.run);
  const [refusal, setRefusal] = useState({ problem: '', values, run });

  const start = useCallback(() => {
    const submitted = { values: huntFormStore.get(), run: getState().run };
    void submitHuntForm().then((problem) => setRefusal({ problem, ...submitted }));
  }, []);

  return { problem: refusal.values === values && refusal.run === run ? refusal.problem : '', start };
}

function ReleaseField(): ReactElement {
  const { release } = huntFormStore.use();
  return (
    <>
      <SelectField
        label={HUNT_TEXT.preset}
        value={release}
        options={RELEASE_PRESETS.map((id) => [id, presetName(id)])}
        onChange={(id) => huntFormStore.set({ release: id })}
      />
      {release === 'fixed' && <p className="muted small">{HUNT_TEXT.allFixed}</p>}
    </>
  );
}

function NoScenario(): ReactElement {
  return (
    <div className="hunt-card">
      <p>{HUNT_TEXT.noScenario}</p>
      <div className="actions">
        <Button onPress={pickFile}>{HUNT_TEXT.openFile}</Button>
        <Button onPress={openWorkbench}>{HUNT_TEXT.openWorkbench}</Button>
      </div>
    </div>
  );
}

function ScenarioFields({ run }: { readonly run: RunInfo }): ReactElement {
  const chosen = methodFor(huntFormStore.use(), run);
  const hasUnrunEdits = readDraft(scenarioKey(useStore((state) => state.scenario)))?.isEdited === true;
  const isFixed = run.preset === 'fixed' && run.mutations.length === 0 && !run.hasPrograms;
  return (
    <>
      <p>{HUNT_TEXT.openScenario(run.name)}</p>
      {hasUnrunEdits && <p className="muted small">{HUNT_TEXT.unrunEdits}</p>}
      {methodsFor(run).map((method) => (
        <label key={method} className="hunt-method">
          <input
            type="radio"
            name="method"
            checked={method === chosen}
            onChange={() => huntFormStore.set({ method })}
          />
          <span>
            {METHOD_TEXT[method].title} <span className="muted small">{METHOD_TEXT[method].about}</span>
          </span>
        </label>
      ))}
      {isFixed && chosen !== 'sweep' && <p className="muted small">{HUNT_TEXT.allFixed}</p>}
    </>
  );
}

function AdvancedFields({ isDisabled }: { readonly isDisabled: boolean }): ReactElement {
  const { property, strategy } = huntFormStore.use();
  return (
    <details className="hunt-advanced">
      <summary>{HUNT_TEXT.advanced}</summary>
      <fieldset disabled={isDisabled} aria-label={HUNT_TEXT.advanced}>
        <div className="hunt-seeds">
          <SeedField which="first" />
          <SeedField which="last" />
        </div>
        <SelectField
          label={HUNT_TEXT.strategy}
          value={strategy}
          options={Object.entries(STRATEGY_TEXT)}
          onChange={(value) => isStrategy(value) && huntFormStore.set({ strategy: value })}
        />
        <SelectField
          label={HUNT_TEXT.property}
          value={property ?? ''}
          options={[['', HUNT_TEXT.allProperties], ...PROPERTY_IDS.map((id) => [id, invariantLabel(id)] as const)]}
          onChange={(value) => huntFormStore.set({ property: PROPERTY_IDS.find((id) => id === value) ?? null })}
        />
      </fieldset>
    </details>
  );
}

interface SelectFieldProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly onChange: (value: string) => unknown;
}

function SelectField({ label, value, options, onChange }: SelectFieldProps): ReactElement {
  return (
    <label className="hunt-field">
      <span>{label}</span>
      <select value={value} onChange={(event) => onChange(event.target.value)}>
        {options.map(([id, text]) => (
          <option key={id} value={id}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

function SeedField({ which }: { readonly which: 'first' | 'last' }): ReactElement {
  const values = huntFormStore.use();
  const seed = seedRangeOf({ ...values, [which]: '' })[which];
  return (
    <label className="hunt-field">
      <span>{HUNT_TEXT[which]}</span>
      <input
        inputMode="numeric"
        pattern="\d{1,9}"
        value={values[which]}
        placeholder={seed < SEEDS_MAX ? String(seed) : HUNT_TEXT.noEnd}
        onChange={(event) => huntFormStore.set({ [which]: event.target.value })}
      />
    </label>
  );
}
