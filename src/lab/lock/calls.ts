/** Plays a scenario of lab 4 up to its first failed line, and records what each call of the student's functions did. */

import { notesOf } from '../../actions/note.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import type { World } from '../../kernel/world.ts';
import { recipeResultPath } from '../../properties/ghost/recipe-ghost.ts';
import type { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { withSimpleTiming } from '../../scenario/timing.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { buildRunResult, type RunResult } from '../../simulation/result.ts';
import { openRun, type Run } from '../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';
import type { SequenceOperation } from '../../zookeeper/client/items.ts';
import { errorOf } from '../../zookeeper/client/sequence.ts';
import type { ErrorCode, Operation } from '../../zookeeper/server/protocol.ts';
import { isStudentError } from '../check-answers.ts';
import { GRADED_RUN } from '../graded-run.ts';
import type { Submission } from '../submission.ts';

interface Moment {
  readonly at: number;
  readonly event: number;
}

export interface LockCall {
  readonly id: number;
  readonly node: number;
  readonly client: string;
  readonly command: SequenceOperation;
  /** The student's function. */
  readonly name: string;
  readonly start: Moment;
  readonly sentAt: number[];
  readonly replies: (Moment & { readonly operation: Operation; readonly error: ErrorCode })[];
  /** When each watch event arrived. */
  readonly wokenAt: number[];
  /** `path` is what `acquire` returned, and otherwise empty. */
  end: (Moment & { readonly error: ErrorCode; readonly path: string }) | null;
}

export interface PlayedRun {
  readonly run: Run;
  readonly calls: readonly LockCall[];
  readonly result: RunResult;
  /** The error that ended the run, if the student's code threw one. */
  readonly error: InputError | null;
}

const FUNCTION_NAMES: Partial<Record<SequenceOperation['op'], string>> = {
  lock: 'acquire',
  unlock: 'release',
  'guarded-set': 'guardedSet',
};

/** Without a submission, the clients use ZooKeeper's own recipe. `onEnd` sees the run just as a call ends. */
export function playLock(
  submission: Submission | null,
  text: string,
  file: string,
  onEnd?: (call: LockCall, run: Run) => void,
): PlayedRun {
  const code = submission === null ? {} : { mutations: [submission.mutation] };
  const run = openRun(parseScenario(withSimpleTiming(text), file), { ...code, ...GRADED_RUN });
  const calls: LockCall[] = [];
  const simulation = openSimulation(run, ({ world }) => {
    if (world.record.notes.length > 0) recordCalls(run, world, calls, onEnd);
  });
  let error: InputError | null = null;
  try {
    // Later lines assume that this one worked.
    advanceSimulation(simulation, { stops: () => run.monitor.outcome.decided.some(failsRun) });
  } catch (thrown) {
    if (submission === null || !isStudentError(submission.code, thrown)) throw thrown;
    error = thrown;
  }

  return { run, calls, result: buildRunResult(run, simulation), error };
}

function recordCalls(run: Run, { record }: World, calls: LockCall[], onEnd?: (call: LockCall, run: Run) => void): void {
  const { node, at, id: event } = record;
  for (const note of notesOf(record)) {
    if (note.type === 'client-sequence') {
      const { call: id, command } = note;
      const name = FUNCTION_NAMES[command.op];
      if (name === undefined) continue;

      const client = makeNameLookup(run.ensemble).node(node);
      calls.push({
        id,
        node,
        client,
        command,
        name,
        start: { at, event },
        sentAt: [],
        replies: [],
        wokenAt: [],
        end: null,
      });
    }

    if (!note.type.startsWith('client-')) continue;
    const call = calls.find(
      (each) => each.node === node && each.end === null && (!('call' in note) || note.call === each.id),
    );
    if (call === undefined) continue;

    if (note.type === 'client-invoked') call.sentAt.push(at);
    if (note.type === 'client-returned') {
      call.replies.push({ at, event, operation: note.operation, error: errorOf(note) });
    }

    if (note.type === 'client-event') call.wokenAt.push(at);
    if (note.type === 'client-sequence-done') {
      call.end = { at, event, error: note.error, path: recipeResultPath(note) };
      onEnd?.(call, run);
    }
  }
}
