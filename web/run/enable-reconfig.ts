/**
 * Runs the open scenario again with `reconfigEnabled`, and repeats the user's actions. A reconfiguration that was
 * rejected can now succeed.
 */
import { enableReconfig } from '../../src/scenario/enable-reconfig.ts';
import { clickOrigins } from '../store/state.ts';
import { getState } from '../store/store.ts';
import { move } from './controller.ts';
import { loadOtherRun } from './load-run.ts';
import { notify } from './notify.ts';
import { RECONFIG_ENABLED_NOTICE } from '../text/notices.ts';
import { resume } from './play.ts';
import type { Turn } from './queue.ts';
import { recordRevision } from './revisions.ts';

/** Continues at the same virtual time. The new run has other events, so the event number can't be used. */
export async function rerunWithReconfig(turn: Turn): Promise<void> {
  const { scenario, run, clicks, cursor } = getState();
  const text = enableReconfig(scenario.text) ?? scenario.text;
  recordRevision({ before: scenario.text, after: text, repeat: enableReconfig });

  const again = {
    ...scenario,
    id: null,
    text,
    seed: run?.seed ?? null,
    clicks: clicks.filter(({ after }) => after < cursor.event),
    origins: clickOrigins(getState()),
    event: 0,
    plays: false,
  };
  if (!(await loadOtherRun(turn, again))) return;

  await move(turn, { jumpTo: cursor.time });
  resume(turn);
}

/** Reruns a scenario whose settings would reject a reconfig. A lesson or a recording stays as it is. */
export async function ensureReconfigEnabled(turn: Turn): Promise<void> {
  const { scenario, run, lessonProgress } = getState();
  if (
    run?.recorded !== null ||
    lessonProgress !== null ||
    (enableReconfig(scenario.text) ?? scenario.text) === scenario.text
  ) {
    return;
  }
  await rerunWithReconfig(turn);
  notify({ id: 'reconfig-enabled', of: 'run', kind: 'confirmation', ...RECONFIG_ENABLED_NOTICE, offers: [] });
}
