/**
 * Crash probes test recovery cheaply. When a server's disk changes, a fork of the run crashes that server, restarts it,
 * and ends as soon as it has read its disk. The original run continues unaffected. A probe takes a few events, whereas
 * a crash in the run itself costs an election and a synchronization.
 */

import type { Action } from '../../actions/action.ts';
import { affectsRun, notesOf } from '../../actions/note.ts';
import { own } from '../../base/parts.ts';
import { drawBelow, streamOf } from '../../base/random.ts';
import { forkEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import { runNext } from '../../kernel/run.ts';
import type { World } from '../../kernel/world.ts';
import { copyChecker, observeEvent, type Checker } from '../../properties/checker.ts';
import { makeReplayState, type TimedAction } from '../strategies/plan.ts';

/** A fork in which a property was violated. */
export interface ProbeViolation {
  readonly world: World;
  readonly checker: Checker;
  /** Actions after the fork. */
  readonly acts: readonly TimedAction[];
}

const PROBE_TIMING_STREAM = streamOf('probe-when');
const CRASH_KIND_STREAM = streamOf('probe-how');
/** Number of events after which a probe gives up. */
const EVENTS_MAX = 200;
/**
 * Most disk operations create, append to, or fsync a log, and they're all much alike, so only one in this many is
 * probed.
 */
const ROUTINE_WRITE_ONE_IN = 64;

/** Whether the last event changed a server's disk and was randomly selected for a crash probe. */
export function shouldProbeCrash({ record, key }: World): boolean {
  const { effect } = record;
  if (effect === null) return false;

  const { type } = effect;
  if (type === 'rename' || type === 'truncate' || type === 'delete') return true;

  // Periodic snapshots are never fsynced, so probe them when their final record (the seal) is written.
  if (type === 'append' && effect.record.type === 'snapshot-seal') return true;
  const isSynced = type === 'fsync' && record.actor === 'disk';
  if (isSynced && !effect.files.every((file) => file.startsWith('log.'))) return true;
  return (
    (isSynced || type === 'create' || type === 'append') &&
    drawBelow(key, PROBE_TIMING_STREAM, record.id, ROUTINE_WRITE_ONE_IN) === 0
  );
}

/** Forks the run, then crashes and restarts the server of the last event. Returns null if no invariant is violated. */
export function runCrashProbe(
  ensemble: Ensemble,
  checked: Checker,
  onEvent?: (world: World) => void,
): ProbeViolation | null {
  const { node, id } = ensemble.world.record;
  const fork = forkEnsemble(ensemble);
  const checker = copyChecker(checked);
  const { world } = fork;
  const driver = own(world.parts, world.driver);
  driver.state = makeReplayState([
    crashAction(node, drawBelow(world.key, CRASH_KIND_STREAM, id, 18)),
    { type: 'start', node },
  ]);

  driver.watching = false;
  driver.timer = null;

  // One microsecond later, so that a script line with that time reproduces it.
  driver.dueAt = world.now + 1;
  const acts: TimedAction[] = [];
  const last = world.events + EVENTS_MAX;
  while (world.events < last && runNext(world)) {
    observeEvent(checker, fork);
    onEvent?.(world);
    let isRead = false;
    for (const note of notesOf(world.record)) {
      if (note.type === 'acted' && affectsRun(note)) {
        acts.push({ event: world.events, at: world.now, action: note.action });
      } else if (note.type === 'recovered') isRead = world.record.node === node && acts.length > 0;
    }

    if (checker.violations.length > 0) return { world, checker, acts };
    if (isRead) break;
  }

  return null;
}

function crashAction(node: number, drawn: number): Action {
  if (drawn < 12) return { type: 'kill', node };
  if (drawn === 17) return { type: 'power-loss', node, keep: 'drawn', torn: true, middle: true };
  return { type: 'power-loss', node, keep: drawn < 14 ? 'none' : 'drawn', torn: drawn === 16 };
}
