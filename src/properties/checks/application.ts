/**
 * I-APP: the application keeps its own rules. No program fails an assertion, lets an error escape, or exceeds a limit,
 * and the scenario's `always` and `eventually` conditions hold. After `recover`, its measured requests succeed again.
 * It's checked whenever a scenario has any of these.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { programStateAt, waitingLineAt } from '../../ensemble/with-program.ts';
import type { FailureKind, SourceLine } from '../../programs/program.ts';
import { atLine, describeProgramFailure, describeProgramWarning } from '../../text/narration/programs.ts';
import { followRecovery, isUnderway, makeRecovery, type Recovery } from '../causes/recovery.ts';
import type { CheckState } from '../check-state.ts';
import type { Checker } from '../checker.ts';
import type { NoteOrigin } from '../fact.ts';
import type { PropertyMemory } from '../memory.ts';
import { defineInvariant } from '../property.ts';

/** One of a scenario's `always` or `eventually` conditions. */
export interface ApplicationRule {
  readonly kind: 'always' | 'eventually';
  readonly text: string;
  readonly holds: (ensemble: Ensemble) => boolean;
  /** Whether it's about data, and fails only on servers that aren't serving. */
  readonly isExcused: (ensemble: Ensemble) => boolean;
  /** Whether time alone breaks an `always` before the run is over. */
  readonly breaksAfterLastEvent?: (ensemble: Ensemble) => boolean;
  readonly describeActual: (ensemble: Ensemble) => string;
}

/** Whether each `always` rule holds, by its index; undefined until it first does. */
type RuleStates = (boolean | undefined)[];

interface Memory {
  readonly states: RuleStates;
  readonly recovery: Recovery;
  /** The rejected promises that nothing has handled yet, oldest first. */
  rejections: readonly ProgramFailure['operands'][];
}

const MEMORY: PropertyMemory<Memory> = {
  make: () => ({ states: [], recovery: makeRecovery(), rejections: [] }),
  copy: ({ states, recovery, rejections }) => ({ states: states.slice(), recovery: { ...recovery }, rejections }),
  key: ({ states }) => states.join(),
};

interface ProgramFailure {
  readonly property: 'I-APP';
  readonly kind: FailureKind | 'rejection';
  readonly operands: {
    readonly client: string;
    readonly node: number;
    readonly message: string;
    readonly place: SourceLine | null;
  };
}

interface BrokenRule {
  readonly property: 'I-APP';
  readonly kind: 'always' | 'never-held' | 'eventually';
  readonly operands: { readonly condition: string; readonly found: string };
}

/** `message` names the request that failed and its error. `place` is where it began, or where a stuck client waits. */
interface FailedRecovery {
  readonly property: 'I-APP';
  readonly kind: 'failing' | 'stuck';
  readonly operands: ProgramFailure['operands'] & { readonly afterUs: number };
}

export type ApplicationViolation = ProgramFailure | BrokenRule | FailedRecovery;

export const applicationInvariant = defineInvariant({
  id: 'I-APP',
  isOptional: true,
  statement:
    "no program fails an assertion or lets an error escape, the scenario's always and eventually conditions hold, and requests succeed again after a recovery",
  exercisedBy: 'a program starts, or a condition holds',
  memory: MEMORY,
  types: ['program-started', 'program-failed', 'program-warned'],
  onNote: checkProgram,
  onEvent: checkEvent,
  atEnd: checkEnd,
  gaveUp: ({ recovery }) => recovery.phase === 'abandoned',
  whyGaveUp: ({ recovery }) =>
    recovery.phase === 'abandoned' ? "ZooKeeper's servers never settled in the recovery phase" : null,
  sentence: describe,
});

/** Whether the run must go on, because its recovery phase has no verdict yet. */
export function isRecovering({ state, violations }: Checker): boolean {
  if (state.live.calmAt === -1 || violations.length > 0) return false;
  const memory = state.memories.find(
    (each): each is typeof each & { readonly value: Memory } => each.kind === MEMORY,
  )?.value;
  return memory !== undefined && isUnderway(memory.recovery);
}

function checkEvent(check: CheckState, ensemble: Ensemble, memory: Memory): ApplicationViolation | null {
  return checkAlways(check, ensemble, memory.states) ?? checkRecovery(check, ensemble, memory);
}

