/** "Run until": searches forward or backward for an event that meets a stop condition. */
import { getState, update } from '../store/store.ts';
import * as words from '../text/timeline.ts';
import { sendRequest } from './controller.ts';
import { buildFrameRequest } from './frame-request.ts';

/** Number of searches so far. The result of an outdated search is dropped. */
let searches = 0;

/** Resolves to whether an event was found. */
export async function runUntilCondition(text: string, direction: 1 | -1): Promise<boolean> {
  const mine = ++searches;
  update((draft) => {
    draft.runUntil = { text, direction, problem: '' };
    draft.progress = null;
  });
  const reply = await sendRequest({
    type: 'find',
    watch: words.phraseToCondition(text),
    direction,
    frameRequest: buildFrameRequest(getState()),
  });
  if (mine !== searches) return false;
  update((draft) => {
    draft.runUntil.direction = null;
    draft.progress = null;
    if (reply?.type === 'refused') draft.runUntil.problem = reply.message;
    else if (reply?.type === 'frame' && reply.search?.found === false)
      draft.runUntil.problem = reply.search.isQuiet
        ? words.RUN_UNTIL_TEXT.nothingComes
        : words.notFoundText(reply.search.looked, direction);
    else if (reply?.type === 'frame') draft.announcement = words.foundAtText(text, reply.frame.cursor.event);
  });
  return reply?.type === 'frame' && reply.search?.found === true;
}
