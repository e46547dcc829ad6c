/** The parts of a challenge, whichever of their forms the file uses. */

import { splitConditions } from '../run-condition.ts';
import type { ScriptLines } from '../script-lines-schema.ts';
import type { LessonBeat } from './beat-schema.ts';

/** A condition, with the sentence that readers see instead of it. */
export interface DescribedCondition {
  readonly text: string;
  readonly when: string;
}

export type FaultTest = NonNullable<LessonBeat['survive']>[string];

export function listGoals({ goal = {} }: Pick<LessonBeat, 'goal'>): DescribedCondition[] {
  if (typeof goal === 'string') return splitConditions(goal).map((when) => ({ text: when, when }));
  return Object.entries(goal).map(([text, when]) => ({ text, when }));
}

export function listLosses({ lost = [] }: Pick<LessonBeat, 'lost'>): DescribedCondition[] {
  if (typeof lost === 'string' || Array.isArray(lost)) {
    return [lost].flat().map((when) => ({ text: `"${when}" held, so the goal was lost`, when }));
  }
  return Object.entries(lost).flatMap(([text, conditions]) => [conditions].flat().map((when) => ({ text, when })));
}

export function listSampleAnswers(
  beat: LessonBeat,
): { readonly key: 'wrong' | 'right'; readonly name: string; readonly lines: ScriptLines }[] {
  return (['wrong', 'right'] as const).flatMap((key) =>
    Object.entries(beat[key] ?? {}).map(([name, lines]) => ({ key, name, lines })),
  );
}

/** Every script of a step but its setup, with its path in the step. */
export function listStepScripts(
  beat: LessonBeat,
): (readonly [path: readonly string[], lines: ScriptLines | undefined])[] {
  return [
    [['do'], beat.do],
    ...Object.entries(beat.survive ?? {}).map(([name, test]) => [['survive', name, 'do'], test.do] as const),
    ...listSampleAnswers(beat).map(({ key, name, lines }) => [[key, name], lines] as const),
  ];
}
