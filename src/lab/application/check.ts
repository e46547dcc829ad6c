/** Checks an instructor's application lab before it's handed out. */

import { mainFileOf } from '../../programs/program.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { clientProgramOf } from '../../scenario/programs/client-programs.ts';
import { submissionFileName, type ApplicationLab } from '../lab.ts';
import { embedApplication } from './files.ts';
import { checkExports, findFailure } from './grade.ts';

/** Throws an InputError for a scenario that a student could pass by deleting code. */
export function assertNeedsWork(lab: ApplicationLab, starter: string): void {
  const idle = checkExports(lab, starter).map((name) => `export async function ${name}() {}`);
  for (const scenario of [...lab.hunted, ...lab.swept]) {
    const { file } = scenario;
    const refuse = (why: string): InputError => new InputError({ file, line: 0, column: 0 }, why);
    const text = embedApplication(lab, scenario, starter);
    const { document } = parseScenario(text, file);

    // Some mistakes in a scenario are reported only when it runs.
    findFailure(lab, { file, text });
    const programs = (document.clients ?? [])
      .flatMap((client) => clientProgramOf(document, client) ?? [])
      .map(({ files }) => files);
    if (!programs.some((files) => Object.hasOwn(files, submissionFileName(lab)))) {
      throw refuse(
        'no client runs the student\'s code. Write "program: starter.ts", or import that file in your own program.',
      );
    }

    if (programs.every((files) => mainFileOf(files) === submissionFileName(lab))) {
      throw refuse(
        "every program here is the student's, so they could delete its checks. Add a client such as { name: checker, program: checker.ts, run: checker, faults: [] }.",
      );
    }

    if (passesWith(lab, scenario, idle.join('\n'))) {
      throw refuse(
        'empty functions pass this scenario. End its script with a line that needs progress, such as "until: checker reports done above 2".',
      );
    }
  }
}

function passesWith(lab: ApplicationLab, scenario: ApplicationLab['hunted'][number], source: string): boolean {
  try {
    return findFailure(lab, { ...scenario, text: embedApplication(lab, scenario, source) }) === null;
  } catch (error) {
    // The lab's programs may import more than functions.
    if (error instanceof InputError) return false;
    throw error;
  }
}
