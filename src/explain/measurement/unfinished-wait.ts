/** Gives a measured `until` that never ended the cause that it would get without `measure`. */

import { notesOf } from '../../actions/note.ts';
import { forkEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import { parseCondition } from '../../scenario/condition.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { conditionHolds } from '../../simulation/conditions/evaluate-condition.ts';
import { endsWait } from '../../simulation/conditions/stale-beliefs.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import type { Account } from '../line/account.ts';
import { causeOf, type Cause, type Prospect } from '../line/cause.ts';
import { accountForCondition } from '../line/condition.ts';
import { measureTimeUntil } from '../line/outlook.ts';
import { makeScene, type LineRecord, type Scene } from '../line/record.ts';
import type { MeasurementRecord } from './record.ts';

/** Why a wait's condition didn't hold when the wait ended, and how to find out whether it would have later. */
export interface UnfinishedWait {
  readonly account: Account;
  readonly prospect: Prospect;
}

/**
 * Returns the measurement whose longest wait has just timed out, if any. It's examined at once, because later lines
 * change the state.
 */
export function examineTimeout(
  lines: readonly ScriptLine[],
  record: LineRecord,
  { waits }: MeasurementRecord,
  ensemble: Ensemble,
): { readonly name: string; readonly wait: UnfinishedWait } | null {
  const { world } = ensemble;
  const note = notesOf(world.record).find((each) => each.type === 'script' && each.what === 'timed-out');
  const line = note?.type === 'script' ? lines[note.line] : undefined;
  if (line?.measure === undefined || waits.get(line.measure)?.to !== world.now) return null;

  const wait = examineWait(makeScene(record, forkEnsemble(ensemble)), line);
  return wait && { name: line.measure, wait };
}

/** Returns null unless the line waits for a condition that doesn't hold. */
export function examineWait(scene: Scene, line: ScriptLine | undefined): UnfinishedWait | null {
  const condition = line?.verb === 'until' ? parseCondition(line.value) : null;
  if (condition === null) return null;

  const scope = scriptStateOf(scene.ensemble.world);
  if (conditionHolds(scene.ensemble, condition, scope)) return null;

  const isOver = (later: Ensemble): boolean => endsWait(later, condition, scope);
  return { account: accountForCondition(scene, condition, scope), prospect: { from: scene.ensemble, isOver } };
}

/** Returns the wait's account, which says "yet" only if more time would have ended the wait. */
export function* accountForUnfinishedWait({ account, prospect }: UnfinishedWait): Generator<void, Account> {
  const lateUs = yield* measureTimeUntil(prospect);
  if (lateUs === null) return { ...account, cause: withoutProspects(account.cause, prospect.from) };

  return { ...account, cause: account.cause ?? causeOf('too-early', {}) };
}

function withoutProspects(cause: Cause | null, from: Ensemble): Cause | null {
  if (cause === null) return null;
  return {
    ...cause,
    because: withoutProspects(cause.because, from),
    prospect: cause.prospect?.from === from ? null : cause.prospect,
  };
}
