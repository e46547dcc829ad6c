/** Edits the scenario's own text so that it repeats the open run, at least up to the cursor. */
import { formatDuration } from '../../../src/base/duration.ts';
import { withChoices } from '../../../src/scenario/choices.ts';
import { formatFlowYaml, replaceClicksSection } from '../../../src/scenario/click.ts';
import { setEntry, withSeed } from '../../../src/scenario/edit-entry.ts';
import { readScenarioYaml, withValues } from '../../../src/scenario/variables.ts';
import { clicksOf } from '../branches.ts';
import { activeBranch, type Session } from '../session.ts';

export function writeSharedScenario(session: Session): string {
  const branch = activeBranch(session);
  const { run, overrides, simulation } = branch;
  const { source, file, document } = run.scenario;
  const { variables, seeds } = readScenarioYaml(source, file);
  const clicks = clicksOf(branch);
  const reached = Math.max(Math.floor(session.time), clicks.at(-1)?.at ?? 0);
  const seed = /^\d{1,15}$/.test(run.seed) ? run.seed : '1';
  const entries = {
    ...(seeds !== null && { seeds: `${seed}..${seed}` }),
    ...(reached > simulation.monitor.endsAt(false) && { until: formatDuration(reached) }),
  };

  const firstValues = variables.map(({ name, values }) => ({ name, values: values.slice(0, 1) }));
  const text = Object.entries(entries).reduce(
    (edited, [key, value]) => setEntry(edited, key, formatFlowYaml(value), 'seed'),
    withSeed(withValues(replaceClicksSection(source, []), firstValues), run.seed),
  );

  // A lesson switches its own bugs on.
  return replaceClicksSection(document.beats === undefined ? withChoices(text, overrides) : text, clicks);
}
