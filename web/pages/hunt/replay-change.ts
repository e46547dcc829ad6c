/**
 * After a hunt that found nothing, looks for a run that the user's change altered, and for a scenario that reaches an
 * untested one.
 */
import { findOwnChange } from '../../../src/search/effect/effect.ts';
import { listScenarioTrials, type ScenarioTrial } from '../../../src/search/effect/suggest-scenario.ts';
import type { HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { loadLibrary } from '../../run/load-library.ts';
import { findScenario } from '../../run/scenarios.ts';
import { jobFailureMessage, startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';
import type { Jobs } from '../../worker/jobs/jobs.ts';
import { huntStore, type ComparedRun } from './hunt-store.ts';

/** Null while nothing is being replayed. */
let replayer: JobClient | null = null;

export async function startReplays(): Promise<void> {
  const { order, subject, cards, aborted, effects, codeNotes, problem } = huntStore.get();
  if (
    order === null ||
    cards.length + aborted.length > 0 ||
    problem !== '' ||
    codeNotes.notes.some(({ isError }) => isError)
  ) {
    return;
  }

  const code = { settings: order.settings, text: subject?.codeText ?? '' };
  const change = findOwnChange({ effects });
  const trials = listScenarioTrials(effects, order.settings.script);
  huntStore.set({
    changedRun: change === null ? null : 'sought',
    alteredScenarios: trials.length === 0 ? [] : 'sought',
  });

  const mine = startJobClient();
  replayer = mine;
  try {
    if (trials.length > 0) await loadLibrary();
    const alteredScenarios = await runTrials(mine, trials, code);
    if (replayer !== mine) return mine.end();

    huntStore.set({ alteredScenarios });
    if (change !== null) huntStore.set({ changedRun: await findComparedRun(mine, { ...code, change }) });
  } catch (error) {
    if (replayer === mine) huntStore.set({ problem: jobFailureMessage(error), changedRun: null, alteredScenarios: [] });
  }

  mine.end();
}

/** What the replays have already shown stays. */
export function stopReplays(): void {
  replayer?.end();
  replayer = null;

  const { changedRun, alteredScenarios } = huntStore.get();
  if (changedRun === 'sought') huntStore.set({ changedRun: null });
  if (alteredScenarios === 'sought') huntStore.set({ alteredScenarios: [] });
}

async function findComparedRun(
  helper: JobClient,
  requested: Jobs['changedRun']['requested'],
): Promise<ComparedRun | 'no difference'> {
  const run = await helper.run('changedRun', requested);
  if (run === null) return 'no difference';

  // The card is still useful without a comparison, because it says what clients see.
  return { ...run, comparison: await helper.run('compare', { text: run.repro }).catch(() => null) };
}

async function runTrials(
  helper: JobClient,
  trials: readonly ScenarioTrial[],
  code: { readonly settings: HuntSettings; readonly text: string },
): Promise<ScenarioTrial[]> {
  const altered: ScenarioTrial[] = [];
  for (const trial of trials) {
    const scenarioText = findScenario(trial.scenario)?.text;
    if (scenarioText !== undefined && (await helper.run('alters', { ...code, bug: trial.bug, scenarioText }))) {
      altered.push(trial);
    }
  }
  return altered;
}
