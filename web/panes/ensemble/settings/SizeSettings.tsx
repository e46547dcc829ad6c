/** The number of voters and observers. */
import { useState, type ReactElement } from 'react';
import { ensembleSize, RING_SERVERS_MAX, type EnsembleSize } from '../../../../src/view/stage/sizes.ts';
import { Button } from '../../../browser/ui/Button.tsx';
import { SegmentedControl } from '../../../browser/ui/Segmented.tsx';
import { showPopup } from '../../../run/navigate.ts';
import { useStore } from '../../../store/store.ts';
import { CANNOT_RESIZE_TEXT, RESIZE_RESTARTS_TEXT, ENSEMBLE_SIZE_TEXT, quorumSizeText } from '../../../text/network.ts';
import { addVoter, performEnsembleActions, SERVERS_MAX, setEnsembleSize } from '../actions.ts';
import './settings.css';

const SIZES = [1, 2, 3, 4, 5, 7, 9, 15, 31, 51, SERVERS_MAX];

export function EnsembleSizeSettings(): ReactElement {
  const { servers, quorum, freeName } = useStore((state) => state.stage);
  const isRecorded = useStore((state) => (state.run?.recorded ?? null) !== null);
  const [{ voters, observers }, resize] = useEnsembleSize();
  const existingVoters = servers.filter(({ membership }) => membership === 'voter').length;
  const sizes = [...new Set([...SIZES, voters])].sort((a, b) => a - b);
  const stepper = (label: string, icon: 'plus' | 'minus', to: number): ReactElement => (
    <Button
      variant="plain"
      icon={icon}
      aria-label={`${label} ${ENSEMBLE_SIZE_TEXT.observers.toLowerCase()}`}
      isDisabled={isRecorded || to < 0 || voters + to > SERVERS_MAX}
      onPress={() => resize({ voters, observers: to })}
    />
  );

  return (
    <div className="settings-block">
      <h2 className="settings-title">{ENSEMBLE_SIZE_TEXT.title}</h2>
      <div className="setting is-wide">
        <span>{ENSEMBLE_SIZE_TEXT.voters}</span>
        <SegmentedControl
          label={ENSEMBLE_SIZE_TEXT.voters}
          options={sizes.map((id) => ({ id, label: id }))}
          value={voters}
          isWide
          isDisabled={isRecorded}
          onChange={(count) => {
            // The menu would cover the election, and take the first click on Pause.
            if (count > RING_SERVERS_MAX) showPopup(null);
            resize({ voters: count, observers: Math.max(0, Math.min(observers, SERVERS_MAX - count)) });
          }}
        />
      </div>
      <div className="setting is-wide">
        <span>{ENSEMBLE_SIZE_TEXT.observers}</span>
        <span className="setting-stepper">
          {stepper(ENSEMBLE_SIZE_TEXT.fewer, 'minus', observers - 1)}
          <output>{observers}</output>
          {stepper(ENSEMBLE_SIZE_TEXT.more, 'plus', observers + 1)}
        </span>
      </div>
      <div className="actions">
        <Button isDisabled={servers.length >= SERVERS_MAX} onPress={() => void addVoter()}>
          {ENSEMBLE_SIZE_TEXT.add}
        </Button>
        <Button
          variant="plain"
          className="setting-link"
          isDisabled={servers.length >= SERVERS_MAX}
          onPress={() => {
            showPopup(null);
            void performEnsembleActions([['add', freeName]]);
          }}
        >
          {ENSEMBLE_SIZE_TEXT.addNonMember}
        </Button>
      </div>
      <p>
        {quorum.of === 'servers' && quorumSizeText(quorum.needed, existingVoters)}{' '}
        {isRecorded ? CANNOT_RESIZE_TEXT : RESIZE_RESTARTS_TEXT}
      </p>
    </div>
  );
}

/** While a new size is still opening, the next click builds on it. */
function useEnsembleSize(): [EnsembleSize, (size: EnsembleSize) => void] {
  const voters = useStore(({ stage }) => ensembleSize(stage).voters);
  const observers = useStore(({ stage }) => ensembleSize(stage).observers);
  const [opening, setOpening] = useState<EnsembleSize | null>(null);

  const resize = (size: EnsembleSize): void => {
    setOpening(size);
    void setEnsembleSize(size.voters, size.observers).finally(() =>
      setOpening((latest) => (latest === size ? null : latest)),
    );
  };

  return [opening ?? { voters, observers }, resize];
}
