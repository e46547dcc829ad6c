// The What if? gallery and the lessons draw stored results. Running every experiment takes minutes, so at most one run
// of each is repeated, and the rest only if that run or the scenario has changed. To measure a heavy experiment again,
// delete its file first.

import { deepStrictEqual } from 'node:assert';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { countRuns, parseExperiment, runKeyAt, settingAt } from '../../src/experiment/experiment.ts';
import { listRemarks } from '../../src/experiment/findings.ts';
import { findMeasurement, measureRun, type RunOutcome } from '../../src/experiment/outcome.ts';
import type { StoredResults } from '../../src/experiment/stored-results.ts';
import { findUnit, mainMeasurement, summarize, type Summary } from '../../src/experiment/summary.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { SHIPPED, SHIPPED_EXPERIMENTS } from '../support/shipped-scenarios.ts';

interface StoredFile extends StoredResults {
  readonly fingerprint: string;
  readonly others?: readonly StoredResults[];
}

const SHOWN_IN_LESSONS = SHIPPED.filter(([, text]) => /^ +experiment:/m.test(text)).flatMap(([file, text]) =>
  (parseScenario(text, file).document.beats ?? []).flatMap(({ experiment }) => experiment ?? []),
);

function storeResults(summary: Summary, measurement: string): StoredResults {
  const { experiment, rows, runs } = summary;
  return {
    measurement,
    unit: findUnit(summary, measurement),
    kind: findMeasurement(runs[0]!, measurement)!.kind,
    variables: experiment.variables,
    events: runs.reduce((sum, { events }) => sum + events, 0),
    rows: experiment.settings.map(({ values }, i) => ({
      values,
      figures: (rows[i] ?? []).flatMap((run) => {
        const { value, atLeast } = findMeasurement(run, measurement)!;
        return atLeast === undefined ? (value ?? { value }) : { value, atLeast };
      }),
    })),
  };
}
const HEAVY_EVENTS = 200_000;

export const EXPERIMENT_NAMES = readdirSync('scenarios/experiments').map((file) => file.replace('.yaml', ''));

export const resultsPath = (name: string): string => `web/pages/what-if/results/${name}.generated.json`;

export function experimentResults(name: string): string {
  const text = new Map(SHIPPED_EXPERIMENTS).get(`scenarios/experiments/${name}.yaml`)!;
  const experiment = parseExperiment(text, name);
  const measure = (index: number): RunOutcome => {
    const { setting, seed } = runKeyAt(experiment, index);
    return measureRun(setting, openRun(parseScenario(settingAt(experiment, setting).text, name), { seed }));
  };

  const source = text.replaceAll(/^(#|name:|about:).*\n/gm, '');
  const fingerprint = createHash('sha256').update(source).digest('hex').slice(0, 16);
  const file = resultsPath(name);
  const stored = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as StoredFile) : null;
  const wanted = new Set(
    SHOWN_IN_LESSONS.flatMap((each) => (each.name === `experiments/${name}` ? (each.measurement ?? []) : [])),
  );
  const isStored = (each: string): boolean =>
    [stored, ...(stored?.others ?? [])].some((results) => results?.measurement === each);
  if (stored?.fingerprint === fingerprint && [...wanted].every(isStored)) {
    const isHeavy = stored.events / countRuns(experiment) > HEAVY_EVENTS;
    if (isHeavy || findMeasurement(measure(0), stored.measurement)?.value === stored.rows[0]!.figures[0]) {
      return readFileSync(file, 'utf8');
    }
  }

  const outcomes = Array.from({ length: countRuns(experiment) }, (_, i) => measure(i));
  const summary = summarize(experiment, outcomes);
  deepStrictEqual(
    listRemarks(summary).filter(({ status }) => status !== 'passed' && status !== 'excused'),
    [],
  );

  const main = storeResults(summary, mainMeasurement(summary));
  const others = [...wanted].filter((each) => each !== main.measurement).map((each) => storeResults(summary, each));
  return `${JSON.stringify({ fingerprint, ...main, ...(others.length > 0 && { others }) })}\n`;
}
