/**
 * The catalog of all verbs (the commands of a scenario script). Error messages, the schema, and the editor list them in
 * this order.
 */

import type { Action, OtherAction } from './action.ts';
import type { ActionWithFields } from './fields.ts';
import { OPERATION_LINES } from './operation.ts';
import type { ParsedValue } from './value-shape.ts';
import type { ActionDefinition, LineFormatters, Verb } from './verb.ts';
import { addVerb } from './verbs/add.ts';
import { breakVerb } from './verbs/break.ts';
import { calmVerb } from './verbs/calm.ts';
import { chaosVerb } from './verbs/chaos.ts';
import { disconnectVerb, moveVerb, openVerb } from './verbs/client.ts';
import { clockVerb } from './verbs/clock.ts';
import { closeVerb } from './verbs/close.ts';
import { cutOffVerb } from './verbs/cut-off.ts';
import { cutVerb } from './verbs/cut.ts';
import { diskVerb } from './verbs/disk.ts';
import { dnsVerb } from './verbs/dns.ts';
import { expireVerb } from './verbs/expire.ts';
import { healVerb } from './verbs/heal.ts';
import { checkVerb, pickVerb, sayVerb, untilVerb, waitVerb } from './verbs/idle.ts';
import { isolateVerb } from './verbs/isolate.ts';
import { killVerb } from './verbs/kill.ts';
import { letBackVerb } from './verbs/let-back.ts';
import { linkVerb } from './verbs/link.ts';
import { loseReplyVerb, loseRequestVerb } from './verbs/lose.ts';
import { mendVerb } from './verbs/mend.ts';
import { nameClientVerb } from './verbs/name-client.ts';
import { networkVerb } from './verbs/network.ts';
import { delayVerb, deliverVerb, dropVerb, duplicateVerb, holdVerb, releaseVerb } from './verbs/packets.ts';
import { partitionVerb } from './verbs/partition.ts';
import { pauseVerb } from './verbs/pause.ts';
import { powerLossVerb } from './verbs/power-loss.ts';
import { recoverVerb } from './verbs/recover.ts';
import { removeVerb } from './verbs/remove.ts';
import { restartVerb } from './verbs/restart.ts';
import { resumeVerb } from './verbs/resume.ts';
import { setCounterVerb } from './verbs/set-counter.ts';
import { stallVerb } from './verbs/stall.ts';
import { startVerb } from './verbs/start.ts';
import { stopVerb } from './verbs/stop.ts';
import { tearTailVerb } from './verbs/tear-tail.ts';
import { unstallVerb } from './verbs/unstall.ts';
import { upgradeVerb } from './verbs/upgrade.ts';
import { wipeVerb } from './verbs/wipe.ts';
import { workloadVerb } from './verbs/workload.ts';

const CATALOG = {
  start: startVerb,
  stop: stopVerb,
  kill: killVerb,
  'power-loss': powerLossVerb,
  pause: pauseVerb,
  resume: resumeVerb,
  stall: stallVerb,
  unstall: unstallVerb,
  partition: partitionVerb,
  isolate: isolateVerb,
  cut: cutVerb,
  mend: mendVerb,
  heal: healVerb,
  break: breakVerb,
  disk: diskVerb,
  'tear-tail': tearTailVerb,
  clock: clockVerb,
  link: linkVerb,
  network: networkVerb,
  dns: dnsVerb,
  drop: dropVerb,
  hold: holdVerb,
  release: releaseVerb,
  deliver: deliverVerb,
  duplicate: duplicateVerb,
  delay: delayVerb,
  'lose-reply': loseReplyVerb,
  'lose-request': loseRequestVerb,
  wait: waitVerb,
  until: untilVerb,
  check: checkVerb,
  pick: pickVerb,
  move: moveVerb,
  disconnect: disconnectVerb,
  open: openVerb,
  expire: expireVerb,
  close: closeVerb,
  'cut-off': cutOffVerb,
  'let-back': letBackVerb,
  'name-client': nameClientVerb,
  add: addVerb,
  remove: removeVerb,
  wipe: wipeVerb,
  upgrade: upgradeVerb,
  restart: restartVerb,
  'set-counter': setCounterVerb,
  workload: workloadVerb,
  chaos: chaosVerb,
  calm: calmVerb,
  recover: recoverVerb,
  say: sayVerb,
} as const;

type Catalog = typeof CATALOG;
export type VerbName = keyof Catalog;
type VerbValues = { readonly [V in VerbName]: ParsedValue<Catalog[V]['valueShape']> };

/** A verb with its value, as read from a file. */
export type VerbLine<V extends VerbName = VerbName> = {
  readonly [K in V]: { readonly verb: K; readonly value: VerbValues[K] };
}[V];

/** The catalog with one common type, so that a lookup by any name returns a `Verb`. */
export const VERBS_BY_NAME: { readonly [V in VerbName]: Verb<VerbValues[V]> } = CATALOG;

export function isVerb(name: string): name is VerbName {
  return Object.hasOwn(CATALOG, name);
}

