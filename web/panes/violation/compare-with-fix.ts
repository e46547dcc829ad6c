/**
 * Compares a run that has a bug with the same run with the fix. Their first difference is often harmless, so the page
 * shows no headline until a worker has found the decision that the violation depends on.
 */
import { returnTo } from '../../run/branches.ts';
import { switchBugs } from '../../run/bug-toggle.ts';
import { ask } from '../../run/connection.ts';
import { enqueuePaused, halt, move } from '../../run/controller.ts';
import { showPage } from '../../run/navigate.ts';
import { runJobInputWithBugs } from '../../run/job-input.ts';
import { enqueue, type Turn } from '../../run/queue.ts';
import { branchIndex, currentPosition, type DecisivePoint, type RunPosition } from '../../store/state.ts';
import { getState, update } from '../../store/store.ts';
import { startJobClient } from '../../worker/jobs/job-client.ts';

/** Longest run, in events, that is compared from the decisive event on. The user waits while the worker runs it again. */
const EVENTS_MAX = 50_000;

/** Where the cursor was before the comparison, and the trace's hash where the comparison put it. */
let savedCursor: { readonly from: RunPosition; hash: string } | null = null;

export async function compareWithFix(): Promise<void> {
  const isUnderWay = getState().decisive === 'sought';
  update((draft) => void (draft.decisive = 'sought'));
  showPage('compare');
  if (isUnderWay) return;

  // The search takes long, so the queue doesn't wait for it.
  const begun = await enqueuePaused(async (turn) => ({
    search: findDecisive(),
    fixed: await runBothVersions(turn),
    run: getState().run,
  }));

  const event = (await begun?.search) ?? null;

  await enqueue(async (turn) => {
    if (begun?.run !== getState().run) return update((draft) => void (draft.decisive = null));

    const decisive = await findDecisivePoint(turn, begun.fixed, event);
    if (getState().route.page === 'compare') {
      savedCursor = { from: currentPosition(getState()), hash: '' };
      await moveToDifference(turn, begun.fixed, decisive?.event ?? null);
    }
    update((draft) => void Object.assign(draft, { decisive, comparedBranch: begun.fixed }));
  });
}

/** Null if the first difference already is the decisive one. */
async function findDecisivePoint(turn: Turn, other: number, event: number | null): Promise<DecisivePoint | null> {
  const viewModel = await ask(turn, 'compare', { branch: branchIndex(getState(), other), since: null });
  const first = viewModel?.headline?.event ?? Infinity;
  if (event === null || event <= first || getState().cursor.head >= EVENTS_MAX) return null;
  return { branch: currentPosition(getState()).branch, other, event, isShown: true };
}

/** Compares from the decisive event on, or from the first difference on. */
export function setComparisonStart(decisive: DecisivePoint, isShown: boolean): Promise<void> {
  return enqueue(async (turn) => {
    await moveToDifference(turn, decisive.other, isShown ? decisive.event : null);
    update((draft) => void (draft.decisive = { ...decisive, isShown }));
  });
}

/** Moves the cursor to the first visible consequence, because both runs often look the same at the decision itself. */
async function moveToDifference(turn: Turn, other: number, since: number | null): Promise<void> {
  await halt(turn);
  const viewModel = await ask(turn, 'compare', { branch: branchIndex(getState(), other), since });
  const event = viewModel?.followed[0]?.event ?? viewModel?.headline?.event;
  if (event === undefined) return;

  await move(turn, { event });
  if (savedCursor !== null) savedCursor.hash = getState().cursor.hash;
}

/** Returns to where the comparison was opened, usually the violation, unless the user has moved the cursor since. */
export function leaveComparison(): void {
  if (getState().route.page === 'compare' || savedCursor === null) return;

  const { from, hash } = savedCursor;
  savedCursor = null;
  void enqueue(async (turn) => {
    if (getState().cursor.hash === hash) await returnTo(turn, from);
  });
}

/**
 * Runs both versions equally far, because the same script may take longer in one of them. Resolves to the ID of the
 * branch with the fix.
 */
async function runBothVersions(turn: Turn): Promise<number> {
  await switchBugs(turn, true);
  const left = currentPosition(getState());

  await switchBugs(turn, false);
  await move(turn, { end: true });
  const { branch: fixed } = currentPosition(getState());
  const { headTime } = getState().cursor;

  await returnTo(turn, left);
  await move(turn, { end: true });
  await move(turn, { jumpTo: headTime });
  await returnTo(turn, left);
  return fixed;
}

/** If the search fails, the comparison starts at the first difference. */
async function findDecisive(): Promise<number | null> {
  const helper = startJobClient();
  const event = await helper.run('decisive', runJobInputWithBugs(getState())).catch(() => null);
  helper.end();
  return event;
}
