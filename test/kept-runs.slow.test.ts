// Links, counterexamples, and recordings from earlier versions run on today's model. Each must open, play all its
// input, and name the version that saved it if it differs.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { VERSION } from '../src/base/version.ts';
import { readLink } from '../src/cli/io/link.ts';
import { readRunInput } from '../src/cli/io/run-input.ts';
import { expectedViolations } from '../src/simulation/outcome.ts';
import { buildRunResult } from '../src/simulation/result.ts';
import { openRun } from '../src/simulation/run-scenario.ts';
import { advanceSimulation, hasPendingWork, openSimulation } from '../src/simulation/simulation.ts';
import { memoryTerminal, zablab } from './support/command-line.ts';
import { newFolder } from './support/folder.ts';

const FOLDER = 'test/kept';
const NAMES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' });
const textOf = (name: string): string => readFileSync(`${FOLDER}/${name}`, 'utf8').trim();

const LINKS = NAMES.filter((name) => /\.(?:link|fragment)$/.test(name) && !name.startsWith('experiment'));
const RECORDINGS = NAMES.filter((name) => name.endsWith('.ndjson'));
const COUNTEREXAMPLES = NAMES.filter(
  (name) =>
    name.endsWith('.yaml') && dirname(name) !== 'inspect' && !/^(?:lab|course|experiment|command-inputs)/.test(name),
);

async function play(named: string) {
  const input = await readRunInput(named, {}, memoryTerminal({ out: '', err: '' }));
  const run = openRun(input.scenario, input.options);
  const simulation = openSimulation(run);
  advanceSimulation(simulation);

  const result = buildRunResult(run, simulation);
  const notices = result.warnings.flatMap(({ kind, text }) => (kind === 'other-version' ? text : []));
  return { ...input, simulation, result, notices };
}

test.for(LINKS)('the link %s is whole, and plays all its clicks', async (name) => {
  const { link, isChanged } = await readLink(textOf(name));
  const { simulation } = await play(textOf(name));

  expect(isChanged).toBe(false);
  expect(hasPendingWork(simulation)).toBe(false);
  expect(simulation.log.length).toBeGreaterThanOrEqual(link.clicks.length);
});

test.for(RECORDINGS)('the recording %s plays all its inputs, and names its version', async (name) => {
  const { session, simulation, result, notices } = await play(`${FOLDER}/${name}`);
  const { head, inputs, end } = session!;
  const hasDiverged = end !== null && end.traceHash !== result.traceHash;

  expect(simulation.log).toHaveLength(inputs.length);
  expect(notices).toEqual(head.version === VERSION ? [] : [expect.stringContaining(`Zablab ${head.version} saved`)]);
  expect(notices.join().includes('runs differently')).toBe(hasDiverged);
  if (hasDiverged) expect(simulation.monitor.outcome.scriptDone).toBe(true);
});

test.for(COUNTEREXAMPLES)('the counterexample %s is still one, or names its version', async (name) => {
  const { scenario, simulation, result, notices } = await play(`${FOLDER}/${name}`);
  const { traceHash, traceVersion } = scenario.document;
  const violated = result.properties.flatMap(({ id, status }) => (status === 'violated' ? id : []));
  const isReproduced = expectedViolations(scenario).every((id) => violated.some((each) => each === id));
  const isSame = isReproduced && result.traceHash === traceHash;

  expect(hasPendingWork(simulation)).toBe(false);
  if (result.traceHash !== traceHash) expect(simulation.monitor.outcome.scriptDone).toBe(true);
  expect(notices).toEqual(isSame ? [] : [expect.stringContaining(`Zablab ${traceVersion} saved`)]);
});

describe('every command names the version once', () => {
  const inputs = {
    '0.10.0': `${FOLDER}/promoted-observer-0.10.0.yaml`,
    '0.15.0': textOf('joiner-list-0.15.0.fragment'),
    '0.8.0': textOf('partition-click-0.8.0.fragment'),
    '0.6.0': `${FOLDER}/curator-0.6.0.ndjson`,
  };

  test.for([
    ['run', '0.10.0'],
    ['replay', '0.10.0'],
    ['explain', '0.10.0'],
    ['shrink', '0.10.0'],
    ['report', '0.10.0'],
    ['run', '0.15.0'],
    ['explain', '0.15.0'],
    ['run', '0.8.0'],
    ['run', '0.6.0'],
    ['replay', '0.6.0'],
  ] as const)('%s, for a run from %s', async ([command, version]) => {
    const flags = command === 'report' ? ['--out', newFolder()] : [];
    const { out, err } = await zablab([command, inputs[version], ...flags]);
    expect(`${out}${err}`.split(`Zablab ${version} saved this`)).toHaveLength(2);
  });

  test('unless the user asked for another run', async () => {
    const { out, err } = await zablab(['run', inputs['0.10.0'], '--seed', 'another']);
    expect(`${out}${err}`).not.toContain('Zablab 0.10.0');
  });
});
