// Reads an application's Story.

import { tenthsText } from '../../src/text/time.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { foldedText } from '../../web/text/process-steps.ts';
import { rowText } from '../../web/text/story.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import type { Session } from '../../web/worker/session.ts';
import { NOTHING } from './moment.ts';

/** The rows from this second on. */
export function readStory(session: Session, since = 0): string[] {
  const run = runInfo(session);
  return listStoryRows(frameAt(session, NOTHING).live.progress.rows)
    .filter(({ at }) => at >= since * 1e6)
    .map((row) => `${tenthsText(row.at).padStart(7)}  ${rowText(row, run)} ${foldedText(row)}`.trimEnd());
}