function checkRecovery(check: CheckState, ensemble: Ensemble, memory: Memory): ApplicationViolation | null {
  const outcome = followRecovery(memory.recovery, check, ensemble);
  if (outcome === null) return null;

  const { world } = ensemble;
  const node = outcome.type === 'failed' ? world.record.node : outcome.stuck;
  if (node === null) return checkEnd(check, world.now, memory, ensemble);

  const who = { client: world.nodes[node]?.name ?? '', node, afterUs: world.now - memory.recovery.beganAt };
  if (outcome.type === 'ended') {
    return { property: 'I-APP', kind: 'stuck', operands: { ...who, message: '', place: stuckLine(ensemble, node) } };
  }

  const { workload, place } = outcome.request;
  return {
    property: 'I-APP',
    kind: 'failing',
    operands: { ...who, message: `"${workload}" still failed with ${outcome.error}`, place },
  };
}

/** Returns null while the program has other work, because its latest line may then belong to that. */
function stuckLine(ensemble: Ensemble, node: number): SourceLine | null {
  return programStateAt(ensemble.world, node)?.timers.length === 0 ? waitingLineAt(ensemble, node) : null;
}

function checkProgram(
  { ghost, counts, allowsRejections }: CheckState,
  note: EventNote,
  { node }: NoteOrigin,
  memory: Memory,
): ApplicationViolation | null {
  counts['I-APP'] += 1;
  if (note.type !== 'program-failed' && note.type !== 'program-warned') return null;

  const operands = { client: ghost.clients[node]?.name ?? '', node, message: note.message, place: note.place };
  if (note.type === 'program-failed') return { property: 'I-APP', kind: note.kind, operands };

  if (note.cause === 'rejection' && !allowsRejections) followRejection(memory, operands, note.isWithdrawn);
  return null;
}

/** A program may await a promise long after it was rejected, so only the run's end decides. */
function followRejection(memory: Memory, rejection: ProgramFailure['operands'], isHandled: boolean): void {
  const { rejections } = memory;
  if (!isHandled) {
    memory.rejections = [...rejections, rejection];
    return;
  }

  const handled = rejections.findLast(
    ({ node, message, place }) =>
      node === rejection.node && message === rejection.message && atLine(place) === atLine(rejection.place),
  );
  memory.rejections = rejections.filter((each) => each !== handled);
}

function checkAlways(
  { rules, counts }: CheckState,
  ensemble: Ensemble,
  states: RuleStates,
): ApplicationViolation | null {
  // At time 0, processes are only down because the run hasn't started them yet.
  if (ensemble.world.now === ensemble.spec.startUs) return null;
  for (const [i, rule] of rules.entries()) {
    if (rule.kind !== 'always' || states[i] === false) continue;
    if (rule.holds(ensemble)) {
      states[i] = true;
      counts['I-APP'] += 1;
    } else if (states[i] === true && !rule.isExcused(ensemble)) {
      states[i] = false;
      return broken('always', rule, ensemble);
    }
  }
  return null;
}

function checkEnd(
  { rules, counts }: CheckState,
  _at: number,
  { states, recovery, rejections: [rejection] }: Memory,
  ensemble: Ensemble | null,
): ApplicationViolation | null {
  if (ensemble === null || isUnderway(recovery) || recovery.phase === 'abandoned') return null;
  for (const [i, rule] of rules.entries()) {
    counts['I-APP'] += 1;
    if (rule.kind === 'always' && states[i] === undefined) return broken('never-held', rule, ensemble);
    if (states[i] === true && rule.breaksAfterLastEvent?.(ensemble) === true) return broken('always', rule, ensemble);
    if (rule.kind === 'eventually' && !rule.holds(ensemble)) return broken('eventually', rule, ensemble);
  }

  return rejection === undefined ? null : { property: 'I-APP', kind: 'rejection', operands: rejection };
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
    case 'failing':
      return `${operands.client}'s request of ${operands.message}${atLine(operands.place)}, ${sinceFaults(operands.afterUs)}`;
    case 'stuck':
      return `${operands.client} was completing no requests in measure()${operands.place === null ? '' : ` and waiting${atLine(operands.place)}`}, ${sinceFaults(operands.afterUs)}`;
    case 'rejection':
      return `${operands.client} ${describeProgramWarning({ ...operands, cause: kind })}`;
    default:
      return `${operands.client} ${describeProgramFailure(kind, operands.message, operands.place)}`;
  }
}

function sinceFaults(us: number): string {
  return `${Math.round(us / 1_000_000)} s into the recovery phase`;
}
