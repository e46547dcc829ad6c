/** Runs the open scenario again with `reconfigEnabled`, and repeats the user's actions. A reconfiguration that was rejected can now succeed. */
import { enableReconfig } from '../../src/scenario/enable-reconfig.ts';
import { getState } from '../store/store.ts';
import { advanceTo } from './advance.ts';
import { replaceOpenRun } from './open-run.ts';
import { play } from './play.ts';
import { notify } from './notify.ts';
import { RECONFIG_ENABLED_NOTICE } from '../text/notices.ts';

/** Continues at the same virtual time. The new run has other events, so the event number can't be used. */
export async function rerunWithReconfig(): Promise<void> {
  const { scenario, run, clicks, cursor } = getState();
  const text = enableReconfig(scenario.text) ?? scenario.text;
  const again = {
    ...scenario,
    id: null,
    text,
    seed: run?.seed ?? null,
    clicks: clicks.filter(({ after }) => after < cursor.event),
    event: 0,
    plays: false,
  };
  if ((await replaceOpenRun(again)) !== 'open') return;
  await advanceTo(cursor.time);
  play();
}

/** Reruns a scenario whose settings would reject a reconfig. A lesson or a recording stays as it is. */
export async function ensureReconfigEnabled(): Promise<void> {
  const { scenario, run, lessonProgress } = getState();
  if (run?.recorded !== null || lessonProgress !== null || (enableReconfig(scenario.text) ?? scenario.text) === scenario.text) return;
  await rerunWithReconfig();
  notify({ id: 'reconfig-enabled', of: 'run', kind: 'confirmation', ...RECONFIG_ENABLED_NOTICE, offers: [] });
}
