/**
 * I-APP: the application keeps its own rules. No program fails an assertion, lets an error escape, or exceeds a limit, and the scenario's
 * `always` and `eventually` conditions hold. It's checked whenever a scenario has any of these.
 */
import type { EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { FailureKind, SourceLine } from '../../programs/program.ts';
import { describeProgramFailure } from '../../text/narration/programs.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { defineInvariant } from '../property.ts';

/** One of a scenario's `always` or `eventually` conditions. */
export interface ApplicationRule {
  readonly kind: 'always' | 'eventually';
  readonly text: string;
  readonly holds: (ensemble: Ensemble) => boolean;
  readonly describeActual: (ensemble: Ensemble) => string;
}

/** Whether each `always` rule holds, by its index; undefined until it first does. */
type RuleStates = (boolean | undefined)[];

interface ProgramFailure {
  readonly property: 'I-APP';
  readonly kind: FailureKind;
  readonly operands: { readonly client: string; readonly node: number; readonly message: string; readonly place: SourceLine | null };
}

interface BrokenRule {
  readonly property: 'I-APP';
  readonly kind: 'always' | 'never-held' | 'eventually';
  readonly operands: { readonly condition: string; readonly found: string };
}

export type ApplicationViolation = ProgramFailure | BrokenRule;

export const applicationInvariant = defineInvariant({
  id: 'I-APP',
  isOptional: true,
  title: 'the application keeps its rules',
  statement: "no program fails an assertion or lets an error escape, and the scenario's always and eventually conditions hold",
  exercisedBy: 'a program starts, or a condition holds',
  memory: { make: (): RuleStates => [], copy: (states) => states.slice(), key: (states) => states.join() },
  types: ['program-started', 'program-failed'],
  onNote: checkProgram,
  onEvent: checkAlways,
  atEnd: checkEnd,
  sentence: describe,
});

function checkProgram({ ghost, counts }: CheckState, note: EventNote, { node }: NoteOrigin): ApplicationViolation | null {
  counts['I-APP'] += 1;
  if (note.type !== 'program-failed') return null;
  const { kind, message, place } = note;
  return { property: 'I-APP', kind, operands: { client: ghost.clients[node]?.name ?? '', node, message, place } };
}

function checkAlways({ rules, counts }: CheckState, ensemble: Ensemble, states: RuleStates): ApplicationViolation | null {
  // At time 0, processes are only down because the run hasn't started them yet.
  if (ensemble.world.now === ensemble.spec.startUs) return null;
  for (const [i, rule] of rules.entries()) {
    if (rule.kind !== 'always' || states[i] === false) continue;
    if (rule.holds(ensemble)) {
      states[i] = true;
      counts['I-APP'] += 1;
    } else if (states[i] === true) {
      states[i] = false;
      return broken('always', rule, ensemble);
    }
  }
  return null;
}

function checkEnd({ rules, counts }: CheckState, _at: number, states: RuleStates, ensemble: Ensemble | null): ApplicationViolation | null {
  if (ensemble === null) return null;
  for (const [i, rule] of rules.entries()) {
    counts['I-APP'] += 1;
    if (rule.kind === 'always' && states[i] === undefined) return broken('never-held', rule, ensemble);
    if (rule.kind === 'eventually' && !rule.holds(ensemble)) return broken('eventually', rule, ensemble);
  }
  return null;
}

function broken(kind: BrokenRule['kind'], rule: ApplicationRule, ensemble: Ensemble): BrokenRule {
  return { property: 'I-APP', kind, operands: { condition: rule.text, found: rule.describeActual(ensemble) } };
}

function describe({ kind, operands }: ApplicationViolation): string {
  switch (kind) {
    case 'always':
      return `"${operands.condition}" stopped holding (${operands.found})`;
    case 'never-held':
      return `"${operands.condition}" never held (at the end, ${operands.found})`;
    case 'eventually':
      return `"${operands.condition}" didn't hold at the end of the run (${operands.found})`;
    default:
      return `${operands.client} ${describeProgramFailure(kind, operands.message, operands.place)}`;
  }
}
