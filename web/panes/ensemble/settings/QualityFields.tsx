/** Sliders for loss and delay, each with a field for an exact value. */
import { useRef, useState, type ReactElement } from 'react';
import type { LinkQualityViewModel } from '../../../../src/view/stage/stage.ts';
import { Slider } from '../../../browser/ui/Slider.tsx';
import { NETWORK_TEXT, settingLabel } from '../../../text/network.ts';
import { delayText, isSameQuality, lossText, parseDelay, parseLoss } from './quality.ts';
import './settings.css';

interface Props {
  /** What the values apply to, such as `s1 → s2`. */
  readonly subject: string;
  readonly quality: LinkQualityViewModel;
  /** The default loss and delay. The left end of the delay slider stands for this delay. */
  readonly usual: LinkQualityViewModel;
  readonly onChange: (quality: LinkQualityViewModel) => Promise<void>;
}

const DELAYS_MS = [1, 2, 5, 10, 20, 30, 50, 80, 100, 150, 200, 300, 500, 1000, 2000, 5000];
/** Every change adds a script line, so a series of arrow key presses is debounced into one change. */
const DEBOUNCE_MS = 300;

export function LinkQualityFields({ subject, quality, usual, onChange }: Props): ReactElement {
  const [draft, setDraft] = useState<LinkQualityViewModel | null>(null);
  const [problem, setProblem] = useState('');
  const timer = useRef(0);
  const shown = draft ?? quality;
  const preview = (change: Partial<LinkQualityViewModel>): void => {
    clearTimeout(timer.current);
    setDraft({ ...shown, ...change });
  };

  const apply = (change: Partial<LinkQualityViewModel>, waitMs: number): void => {
    const next = { ...shown, ...change };
    const settle = async (): Promise<void> => {
      if (!isSameQuality(next, quality)) await onChange(next);
      setDraft((now) => (now === next ? null : now));
    };

    clearTimeout(timer.current);
    setProblem('');
    setDraft(next);
    timer.current = window.setTimeout(() => void settle(), waitMs);
  };

  const typed = (change: Partial<LinkQualityViewModel> | null, advice: string): void =>
    change === null ? setProblem(advice) : apply(change, 0);
  const delayAt = (i: number): Partial<LinkQualityViewModel> => {
    const ms = DELAYS_MS[i - 1];
    return ms === undefined ? { lowUs: usual.lowUs, highUs: usual.highUs } : { lowUs: ms * 1000, highUs: ms * 1000 };
  };

  const loss = settingLabel(NETWORK_TEXT.loss, subject);
  const delay = settingLabel(NETWORK_TEXT.delay, subject);
  return (
    <>
      <div className="setting">
        <span>{NETWORK_TEXT.loss}</span>
        <Slider
          label={loss}
          maxValue={99}
          value={shown.lossPerMillion / 10_000}
          valueText={lossText(shown)}
          onChange={(percent) => preview({ lossPerMillion: percent * 10_000 })}
          onChangeEnd={(percent) => apply({ lossPerMillion: percent * 10_000 }, DEBOUNCE_MS)}
        />
        <Field label={loss} value={lossText(shown)} onEnter={(text) => typed(parseLoss(text), NETWORK_TEXT.badLoss)} />
      </div>
      <div className="setting">
        <span>{NETWORK_TEXT.delay}</span>
        <Slider
          label={delay}
          maxValue={DELAYS_MS.length}
          value={delayText(shown) === delayText(usual) ? 0 : DELAYS_MS.filter((ms) => ms * 1000 <= shown.highUs).length}
          valueText={delayText(shown)}
          onChange={(i) => preview(delayAt(i))}
          onChangeEnd={(i) => apply(delayAt(i), DEBOUNCE_MS)}
        />
        <Field
          label={delay}
          value={delayText(shown)}
          onEnter={(text) => typed(parseDelay(text), NETWORK_TEXT.badDelay)}
        />
      </div>
      {problem !== '' && <p role="alert">{problem}</p>}
    </>
  );
}

function Field({
  label,
  value,
  onEnter,
}: {
  readonly label: string;
  readonly value: string;
  readonly onEnter: (text: string) => void;
}): ReactElement {
  const [text, setText] = useState<string | null>(null);
  const finish = (): void => {
    if (text !== null) onEnter(text);
    setText(null);
  };
  return (
    <input
      className="setting-value"
      aria-label={label}
      value={text ?? value}
      onFocus={(event) => event.target.select()}
      onChange={(event) => setText(event.target.value)}
      onBlur={finish}
      onKeyDown={({ key }) => (key === 'Enter' ? finish() : key === 'Escape' && setText(null))}
    />
  );
}
