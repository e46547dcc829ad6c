import { GLOSSARY } from '../../src/text/glossary.ts';

/** Only the manual lists these, because lessons would underline every "run". */
export const ZABLAB_TERMS = {
  bug: 'A mistake that you can switch on in the simulated servers, with `--bug`. Scenarios and JSON call it a mutation.',
  counterexample:
    'A scenario that violates an invariant every time it runs. A hunt saves one for each bug that it finds.',
  expectation: 'Something that should happen in one scenario, such as a reply or a final state.',
  experiment: 'A scenario that runs with several settings and seeds, so that you can compare the results.',
  hunt: 'A search for bugs through many runs with random requests and faults.',
  invariant: GLOSSARY.find(({ word }) => word === 'invariant')!.is,
  model: 'The simulated ZooKeeper, as opposed to a real one.',
  preset: 'The known bugs of one ZooKeeper release, switched on together. The default preset, `fixed`, has none.',
  program: 'JavaScript or TypeScript code that a simulated client runs, in place of script lines.',
  recording: 'A file with everything that real clients sent to a simulated ensemble. It replays without those clients.',
  run: 'One simulation of a scenario, with one seed.',
  scenario:
    'A YAML file that describes an ensemble, its clients, a script of requests and faults, and the expected results.',
  seed: 'The number that decides every delay and random choice in a run. The same seed gives the same run.',
  sweep: 'A series of reruns of one passing scenario or test, each with one added fault or another seed.',
  workload:
    'A stream of requests that clients send in the background, whose latency, errors, and outages Zablab measures.',
};

export function glossaryPage(): string {
  const rows = GLOSSARY.filter(({ word }) => !(word in ZABLAB_TERMS)).map(({ word, is }) => `| ${word} | ${is} |`);
  const own = Object.entries(ZABLAB_TERMS).map(([word, is]) => `| ${word} | ${is} |`);
  const section = (title: string, lines: string[]) => [
    `## ${title}`,
    '',
    '| Term | Meaning |',
    '|---|---|',
    ...lines,
    '',
  ];

  const about =
    "[Concepts](concepts.md) shows how Zablab's terms fit together, and [Zab and Raft](comparison.md#zab-and-raft) matches Raft's terms to ZooKeeper's.";
  const page = ['# Glossary', '', about, '', ...section("Zablab's terms", own), ...section("ZooKeeper's terms", rows)];
  return page.join('\n');
}
