/** What the story is about: a violation's verdict, or the scenario's question and description. */
import { useLayoutEffect, useRef, useState, type ReactElement, type ReactNode } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { useSize } from '../../browser/use-size.ts';
import { play } from '../../run/play.ts';
import { scriptPhase } from '../../store/outline.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { toldViolation } from '../../store/story.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { VIOLATION_TEXT } from '../../text/violation.ts';
import { useNames } from './use-names.ts';
import { ViolationVerdict } from './violation-parts.ts';

/** The description has its room until something happens after the first election. */
export function isOpening({ live, explanation }: State): boolean {
  const { rows } = live.progress;
  return (
    explanation === null &&
    rows.every(({ isSetup, steps }, i) => isSetup || (i === 0 && steps[0].sequence.topic === 'election'))
  );
}

export function StoryHead({ children }: { readonly children: ReactNode }): ReactElement {
  const run = useStore((state) => state.run);
  const violation = useStore(toldViolation);
  const isExplaining = useStore(({ verdict, missingFacts }) => verdict.violation !== null && missingFacts !== null);
  const isAtStart = useStore((state) => scriptPhase(state) === 'before');
  const fill = useNames();

  return (
    <header className="story-head">
      {violation !== null && <ViolationVerdict explanation={violation} />}
      {isExplaining && <output className="muted">{VIOLATION_TEXT.working}</output>}
      {violation === null && run !== null && run.ask !== null && <h3 className="story-title">{fill(run.ask)}</h3>}
      {children}
      {isAtStart && violation === null && (
        <Button variant="primary" icon="play" onPress={play}>
          {STORY_TEXT.play}
        </Button>
      )}
    </header>
  );
}

/** `children` go after the description. */
export function About({ children }: { readonly children?: ReactNode }): ReactElement {
  const text = useStore(({ run }) => run?.about);
  const hasRoom = useStore(isOpening);
  const [isWhole, setWhole] = useState(false);
  const [isCut, setCut] = useState(false);
  const paragraph = useRef<HTMLParagraphElement>(null);
  const { width, height } = useSize(paragraph);
  useLayoutEffect(() => setCut(width > 0 && (paragraph.current?.scrollHeight ?? 0) > height + 1), [width, height]);

  return (
    <div className="story-intro" data-size={isWhole ? 'whole' : hasRoom ? 'opening' : 'line'}>
      <p className="story-about" ref={paragraph}>
        {text}
      </p>
      {(isCut || isWhole) && (
        <button type="button" className="link" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? STORY_TEXT.less : STORY_TEXT.more}
        </button>
      )}
      {children}
    </div>
  );
}
