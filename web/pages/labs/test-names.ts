/** What the page calls a lab's tests. Their titles are for exports, which mustn't change. */
import { scenarioFiles } from '../../../src/lab/directory/define.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import type { GradedItem, PublicScenario } from '../../../src/lab/grade.ts';
import { isCodeLab, isSandboxedLab } from '../../../src/lab/lab.ts';
import { readHeaderField } from '../../../src/scenario/header.ts';
import { LABS_TEXT } from '../../text/labs.ts';

export interface TestName {
  readonly name: string;
  /** Says which test it is, such as public-3. */
  readonly label?: string;
}

export function nameScenario({ file, text }: PublicScenario): TestName {
  const stem = file.replace(/\.yaml$/, '');
  const name = readHeaderField(text, 'name');
  return name === '' ? { name: stem } : { name, label: /^public-\d+\b/.exec(stem)?.[0] ?? stem };
}

export function nameTest(lab: LoadedLab, { title }: GradedItem): TestName {
  const scenario = scenarioFiles(lab.files, 'public').find(({ file }) => file === title || file === `${title}.yaml`);
  return scenario === undefined ? { name: title } : nameScenario(scenario);
}

/**
 * Names a failed item by what fails. `index` is its place in the grade, where the practice runs follow the public
 * scenarios.
 */
export function nameMistake(lab: LoadedLab, mark: GradedItem, index: number): TestName {
  if (mark.heading !== undefined) return { name: mark.heading };
  if (!isSandboxedLab(lab) || index !== scenarioFiles(lab.files, 'public').length) return nameTest(lab, mark);

  return namePracticeRun(lab, mark);
}

/** The title of the practice runs has the numbers of an earlier grade, so the run goes by its own name. */
export function nameRetry(lab: LoadedLab, mark: GradedItem): TestName {
  const isQuestion = isCodeLab(lab) && lab.questions.some(({ title }) => title === mark.title);
  const isPublic = scenarioFiles(lab.files, 'public').some(({ file }) => file === mark.title);
  return isQuestion || isPublic || !isSandboxedLab(lab) ? nameTest(lab, mark) : namePracticeRun(lab, mark);
}

function namePracticeRun(lab: LoadedLab, { scenario }: GradedItem): TestName {
  // A judge's reasons name the run themselves.
  const isJudged = isCodeLab(lab) && typeof lab.hidden === 'object';
  const name = isJudged ? '' : readHeaderField(scenario ?? '', 'name');
  return name === '' ? { name: LABS_TEXT.practiceFails } : { name, label: LABS_TEXT.practiceRun };
}
