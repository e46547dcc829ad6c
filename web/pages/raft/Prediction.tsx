/** One step: its question, both sides on one clock, and then the answer. */
import { useEffect, useMemo, useRef, useState, type ReactElement, type RefObject } from 'react';
import { readEntry, writeEntry } from '../../browser/history-entry.ts';
import { replacePageAddress } from '../../run/address-bar.ts';
import { lessonAddress } from '../../store/lesson-address.ts';
import { getState } from '../../store/store.ts';
import { GUIDE_TEXT } from '../../text/guide.ts';
import { RAFT_TEXT, type RaftStep } from '../../text/raft.ts';
import { ChoiceList } from '../learn/lesson/ChoiceList.tsx';
import { LessonText } from '../learn/lesson/LessonText.tsx';
import { raftAddress, type RaftPlace } from './address.ts';
import { Clock } from './Clock.tsx';
import { loadRecording } from './load-recording.ts';
import { openInWorkbench } from './open-in-workbench.ts';
import { frameAt, SIDES } from './recording.ts';
import { RunChoices } from './RunChoices.tsx';
import { ServerTable } from './ServerTable.tsx';
import { StepText } from './StepText.tsx';
import { usePlayback, type Playback } from './use-playback.ts';

/** The history entry keeps the reader's answer, so that it survives a reload but isn't shared. */
const ANSWER_FIELD = 'raftAnswer';
const NO_ANSWER = -1;
/** Browsers limit how often a page may change its address, and a drag along the clock would exceed that. */
const ADDRESS_DELAY_MS = 250;
/** On a phone, scrolling to the answer takes the stage out of view, so the last picture stays this long first. */
const LINGER_MS = 2000;

interface Props {
  readonly step: RaftStep;
  readonly place: RaftPlace;
  readonly warning: string | null;
}

export function Prediction({ step, place, warning }: Props): ReactElement {
  const recording = useMemo(() => loadRecording(step.id), [step.id]);
  const playback = usePlayback(step, recording, place);
  const { phase, run, runNumber, ms, isRevealed } = playback;
  const [answer, setAnswer] = useState(() =>
    place.ms === null ? NO_ANSWER : Number(readEntry(ANSWER_FIELD) ?? NO_ANSWER),
  );
  const stage = useRef<HTMLDivElement>(null);
  const mainButton = useRef<HTMLButtonElement>(null);

  const address = isRevealed ? raftAddress(place.step, { run: runNumber, ms }) : raftAddress(place.step);
  useSavedAddress(phase === 'stopped' ? address : null);

  function choose(chosen: number): void {
    setAnswer(chosen);
    writeEntry(ANSWER_FIELD, chosen);
    playback.show();
    mainButton.current?.focus({ preventScroll: true });
    // On a phone, the reader has scrolled away from the stage to reach the answers.
    if (getState().isNarrow) stage.current?.scrollIntoView({ block: 'nearest' });
  }

  const mainAction = (
    <MainButton ref={mainButton} playback={playback} next={place.step + 1} onShow={() => choose(NO_ANSWER)} />
  );

  return (
    <div className="lesson-page raft-page">
      <StepText step={place.step} address={address} mainAction={mainAction}>
        {warning !== null && <p className="lesson-hint">{warning}</p>}
        <div className={isRevealed ? 'is-past' : ''}>
          <LessonText className="lesson-say" text={step.say} heading="h1" />
        </div>
        <p className="lesson-ask">{step.ask}</p>
        <ChoiceList
          choices={step.answers.map((text, index) => ({ text, index }))}
          chosen={answer}
          right={isRevealed ? step.right : null}
          onChoose={phase === 'asking' ? choose : null}
        />
        {isRevealed && (
          <Conclusion step={step} answer={answer} isNew={place.ms === null}>
            <button type="button" className="link" onClick={() => void openInWorkbench(recording, runNumber, address)}>
              {RAFT_TEXT.toWorkbench}
            </button>
          </Conclusion>
        )}
      </StepText>
      <div className="lesson-stage raft-stage" ref={stage}>
        {SIDES.map((side) => (
          <div key={side} className="raft-side">
            <ServerTable side={side} frame={frameAt(run[side], ms)} />
            {isRevealed && <RunChoices step={step} side={side} recording={recording} playback={playback} />}
          </div>
        ))}
        <Clock marks={step.marks} endMs={recording.endMs} playback={playback} />
      </div>
    </div>
  );
}

function useSavedAddress(address: string | null): void {
  useEffect(() => {
    if (address === null) return undefined;

    const timer = setTimeout(() => replacePageAddress(address), ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [address]);
}

interface MainButtonProps {
  readonly ref: RefObject<HTMLButtonElement | null>;
  readonly playback: Playback;
  readonly next: number;
  readonly onShow: () => void;
}

/** It stays one button throughout the step, so that it keeps the focus. A double click counts once. */
function MainButton({ ref, playback: { phase, isRevealed, reveal }, next, onShow }: MainButtonProps): ReactElement {
  const goOn = (): void => location.assign(raftAddress(next));
  const actions = {
    asking: [GUIDE_TEXT.guess, onShow],
    showing: [GUIDE_TEXT.ahead, reveal],
    stopped: [GUIDE_TEXT.next, goOn],
    playing: [GUIDE_TEXT.next, goOn],
  } as const;
  const [label, press] = actions[phase];

  return (
    <button
      ref={ref}
      type="button"
      className={isRevealed ? 'btn big primary' : 'btn big'}
      onClick={({ detail }) => detail < 2 && press()}
    >
      {label}
    </button>
  );
}

interface ConclusionProps {
  readonly step: RaftStep;
  readonly answer: number;
  /** False if the address opened the step at its answer. */
  readonly isNew: boolean;
  readonly children: ReactElement;
}

function Conclusion({ step, answer, isNew, children }: ConclusionProps): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isNew) return undefined;

    const delayMs = getState().isNarrow ? LINGER_MS : 0;
    const timer = setTimeout(() => box.current?.scrollIntoView({ block: 'nearest' }), delayMs);
    return () => clearTimeout(timer);
  }, [isNew]);

  return (
    <div className="lesson-outcome lesson-feedback raft-conclusion" ref={box}>
      {answer !== NO_ANSWER && <b>{answer === step.right ? GUIDE_TEXT.right : GUIDE_TEXT.wrong}</b>}
      <LessonText className="lesson-say" text={step.conclusion} heading="h2" />
      <div className="raft-links">
        <a className="link" href={lessonAddress(step.lesson)}>
          {RAFT_TEXT.lesson(step.lesson)}
        </a>
        {children}
      </div>
    </div>
  );
}
