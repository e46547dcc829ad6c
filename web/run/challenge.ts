/**
 * What the reader does by hand in a lesson. A challenge's clock is stopped between actions, so reading and thinking
 * cost no time.
 */
import type { BeatInfo, FaultContinuation } from '../protocol/protocol.ts';
import { currentStep, isChallengeLost, isInChallenge } from '../store/current-step.ts';
import type { State } from '../store/state.ts';
import { getState } from '../store/store.ts';
import { SOLVED_BY_READER, changeProgress, describeBeat, playBeat, runBeat, runInBeat } from './beat.ts';
import { enqueuePaused, halt, pause, send } from './controller.ts';
import { dismiss } from './notify.ts';
import { enqueue, type Turn } from './queue.ts';
import { endReplay } from './replay.ts';

/** Runs the step once the reader has performed its actions. In a challenge, each action is a move that gets checked. */
export async function followReader(turn: Turn, before: State): Promise<void> {
  const state = getState();
  const { phase, answer } = state.lessonProgress ?? {};
  const beat = currentStep(state);
  if (beat === undefined || phase === 'over' || isChallengeLost(state)) return;

  const done = countReaderActions(state, beat);
  if (done <= countReaderActions(before, beat)) return;

  if (beat.isGoal) {
    if (phase !== 'running' || answer === SOLVED_BY_READER) await finishMove(turn);
  } else if (phase === 'told' && done >= beat.lines.filter(({ verb }) => verb !== 'until' && verb !== 'wait').length) {
    await runBeat(turn, -1);
  }
}

/** Readers are free to look around in the console, so outside a challenge, only the step's own commands count. */
function countReaderActions({ clicks, cursor, lessonProgress, run }: State, { isGoal, lines }: BeatInfo): number {
  const from = lessonProgress?.begun.at(-1)?.event ?? 0;
  const words = (json: string): string => json.replaceAll(/[\s"'\\]+/g, ' ');
  const asked = new Set(lines.map(({ verb, value }) => words(JSON.stringify({ [verb]: value }))));
  const isCommand = (line: string): boolean =>
    run?.nodes.some(({ kind, name }) => kind === 'client' && line.startsWith(`{"${name}":`)) === true;

  const inStep = clicks.filter(({ after }) => after >= from && after < cursor.event);
  return inStep.filter(({ line }) => isGoal || !isCommand(line) || asked.has(words(line))).length;
}

/** A command gets its reply, and the clock then runs only if that's all it takes to reach the goal. */
async function finishMove(turn: Turn): Promise<void> {
  await stopClock(turn);
  await runInBeat(turn, { time: getState().cursor.time, isTurn: true });
  await playBeat(turn);
}

export function holdClock(isHeld: boolean): void {
  if (isHeld) pause();
  void enqueue(async (turn) => {
    changeProgress({ isHeld });
    if (!isHeld && isInChallenge(getState())) await runBeat(turn, SOLVED_BY_READER);
  });
}

/** `span` is in virtual microseconds. */
export function passTime(span: number): void {
  void enqueue(async (turn) => {
    await endReplay(turn);
    await stopClock(turn);
    const time = getState().cursor.time + span;
    while (getState().cursor.time < time && (await runInBeat(turn, { time })));
  });
}

async function stopClock(turn: Turn): Promise<void> {
  await halt(turn);
  if (!isInChallenge(getState())) return;
  changeProgress({ phase: 'running', answer: SOLVED_BY_READER, isHeld: true, todo: 0, since: getState().cursor.time });
}

/** Moves to the end of another continuation of the reader's run, such as the one that breaks their answer. */
export function showContinuation({ event, clicks, until }: FaultContinuation): void {
  void enqueuePaused(async (turn) => {
    await endReplay(turn);
    await send(turn, { type: 'future', event, clicks, until });
  });
}

export function undoTo(event: number): void {
  void enqueuePaused(async (turn) => {
    dismiss('act');
    await endReplay(turn);
    await send(turn, { type: 'future', event, clicks: [], until: event });
    await stopClock(turn);
    await describeBeat(turn);
  });
}
