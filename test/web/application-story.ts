// Plays an application as the page's worker does, and reads its Story.

import { tenthsText } from '../../src/text/time.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { foldedText } from '../../web/text/process-steps.ts';
import { rowText } from '../../web/text/story.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { NOTHING } from './moment.ts';

export const APPS = ['master-failover', 'service-registry', 'configuration', 'shard-assignment', 'lock'];
export const appText = (name: string): string => SHIPPED.find(([file]) => file.endsWith(`apps/${name}.yaml`))![1];

/** A number plays up to that second, and anything else is a click. */
export function play(text: string, ...plan: readonly (number | object)[]): Session {
  const session = openSession({ text, file: 'app.yaml', seed: '1' });
  for (const step of plan) {
    if (typeof step === 'number') while (session.time < step * 1e6) moveTo(session, { time: step * 1e6 });
    else performClick(session, JSON.stringify(step), session.time);
  }
  return session;
}

/** The rows from this second on. */
export function readStory(session: Session, since = 0): string[] {
  const run = runInfo(session);
  return listStoryRows(frameAt(session, NOTHING).live.progress.rows)
    .filter(({ at }) => at >= since * 1e6)
    .map((row) => `${tenthsText(row.at).padStart(7)}  ${rowText(row, run)} ${foldedText(row)}`.trimEnd());
}
