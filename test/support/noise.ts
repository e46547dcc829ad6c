// Makes counterexamples like those of a hunt from the scenarios of known bugs. Every line has a time, and extra lines
// that the bug does not need lie between them.

import { isVerb } from '../../src/actions/catalog.ts';
import { notesOf } from '../../src/actions/note.ts';
import { formatDuration } from '../../src/base/duration.ts';
import { draw, makeKey, streamOf } from '../../src/base/random.ts';
import { formatScenarioYaml } from '../../src/scenario/format.ts';
import { scenarioFromPlainData } from '../../src/scenario/parse-scenario.ts';
import { readYaml } from '../../src/scenario/yaml-text.ts';
import {
  isActionLine,
  isPlainMapping,
  scriptLinesOf,
  lineVerb,
  type PlainMapping,
} from '../../src/search/shrink/document.ts';
import { expectedViolations } from '../../src/simulation/outcome.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

/** A script line with its virtual time in microseconds. */
type Timed = readonly [at: number, line: PlainMapping];

/** Returns the script's actions with the times at which they ran, and the time of the violation (0 if there was none). */
function timedScript(document: PlainMapping): { readonly lines: readonly Timed[]; readonly violatedAt: number } {
  const run = openRun(scenarioFromPlainData(document, 'timed'));
  const { world } = run.ensemble;
  const entered: number[] = [];
  const { properties } = runToEnd(run, () => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'script' && note.what === 'entered') entered[note.line] = world.now;
    }
  });

  const expected = expectedViolations(run.scenario);
  const violation = properties.find(({ id }) => expected.includes(id))?.violation;
  const lines = scriptLinesOf(document).flatMap((line, i): Timed[] =>
    isActionLine(line) ? [[entered[i] ?? 0, asHunted(line)]] : [],
  );
  return { lines, violatedAt: violation?.at ?? 0 };
}

/** Rewrites a line as a hunt would: asynchronous, without expectations. */
function asHunted(line: PlainMapping): PlainMapping {
  const { within: _, expect: __, ...rest } = line;
  return isVerb(lineVerb(line)) ? rest : { ...rest, async: 'true' };
}

/** Returns the scenario with `extra` random lines, or null if it no longer violates the expected property. */
export function noisyCounterexample(text: string, file: string, seed: string, extra: number): string | null {
  const document = readYaml(text, file).plain;
  if (!isPlainMapping(document)) return null;

  const { lines, violatedAt } = timedScript(document);
  const key = makeKey(seed);
  const stream = streamOf('noise');
  let n = 0;
  const below = (limit: number): number => draw(key, stream, n++) % limit;
  const noise = Array.from({ length: extra }, (): Timed[] => {
    const at = 200_000 + below(Math.max(1, violatedAt - 200_000));
    return noiseAt(at, below);
  }).flat();

  const script = [...lines, ...noise]
    .filter(([at]) => at <= violatedAt)
    .toSorted(([a], [b]) => a - b)
    .map(([at, line]) => ({ ...line, at: formatDuration(at) }));

  const clients = [...(Array.isArray(document['clients']) ? document['clients'] : []), ...NOISY];
  const noisy = {
    ...document,
    seed: '1',
    mode: 'fine',
    clients,
    script,
    until: formatDuration(violatedAt + 1_000_000),
  };

  const expected = expectedViolations(scenarioFromPlainData(noisy, file));
  const { properties } = runToEnd(openRun(scenarioFromPlainData(noisy, file)));
  return properties.some(({ id, status }) => expected.includes(id) && status === 'violated')
    ? formatScenarioYaml(noisy)
    : null;
}

const NOISY = ['nina', 'nils'];

function noiseAt(at: number, below: (limit: number) => number): Timed[] {
  const server = `s${1 + below(3)}`;
  const client = NOISY[below(NOISY.length)] ?? '';
  const later = at + 1000 * (1 + below(300));
  switch (below(8)) {
    case 0:
      return [[at, { move: { client, to: server } }]];
    case 1:
      return [[at, { stall: { server, thread: 'SyncThread', for: formatDuration(1000 * (1 + below(20))) } }]];
    case 2:
      return [
        [at, { pause: server }],
        [Math.min(later, at + 20_000), { resume: server }],
      ];
    case 3:
      return [[at, { break: `${server} - s${1 + below(3)}` }]];
    case 4:
      return [[at, { disk: { server, slow: String(2 + below(5)) } }]];
    default:
      return [
        [
          at,
          {
            [client]: below(2) === 0 ? `create -e /noise${below(3)} x` : `set /noise${below(3)} y${below(100)}`,
            async: 'true',
          },
        ],
      ];
  }
}
