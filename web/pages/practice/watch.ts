/** Opens the run that shows a choice. Nothing is simulated before that. */
import type { ScenarioData } from '../../../src/practice/problem.ts';
import { prefersReducedMotion } from '../../run/clock.ts';
import { notify } from '../../run/notify.ts';
import { replaceOpenRun } from '../../run/open-run.ts';
import { play } from '../../run/play.ts';
import { getState } from '../../store/store.ts';
import { WATCHED_RUN_NOTICE } from '../../text/notices.ts';

export async function watchRun(run: ScenarioData): Promise<void> {
  const link = { address: location.hash, label: WATCHED_RUN_NOTICE.back };
  const { formatScenarioYaml } = await import('../../../src/scenario/format.ts');
  const text = formatScenarioYaml(run);

  const outcome = await replaceOpenRun({ id: null, text, seed: null, event: null, clicks: [], plays: false });
  if (outcome !== 'open') return;

  const { title, text: about } = WATCHED_RUN_NOTICE;
  notify({ id: 'watched', of: 'run', kind: 'info', title, text: about, offers: [], link, isAbove: true });
  if (getState().route.page === 'workbench' && !prefersReducedMotion()) play();
}
