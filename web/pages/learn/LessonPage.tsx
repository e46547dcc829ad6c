/** A lesson: its text beside the stage, and the timeline below them. */
import { useEffect, useRef, type ReactElement } from 'react';
import { showsOnlyClients } from '../../../src/scenario/lesson/beats.ts';
import { Icon } from '../../browser/icons.tsx';
import { isAutomaticBeat } from '../../run/first-beat.ts';
import { leaveLesson } from '../../run/lesson.ts';
import { enqueue } from '../../run/queue.ts';
import { Lesson } from './lesson/Lesson.tsx';
import { substituteNames, type LessonStepProps } from './lesson/step.ts';
import { replayableRange, startReplay } from '../../run/replay.ts';
import { allowsLinks, currentStep, sidePanesOf } from '../../store/current-step.ts';
import { addressOf } from '../../store/route.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { TimelineLanes } from '../../panes/timeline/Lanes.tsx';
import { GUIDE_TEXT } from '../../text/guide.ts';
import { LEARN_TEXT } from '../../text/learn.ts';
import { StepBar } from './clients/StepBar.tsx';
import { LessonPanes, type PaneView } from './LessonPanes.tsx';
import { LessonStage } from './LessonStage.tsx';
import { isPastQuestion, listWithheld } from './step-scope.ts';
import './lesson-page.css';

export function LessonPage({
  Pane,
  share,
}: {
  readonly Pane: PaneView;
  readonly share: ReactElement;
}): ReactElement | null {
  const progress = useStore((state) => state.lessonProgress);
  const run = useStore((state) => state.run);
  const isNarrow = useStore((state) => state.isNarrow);
  const isProjecting = useStore((state) => state.isProjecting);
  const canReplay = useStore((state) => replayableRange(state) !== null);
  const stage = useRef<HTMLDivElement>(null);
  const isWatched = useStore(isRunWatched);

  // On a phone, the reader has scrolled away from the stage to reach the answers.
  useEffect(() => {
    if (isNarrow && isWatched) stage.current?.scrollIntoView({ block: 'nearest' });
  }, [isNarrow, isWatched]);

  const written = run?.beats[progress?.beat ?? 0];
  if (progress === null || run === null || written === undefined) return null;

  // A command typed into one of the steps on the way would change the run.
  if (progress.isSkipping === true) return <output className="no-run muted">{GUIDE_TEXT.skipping}</output>;
  const beat = substituteNames(written, progress, run);
  const besides = listWithheld(beat, isPastQuestion(progress)).includes('panes') ? [] : sidePanesOf(beat);
  const hasScissors = beat.isGoal && beat.figure === 'servers' && allowsLinks(beat);
  const isAboutClients = showsOnlyClients(beat.figure);
  const hasConsoleBelow = isAboutClients && !isNarrow && besides.join() === 'console';
  const hasManyLanes =
    !isAboutClients && beat.figure !== 'handshake' && run.nodes.filter(({ kind }) => kind === 'server').length > 3;

  // On a phone, a console that the step asks the reader to type in goes right below the task.
  const isPromptInText = isNarrow && beat.ask === null && besides.includes('console');
  const names = besides.filter((pane) => !isPromptInText || pane !== 'console');
  const prompt = isPromptInText ? (
    <div className="lesson-prompt" aria-live="off">
      <LessonPanes Pane={Pane} names={['console']} beat={beat} run={run} />
    </div>
  ) : null;

  return (
    <div
      className={besides.length > 0 && !hasConsoleBelow ? 'lesson-page has-panes' : 'lesson-page'}
      data-console-below={hasConsoleBelow || undefined}
      data-scissors={hasScissors || undefined}
      data-presented={isProjecting || undefined}
      data-figure={beat.figure}
      data-answered={beat.ask !== null && progress.phase !== 'told'}
    >
      <Lesson share={share} prompt={prompt} progress={progress} run={run} beat={beat} />
      <div className="lesson-stage" ref={stage}>
        <LessonStage Pane={Pane} progress={progress} run={run} beat={beat} />
      </div>
      {names.length > 0 && <LessonPanes names={names} Pane={Pane} beat={beat} run={run} />}
      <div className={hasManyLanes ? 'lesson-foot is-taller' : 'lesson-foot'}>
        <button type="button" className="btn plain" disabled={!canReplay} onClick={startReplay}>
          <Icon name="again" /> {GUIDE_TEXT.watchAgain}
        </button>
        <div className="lesson-lanes">{!isNarrow && <BelowStage progress={progress} beat={beat} />}</div>
        <button type="button" className="btn lesson-exit" onClick={() => void enqueue(leaveLesson)}>
          {GUIDE_TEXT.toWorkbench} <Icon name="out" />
        </button>
      </div>
    </div>
  );
}

/** Whether the reader has set the run going. A step that plays by itself leaves its new text in view. */
function isRunWatched(state: State): boolean {
  const { lessonProgress: progress, lessonReplay } = state;
  const beat = currentStep(state);
  if (lessonReplay !== null) return true;
  return progress?.phase === 'running' && !progress.isHeld && beat !== undefined && !isAutomaticBeat(beat);
}

/** A handshake is its own timeline. */
function BelowStage({ progress, beat: { figure } }: LessonStepProps): ReactElement {
  if (showsOnlyClients(figure)) return <StepBar progress={progress} />;
  if (figure !== 'handshake') return <TimelineLanes />;

  return (
    <a className="link" href={addressOf('zab')}>
      {LEARN_TEXT.zabTitle}
    </a>
  );
}
