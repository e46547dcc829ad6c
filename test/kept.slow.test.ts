// What earlier versions stored must still mean the same. kept-runs.slow.test.ts plays every stored run.

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { hashText } from '../src/base/hash.ts';
import { readLink } from '../src/cli/io/link.ts';
import { parseRunOptions } from '../src/cli/io/run-options.ts';
import { makeLinkDivergenceChecker } from '../src/cli/run/link-watcher.ts';
import { parseOutageMap } from '../src/experiment/outages/map.ts';
import { NEWEST_RELEASE } from '../src/mutations/releases.ts';
import { withLinkedRelease } from '../src/scenario/former/map-release.ts';
import { checkpointEvents, shortenHash } from '../src/scenario/link.ts';
import { parseScenario } from '../src/scenario/parse-scenario.ts';
import { writeFragment } from '../src/scenario/share/fragment.ts';
import { withSimpleTiming } from '../src/scenario/timing.ts';
import { runToEnd } from '../src/simulation/result.ts';
import { openRun } from '../src/simulation/run-scenario.ts';
import { zablab } from './support/command-line.ts';

const FOLDER = 'test/kept';
const filesWith = (ending: string): string[] =>
  readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith(ending));
const textOf = (name: string): string => readFileSync(`${FOLDER}/${name}`, 'utf8');

describe.for(filesWith('.link'))('%s', async (name) => {
  const fragment = textOf(name).trim();
  const { link, isChanged } = await readLink(fragment);

  test('is whole', () => {
    expect(isChanged).toBe(false);
    expect(link).toMatchObject({ event: expect.any(Number), hash: expect.any(String), engine: expect.any(String) });
  });

  test('loses nothing when it is written again', async () => {
    expect((await readLink(await writeFragment(link))).link).toEqual(link);
  });
});

test('a link that another version made, and whose run is another here, says both and where they part', async () => {
  const { link } = await readLink(textOf('first-steps.link').trim());
  const event = link.event ?? 0;
  const open = () =>
    openRun(
      parseScenario(readFileSync('scenarios/basics/first-steps.yaml', 'utf8'), 'kept'),
      parseRunOptions({}, link),
    );

  const hashes: string[] = [];
  runToEnd(open(), ({ world }) => void (hashes[world.events] = hashText(world.hash)));
  const marks = checkpointEvents(event).map((at, i) => (i < 3 ? shortenHash(hashes[at] ?? '') : '0000'));
  const watcher = makeLinkDivergenceChecker({ ...link, engine: '0.0.1', marks, hash: '0'.repeat(16) });
  runToEnd(open(), watcher.onEvent);
  const [, , after, upTo] = checkpointEvents(event);
  expect(watcher.verdict()).toMatch(new RegExp(`^Zablab 0.0.1 saved .* event ${after} .* event ${upTo}\\.$`));
});

test.for(readdirSync(`${FOLDER}/inspect`))('%s, saved by inspect, still starts from its data', async (name) => {
  const { code, out } = await zablab(['run', '-'], { stdin: withSimpleTiming(textOf(`inspect/${name}`)) });
  expect(out).toContain('trace 79e3098ba60adc76');
  expect(code).toBe(0);
});

test.for(['3.4.14', '3.6.3'])(
  'a session of format version 1 with preset %s keeps the features that the release lacks',
  async (preset) => {
    const file = `${FOLDER}/preset-${preset}.ndjson`;
    expect((await zablab(['replay', file])).out).toContain('The replay matches the recording.');
    expect((await zablab(['run', file])).out).toMatch(
      /ip: 127\.0\.0\.1[^]*reply: QUOTAEXCEEDED[^]*version: 3\.10\.0-zablab[^]*datadir_size/,
    );
  },
);

test('a recording of confirm in lockstep replays with the timing of a simulated run', async () => {
  expect((await zablab(['replay', `${FOLDER}/confirm-lockstep.ndjson`])).out).toContain(
    'The replay matches the recording.',
  );
});

test("a recording of confirm replays without Java, including the real server's violation", async () => {
  const { code, out } = await zablab(['replay', `${FOLDER}/confirm.ndjson`]);
  expect(out).toContain('1,110 events');
  expect(out).toMatch(/^The replay matches the recording\.[^]*trace becc984a48820e76/);
  expect(code).toBe(0);
  expect((await zablab(['run', `${FOLDER}/confirm.ndjson`])).out).toContain(
    'I-LOSS (no committed write is lost) violated at event 1050',
  );
});

test('a recording with faults on applications, a workload, and chaos replays exactly', async () => {
  const file = `${FOLDER}/applications.ndjson`;
  expect((await zablab(['replay', file])).out).toContain('The replay matches the recording.');
  expect((await zablab(['run', file])).out).toMatch(
    /workload alice[^]*lose the next reply[^]*sequence number under \/lock[^]*chaos begins/,
  );
});

test('a recording in which programs are paused and killed replays exactly', async () => {
  expect((await zablab(['replay', `${FOLDER}/programs.ndjson`])).out).toContain('The replay matches the recording.');
});

test("the address of an experiment's page in version 0.4.0 still holds its text", async () => {
  const read = await readLink(textOf('experiment-0.4.0.fragment').trim());
  const text = textOf('experiment.yaml');
  expect(read).toMatchObject({ isChanged: false, link: { scenario: { text: withSimpleTiming(text) } } });
  expect(await zablab(['run', '-', '--set', 'fault=kill', '--seed', '1'], { stdin: text })).toMatchObject({
    code: 0,
  });
});

test("the address of a map's page in version 0.18.0 keeps the release that it showed", async () => {
  const { link } = await readLink(textOf('map-0.18.0.fragment').trim());
  const text = 'text' in link.scenario ? link.scenario.text : '';
  const shown = (choices: typeof link.choices) => parseOutageMap(withLinkedRelease(text, choices), 'map').preset;

  expect([shown(link.choices), shown({ preset: '3.9.7' })]).toEqual(['3.9.5', '3.9.7']);
  expect(withLinkedRelease(text, { preset: NEWEST_RELEASE })).toBe(text);
  expect(withLinkedRelease(`${text}preset: 3.8.0\n`, link.choices)).toBe(`${text}preset: 3.8.0\n`);
});

test('serve accepts a script that version 0.4.0 saved', async () => {
  const { out, err } = await zablab([
    'serve',
    '--port',
    '0',
    '--control-port',
    '0',
    '--script',
    `${FOLDER}/chaos-script-0.4.0.yml`,
  ]);
  expect(out, err).toContain('serving 3 servers');
});
