/**
 * Compares a run that has a bug with the same run with the fix. Their first difference is often harmless, so the page shows no headline until a worker
 * has found the decision that the violation depends on.
 */
import { sendQuery, openedRunCount, sendRequest } from '../../run/controller.ts';
import { showPage } from '../../run/navigate.ts';
import { runJobInputWithBugs } from '../../run/job-input.ts';
import { setBugsEnabled, branchWithBugs } from '../../run/bug-toggle.ts';
import { buildFrameRequest } from '../../run/frame-request.ts';
import type { DecisivePoint } from '../../store/state.ts';
import { getState, update } from '../../store/store.ts';
import { startJobClient } from '../../worker/jobs/job-client.ts';

/** Longest run, in events, that is compared from the decisive event on. The user waits while the worker runs it again. */
const EVENTS_MAX = 50_000;

const moveTo = (to: { readonly event: number } | { readonly time: number } | { readonly end: true }): Promise<unknown> =>
  sendRequest({ type: 'frame', to, frameRequest: buildFrameRequest(getState()) });

/** Where the cursor was before the comparison, and where the comparison put it. */
let savedCursor: { readonly opened: number; readonly from: number; to: number } | null = null;

export async function compareWithFix(): Promise<void> {
  if (getState().decisive === 'sought') return showPage('compare');
  const opened = openedRunCount();
  const isStale = (): boolean => openedRunCount() !== opened;
  const from = getState().cursor.event;
  const search = findDecisive();
  update((draft) => void (draft.decisive = 'sought'));
  showPage('compare');
  await runOracles(isStale);
  const place = isStale() ? -1 : await branchWithBugs(false);
  if (!isStale()) await moveTo({ event: from });
  const event = await search;
  if (isStale()) return;
  const decisive = place === -1 ? null : await findDecisivePoint(place, event);
  if (isStale()) return;
  if (place !== -1 && getState().route.page === 'compare') {
    savedCursor = { opened, from, to: -1 };
    await moveToDifference(place, decisive?.event ?? null);
  }
  update((draft) => void Object.assign(draft, { decisive, comparedBranch: draft.branches.branches[place]?.id ?? -1 }));
}

/** Null if the first difference already is the decisive one. */
async function findDecisivePoint(place: number, event: number | null): Promise<DecisivePoint | null> {
  const viewModel = await sendQuery('compare', { branch: place, since: null });
  const first = viewModel?.headline?.event ?? Infinity;
  const { branches, cursor } = getState();
  if (event === null || event <= first || cursor.head >= EVENTS_MAX) return null;
  return { branch: branches.branches[branches.active]?.id ?? -1, other: branches.branches[place]?.id ?? -1, event, isShown: true };
}

/** Compares from the decisive event on, or from the first difference on. */
export async function setComparisonStart(decisive: DecisivePoint, isShown: boolean): Promise<void> {
  const place = getState().branches.branches.findIndex(({ id }) => id === decisive.other);
  await moveToDifference(place, isShown ? decisive.event : null);
  update((draft) => void (draft.decisive = { ...decisive, isShown }));
}

/** Moves the cursor to the first visible consequence, because both runs often look the same at the decision itself. */
async function moveToDifference(branch: number, since: number | null): Promise<void> {
  const viewModel = await sendQuery('compare', { branch, since });
  const event = viewModel?.followed[0]?.event ?? viewModel?.headline?.event;
  if (event === undefined) return;
  await moveTo({ event });
  if (savedCursor !== null) savedCursor.to = event;
}

/** Returns to where the comparison was opened, usually the violation, unless the user has moved the cursor since. */
export function leaveComparison(): void {
  if (getState().route.page === 'compare') return;
  if (savedCursor?.opened === openedRunCount() && savedCursor.to === getState().cursor.event) void moveTo({ event: savedCursor.from });
  savedCursor = null;
}

/** Runs both versions to the end. The same script may take longer in one of them. */
async function runOracles(isStale: () => boolean): Promise<void> {
  let longest = 0;
  for (const isBuggy of [false, true]) {
    await setBugsEnabled(isBuggy);
    if (isStale()) return;
    await moveTo({ end: true });
    if (isStale()) return;
    longest = Math.max(longest, getState().cursor.headTime);
  }
  if (getState().cursor.headTime < longest) await moveTo({ time: longest });
}

/** If the search fails, the comparison starts at the first difference. */
async function findDecisive(): Promise<number | null> {
  const helper = startJobClient();
  const event = await helper.run('decisive', runJobInputWithBugs(getState())).catch(() => null);
  helper.end();
  return event;
}
