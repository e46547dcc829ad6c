// The scenarios with pinned transcripts, and a check for the failures of a run.

import { notesOf, type EventNote } from '../../src/actions/note.ts';
import type { Scenario } from '../../src/scenario/parse-scenario.ts';
import { buildRunResult, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openWithCheckpoints } from '../../src/simulation/simulation.ts';
import { formatTranscriptLine, latestTranscriptLines } from '../../src/simulation/transcript.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

export const WITH_TRANSCRIPT = SHIPPED.filter(([file]) =>
  /^scenarios\/(basics|earlier|failures|lessons|pitfalls|services|sync)\//.test(file),
);

export const transcriptPath = (file: string): string =>
  file.replace('scenarios/', 'test/scenario/golden/').replace('.yaml', '.txt');

/**
 * Plays a scenario. The transcript has the narration only if `isNarrated`. A guard and checkpoints are slow, so they
 * need `isReplayed`.
 */
export function transcribe(scenario: Scenario, { isNarrated = true, isReplayed = false } = {}) {
  const run = openRun(scenario, { guard: isReplayed });
  const lines: string[] = [];
  const notes: EventNote[] = [];
  const simulation = openWithCheckpoints(run, isReplayed ? 300 : Infinity, (ensemble) => {
    notes.push(...notesOf(ensemble.world.record));
    if (isNarrated) lines.push(...latestTranscriptLines(ensemble, 'story').map(formatTranscriptLine));
  });

  advanceSimulation(simulation);
  const result = buildRunResult(run, simulation);
  const end = `${result.ok ? 'OK' : 'FAILED'}, ${result.events} events, trace ${result.traceHash}`;
  return {
    run,
    simulation,
    result,
    notes,
    transcript: [`${result.scenario}, seed ${result.seed}`, '', ...lines, '', end, ''].join('\n'),
  };
}

/** Returns the failed expectations, and any unexpected violation. */
export function failures({ ok: isOk, expectations, violation }: RunResult): string[] {
  const missed = expectations
    .filter(({ ok }) => !ok)
    .map(({ text, place, found }) => `${place.line}: ${text}: ${found}`);
  return isOk || violation === null ? missed : [...missed, `${violation.id} violated`];
}
