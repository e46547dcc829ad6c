/** Adds a replay without some faults as a branch, and shows it beside the real run. */
import type { ReplayRow } from '../../src/explain/replay/report.ts';
import { getState, update } from '../store/store.ts';
import { chooseBranch, renameBranch } from './branches.ts';
import { openedRunCount, pause, sendRequest, waitUntilIdle } from './controller.ts';
import { buildFrameRequest } from './frame-request.ts';
import { showPage } from './navigate.ts';

export async function compareWithReplay({ name, event, clicks }: NonNullable<ReplayRow['branch']>): Promise<void> {
  pause();
  await waitUntilIdle();
  const opened = openedRunCount();
  const { branches: before, cursor } = getState();
  let index = before.branches.findIndex(
    (each) =>
      each.name === name &&
      each.parent === before.active &&
      each.from === event &&
      JSON.stringify(each.clicks).endsWith(JSON.stringify(clicks).slice(1)),
  );
  if (index === -1) {
    const reply = await sendRequest({ type: 'future', event, clicks, until: event, frameRequest: buildFrameRequest(getState()) });
    if (reply?.type !== 'frame' || openedRunCount() !== opened) return;
    index = reply.branches.active;
    await renameBranch(index, name);
    await chooseBranch(before.active, cursor.event);
  }
  const other = getState().branches.branches[index]?.id;
  if (other === undefined || openedRunCount() !== opened) return;
  update((draft) => void Object.assign(draft, { comparedBranch: other, replayBranch: other }));
  showPage('compare');
}
