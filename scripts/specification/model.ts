/**
 * The specification within bounds: its first state, and all the steps that the model checker tries. The voters never
 * change.
 */

import { counterOf, makeZxid } from '../../src/base/zxid.ts';
import { makeEmptyEnsemble } from '../../src/spec/replay.ts';
import type { Rule, Scope } from '../../src/spec/rule.ts';
import { BROADCAST, DELIVERY, DISCOVERY, SYNCHRONIZATION } from '../../src/spec/rules.ts';
import { epochAt, NONE, parentOf, type Zab } from '../../src/spec/state.ts';
import { isRuleName, RULES, type RuleName, type Step } from '../../src/spec/step.ts';

export interface Bounds {
  readonly servers: number;
  readonly epochs: number;
  /** Most transactions in all epochs together. */
  readonly transactions: number;
  /**
   * `delivery` leaves out how a leader picks its epoch, so every epoch counts as proposed. `core` also leaves out
   * delivery, so every leader counts as ready. Both allow more behavior than `all`, so what holds for them holds for
   * it.
   */
  readonly rules: 'all' | 'delivery' | 'core';
  /** Whether states that differ only in what no rule can use again count as one (fingerprint.ts). Only for `core`. */
  readonly isReduced?: boolean;
}

/** A condition that is switched off. */
export interface Waiver {
  readonly rule: RuleName;
  readonly condition: string;
}

/** A step with the conditions that it must meet. */
export interface Move {
  readonly step: Step;
  readonly conditions: readonly ((scope: Scope) => boolean)[];
}

export function range(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}

export function rulesIn({ rules }: Bounds): RuleName[] {
  const all = Object.keys({ ...DISCOVERY, ...SYNCHRONIZATION, ...BROADCAST, ...DELIVERY }).filter(isRuleName);
  const omitted = ['reportEpoch', 'proposeEpoch', ...(rules === 'core' ? ['ready', ...Object.keys(DELIVERY)] : [])];
  return rules === 'all' ? all : all.filter((name) => !omitted.includes(name));
}

export function initialState({ servers, epochs, rules }: Bounds): Zab {
  const zab = makeEmptyEnsemble(servers);
  for (const number of range(0, epochs + 1)) {
    Object.assign(epochAt(zab, number), { isProposed: rules !== 'all', isReady: rules === 'core' });
  }
  return zab;
}

/** All steps within the bounds, whether they can fire or not. */
export function movesOf(bounds: Bounds, waiver: Waiver | null): Move[] {
  const servers = range(0, bounds.servers);
  const epochs = range(1, bounds.epochs);
  const zxids = [0, ...epochs.flatMap((epoch) => range(makeZxid(epoch, 1), bounds.transactions))];
  return rulesIn(bounds).flatMap((rule) => {
    const { parameters } = RULES[rule];
    const kept = Object.entries(RULES[rule].conditions).filter(
      ([text]) => waiver?.rule !== rule || waiver.condition !== text,
    );
    const conditions = [...kept.map(([, holds]) => holds), ...limitsOf(bounds, rule)];
    const values = (name: Rule['parameters'][number], all: number[]): number[] =>
      parameters.includes(name) ? all : [0];
    return servers.flatMap((server) =>
      values('peer', servers).flatMap((peer) =>
        values('epoch', rule === 'reportEpoch' ? [0, ...epochs] : epochs).flatMap((epoch) =>
          values('zxid', zxids).map((zxid) => ({ step: { rule, server, peer, epoch, zxid }, conditions })),
        ),
      ),
    );
  });
}

/**
 * Conditions that come from the bounds. A step names only transactions that exist, and reporting more than one's
 * history has no further effect.
 */
function limitsOf({ transactions }: Bounds, rule: RuleName): ((scope: Scope) => boolean)[] {
  if (rule === 'propose') return [({ zab, e, zxid }) => zxid > e.proposed && proposalsIn(zab) < transactions];
  const exists = ({ zab, zxid }: Scope): boolean => zxid === 0 || parentOf(zab, zxid) !== NONE;
  return rule === 'promise' ? [({ me, zxid }) => zxid <= me.history, exists] : [exists];
}

export function proposalsIn({ epochs }: Zab): number {
  let count = 0;
  for (const e of epochs) if (e !== undefined && e.proposed !== e.initial) count += counterOf(e.proposed);
  return count;
}
