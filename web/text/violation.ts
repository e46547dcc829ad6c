/** Text of a violation in Story, and of the invariants in Inspect. The steps themselves come from src/explain/steps. */
import type { PropertyViewModel } from '../../src/view/invariants/view-model.ts';

export const VIOLATION_TEXT = {
  steps: 'Steps that lead to the violation',
  working: 'Working out how this happened…',
  brokenInvariant: 'Broken rule:',
  breaksRule: (server: string): string => `${server} breaks a rule of Zab.`,
  bug: 'Bug',
  ending: 'The bug and its fix',
  replay: 'Replay from step 1',
  compare: 'Compare with the fix',
  compareStudents: 'Compare with ZooKeeper’s',
  anomalies: "ZooKeeper may not be at fault, because this run does something that TCP can't do:",
} as const;

export const INVARIANTS_TEXT = {
  about: 'Zablab checks these invariants after every event. This is their state at the cursor.',
  groups: {
    violated: 'Violated',
    held: 'Held',
    unknown: "Couldn't be decided",
    'not-exercised': 'Not exercised yet',
  } satisfies Readonly<Record<PropertyViewModel['status'], string>>,
  exercisedBy: (exercisedBy: string): string => `It's first checked when ${exercisedBy}.`,
  ofProgram: 'Program',
  reported: 'The recorded program reported this failure',
  jump: (event: number): string => `Jump to event ${event}`,
  explain: 'Show the steps',
} as const;
