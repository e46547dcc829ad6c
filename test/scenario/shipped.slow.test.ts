// Runs every shipped scenario once and shares the run between all checks. They cover its transcript and its
// description. A sample is also guarded and replayed: traced, after moving back and forth, and in another process. `npm
// run generate` writes the transcripts.

import { spawn } from 'node:child_process';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, buildRunResult, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, branchSimulation, openSimulation, checkpointsOf } from '../../src/simulation/simulation.ts';
import { seek } from '../../src/simulation/timeline.ts';
import { OPERATOR_STEPS } from '../real/evidence/trials.ts';
import { everyNth, sampleWhere } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { claimsNotShown } from './claims.ts';
import { failures, transcribe, transcriptPath, WITH_TRANSCRIPT } from './transcribed.ts';

/** Runs all files in a single process, which avoids repeated starts. A zero byte ends each verdict. */
const OTHER_PROCESS = `
  import { main } from '${pathToFileURL(join('dist', 'cli', 'main.js')).href}';
  for (const each of [process, process.stdout, process.stderr]) each.setMaxListeners(0);
  for (const file of process.argv.slice(1)) {
    await main(['run', file, '--json']);
    process.stdout.write('\\0');
  }
`;

const opensFolder = (file: string): boolean => SHIPPED.find(([each]) => dirname(each) === dirname(file))?.[0] === file;
const REPLAYED = sampleWhere(SHIPPED, ([file], i) => opensFolder(file) || i % 30 === 0);

/** Returns the other process's verdicts by file. */
async function playElsewhere(files: readonly string[]): Promise<ReadonlyMap<string, unknown>> {
  const child = spawn(process.execPath, ['--input-type=module', '-e', OTHER_PROCESS, '--', ...files], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const [out, errors] = await Promise.all([textOf(child.stdout), textOf(child.stderr)]);
  expect(errors).toBe('');
  const found = out.split('\0').slice(0, -1);
  return new Map(found.map((text, i) => [files[i] ?? '', JSON.parse(text) as unknown]));
}

async function textOf(stream: AsyncIterable<unknown>): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString('utf8');
}

const results = new Map<string, RunResult>();

const resultOf = (file: string, text: string): RunResult =>
  results.get(file) ?? runToEnd(openRun(parseScenario(text, file)));

test.for(SHIPPED)('%s matches its golden transcript and its description', async ([file, text]) => {
  const isTranscribed = WITH_TRANSCRIPT.some(([each]) => each === file);
  const isReplayed = REPLAYED.some(([each]) => each === file);
  const played = transcribe(parseScenario(text, file), { isNarrated: isTranscribed, isReplayed });
  results.set(file, played.result);

  if (isTranscribed) {
    await expect(played.transcript, 'run `npm run generate -- golden`').toMatchFileSnapshot(
      `../../${transcriptPath(file)}`,
    );
    expect(failures(played.result)).toEqual([]);
  }

  // Excludes lessons, whose descriptions depend on the reader's actions, and models, whose descriptions are about an
  // exploration.
  if (!/\/(?:lessons|earlier|models)\//.test(file)) expect(claimsNotShown(played.run, played.notes)).toEqual([]);
  if (isReplayed) checkReplays(file, played);
});

/** The verdict must be the same when traced, and after seeking backward and forward. */
function checkReplays(file: string, { run, simulation, result }: ReturnType<typeof transcribe>): void {
  expect(runToEnd(openRun(run.scenario, { traced: true }))).toEqual(result);

  const id = drawBelow(makeKey(file), streamOf('seek'), 0, result.events);
  const other = openRun(run.scenario);
  const stopped = openSimulation(other);
  advanceSimulation(stopped, { events: id });
  expect(buildRunResult(run, { ...simulation, ...seek(checkpointsOf(simulation), id) }), `event ${id}`).toEqual(
    buildRunResult(other, stopped),
  );

  const again = branchSimulation(simulation, Math.floor(result.events / 2));
  advanceSimulation(again);
  expect(buildRunResult(run, again), 'a branch from the middle').toEqual(result);
}

test('scenarios have the same trace in two processes', async () => {
  const sample = everyNth(REPLAYED, 5, 2);
  const elsewhere = await playElsewhere(sample.map(([file]) => file));

  expect([...elsewhere.keys()]).toEqual(sample.map(([file]) => file));
  for (const [file, text] of sample) {
    const { traceHash, events, ok } = resultOf(file, text);
    expect(elsewhere.get(file), file).toMatchObject({ file, traceHash, events, ok });
  }
});

test("no shipped scenario raises a warning, unless its bug's evidence says what an operator must do", () => {
  // The earlier texts are kept unchanged for old links.
  const all = SHIPPED.filter(([file]) => !file.includes('/earlier/')).map(([file, text]) => resultOf(file, text));
  const raised = all.flatMap(({ mutations, warnings }) => warnings.map((warning) => ({ mutations, ...warning })));
  expect(raised).toMatchObject(Object.keys(OPERATOR_STEPS).map((id) => ({ mutations: [id], kind: 'not-modeled' })));
});
