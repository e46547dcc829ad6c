/** Texts of a counterexample's report. */

import { nameStudentCode } from './student-code.ts';
export const REPORT_TEXT = {
  violated: (property: string, event: number, time: string, explanation: string): string =>
    `**${property}** is violated at event ${event} (${time}): ${explanation}`,
  nothing: 'No invariant is violated in this run.',
  run: 'Run settings',
  seed: (seed: string): string => `seed ${seed}`,
  setting: (preset: string, mutations: readonly string[]): string => {
    const bugs = mutations.length === 0 ? 'no bugs' : `bugs ${mutations.map((id) => `\`${id}\``).join(', ')}`;
    return `preset \`${preset}\`, ${nameStudentCode(mutations) ?? bugs}`;
  },
  version: (version: string): string => `Zablab ${version}`,
  trace: (hash: string, events: number): string => `trace \`${hash}\`, ${events} events`,
  narration: 'Timeline',
  viewModel: 'Space-time diagram',
  scenario: 'Scenario',
  again: 'Save the scenario to a file. Then `zablab replay FILE` runs it again, and `zablab explain FILE` explains it.',
  violationMark: (property: string): string => `${property} violated`,
  sends: (title: string, to: string): string => `sends ${title} to ${to}`,
  gets: (title: string, from: string): string => `receives ${title} from ${from}`,
  legend: {
    election: 'election',
    discovery: 'discovery',
    sync: 'synchronization',
    broadcast: 'broadcast',
    client: 'clients',
  },
  epoch: (epoch: number): string => `epoch ${epoch}`,
  onset: 'When the violation becomes inevitable',
  onsetTitle: (name: string): string => `${name}: when the violation becomes inevitable`,
  onsetAbout: (property: string, runs: number): string =>
    `Each point shows how many of ${runs} reruns violate ${property} when the delays after that event are randomized.`,
  onsetFlat: "The failure rate never rises, so the violation doesn't depend on any one delay.",
  onsetRise: (from: number, to: number, first: number, last: number): string =>
    `The failure rate jumps from ${from}% to ${to}% ${first === last ? `at event ${last}` : `between events ${first} and ${last}`}.`,
  onsetPoint: (event: number, fails: number, runs: number): string =>
    `after event ${event}: ${fails} of ${runs} runs fail`,
  onsetEvents: 'event',
  cutShort: 'This report is incomplete because it was interrupted.',
  windowed: (time: string): string => `starts at ${time}; the timeline has the earlier events`,
} as const;
