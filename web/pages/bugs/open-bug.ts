/** Navigates from a bug's page to the workbench, the Compare page, or the Hunt page. */
import { prefersReducedMotion } from '../../run/clock.ts';
import { defaultScenario, findScenario, INTRODUCTION, type LibraryScenario } from '../../run/scenarios.ts';
import { showPage, showPrompt } from '../../run/navigate.ts';
import { replaceOpenRun } from '../../run/open-run.ts';
import { play } from '../../run/play.ts';

async function openBugScenario({ id, text }: LibraryScenario, opensAtStory = false): Promise<boolean> {
  return (
    (await replaceOpenRun({ id, text, seed: null, event: null, clicks: [], plays: false, opensAtStory })) === 'open'
  );
}

export async function playBugScenario(scenario: LibraryScenario): Promise<void> {
  if ((await openBugScenario(scenario, true)) && !prefersReducedMotion()) play();
}

export async function openBugComparison(scenario: LibraryScenario): Promise<void> {
  const { compareWithFix } = await import('../../panes/violation/compare-with-fix.ts');
  if (await openBugScenario(scenario)) await compareWithFix();
}

/** Opens the default scenario with the bug and the prompt, for a bug that only a client can notice. */
export async function openBugInConsole(id: string): Promise<void> {
  const text = `${(findScenario(INTRODUCTION) ?? defaultScenario()).text}mutations: ${id}\n`;
  if ((await replaceOpenRun({ id: null, text, seed: null, event: null, clicks: [], plays: true })) === 'open') {
    showPrompt();
  }
}

export async function openBugHunt(id: string): Promise<void> {
  const { switchTarget } = await import('../hunt/submit-hunt.ts');
  switchTarget('bug', { mutations: [id] });
  showPage('hunt');
}
