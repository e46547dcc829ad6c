/** Shows the same moment of the open run with other bugs. Each version is a branch with the same seed and clicks. */
import type { Overrides } from '../protocol/protocol.ts';
import type { State } from '../store/state.ts';
import { getState } from '../store/store.ts';
import { enqueuePaused, halt, send } from './controller.ts';
import { notifyActionFailed } from './notify.ts';
import { resume } from './play.ts';
import { enqueue, type Turn } from './queue.ts';

/** Whether the shown run has the bugs of its scenario. */
export function hasBugsEnabled({ run }: Pick<State, 'run'>): boolean {
  return run !== null && run.bugs.some((id) => run.mutations.includes(id));
}

export function setBugsEnabled(isWanted: boolean): void {
  void enqueue(async (turn) => {
    const wasPlaying = await halt(turn);
    await switchBugs(turn, isWanted);
    if (wasPlaying) resume(turn);
  });
}

/** Bugs of a release are switched off by choosing the preset `fixed`. */
export async function switchBugs(turn: Turn, isWanted: boolean): Promise<void> {
  const { run } = getState();
  if (run === null || hasBugsEnabled(getState()) === isWanted) return;

  const { bugs, release } = run;
  await showCounterpart(
    turn,
    release === '' ? { mutations: isWanted ? bugs : [] } : { preset: isWanted ? release : 'fixed' },
  );
}

export function changeRelease(preset: string): void {
  void enqueuePaused((turn) => showCounterpart(turn, { preset }));
}

export async function showCounterpart(turn: Turn, overrides: Overrides): Promise<void> {
  const reply = await send(turn, { type: 'counterpart', overrides });
  if (reply.type === 'refused') notifyActionFailed(reply.message);
}
