/** A lesson's current step, with the names that earlier steps defined filled in. */
import { substituteNamesInText } from '../../../../src/scenario/lesson/beats.ts';
import type { BeatInfo, RunInfo } from '../../../protocol/protocol.ts';
import { boundNames } from '../../../store/current-step.ts';
import type { LessonProgress } from '../../../store/state.ts';

export interface LessonStepProps {
  readonly progress: LessonProgress;
  readonly beat: BeatInfo;
}

/** Converts the straight quotation marks and apostrophes of scenario files to curly ones. */
export const smartQuotes = (text: string): string => text.replaceAll(/"([^"]*)"/g, '“$1”').replaceAll(/(?<=\w)'/g, '’');

/** A step that's over points at whatever its conclusion does. */
export function substituteNames(written: BeatInfo, progress: LessonProgress, run: RunInfo): BeatInfo {
  const beat = progress.phase === 'over' ? { ...written, ...written.conclusion, say: written.say } : written;
  const names = boundNames({ lessonProgress: progress, run });
  const fill = <T extends string | null>(text: T): T | string =>
    text === null ? text : smartQuotes(substituteNamesInText(text, names));
  const resolve = (refs: readonly string[]): string[] => refs.flatMap((name) => names[name] ?? [name]);
  return {
    ...beat,
    say: fill(beat.say),
    ask: fill(beat.ask),
    hint: fill(beat.hint),
    solution: fill(beat.solution),
    conclusion: beat.conclusion && { ...beat.conclusion, say: fill(beat.conclusion.say) },
    button: fill(beat.button),
    show: resolve(beat.show),
    fields: beat.fields && { wrote: resolve(beat.fields.wrote), left: resolve(beat.fields.left) },
    answers: beat.answers.map((answer) => ({
      ...answer,
      text: fill(answer.text),
      why: fill(answer.why),
      click: answer.click === null ? null : (resolve([answer.click])[0] ?? null),
    })),
  };
}
