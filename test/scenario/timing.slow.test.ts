// Which timing each kind of run has. What an earlier version stored keeps simple timing, also when it's saved again.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { savedHuntJson } from '../../src/cli/hunt/json.ts';
import { withSavedTiming } from '../../src/cli/hunt/resumed-scenario.ts';
import { readLink } from '../../src/cli/io/link.ts';
import { readRunInput } from '../../src/cli/io/run-input.ts';
import { TIMINGS } from '../../src/ensemble/timing.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { timingOf, withSimpleTiming } from '../../src/scenario/timing.ts';
import { readYaml } from '../../src/scenario/yaml-text.ts';
import { buildExplorationModel } from '../../src/search/explore/model.ts';
import { writeHuntedScript } from '../../src/search/from-script/hunted-script.ts';
import { scenarioHeader } from '../../src/search/hunt/counterexample.ts';
import { fixedEnsembleOf } from '../../src/search/strategies/base-scenario.ts';
import { makeHuntPlan } from '../../src/search/strategies/strategy.ts';
import { writeSweptText } from '../../src/search/sweep/swept-scenario.ts';
import { memoryTerminal, zablab } from '../support/command-line.ts';

const parse = (text: string) => parseScenario(text, 'test.yaml');
const timingOfText = (text: string) => timingOf(parse(text).document);
const readKept = (name: string) => readFileSync(`test/kept/${name}`, 'utf8');

async function timingOfInput(named: string) {
  const { scenario } = await readRunInput(named, {}, memoryTerminal({ out: '', err: '' }));
  return timingOf(scenario.document);
}

test.for([
  ['name: plain', 'realistic'],
  ['timing: simple', 'simple'],
  ['schedule: []', 'simple'],
  ['studentFile: vote.ts', 'simple'],
  ['traceHash: 0123456789abcdef', 'simple'],
  ['traceVersion: 0.16.0', 'simple'],
  ['traceVersion: 0.16.0\nseeds: 1..2', 'simple'],
  ['traceVersion: 0.16.0\ntiming: realistic', 'realistic'],
  [`name: found\ntraceVersion: ${VERSION}\ntraceHash: 0123456789abcdef`, 'realistic'],
] as const)('%j has %s timing, and keeps it in a hunt and a sweep', ([text, timing]) => {
  const scenario = parse(text);
  const saved = [text, writeHuntedScript(scenario, {}, []), writeSweptText(scenario, {}, [])];

  expect(saved.map(timingOfText)).toEqual([timing, timing, timing]);
  expect(fixedEnsembleOf(scenario).head.timing).toBe(timing);
});

test.for([
  'name: a',
  '  name: a\n  seed: 2\n',
  '\ufeffname: a\r\nseed: 2\r\n',
  '# a comment\n{ "name": "a" }',
  '---\nname: a\n...\n',
  'name: a\nabout: |\n  timing: realistic',
])('simple timing is all that is added to %j', (text) => {
  const { plain, placeOf } = readYaml(text, 'test.yaml');
  const changed = readYaml(withSimpleTiming(text), 'test.yaml');

  expect(changed.plain).toEqual({ ...Object(plain), timing: 'simple' });
  expect(changed.placeOf(['name']).line).toBe(placeOf(['name']).line);
});

test.for([
  ['#s=basics/watch', 'realistic'],
  [`#v=1-${VERSION}&s=basics/watch`, 'realistic'],
  ['#v=1-0.16.0&s=basics/watch', 'simple'],
  ['#v=1-0.16.0&s=basics/live-group', 'realistic'],
  [readKept('partition-0.16.0.link').trim(), 'simple'],
] as const)('the link %s has %s timing, also when it is shared again', async ([fragment, timing]) => {
  const { link } = await readLink(fragment);

  expect(await timingOfInput(fragment)).toBe(timing);
  expect(await timingOfInput(await writeFragment({ ...link, engine: VERSION }))).toBe(timing);
});

test("a link can't ask for an unknown timing", async () => {
  await expect(readLink('#s=basics/watch&timing=fast')).rejects.toThrow('its timing can only be "simple"');
});

test("0.16.0's recording and counterexample keep their traces", async () => {
  const recording = await zablab(['replay', 'test/kept/one-write-0.16.0.ndjson']);
  const counterexample = await zablab(['replay', 'test/kept/ack-before-fsync-0.16.0.yaml', '--json']);

  expect(recording.out).toContain('The replay matches the recording.');
  expect(JSON.parse(counterexample.out)).toMatchObject({ reproduces: true, sameTrace: true });
});

test("an earlier version's hunt resumes with simple timing", () => {
  const saved = JSON.parse(readKept('hunt-configuration-0.10.0/hunt.json'));
  const resume = (fields: object) =>
    timingOfText(withSavedTiming('name: a', savedHuntJson.parse({ ...saved, ...fields })));

  expect(resume({})).toBe('simple');
  expect(resume({ script: undefined, given: { ensemble: {} } })).toBe('simple');
  expect(resume({ version: VERSION })).toBe('realistic');
});

test('a generated hunt and an exploration have simple timing', () => {
  const selection = { preset: 'fixed', mutations: [], without: [] };
  const { run } = buildExplorationModel(parse('script: [{ until: all serving }, { kill: s1 }]'));

  expect(scenarioHeader(makeHuntPlan('mixed', '1', null), selection, []).timing).toBe('simple');
  expect(run.ensemble.spec.timing).toBe(TIMINGS.simple);
});
