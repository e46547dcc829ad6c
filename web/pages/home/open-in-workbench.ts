/** Transfers the home page's run to the workbench. */
import { VERSION } from '../../../src/base/version.ts';
import { currentRun } from './game.ts';

/** Opens the same run in the workbench, with all of the visitor's actions. */
export async function openInWorkbench(): Promise<void> {
  const [run, { writeFragment }] = await Promise.all([currentRun(), import('../../../src/scenario/share/fragment.ts')]);
  if (run === null) return;
  location.hash = await writeFragment({
    ...run,
    choices: { seed: '1' },
    hash: null,
    marks: [],
    lesson: null,
    engine: VERSION,
  });
}