/**
 * The library's name for the verb `kill`, which scripts accept too. It isn't reserved: a client named `crash` takes
 * precedence.
 */
export const KILL_ALIAS = 'crash';

/** Returns the verb or client that a script line's key names, resolving the alias `crash` to `kill`. */
export function resolveVerbAlias(key: string, clients: readonly string[]): string {
  return key === KILL_ALIAS && !clients.includes(key) ? 'kill' : key;
}

export const VERB_NAMES: readonly VerbName[] = Object.keys(CATALOG).filter(isVerb);

/** Whether the verb never acts on the ensemble, such as `wait`. */
export function isControlVerb(name: string): boolean {
  return isVerb(name) && VERBS_BY_NAME[name].actions === null;
}

export function isFaultVerb(name: string): boolean {
  const verb = isVerb(name) ? VERBS_BY_NAME[name] : null;
  if (verb === null || verb.actions === null) return false;
  const { effect = null, isListedAsFault } = verb;
  return isListedAsFault ?? (effect !== null && effect !== 'heal');
}

/** Verbs that define their own action, by the type of that action. */
type VerbsByActionType = {
  [V in VerbName as Catalog[V] extends { readonly type: infer T extends string } ? T : never]: Catalog[V];
};
type RecordName = keyof VerbsByActionType;
type ActionNamed<N extends RecordName> = ActionWithFields<N, VerbsByActionType[N]['fields']>;
export type VerbDefinedAction = { [N in RecordName]: ActionNamed<N> }[RecordName];

const BY_TYPE = {
  ...CATALOG,
  [moveVerb.type]: moveVerb,
  [disconnectVerb.type]: disconnectVerb,
  [openVerb.type]: openVerb,
};
export const ACTION_RECORDS: { readonly [N in RecordName]: ActionDefinition<ActionNamed<N>> } = BY_TYPE;

/** Maps the type of each verb-defined action to the verb that expresses it in a script. */
export const VERB_OF_TYPE: ReadonlyMap<string, VerbName> = new Map(
  VERB_NAMES.flatMap((name) => {
    const verb = CATALOG[name];
    return 'type' in verb ? [[verb.type, name] as const] : [];
  }),
);

export const VERB_DEFINED_ACTION_TYPES: readonly RecordName[] = [...VERB_OF_TYPE.keys()].filter(isRecordName);

function isRecordName(name: string): name is RecordName {
  return VERB_OF_TYPE.has(name);
}

/** Whether a verb defines the action. The other actions are defined in action.ts. */
export function isVerbDefinedAction(action: Action): action is VerbDefinedAction {
  return isRecordName(action.type);
}

/** Whether the action damages data that was durable on a disk. */
export function damagesDisk(action: Action): boolean {
  return isVerbDefinedAction(action) && ACTION_RECORDS[action.type].damagesDisk;
}

/**
 * Whether the notes of the action's event already describe it fully, so that the narration and the timeline omit the
 * action.
 */
export function isCoveredByNotes(action: Action): boolean {
  return isVerbDefinedAction(action) && ACTION_RECORDS[action.type].isCoveredByNotes === true;
}

/** Calls `then` with the action and its definition, which keeps their types correlated. */
export function withActionRecord<R>(
  action: VerbDefinedAction,
  then: <A>(record: ActionDefinition<A>, action: A) => R,
): R {
  return callWithRecord(action.type, action, then);
}

function callWithRecord<N extends RecordName, R>(
  name: N,
  action: ActionNamed<N>,
  then: <A>(record: ActionDefinition<A>, action: A) => R,
): R {
  return then(ACTION_RECORDS[name], action);
}

type ActionType = OtherAction['type'];
type ScriptableActionType =
  | { [V in VerbName]: Catalog[V] extends { readonly lines: infer L } ? keyof L : never }[VerbName]
  | keyof typeof OPERATION_LINES;

/**
 * Actions that no script line can express: traffic and processes of real clients and servers, and actions on a packet
 * or rule identified by number. An action that is neither listed here nor produced by a verb is a compile error.
 */
const UNSCRIPTABLE_ACTIONS: LineFormatters<Exclude<ActionType, ScriptableActionType>> = {
  packet: () => null,
  'app-process': () => null,
  'move-session': () => null,
  'remove-rule': () => null,
  'reset-stats': () => null,
  'tcp-open': () => null,
  'tcp-packet': () => null,
  'tcp-hold': () => null,
  'tcp-take': () => null,
  'tcp-close': () => null,
  real: () => null,
};

/** Functions that turn an action back into a script line, keyed by action type. */
export const LINE_FORMATTERS = Object.values(CATALOG).reduce<Partial<LineFormatters<ActionType>>>(
  (lines, verb) => ('lines' in verb ? { ...lines, ...verb.lines } : lines),
  { ...UNSCRIPTABLE_ACTIONS, ...OPERATION_LINES },
);

/** Whether a disk may lose data that it has reported as durable. */
export function endangersDurability(action: Action): boolean {
  return (
    damagesDisk(action) ||
    (action.type === 'disk' && (action.faults.lying === true || action.faults.lateNames === true))
  );
}
