// Rules that hold for the figures of any run, checked on generated scenarios. The soak picks other ones.

import { expect, test } from 'vitest';
import { exportMeasurements } from '../../src/experiment/json.ts';
import { runExperiment } from '../../src/library/run-experiment.ts';
import type { Measurement } from '../../src/measurements/measure.ts';
import { requestSamples } from '../../src/measurements/state.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { formatMeasurement, hasAmount } from '../../src/text/measurements.ts';
import { listWaits, reportRequests, statusOf } from '../../src/view/live/request-totals.ts';
import { tallyAt } from '../../src/view/live/requests.ts';
import { formatOutage } from '../../web/text/metrics.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { formatScenario, generateScenario } from '../support/generated-scenarios.ts';
import { repeats, SEED } from '../support/sample.ts';

const SEEDS = Array.from({ length: repeats(50, 4) }, (_, i) => 50 * SEED + i);
const OUTCOMES = ['confirmed', 'failed', 'unknown', 'lost'] as const;

function simulate(text: string, untilUs?: number) {
  const run = openRun(parseScenario(text, 'generated'), untilUs === undefined ? {} : { untilUs });
  const result = runToEnd(run);
  const app = (name: string): Measurement => result.measurements.find((each) => each.name === `app ${name}`)!;
  return { result, app, end: run.monitor.endsAt(false), samples: requestSamples(run.monitor.measurements) };
}

test.for(SEEDS)(
  'a run, the library, and the workbench give the same counts, times, and errors (seed %i)',
  { tags: ['release'] },
  async (seed) => {
    const text = formatScenario(generateScenario(seed));
    const { result, app, end } = simulate(text);
    expect((await runExperiment(text)).runs[0]!.measurements, text).toEqual(exportMeasurements(result.measurements));

    const { simulation, eventLog } = activeBranch(openSession({ text, file: 'generated', event: result.events }));
    const history = eventLog.live.requests;
    const requests = history.requests.filter(({ workload }) => workload === 'app');
    const { whole } = reportRequests(
      requests,
      listWaits(requests, history, simulation.monitor.measurements, simulation.ensemble, end),
      [],
      end,
    );

    const outage = app('outage');
    expect(whole, text).toMatchObject({
      ...Object.fromEntries([...OUTCOMES, 'p50', 'p99'].map((name) => [name, app(name).value])),
      outageUs: outage.value,
      errors: outage.requests!.errors,
    });

    // Any open wait can still raise a measurement, but the workbench says "at least" only of the wait that it shows.
    const { atLeast, ...exact } = outage;
    expect(whole.isUnfinished, text).toBe(atLeast !== undefined);
    expect(
      !hasAmount(outage) || formatOutage(whole) === formatMeasurement(whole.isOutageOpen ? outage : exact),
      text,
    ).toBe(true);

    const writes = history.requests.filter(({ isWrite }) => isWrite).map(statusOf);
    const score = Object.fromEntries(
      OUTCOMES.map((outcome) => [outcome, writes.filter((each) => each === outcome).length]),
    );
    expect(tallyAt(history, result.events), text).toMatchObject(score);
  },
);

test.for(SEEDS)(
  'a longer final wait contradicts no bound, and no outage or count that was called finished (seed %i)',
  (seed) => {
    const text = formatScenario(generateScenario(seed), seed % 2 === 0 ? [] : ['wait: 4s']);
    const short = simulate(text);
    const long = simulate(text, short.end + 25e6);
    const later = new Map(long.result.measurements.map(({ name, value, atLeast }) => [name, value ?? atLeast ?? 0]));
    expect(
      short.result.measurements.filter(({ name, atLeast = 0 }) => later.get(name)! < atLeast),
      text,
    ).toEqual([]);

    const final = short.result.measurements.filter(
      ({ name, isPending }) => /elections|expired|lost/.test(name) && isPending !== true,
    );
    expect(
      final.filter(({ name, value }) => later.get(name) !== value),
      text,
    ).toEqual([]);

    // Ordinary latency can still set a new record.
    const { value, atLeast } = short.app('outage');
    expect(later.get('app outage'), text).toBeLessThanOrEqual(atLeast === undefined ? Math.max(value!, 1e6) : Infinity);
  },
);

test.for(SEEDS.slice(0, 20))("a healthy run has no outage beyond a request's latency (seed %i)", (seed) => {
  const text = formatScenario({ ...generateScenario(seed), faults: [] });
  const { app, samples, end } = simulate(text);
  expect(app('outage').atLeast, text).toBeUndefined();
  const slowest = Math.max(...samples.map(({ dueAt, endedAt }) => (endedAt ?? end) - dueAt));
  expect(app('outage').value, text).toBeLessThanOrEqual(text.includes('[lock') ? slowest : Math.min(slowest, 100_000));
});

test.for(SEEDS.slice(0, 20))('a dead ensemble meets no limit (seed %i)', (seed) => {
  const limits = ['outage below 1h', 'p50 below 1h', 'p99 below 1h', 'throughput above 0/s'].map(
    (limit) => `app has ${limit}`,
  );
  const faults = [`wait: ${seed % 3}s`, `${['kill', 'pause', 'power-loss', 'stop'][seed % 4]}: all`];
  const text = `${formatScenario({ ...generateScenario(seed), faults }, [`wait: ${seed % 7}s`])}expect: [${limits.join(', ')}]`;

  // A workload that writes to a missing znode fails as well.
  const unmet = simulate(text).result.expectations.flatMap((each) => (each.ok ? [] : each.text));
  expect(
    unmet.filter((each) => !each.includes('/missing')),
    text,
  ).toEqual(limits);
});
