/**
 * A link keeps its version outside the scenario. Where a later version corrected the model, the text gets a
 * `traceVersion` that selects the old one.
 */

import { mayHaveRunDifferently } from '../../base/corrections.ts';
import type { RunLink } from '../link.ts';

export async function withLinkedVersion(text: string, link: RunLink): Promise<string> {
  const { engine, clicks, choices } = link;
  const lines = [text, ...clicks.map(({ line }) => line)];

  // These choices stand in for the scenario's keys.
  if (choices.mode !== undefined) lines.push(choices.mode);
  if (choices.preset !== undefined) lines.push('preset');
  if (choices.mutate !== undefined) lines.push('mutations');
  if (engine === null || isBuiltInAsShipped(link) || !mayHaveRunDifferently(engine, lines.join('\n'))) return text;

  // Few links need the YAML parser here.
  const { withTraceVersion } = await import('../trace-version.ts');
  return withTraceVersion(text, engine);
}

/**
 * Where such a run has changed, its name already leads to the old text (`resolveLinkedName`). A lesson switches its own
 * bugs.
 */
function isBuiltInAsShipped({
  scenario,
  clicks,
  lesson,
  choices: { seed = '1', preset, mode, mutate },
}: RunLink): boolean {
  const hasOwnBugs = mutate === undefined || lesson !== null;
  return (
    'name' in scenario &&
    clicks.length === 0 &&
    seed === '1' &&
    preset === undefined &&
    mode === undefined &&
    hasOwnBugs
  );
}
