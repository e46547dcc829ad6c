// The pictures that the Bugs page opens with: the last step of each featured bug.

import { bugScenarioId } from '../../src/text/bugs/entry.ts';
import { FEATURED_BUGS } from '../../web/text/bugs.ts';
import { explainFile } from '../../web/worker/jobs/explain-file.ts';
import { scenarioText } from '../web/moment.ts';

export function featuredBugs(): string {
  const previews = Object.keys(FEATURED_BUGS).map((id) => {
    const { explanation, stages } = explainFile(scenarioText(bugScenarioId({ id })))!;
    const { kind, at } = explanation.steps.at(-1)!;
    return [
      id,
      {
        explanation: { steps: [{ kind, at }], marks: explanation.marks },
        stages: [{ ...stages.at(-1), messages: [] }],
      },
    ];
  });
  return `${JSON.stringify(Object.fromEntries(previews))}\n`;
}
