// Lab solutions as students might write them: the starter with other functions. The reference solutions are not part of
// the package.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { scenarioFiles } from '../../src/lab/directory/define.ts';
import type { Grade } from '../../src/lab/grade.ts';
import { submissionFileName, type CodeLab } from '../../src/lab/lab.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';

/** Edits of the reference solution. Each replaces one piece of its text. */
export type Edited = readonly (readonly [found: string, by: string])[];

export function solutionOf(lab: string, edits: Edited = []): string {
  return edits.reduce(
    (text, [found, by]) => {
      if (!text.includes(found)) throw new Error(`the reference of ${lab} has no ${found}`);
      return text.replace(found, by);
    },
    readFileSync(join('test', 'lab', lab, `reference${lab === 'happen' ? '.yaml' : '.ts'}`), 'utf8'),
  );
}

export async function gradeOf(id: string, source: string, seeds: number, seed = 0): Promise<Grade> {
  const lab = requireLab(id, 'test');
  return gradeInSandbox({
    lab: id,
    source,
    file: submissionFileName(lab),
    scenarios: scenarioFiles(lab.files, 'public'),
    seed,
    seeds,
  });
}

/** The first seed whose hidden run has `name` in its scenario. */
export function seedOfRun({ grounds }: CodeLab, name: string): number {
  const seed = grounds.findIndex(
    (ground) => typeof ground === 'function' && ground(0).replaceAll(/\s+/g, ' ').includes(name),
  );
  if (seed === -1) throw new Error(`no hidden run is called ${name}`);
  return seed;
}
