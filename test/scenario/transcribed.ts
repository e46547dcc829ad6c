// The scenarios with pinned transcripts, and a check for the failures of a run.

import type { Scenario } from '../../src/scenario/parse-scenario.ts';
import { buildRunResult, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openWithCheckpoints } from '../../src/simulation/simulation.ts';
import { formatTranscriptLine, latestTranscriptLines } from '../../src/simulation/transcript.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

export const WITH_TRANSCRIPT = SHIPPED.filter(([file]) => /^scenarios\/(basics|earlier|failures|lessons|services|sync)\//.test(file));

export const transcriptPath = (file: string): string => file.replace('scenarios/', 'test/scenario/golden/').replace('.yaml', '.txt');

/** Plays a scenario with checkpoints. The transcript has the narration only if `isNarrated`. */
export function transcribe(scenario: Scenario, isNarrated = true) {
  const run = openRun(scenario, { guard: true });
  const lines: string[] = [];
  const simulation = openWithCheckpoints(
    run,
    300,
    isNarrated ? (ensemble) => lines.push(...latestTranscriptLines(ensemble, 'story').map(formatTranscriptLine)) : null,
  );
  advanceSimulation(simulation);
  const result = buildRunResult(run, simulation);
  const end = `${result.ok ? 'OK' : 'FAILED'}, ${result.events} events, trace ${result.traceHash}`;
  return { run, simulation, result, transcript: [`${result.scenario}, seed ${result.seed}`, '', ...lines, '', end, ''].join('\n') };
}

/** Returns the failed expectations, and any unexpected violation. */
export function failures({ ok: isOk, expectations, violation }: RunResult): string[] {
  const missed = expectations.filter(({ ok }) => !ok).map(({ text, place, found }) => `${place.line}: ${text}: ${found}`);
  return isOk || violation === null ? missed : [...missed, `${violation.id} violated`];
}
