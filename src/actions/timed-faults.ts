/**
 * Faults that last `for` a time. Each one holds the settings that it changed, and restores them at its end. A later
 * action on the same setting takes it over, so ending one fault never ends another.
 */

import { isMissing } from '../base/action-result.ts';
import { own, peek } from '../base/parts.ts';
import type { Item } from '../base/step.ts';
import { isSimulatedClient } from '../ensemble/memory.ts';
import type { LinkQuality } from '../kernel/network-state.ts';
import type { World } from '../kernel/world.ts';
import type { Action } from './action.ts';
import { CUT_KEY, listSettings, NETWORK_KEY, restoringAction, type Setting } from './fault-settings.ts';
import { endsAllFaults, type ActionNote } from './note.ts';
import { isShuttingDown } from './verbs/stop.ts';

interface Hold {
  readonly setting: Setting;
  readonly endsAt: number;
}

/** State of the driver's alarm, with the oldest hold first. Immutable. */
interface TimedFaults extends Item {
  readonly type: 'timed-faults';
  readonly holds: readonly Hold[];
}

/** How often the end of a `stop` looks whether the server is down, so that it can be started. */
const SHUTDOWN_POLL_US = 10_000;

function holdsOf({ parts, driver }: World): readonly Hold[] {
  const isTimed = (state: Item): state is TimedFaults => state.type === 'timed-faults';
  const state = peek(parts, driver).alarm?.state;
  return state !== undefined && isTimed(state) ? state.holds : [];
}

function setHolds({ parts, driver }: World, holds: readonly Hold[]): void {
  const state: TimedFaults = { type: 'timed-faults', holds };
  own(parts, driver).alarm =
    holds.length === 0 ? null : { at: holds.reduce((at, { endsAt }) => Math.min(at, endsAt), Infinity), state };
}

/** Null if no fault is waiting for its end. */
export function lastFaultEndsAt(world: World): number | null {
  const holds = holdsOf(world);
  return holds.length === 0 ? null : holds.reduce((at, { endsAt }) => Math.max(at, endsAt), 0);
}

/** When timed faults will restore the setting with this key; null if they won't. */
function findRestoreTime(world: World, key: string): number | null {
  const holds = holdsOf(world).filter(({ setting }) => setting.key === key);
  if (holds.every(({ setting }) => setting.restore === null)) return null;

  return Math.max(...holds.map(({ endsAt }) => endsAt));
}

/** Returns when the timed `network` faults end, and the values that they'll restore; null if there's no such fault. */
export function findNetworkRestore(world: World): { readonly at: number; readonly quality: LinkQuality } | null {
  const at = findRestoreTime(world, NETWORK_KEY);
  const restore = holdsOf(world).find(({ setting }) => setting.key === NETWORK_KEY)?.setting.restore;
  return at !== null && restore?.type === 'network' ? { at, quality: restore } : null;
}

/** Whether an action that finds its work already done keeps it that way beyond the end of a timed fault. */
export function prolongsTimedFault(world: World, action: Action): boolean {
  if (holdsOf(world).length === 0) return false;

  const endsAt = world.now + (action.lastsUs ?? Infinity);
  return listSettings(world, action).some(
    ({ key, isReset }) => isReset !== true && (findRestoreTime(world, key) ?? Infinity) < endsAt,
  );
}

/** Calls `act`, which performs the action, and keeps track of what it holds or takes over. */
export function trackTimedFaults(world: World, action: Action, act: () => ActionNote): ActionNote {
  const holds = holdsOf(world);
  const { lastsUs } = action;
  if (lastsUs === undefined && holds.length === 0) return act();

  const settings = listSettings(world, action);
  const acted = act();
  if (isMissing(acted.upshot)) return acted;

  const isHeld = ({ isReset }: Setting): boolean => lastsUs !== undefined && isReset !== true;
  const added = settings.filter(isHeld).map((setting) => ({ setting, endsAt: world.now + (lastsUs ?? 0) }));
  const keys = new Set(settings.flatMap((setting) => (isHeld(setting) ? [] : setting.key)));
  const isTakenOver = (key: string): boolean =>
    keys.has(key) || endsAllFaults(action) || (action.type === 'heal' && key.startsWith(CUT_KEY));
  const kept = holds.filter(({ setting }) => !isTakenOver(setting.key));
  if (kept.length < holds.length || added.length > 0) setHolds(world, [...kept, ...added]);
  return acted;
}

/**
 * Returns the action that restores one setting that's due, or all such links together. A later fault on the same
 * setting inherits the task.
 */
export function takeDueEnding(world: World): Action | null {
  const holds = [...holdsOf(world)];
  const due = holds.filter(({ endsAt }) => endsAt <= world.now);
  const isLink = ({ setting }: Hold): boolean => setting.restore?.type === 'mend';
  const [first] = due;
  const ending = first !== undefined && isLink(first) ? due.filter(isLink) : due.slice(0, 1);
  const actions = ending.flatMap((hold) => release(world, holds, hold) ?? []);
  setHolds(world, holds);

  // A restart starts its server even if that was already down, so an earlier fault may still hold it.
  const [action = null] = actions;
  const isStillHeld =
    action?.type === 'start' && first !== undefined && findRestoreTime(world, first.setting.key) !== null;
  if (isStillHeld) return null;

  const links = actions.flatMap((action) => (action.type === 'mend' ? [[action.from, action.to] as const] : []));
  return links.length > 0 ? { type: 'heal', links } : action;
}

/** Removes the hold from the list, and returns the action to perform now, if any. */
function release(world: World, holds: Hold[], hold: Hold): Action | null {
  const index = holds.indexOf(hold);
  const action = restoringAction(world, hold.setting);
  if (action?.type === 'start' && !isSimulatedClient(world, action.node) && isShuttingDown(world, action.node)) {
    holds[index] = { ...hold, endsAt: world.now + SHUTDOWN_POLL_US };
    return null;
  }

  holds.splice(index, 1);
  const heir = holds.findIndex(({ setting }, i) => i >= index && setting.key === hold.setting.key);
  const later = holds[heir];
  if (later === undefined) return action;

  holds[heir] = { ...later, setting: hold.setting };
  return null;
}
