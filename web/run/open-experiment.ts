/**
 * An experiment's page is named after a built-in experiment, or has the whole text in its address, packed as in a link
 * to a run.
 */
import { VERSION } from '../../src/base/version.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import { followsNewestRelease, isMapText, scenarioKind } from '../../src/scenario/header.ts';
import { showPage } from './navigate.ts';
import { libraryScenarios, type LibraryScenario } from './scenarios.ts';

const FOLDER = 'experiments';

/** The built-in experiments, with the ids of their pages. */
export function builtInExperiments(): LibraryScenario[] {
  return libraryScenarios().flatMap((each) =>
    each.folder === FOLDER ? [{ ...each, id: each.id.slice(FOLDER.length + 1) }] : [],
  );
}

export async function experimentIdOf(text: string): Promise<string> {
  const builtIn = builtInExperiments().find((each) => each.text === text);
  if (builtIn !== undefined) return builtIn.id;

  const { writeFragment } = await import('../../src/scenario/share/fragment.ts');
  const link = {
    scenario: { text },
    choices: followsNewestRelease(text) ? { preset: NEWEST_RELEASE } : {},
    clicks: [],
    event: null,
    hash: null,
    marks: [],
    lesson: null,
    engine: VERSION,
  };

  return (await writeFragment(link)).slice(1);
}

/** Null if the id names nothing. Rejects with an InputError if it's damaged. */
export async function readExperimentText(id: string): Promise<string | null> {
  if (!id.includes('=')) return builtInExperiments().find((each) => each.id === id)?.text ?? null;
  const { readFragment } = await import('../../src/scenario/share/read-fragment.ts');
  const read = await readFragment(`#${id}`);
  if (read === null || read.isChanged || !('text' in read.link.scenario)) return null;

  const { withLinkedRelease } = await import('../../src/scenario/former/map-release.ts');
  return withLinkedRelease(read.link.scenario.text, read.link.choices);
}

export async function openExperiment(text: string): Promise<void> {
  showPage('experiment', await experimentIdOf(text));
}

export async function runsAsExperiment(text: string): Promise<boolean> {
  if (scenarioKind(text) !== 'experiment') return false;
  if (isMapText(text)) return true;

  const { hasSeveralRuns, readScenarioYaml } = await import('../../src/scenario/variables.ts');
  try {
    return hasSeveralRuns(readScenarioYaml(text, 'scenario'));
  } catch {
    // The experiment's editor shows the error in its place.
    return true;
  }
}
