/**
 * A copy of an explored world that really runs its moves, without the explorer's caches, so that its times are those of
 * the saved run.
 */

import { notesOf } from '../../actions/note.ts';
import { forkEnsemble } from '../../ensemble/ensemble.ts';
import { beginChoosing, endChoosing } from '../../kernel/manual-scheduling.ts';
import { nextTime, runNext } from '../../kernel/run.ts';
import { copyChecker, observeEvent } from '../../properties/checker.ts';
import { usageAfterMove, type PathUsage } from './budget.ts';
import { trackBirths, type ExplorationModel } from './model.ts';
import { executeMove, toScheduleEntry, type ExplorationMove, type ExploredScheduleEntry } from './moves.ts';
import { answerOf } from './observations.ts';

export interface Branch {
  readonly model: ExplorationModel;
  spent: PathUsage;
  /** Leads here from the start of the first model, apart from a wait that hasn't ended. */
  readonly schedule: ExploredScheduleEntry[];
  /** When the world began to run by its clock; null while its events are chosen. */
  waitingSince: number | null;
}

export function forkBranch({ model: from, spent, schedule, waitingSince }: Readonly<Branch>): Branch {
  const ensemble = forkEnsemble(from.run.ensemble);
  const { world } = ensemble;
  const births = [...from.births];
  const model = { ...from, run: { ...from.run, ensemble }, checker: copyChecker(from.checker), births };
  const branch: Branch = { model, spent, schedule: [...schedule], waitingSince };

  const updateBirths = trackBirths(world, births);
  world.observe = () => {
    const { record, nodes } = world;
    updateBirths();
    observeEvent(model.checker, ensemble);
    const answers = notesOf(record).flatMap((note) => answerOf(note, nodes[record.node]?.name ?? '', model) ?? []);
    branch.spent = usageAfterMove(branch.spent, null, answers);
  };

  return branch;
}

export function applyMove(branch: Branch, move: ExplorationMove): void {
  endWait(branch);
  branch.schedule.push(toScheduleEntry(branch.model, move));
  if (move.type !== 'event') branch.spent = usageAfterMove(branch.spent, move, []);
  executeMove(branch.model, move);
}

export function beginWait(branch: Branch): void {
  if (branch.waitingSince !== null) return;

  const { world } = branch.model.run.ensemble;
  branch.waitingSince = world.now;
  endChoosing(world);
}

/** Ends the wait at a time when nothing else is due, so that the saved run needn't break a tie the same way. */
export function endWait(branch: Branch): void {
  if (branch.waitingSince === null) return;

  const { world } = branch.model.run.ensemble;
  while (nextTime(world) <= world.now + 1) runNext(world);
  world.now += 1;

  branch.schedule.push({ wait: `${(world.now - branch.waitingSince) / 1000}ms` });
  branch.waitingSince = null;
  beginChoosing(world);
}
