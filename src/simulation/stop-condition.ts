/**
 * A stop condition is the target of a search through a run, forward or backward. The search stops where conditions become true, a value of
 * a server or client changes, or a property is violated. Examples: `leader elected`, `s1 is down && s2 is LEADING`, `s3.acceptedEpoch
 * changed`, `I-LOSS violated`.
 */
import { unreachable } from '../base/assert.ts';
import { closestMatch } from '../base/text.ts';
import type { Checker } from '../properties/checker.ts';
import { PROPERTY_IDS } from '../properties/catalog.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { clientView, isServer, serverView } from '../ensemble/views.ts';
import { CONDITION_SEPARATOR, parseCondition, type Condition } from '../scenario/condition.ts';
import { conditionHolds, mayHoldAfter } from './conditions/evaluate-condition.ts';
import { InputError } from '../scenario/input-error.ts';
import { parseScriptLine } from './parse-line.ts';
import { formatServerRefs, parseServerRefs, resolveServerRefs, type ServerRef } from '../actions/server-ref.ts';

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
  | { readonly on: 'conditions'; readonly conditions: readonly Condition[] }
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
  const violated = /^(.*\S)\s+violated$/.exec(trimmed)?.[1];
  if (violated !== undefined) return parseViolated(violated);
  return { on: 'conditions', conditions: trimmed.split(CONDITION_SEPARATOR).map((part) => checkedCondition(ensemble, part.trim())) };
}

function inputError(message: string): InputError {
  return new InputError({ file: 'click', line: 0, column: 0 }, message);
}

function checkedCondition(ensemble: Ensemble, text: string): Condition {
  // Parsing the text as a script line applies the script's own checks of names.
  parseScriptLine(ensemble, JSON.stringify({ until: text }), 'click');
  const condition = parseCondition(text);
  if (condition === null) throw inputError(`"${text}" isn't a valid condition. For example: leader elected`);
  return condition;
}

function parseChanged(ensemble: Ensemble, text: string): StopCondition {
  const [names = '', field] = text.split('.');
  const refs = parseServerRefs(names);
  if (refs === null) throw inputError(`"${names}" isn't a server, a client, or a role`);
  // Builds a condition with these names, so that the same checks apply.
  const isClient = ensemble.clients.some(({ name }) => name === names);
  checkedCondition(ensemble, isClient ? `${names} is connected` : `${formatServerRefs(refs)} is LOOKING`);
  if (field === undefined) return { on: 'role', refs };
  const fields: readonly string[] = isClient ? CLIENT_FIELDS : SERVER_FIELDS;
  if (fields.includes(field)) return { on: 'field', refs, field };
  throw inputError(`unknown field "${field}"${didYouMean(closestMatch(field, fields))}. The fields are ${fields.join(', ')}`);
}

function parseViolated(text: string): StopCondition {
  if (text === 'any invariant' || text === 'any property') return { on: 'violation', property: null };
  if (PROPERTY_IDS.some((id) => id === text)) return { on: 'violation', property: text };
  throw inputError(
    `unknown invariant "${text}"${didYouMean(closestMatch(text, PROPERTY_IDS))}. Use an ID such as I-LOSS, or "any invariant violated"`,
  );
}

function didYouMean(near: string | null): string {
  return near === null ? '' : ` (did you mean "${near}"?)`;
}

/** Decides for each event whether the search stops there. The checker starts from the state before the first event. */
export interface StopConditionChecker {
  readonly sees: (ensemble: Ensemble, checker: Checker) => boolean;
}

export function makeStopConditionChecker(watch: StopCondition, ensemble: Ensemble, checker: Checker): StopConditionChecker {
  switch (watch.on) {
    case 'conditions':
      return watchConditions(watch.conditions, ensemble);
    case 'violation':
      return watchValue(ensemble, checker, (_, { violations }) =>
        String(violations.filter((each) => matchesProperty(each, watch.property)).length),
      );
    case 'role':
      return watchValue(ensemble, checker, (now) => resolveServerRefs(now, watch.refs, []).join());
    case 'field':
      return watchValue(ensemble, checker, (now) =>
        resolveServerRefs(now, watch.refs, [])
          .map((node) => fieldOf(now, node, watch.field))
          .join(),
      );
    default:
      return unreachable(watch);
  }
}

function matchesProperty({ property }: { readonly property: string }, wanted: string | null): boolean {
  return wanted === null || property === wanted;
}

function fieldOf(ensemble: Ensemble, node: number, field: string): string {
  const view = isServer(ensemble, node) ? serverView(ensemble, node) : clientView(ensemble, node);
  const found: readonly [string, unknown] | undefined = Object.entries(view).find(([key]) => key === field);
  return `${node}=${String(found?.[1])}`;
}

type ValueOf = (ensemble: Ensemble, checker: Checker) => string;

function watchValue(ensemble: Ensemble, checker: Checker, valueOf: ValueOf): StopConditionChecker {
  let before = valueOf(ensemble, checker);
  return {
    sees: (now, checked) => {
      const value = valueOf(now, checked);
      const isOther = value !== before;
      before = value;
      return isOther;
    },
  };
}

/** Conditions on events stop at every occurrence. Conditions on states stop only when they become true. */
function watchConditions(conditions: readonly Condition[], ensemble: Ensemble): StopConditionChecker {
  const isOfEvents = conditions.some(({ is }) => is === 'noted' || is === 'did' || is === 'new-owner');
  let held = !isOfEvents && conditions.every((condition) => conditionHolds(ensemble, condition, []));
  return {
    sees: (now) => {
      if (!held && !conditions.every((condition) => mayHoldAfter(now.world.record, condition))) return false;
      const holdsNow = conditions.every((condition) => conditionHolds(now, condition, []));
      const isStop = holdsNow && !held;
      held = holdsNow && !isOfEvents;
      return isStop;
    },
  };
}
