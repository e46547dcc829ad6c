/** Shows the seed, and runs the scenario again with another one. */
import type { ReactElement } from 'react';
import { DialogTrigger } from 'react-aria-components';
import { findMeantRange } from '../../../src/scenario/seed-range.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { changeSeed, randomSeed } from '../../run/compare.ts';
import { RUN_BAR_TEXT } from '../../text/run-bar.ts';
import { TextForm } from './TextForm.tsx';
import { usePopup } from '../../run/use-popup.ts';

const SEED_MAX = 200;

export function SeedPopover({ seed }: { readonly seed: string }): ReactElement {
  const popup = usePopup('seed');
  const choose = (wanted: string): void => {
    popup.onOpenChange(false);
    if (wanted !== seed) changeSeed(wanted);
  };
  return (
    <DialogTrigger {...popup}>
      <Button variant="plain" hasMenu>
        <span className="muted">{RUN_BAR_TEXT.seed}</span> <span className="run-value is-seed">{seed}</span>
      </Button>
      <Popover title={RUN_BAR_TEXT.seed}>
        <TextForm
          label={RUN_BAR_TEXT.seed}
          initial={seed}
          maxLength={SEED_MAX}
          submit={RUN_BAR_TEXT.applySeed}
          validate={(text) => (findMeantRange(text) === null ? null : RUN_BAR_TEXT.seedRange)}
          onSubmit={choose}
        >
          <Button icon="dice" label={RUN_BAR_TEXT.randomSeed} onPress={() => choose(randomSeed())} />
          <p className="muted small">{RUN_BAR_TEXT.seedHint}</p>
        </TextForm>
      </Popover>
    </DialogTrigger>
  );
}
