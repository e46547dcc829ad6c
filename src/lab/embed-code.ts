/** Embeds a student's code in a scenario, so that the scenario reproduces the student's run anywhere. */

import { customMutationName } from '../mutations/custom-mutations.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import { withSimpleTiming } from '../scenario/timing.ts';
import { readYaml } from '../scenario/yaml-text.ts';
import type { CodeLab } from './lab.ts';

type NamedLab = Pick<CodeLab, 'id' | 'isInstructors'>;

/** Tells a lab's code from a user's own bug, whose other exports may replace more rules. */
export const INSTRUCTOR_LAB_PREFIX = 'lab/';

export function codeKeyOf({ id, isInstructors }: NamedLab): string {
  return isInstructors === true ? INSTRUCTOR_LAB_PREFIX + id : id;
}

/** Throws an InputError if `text` is not a scenario. */
export function embedStudentCode(text: string, file: string, lab: NamedLab, source: string): string {
  const { plain } = readYaml(withSimpleTiming(text), file);
  const values = Object.fromEntries(Object.entries(plain ?? {}));
  return formatScenarioYaml({
    ...values,
    mutations: customMutationName(lab.id, source),
    code: { [codeKeyOf(lab)]: source },
  });
}
