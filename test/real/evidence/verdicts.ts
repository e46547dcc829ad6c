// The saved verdicts of real servers, from which every statement about a bug's evidence is generated.

import { readFileSync, writeFileSync } from 'node:fs';
import { z } from 'zod';

const VERDICTS_FILE = 'scenarios/real/verdicts.json';

const verdictSchema = z.strictObject({
  release: z.string(),
  /**
   * - `shown`: the real server had the bug.
   * - `passed`: a release with the fix didn't.
   * - `different`: the real server took every step that the model did, and still ended differently.
   * - `inconclusive`: anything else, including every timeout.
   */
  outcome: z.enum(['shown', 'passed', 'different', 'inconclusive']),
  /** The server that was real, if `confirm` made the run. Otherwise the bug's script did. */
  real: z.string().optional(),
  output: z.array(z.string()),
  /** What the script printed with `--control`. */
  controlOutput: z.array(z.string()).optional(),
  date: z.iso.date(),
  seconds: z.number(),
});

const recordSchema = z.strictObject({
  /** Observations that weren't made by the driver, so their output wasn't saved. */
  earlier: z
    .strictObject({
      shownOn: z.array(z.string()).optional(),
      passedOn: z.array(z.string()).optional(),
      real: z.string().optional(),
      /** Whether the faulty logic was found in the source of ZooKeeper's master branch. */
      isInSource: z.literal(true).optional(),
      note: z.string().optional(),
    })
    .optional(),
  /** The driver's runs. */
  runs: z.array(verdictSchema).optional(),
});

export type Verdict = z.output<typeof verdictSchema>;
export type BugRecord = z.output<typeof recordSchema>;

export function readVerdicts(): Record<string, BugRecord> {
  return z.record(z.string(), recordSchema).parse(JSON.parse(readFileSync(VERDICTS_FILE, 'utf8')));
}

export function saveVerdict(id: string, verdict: Verdict): void {
  const records = readVerdicts();
  records[id] = { ...records[id], runs: addVerdict(records[id]?.runs ?? [], verdict) };

  const sorted = Object.entries(records).toSorted(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(VERDICTS_FILE, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}

/** Returns the runs with one verdict per release: the latest, except that an inconclusive one never replaces a result. */
export function addVerdict(runs: readonly Verdict[], verdict: Verdict): Verdict[] {
  const saved = runs.find(({ release }) => release === verdict.release);
  if (saved === undefined) return [...runs, verdict];

  const isWeaker = verdict.outcome === 'inconclusive' && saved.outcome !== 'inconclusive';
  return runs.map((run) => (run === saved && !isWeaker ? verdict : run));
}
