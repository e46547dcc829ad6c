// `npm run hunt:release`: hunts the seeds that users reach first, where a false alarm costs the most. It keeps going
// after an alarm, and exits with 1 if there was any. Options: --fixed, --release, and --apps take a range such as
// 1..500, or `none`. --jobs is the number of threads, and --results saves what was hunted as JSON. Every 25th seed of
// --fixed adds a seed of walks on housekeeping.yaml.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const COMMAND = fileURLToPath(new URL('../src/cli/zablab.mjs', import.meta.url));
const SEEDS_PER_REPORT = 500;
const FIXED_SEEDS_PER_WALK_SEED = 25;

const { values } = parseArgs({
  options: {
    fixed: { type: 'string', default: '1..10000' },
    release: { type: 'string', default: '1..500' },
    apps: { type: 'string', default: '1..300' },
    jobs: { type: 'string', default: String(availableParallelism()) },
    results: { type: 'string' },
  },
});
const [fixedSeeds, releaseSeeds, appSeeds] = ['fixed', 'release', 'apps'].map(parseRange);
const latest = zablab('list', 'presets').presets.find(({ id }) => /^\d/.test(id)).id;
const apps = readdirSync(new URL('../scenarios/apps', import.meta.url)).filter((name) => name.endsWith('.yaml'));
const alarms = new Set();
const hunts = [];

hunt(['--preset', latest], releaseSeeds);
for (const app of apps) hunt([`apps/${app.replace('.yaml', '')}`], appSeeds);
hunt(['--strategy', 'walks', 'scripts/housekeeping.yaml'], walkSeedsFor(fixedSeeds));
hunt(['--preset', 'fixed'], fixedSeeds);
console.log(alarms.size === 0 ? 'No alarms.' : `Alarms:\n${[...alarms].join('\n')}`);
if (values.results !== undefined) saveResults(values.results);
process.exitCode = alarms.size === 0 ? 0 : 1;

function saveResults(file) {
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
  writeFileSync(file, `${JSON.stringify({ version, hunts }, null, 2)}\n`);
}

function parseRange(option) {
  if (values[option] === 'none') return null;
  const [first, last] = /^(\d+)\.\.(\d+)$/.exec(values[option])?.slice(1).map(Number) ?? [];
  if (first <= last) return { first, last };

  console.error(`--${option} must be a range such as 1..500, or none, but got "${values[option]}".`);
  return process.exit(2);
}

/** Ranges that split the seeds of `fixed` also split those of the walks. */
function walkSeedsFor(seeds) {
  if (seeds === null) return null;

  const first = Math.ceil(seeds.first / FIXED_SEEDS_PER_WALK_SEED);
  const last = Math.floor(seeds.last / FIXED_SEEDS_PER_WALK_SEED);
  return first <= last ? { first, last } : null;
}

function zablab(...words) {
  const { stdout, status } = spawnSync(process.execPath, [COMMAND, ...words, '--json'], {
    cwd: ROOT,
    encoding: 'utf8',
    maxBuffer: Infinity,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status !== 0 && status !== 1) process.exit(status ?? 3);
  return JSON.parse(stdout);
}

/** Resumes one hunt with more and more seeds, because a release's hunt turns off each bug that it has found. */
function hunt(target, seeds) {
  if (seeds === null) return;
  const earlierAlarms = alarms.size;
  const folder = mkdtempSync(join(tmpdir(), 'zablab-hunt-'));
  for (let next = seeds.first; next <= seeds.last; next += SEEDS_PER_REPORT) {
    const range = `${seeds.first}..${Math.min(seeds.last, next + SEEDS_PER_REPORT - 1)}`;
    const json = zablab(
      'hunt',
      ...target,
      '--seeds',
      range,
      '--jobs',
      values.jobs,
      '--keep-going',
      '--no-shrink',
      '--out',
      folder,
      '--resume',
    );

    const lines = listAlarms(json).map((text) => `ALARM ${target.join(' ')}: ${text}`);
    for (const line of lines.filter((each) => !alarms.has(each))) console.log(line);
    for (const line of lines) alarms.add(line);
    console.log(
      `${target.join(' ')}, seeds ${range}: ${json.runs} runs in ${Math.round(json.wallMs / 1000)} s, ${lines.length} alarms`,
    );
  }

  rmSync(folder, { recursive: true });
  hunts.push({ target: target.at(-1), ...seeds, alarms: alarms.size - earlierAlarms });
}

/** A violation that a known bug explains is a true one. */
function listAlarms({ found, aborted, notRun, canary, complete }) {
  return [
    ...found
      .filter(({ mutations }) => mutations.length === 0)
      .flatMap(({ seed, moreSeeds, property, kind, settingCause }) => [
        `seed ${seed} violates ${property} (${kind})${settingCause === undefined ? '' : `, because of ${settingCause.setting}`}`,
        ...moreSeeds.map((each) => `seed ${each} violates ${property} (${kind})`),
      ]),
    ...aborted.flatMap(({ seeds, kind, message }) => seeds.map((seed) => `seed ${seed} ends in a ${kind} ${message}`)),
    ...notRun.map(({ first, last, why }) => `seeds ${first}..${last} didn't run: ${why}`),
    ...(canary.found ? [] : ['the self-test missed its planted bug']),
    ...(complete ? [] : ['the hunt stopped early']),
  ];
}
