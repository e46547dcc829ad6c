/** Lets virtual time pass between the steps of one action. */
import { getState } from '../store/store.ts';
import { pause, sendRequest, waitUntilIdle } from './controller.ts';
import { buildFrameRequest } from './frame-request.ts';

/** One request runs a limited number of events, so this may take several. */
export async function advanceTo(time: number): Promise<void> {
  pause();
  for (let event = -1; (await waitUntilIdle()) && getState().cursor.time < time && getState().cursor.event > event;) {
    ({ event } = getState().cursor);
    await sendRequest({ type: 'frame', to: { jumpTo: time }, frameRequest: buildFrameRequest(getState()) });
  }
}
