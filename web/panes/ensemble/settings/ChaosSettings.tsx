/** Settings of chaos mode: which random faults it injects, and how often. */
import type { ReactElement } from 'react';
import type { ChaosKind, ChaosSettings as Settings } from '../../../../src/actions/chaos-faults.ts';
import { Slider } from '../../../browser/ui/Slider.tsx';
import { Switch } from '../../../browser/ui/Switch.tsx';
import { isChaosOn } from '../../../store/state.ts';
import { update, useStore } from '../../../store/store.ts';
import { CHAOS_TEXT, CHAOS_KIND_NAMES } from '../../../text/network.ts';
import { setChaosEnabled } from '../actions.ts';

const CHAOS_KINDS: readonly ChaosKind[] = ['crash', 'partition', 'power', 'loss', 'pause', 'disk'];
const INTERVALS_SECONDS = [1, 2, 3, 5, 10, 15, 20, 30, 60];

function change(settings: Partial<Settings>): void {
  update((draft) => void Object.assign(draft.chaosSettings, settings));
}

export function ChaosSettings(): ReactElement {
  const isOn = useStore(isChaosOn);
  const { kinds, everyUs } = useStore((state) => state.chaosSettings);
  const apply = (): void => void (isOn && setChaosEnabled(true));
  const every = `${everyUs / 1_000_000} s`;
  return (
    <div className="settings-block">
      <div className="settings-row">
        <h2 className="settings-title">{CHAOS_TEXT.title}</h2>
        <Switch aria-label={CHAOS_TEXT.title} isSelected={isOn} onChange={(isWanted) => void setChaosEnabled(isWanted)}>
          {null}
        </Switch>
      </div>
      <fieldset className="chaos-kinds" aria-label={CHAOS_TEXT.kinds}>
        {CHAOS_KINDS.map((kind) => (
          <label key={kind}>
            <input
              type="checkbox"
              checked={kinds.includes(kind)}
              disabled={kinds.length === 1 && kinds.includes(kind)}
              onChange={({ target }) => {
                change({
                  kinds: CHAOS_KINDS.filter((each) => (each === kind ? target.checked : kinds.includes(each))),
                });
                apply();
              }}
            />
            {CHAOS_KIND_NAMES[kind]}
          </label>
        ))}
      </fieldset>
      <div className="setting">
        <span>{CHAOS_TEXT.every}</span>
        <Slider
          label={CHAOS_TEXT.every}
          maxValue={INTERVALS_SECONDS.length - 1}
          value={INTERVALS_SECONDS.indexOf(everyUs / 1_000_000)}
          valueText={every}
          onChange={(i) => change({ everyUs: (INTERVALS_SECONDS[i] ?? 1) * 1_000_000 })}
          onChangeEnd={apply}
        />
        <span className="setting-value">{every}</span>
      </div>
      <p>{CHAOS_TEXT.text}</p>
    </div>
  );
}
