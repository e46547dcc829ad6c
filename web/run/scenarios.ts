/** Scenarios that come with the page. A scenario's id is its path below `scenarios` without the extension. */
import { readHeaderField, scenarioKind } from '../../src/scenario/header.ts';
import { isPitfall } from '../../src/scenario/pitfall.ts';
import { EMBEDDED } from '../store/embed.ts';

export interface LibraryScenario {
  readonly id: string;
  readonly folder: string;
  readonly title: string;
  readonly text: string;
}

/** The shortest tour of the protocol. Its links play at once, and it's the default of an embedded page. */
export const INTRODUCTION = 'basics/first-steps';

/** Fallback scenario, for a page whose scenario files can't be loaded. */
const BUILT_IN = scenarioOf(
  INTRODUCTION,
  `name: First steps
about: Three servers elect a leader; two clients read and write through it.
ensemble:
  servers: 3
clients: [alice, bob]
script:
  - until: all serving
    within: 10s
  - alice: create /greeting hello
  - bob: get -w /greeting
  - alice: set /greeting welcome
`,
);

/** The workbench opens with the first. Links and saved work still name the second, which it used to open with. */
const LIVE_SCENARIOS = ['basics/live-group', 'basics/live-ensemble'];

const PREFERRED = EMBEDDED === null ? [...LIVE_SCENARIOS, INTRODUCTION] : [INTRODUCTION];

let scenarios: readonly LibraryScenario[] = [BUILT_IN];

/** Fills the library. `texts` maps file paths to their contents. */
export function fillLibrary(texts: Readonly<Record<string, string>>): void {
  const found = Object.entries(texts).map(([path, text]) =>
    scenarioOf(path.replace(/^.*scenarios\//, '').replace(/\.yaml$/, ''), text),
  );
  if (found.length > 0) scenarios = found.toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

function scenarioOf(id: string, text: string): LibraryScenario {
  return { id, folder: id.split('/')[0] ?? '', title: readHeaderField(text, 'name') || id, text };
}

export function libraryScenarios(): readonly LibraryScenario[] {
  return scenarios;
}

export function defaultScenario(): LibraryScenario {
  return PREFERRED.flatMap((id) => scenarios.filter((scenario) => scenario.id === id))[0] ?? scenarios[0] ?? BUILT_IN;
}

export function liveScenarios(): LibraryScenario[] {
  return scenarios.filter(({ id }) => LIVE_SCENARIOS.includes(id));
}

export function findScenario(id: string): LibraryScenario | null {
  return scenarios.find((scenario) => scenario.id === id) ?? null;
}

export function countsAsLesson(scenario: LibraryScenario | null): boolean {
  return scenario !== null && scenarioKind(scenario.text) === 'lesson' && !isPitfall(scenario.id);
}
