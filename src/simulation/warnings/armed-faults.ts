/** Follows the faults that only take effect later, when a packet, a disk operation, or a thread comes their way. */

import type { Action } from '../../actions/action.ts';
import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { keyOf, kindOf } from '../../base/step.ts';
import { findPackets } from '../../kernel/network-faults.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { valueAt } from '../../scenario/yaml-text.ts';
import { addNearMiss, NO_NEAR_MISSES, type NearMisses } from './near-misses.ts';
import { explainUnmatchable } from './unmatchable-faults.ts';

export type ArmedAction = Extract<Action, { readonly type: 'message-rule' | 'disk' | 'stall' }>;

export interface ArmedRule {
  /** The network's number for a rule on packets. */
  readonly id: number;
  /** Null for a fault from outside the script. */
  readonly line: ScriptLine | null;
  readonly action: ArmedAction;
  /** Rules with the same source stand for one fault, so it's enough that one of them fires. */
  readonly source: ScriptLine | string;
  readonly isCleared: boolean;
  /** Why no packet can match any rule of that source, and what to write. */
  readonly flaw: string | null;
  readonly nearMisses: NearMisses;
  /** A later line that changed nothing. It may have been meant to cause the packet. */
  readonly idleLine?: ScriptLine;
}

export interface ArmedRules {
  unfired: readonly ArmedRule[];
  /** The source of the latest stall that found its thread at once. Its rules for other servers may be yet to come. */
  lastStall?: ArmedRule['source'];
}

type Status = 'waiting' | 'fired' | 'cleared';

function isArmed(action: Action): action is ArmedAction {
  if (action.type === 'disk') return (action.faults.failing ?? null) !== null;
  return action.type === 'message-rule' || action.type === 'stall';
}

export function isOptional(line: ScriptLine | null): boolean {
  return valueAt(line, ['value', 'optional']) === true;
}

/** Call this right after the action. */
export function armRule(account: ArmedRules, world: World, action: Action, line: ScriptLine | null): void {
  if (!isArmed(action) || isOptional(line)) return;

  const source = line ?? JSON.stringify([world.record.at, withoutEnds(action)]);
  if (action.type === 'stall' && (account.lastStall === source || stallStatus(world, action) === 'fired')) {
    account.lastStall = source;
    account.unfired = account.unfired.filter((rule) => rule.source !== source);
    return;
  }

  const id = peek(world.parts, world.network).nextRule - 1;
  const mayMatch = account.unfired.some((rule) => rule.source === source && rule.flaw === null);
  const flaw = mayMatch || action.type !== 'message-rule' ? null : explainUnmatchable(world, action.match);
  const earlier = account.unfired.map((rule) => (rule.source === source && flaw === null ? { ...rule, flaw } : rule));
  account.unfired = [...earlier, { id, line, action, source, isCleared: false, flaw, nearMisses: NO_NEAR_MISSES }];
}

/** One line's rules differ only in their ends. */
function withoutEnds(action: ArmedAction): unknown {
  if (action.type !== 'message-rule') return { ...action, node: null };

  const { match } = action;
  return [action.action, { ...match, from: null, to: null, content: { ...match.content, client: null } }];
}

/** Records the packets that a fault almost matched. Nobody wrote a hunt's lines, so they need no advice. */
export function followNearMisses(account: ArmedRules, world: World): void {
  account.unfired = account.unfired.map((rule) => {
    const { action, line, isCleared } = rule;
    if (action.type !== 'message-rule' || line === null || line.place.line === 0 || isCleared) return rule;

    const nearMisses = addNearMiss(rule.nearMisses, world, action.match);
    return nearMisses === rule.nearMisses ? rule : { ...rule, nearMisses };
  });
}

/** Call this for each event. */
export function dropFiredRules(account: ArmedRules, world: World): void {
  for (const rule of account.unfired) {
    const status = rule.isCleared ? 'waiting' : statusOf(world, rule);
    if (status === 'fired') account.unfired = account.unfired.filter(({ source }) => source !== rule.source);
    if (status === 'cleared') {
      account.unfired = account.unfired.map((each) => (each === rule ? { ...rule, isCleared: true } : each));
    }
  }
}

function statusOf(world: World, { id, action }: ArmedRule): Status {
  switch (action.type) {
    case 'message-rule':
      return packetStatus(world, id, action);
    case 'disk':
      return diskStatus(world, action);
    case 'stall':
      return stallStatus(world, action);
  }
}

function packetStatus(world: World, id: number, action: Extract<Action, { readonly type: 'message-rule' }>): Status {
  const notes = notesOf(world.record);
  const isUntouched = peek(world.parts, world.network).rules.some(
    (rule) => rule.id === id && rule.times === action.times,
  );

  // A hold takes over a packet that a shorter one has just caught.
  const hasTakenOver =
    action.action === 'hold' &&
    notes.some(({ type }) => type === 'packet-caught') &&
    findPackets(world, action.match).some(({ entry }) => entry.heldBy === id);
  if (isUntouched && !hasTakenOver) return 'waiting';

  return notes.some((note) => note.type === 'acted' && note.role === 'repair') ? 'cleared' : 'fired';
}

/** Only an action or a failed operation changes what a disk is set to fail. */
function diskStatus(world: World, { node, faults }: Extract<Action, { readonly type: 'disk' }>): Status {
  const { failing } = peek(world.parts, nodeOf(world, node).disk).faults;
  if (failing?.op === faults.failing?.op && failing?.times === faults.failing?.times) return 'waiting';

  return notesOf(world.record).some(({ type }) => type === 'acted') ? 'cleared' : 'fired';
}

/** A stall has happened once it has a thread, even one with nothing to do. */
function stallStatus(world: World, { node, kind, key }: Extract<Action, { readonly type: 'stall' }>): Status {
  const { stalls, threads } = peek(world.parts, nodeOf(world, node).part);
  const isInForce = stalls.some(
    (stall) => stall.kind === kind && (stall.key === null || stall.key === key) && stall.until >= world.now,
  );
  if (!isInForce) return 'cleared';

  const hasThread = threads.keys().some((id) => kindOf(id) === kind && (key === undefined || keyOf(id) === key));
  return hasThread ? 'fired' : 'waiting';
}
