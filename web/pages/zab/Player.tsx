/**
 * Plays a run of the rules step by step. It skips the uneventful start of a failing run, and pauses at the forbidden
 * step and at the harm.
 */
import { useEffect, useState, type ReactElement, type ReactNode } from 'react';
import { PAPER_PROPERTIES, SUPPORTING_FACTS } from '../../../src/spec/guarantees.ts';
import type { RuleName } from '../../../src/spec/step.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { Slider } from '../../browser/ui/Slider.tsx';
import { FiringCard } from '../../panes/protocol/FiringCard.tsx';
import { prefersReducedMotion } from '../../run/clock.ts';
import { ZAB_TEXT } from '../../text/zab.ts';
import type { PlayedRun } from './conditions.ts';
import { MessageChart } from './MessageChart.tsx';
import { Servers, type Naming } from './Servers.tsx';

const STEP_MS = 1300;
/** Number of steps that play before the forbidden one. */
const LEAD_IN = 3;
const GUARANTEES: readonly [string, { readonly statement: string }][] = Object.entries({
  ...PAPER_PROPERTIES,
  ...SUPPORTING_FACTS,
});

interface Props {
  readonly run: PlayedRun;
  readonly naming: Naming;
  readonly onRule: (rule: RuleName | null) => void;
  /** Shown at the last step. */
  readonly ending: ReactNode;
}

export function Player({ run: { steps, forbidden, messages }, naming, onRule, ending }: Props): ReactElement | null {
  const start = Math.max(1, forbidden - LEAD_IN);
  const [position, setPosition] = useState(start);
  const [isPlaying, setIsPlaying] = useState(() => !prefersReducedMotion());
  const step = steps[position - 1];
  const rule = step?.firing.rule ?? null;
  const isAtEnd = position === steps.length;

  useEffect(() => {
    onRule(rule);
    return () => onRule(null);
  }, [rule, onRule]);

  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => {
      setPosition(position + 1);
      if (position + 1 === forbidden || position + 1 === steps.length) setIsPlaying(false);
    }, STEP_MS);
    return () => clearTimeout(timer);
  }, [isPlaying, position, forbidden, steps.length]);

  function moveTo(next: number): void {
    setIsPlaying(false);
    setPosition(Math.max(1, Math.min(steps.length, next)));
  }

  function togglePlaying(): void {
    if (isAtEnd) setPosition(1);
    setIsPlaying(!isPlaying);
  }

  if (step === undefined) return null;
  const [icon, label] = isPlaying
    ? (['pause', ZAB_TEXT.pause] as const)
    : ([isAtEnd ? 'again' : 'play', ZAB_TEXT.play] as const);
  return (
    <>
      <div className="zab-controls">
        <Button variant="primary" icon={icon} label={label} onPress={togglePlaying} />
        <Button icon="previous" label={ZAB_TEXT.previous} onPress={() => moveTo(position - 1)} />
        <Button icon="next" label={ZAB_TEXT.next} onPress={() => moveTo(position + 1)} />
        <Slider label={ZAB_TEXT.step} minValue={1} maxValue={steps.length} value={position} onChange={moveTo} />
        <span className="num small muted">{ZAB_TEXT.position(position, steps.length)}</span>
      </div>
      <MessageChart
        messages={messages}
        servers={step.zab.servers.map(({ name }) => name)}
        position={position}
        forbidden={forbidden}
        naming={naming}
      />
      <Servers zab={step.zab} actor={step.firing.server} naming={naming} />
      <div className="zab-step" aria-live={isPlaying ? 'off' : 'polite'}>
        <FiringCard firing={step.firing} />
        {position >= start && position < forbidden && start > 1 && (
          <p className="muted small">{ZAB_TEXT.folded(start - 1)}</p>
        )}
        {position === forbidden && !isAtEnd && <p>{ZAB_TEXT.forbidden}</p>}
        {GUARANTEES.filter(([name]) => step.broken.includes(name)).map(([name, { statement }]) => (
          <p key={name} className="error">
            <b>{ZAB_TEXT.violated(name)}</b> {statement}
          </p>
        ))}
        {isAtEnd && ending}
      </div>
      <ul className="zab-guarantees" aria-label={ZAB_TEXT.guarantees}>
        {GUARANTEES.map(([name, { statement }]) => (
          <li key={name} title={statement} className={step.broken.includes(name) ? 'tag bad' : 'tag'}>
            <Icon name={step.broken.includes(name) ? 'x' : 'check'} size={11} /> {name}
          </li>
        ))}
      </ul>
    </>
  );
}
