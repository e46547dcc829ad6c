/** Checks the keys of a lesson's challenge before it runs. */

import { isControlVerb, VERB_NAMES } from '../../actions/catalog.ts';
import { checkState } from '../check-conditions.ts';
import { checkKnownName, fail, type Scope } from '../name-scope.ts';
import type { ScriptLines } from '../script-lines-schema.ts';
import type { YamlPath } from '../yaml-text.ts';
import type { LessonBeat } from './beat-schema.ts';
import { isActionAllowed, toScriptLineList } from './beats.ts';
import { listGoals, listLosses, listSampleAnswers, type FaultTest } from './challenge.ts';

export type StepScope = (...path: YamlPath) => Scope;

export function checkChallenge(beat: LessonBeat, at: StepScope): void {
  const { goal, allow } = beat;
  if (beat.until !== undefined && goal !== undefined) {
    fail(at('goal'), 'a step can end with "until" or "goal", but not both', { isUnwanted: true });
  }

  for (const key of ['lost', 'for', 'notBefore', 'moves', 'par', 'solution', 'survive', 'wrong', 'right'] as const) {
    if (beat[key] !== undefined && goal === undefined) {
      fail(at(key), `"${key}" needs a "goal" in the same step`, { isUnwanted: true });
    }
  }

  if (goal !== undefined && listGoals(beat).length === 0) fail(at('goal'), '"goal" needs at least one condition');
  checkOutcomes(beat, at);
  for (const [name, test] of Object.entries(beat.survive ?? {})) {
    checkTest(test, (...path) => at('survive', name, ...path));
  }

  checkActors(allow, at('allow'));
  if (allow === undefined || goal === undefined) return;

  checkAllowed('the solution', beat.do, allow, at('allow'));
  for (const { name, lines } of listSampleAnswers(beat)) {
    checkAllowed(`the answer "${name}"`, lines, allow, at('allow'));
  }
}

function checkOutcomes(outcomes: Pick<LessonBeat, 'goal' | 'lost'>, at: StepScope): void {
  for (const { when } of listGoals(outcomes)) checkState(when, at('goal'));
  for (const { when } of listLosses(outcomes)) checkState(when, at('lost'));
}

function checkTest(test: FaultTest, at: StepScope): void {
  if (test.before !== undefined && test.after !== undefined) {
    fail(at('after'), 'a fault can come "before" or "after" an action, but not both', { isUnwanted: true });
  }

  if (test.goal === undefined && listLosses(test).length === 0) {
    fail(at(), 'a fault needs "goal" or "lost", or every answer survives it');
  }

  if (test.while !== undefined && (test.before ?? test.after) !== undefined) {
    fail(at('while'), '"while" already says when the fault comes, so remove "before" or "after"', { isUnwanted: true });
  }

  if (test.while !== undefined) checkState(test.while, at('while'));
  checkOutcomes(test, at);
  for (const key of ['before', 'after'] as const) checkActors(test[key], at(key));
}

function checkActors(entries: readonly string[] | undefined, scope: Scope): void {
  const actors = [...VERB_NAMES.filter((verb) => !isControlVerb(verb)), ...scope.clients];
  for (const entry of entries ?? []) checkKnownName('verb or client', entry.split(' ')[0] ?? '', actors, scope);
}

function checkAllowed(what: string, lines: ScriptLines | undefined, allow: readonly string[], scope: Scope): void {
  for (const [verb, value] of toScriptLineList(lines).flatMap((line) => Object.entries(line))) {
    if (!isControlVerb(verb) && !isActionAllowed(allow, scope.clients, verb, value)) {
      fail(scope, `${what} has a line for "${verb}" that "allow" doesn't let the reader use`, {
        value: `[${[...allow, verb].join(', ')}]`,
      });
    }
  }
}
