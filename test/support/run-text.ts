// Runs a scenario that a test writes inline.

import { notesOf, type EventNote } from '../../src/actions/note.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { narrateLatestEvent } from '../../src/text/narration/event-lines.ts';

/**
 * `head` is YAML for the keys other than `name` and `script`. `narration` has the default level, with the actor before
 * each line.
 */
export function runText(
  head: string,
  script: readonly string[],
  options: RunOptions = {},
  onEvent?: (ensemble: Ensemble) => void,
) {
  const text = `name: test\n${head}\nscript:\n${script.map((line) => `- ${line}\n`).join('')}`;
  const run = openRun(parseScenario(text, 'test.yaml'), { traced: true, ...options });
  const notes: (EventNote & { readonly atUs: number; readonly who: string })[] = [];
  const narration: string[] = [];
  const result = runToEnd(run, (ensemble) => {
    const { record, now, nodes } = ensemble.world;
    const who = nodes[record.node]?.name ?? '';
    onEvent?.(ensemble);
    if (record.notes.length === 0) return;

    notes.push(...notesOf(record).map((note) => ({ ...note, atUs: now, who })));
    narration.push(
      ...narrateLatestEvent(ensemble, 'story', makeNameLookup(ensemble)).map((line) => `${who} ${line.text}`),
    );
  });

  return { ensemble: run.ensemble, result, notes, narration };
}
