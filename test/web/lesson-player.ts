// Plays a lesson in a worker's session, the way the page does.

import { currentPropertyReports } from '../../src/properties/checker.ts';
import type { LessonBeat } from '../../src/scenario/lesson/beat-schema.ts';
import { bugsOfStep, listLessonAnswers, toScriptLineList } from '../../src/scenario/lesson/beats.ts';
import { lessonViewModel, type LessonViewModel } from '../../src/view/lesson/view-model.ts';
import { stepScope } from '../../web/pages/learn/step-scope.ts';
import type { BeatStatus } from '../../web/protocol/protocol.ts';
import { computeStepFocus, type StepFocus, type QuorumGroups } from '../../web/robots/visible-details.ts';
import { withholdFromRobots } from '../../web/robots/withhold.ts';
import { beginBranch, chooseBranch } from '../../web/worker/branches.ts';
import { runAgain } from '../../web/worker/counterpart.ts';
import { runInfo } from '../../web/worker/frame.ts';
import { bindingsAt, moveInBeat, setUpBeat } from '../../web/worker/lesson.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, cursorEvent, type Session } from '../../web/worker/session.ts';

/**
 * Plays a step and returns the right answer, or null if it asks nothing. It appends the step's first event to `begun`,
 * and calls `onBegin` before the step's actions.
 */
export function playStep(session: Session, beat: LessonBeat, begun: number[], onBegin = (): void => {}): string | null {
  if (beat.rewind !== undefined) moveTo(session, { event: begun[beat.rewind - 1]! });
  if (beat.rewind !== undefined && typeof beat.bugs !== 'boolean') beginBranch(session);
  const mutations = bugsOfStep(beat, activeBranch(session).run.scenario.document.mutations ?? []);
  if (mutations !== null) switchBugs(session, mutations);
  if (beat.setup !== undefined) setUpBeat(session, begun);
  begun.push(cursorEvent(session));
  onBegin();
  const { isOver, right } = finishStep(session, begun, toScriptLineList(beat.do).length);
  if (!isOver) throw new Error(`step ${begun.length} doesn't end`);
  return beat.ask === undefined ? null : (listLessonAnswers(beat)[right]?.text ?? 'none');
}

/** Plays the current step, with `todo` of its own lines left, until it ends or gives up. */
export function finishStep(session: Session, begun: readonly number[], todo: number): BeatStatus {
  const earlier = begun.slice(0, -1);
  const to = { time: Infinity, beat: earlier.length, from: begun.at(-1)!, earlier, bound: bindingsAt(session, begun) };
  let status = moveInBeat(session, { ...to, todo, since: session.time });
  while (!status.isOver && !status.isOverdue) {
    status = moveInBeat(session, { ...to, todo: status.todo, since: status.since });
  }
  return status;
}

function switchBugs(session: Session, mutations: readonly string[]): void {
  const { time } = session;
  runAgain(session, { seed: null, overrides: { mutations } }, () => undefined);
  chooseBranch(session, session.branches.length - 1);
  moveTo(session, { time });
}

export interface Scene {
  readonly viewModel: LessonViewModel;
  /** Without what the step withholds. */
  readonly shown: LessonViewModel;
  readonly focus: StepFocus;
  readonly groups: QuorumGroups | null;
  readonly time: number;
}

/** Returns the stage at the beginning and at the end of each step. */
export function scenesOf(
  file: string,
  text: string,
  steps = Infinity,
): { readonly before: Scene; readonly after: Scene }[] {
  const session = openSession({ text, file });
  const begun: number[] = [];
  const sceneNow = (isAnswered: boolean): Scene => {
    const { ensemble, monitor } = session.cursor;
    const { beats } = runInfo(session);
    const viewModel = lessonViewModel(
      ensemble,
      activeBranch(session).eventLog,
      currentPropertyReports(monitor.checker),
    );
    return {
      viewModel,
      shown: withholdFromRobots(viewModel, stepScope(beats[begun.length - 1]!, begun, viewModel.event, isAnswered)),
      focus: computeStepFocus(beats, begun, viewModel.event),
      groups: beats[begun.length - 1]!.fields,
      time: session.time,
    };
  };
  return (activeBranch(session).run.scenario.document.beats ?? []).slice(0, steps).map((beat) => {
    const scenes: Scene[] = [];
    playStep(session, beat, begun, () => void scenes.push(sceneNow(false)));
    return { before: scenes[0]!, after: sceneNow(true) };
  });
}

export const answersPath = (file: string): string => file.replace('scenarios', 'test/golden').replace('.yaml', '.txt');

/** Lists a lesson's questions with their right answers, as its golden file does. */
export function formatAnswers(beats: readonly LessonBeat[], answers: readonly (string | null)[]): string {
  return answers.flatMap((answer, i) => (answer === null ? [] : [`${beats[i]!.ask!.trim()}\n  ${answer}\n`])).join('');
}
