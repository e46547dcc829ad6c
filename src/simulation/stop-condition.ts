/**
 * A stop condition is the target of a search through a run, forward or backward. The search stops where conditions
 * become true, a value of a server or client changes, or a property is violated. Examples: `leader elected`, `s1 is
 * down && s2 is LEADING`, `s3.acceptedEpoch changed`, `I-LOSS violated`.
 */

import { formatServerRefs, parseServerRefs, resolveServerRefs, type ServerRef } from '../actions/server-ref.ts';
import { unreachable } from '../base/assert.ts';
import { closestMatch } from '../base/text.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { clientView, isServer, serverView } from '../ensemble/views.ts';
import { PROPERTY_IDS } from '../properties/catalog.ts';
import { InputError } from '../scenario/input-error.ts';
import {
  isMomentary,
  parseConditions,
  parseRunCondition,
  splitConditions,
  type RunCondition,
} from '../scenario/run-condition.ts';
import { mayHoldAfter } from './conditions/evaluate-condition.ts';
import { allConditionsHold, countViolations, type RunContext } from './conditions/run-conditions.ts';
import { scriptStateOf } from './driver.ts';
import { parseScriptLine } from './parse-line.ts';

export const SERVER_FIELDS = [
  'state',
  'zabState',
  'serving',
  'acceptedEpoch',
  'currentEpoch',
  'lastLoggedZxid',
  'lastSyncedZxid',
  'lastProcessedZxid',
  'power',
  'paused',
  'digest',
] as const;

export const CLIENT_FIELDS = ['state', 'session', 'server', 'lastZxid', 'pending', 'power'] as const;

export type StopCondition =
  /** All conditions must hold together. */
  | { readonly on: 'conditions'; readonly conditions: readonly RunCondition[] }
  | { readonly on: 'field'; readonly refs: readonly ServerRef[]; readonly field: string }
  /** Change of the servers to which a role refers. */
  | { readonly on: 'role'; readonly refs: readonly ServerRef[] }
  /** Violation of an invariant; null matches any invariant. */
  | { readonly on: 'violation'; readonly property: string | null };

/** Parses a stop condition. Throws an InputError that lists the expected forms or says what's wrong. */
export function parseStopCondition(ensemble: Ensemble, text: string): StopCondition {
  const trimmed = text.trim();
  if (trimmed === '') throw inputError('enter a condition to stop at, such as "leader elected"');

  const changed = /^(.*\S)\s+changed$/.exec(trimmed)?.[1];
  if (changed !== undefined) return parseChanged(ensemble, changed);

  for (const part of splitConditions(trimmed)) checkCondition(ensemble, part);
  const conditions = parseConditions(trimmed) ?? [];
  const [first] = conditions;
  return conditions.length === 1 && first?.is === 'violated'
    ? { on: 'violation', property: first.property }
    : { on: 'conditions', conditions };
}

function inputError(message: string): InputError {
  return new InputError({ file: 'click', line: 0, column: 0 }, message);
}

function checkCondition(ensemble: Ensemble, text: string): void {
  const condition = parseRunCondition(text);
  if (condition?.is === 'violated') return checkInvariant(condition.property);
  // Parsing the text as a script line applies the script's own checks of names.
  parseScriptLine(ensemble, JSON.stringify({ until: text }), 'click', scriptStateOf(ensemble.world).bindings);
}

function parseChanged(ensemble: Ensemble, text: string): StopCondition {
  const [names = '', field] = text.split('.');
  const refs = parseServerRefs(names);
  if (refs === null) throw inputError(`"${names}" isn't a server, a client, or a role`);

  // Builds a condition with these names, so that the same checks apply.
  const isClient = ensemble.clients.some(({ name }) => name === names);
  checkCondition(ensemble, isClient ? `${names} is connected` : `${formatServerRefs(refs)} is LOOKING`);
  if (field === undefined) return { on: 'role', refs };

  const fields: readonly string[] = isClient ? CLIENT_FIELDS : SERVER_FIELDS;
  if (fields.includes(field)) return { on: 'field', refs, field };

  throw inputError(
    `unknown field "${field}"${didYouMean(closestMatch(field, fields))}. The fields are ${fields.join(', ')}`,
  );
}

function checkInvariant(text: string | null): void {
  if (text === null || PROPERTY_IDS.some((id) => id === text)) return;
  throw inputError(
    `unknown invariant "${text}"${didYouMean(closestMatch(text, PROPERTY_IDS))}. Use an ID such as I-LOSS, or "any invariant violated"`,
  );
}

function didYouMean(near: string | null): string {
  return near === null ? '' : ` (did you mean "${near}"?)`;
}

/** Decides for each event whether the search stops there. The checker starts from the state before the first event. */
export interface StopConditionChecker {
  readonly sees: (now: RunContext) => boolean;
}

export function makeStopConditionChecker(watch: StopCondition, start: RunContext): StopConditionChecker {
  switch (watch.on) {
    case 'conditions':
      return watchConditions(watch.conditions, start);
    case 'violation':
      return watchValue(start, (now) => String(countViolations(now, watch.property)));
    case 'role':
      return watchValue(start, ({ ensemble, bound }) => resolveServerRefs(ensemble, watch.refs, bound).join());
    case 'field':
      return watchValue(start, ({ ensemble, bound }) =>
        resolveServerRefs(ensemble, watch.refs, bound)
          .map((node) => fieldOf(ensemble, node, watch.field))
          .join(),
      );
    default:
      return unreachable(watch);
  }
}

function fieldOf(ensemble: Ensemble, node: number, field: string): string {
  const view = isServer(ensemble, node) ? serverView(ensemble, node) : clientView(ensemble, node);
  const found: readonly [string, unknown] | undefined = Object.entries(view).find(([key]) => key === field);
  return `${node}=${String(found?.[1])}`;
}

function watchValue(start: RunContext, valueOf: (now: RunContext) => string): StopConditionChecker {
  let before = valueOf(start);
  return {
    sees: (now) => {
      const value = valueOf(now);
      const isOther = value !== before;
      before = value;
      return isOther;
    },
  };
}

/** Conditions on events stop at every occurrence. Conditions on states stop only when they become true. */
function watchConditions(conditions: readonly RunCondition[], start: RunContext): StopConditionChecker {
  const isOfEvents = conditions.some(isMomentary);
  let held = !isOfEvents && allConditionsHold(start, conditions);
  return {
    sees: (now) => {
      if (
        !held &&
        !conditions.some((each) => each.is === 'violated' || mayHoldAfter(now.ensemble.world.record, each))
      ) {
        return false;
      }

      const holdsNow = allConditionsHold(now, conditions);
      const isStop = holdsNow && !held;
      held = holdsNow && !isOfEvents;
      return isStop;
    },
  };
}
