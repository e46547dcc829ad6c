// The golden files of the built-in scenarios and lessons. The tests that play them also check that these are current.

import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { transcribe, transcriptPath, WITH_TRANSCRIPT } from '../scenario/transcribed.ts';
import { answersPath, formatAnswers, playStep } from '../web/lesson-player.ts';
import type { Generator } from './catalog.ts';

function lessonAnswers(file: string, text: string): string {
  const { beats = [] } = parseScenario(text, file).document;
  const session = openSession({ text, file });
  const begun: number[] = [];
  const answers = beats.map((beat) => playStep(session, beat, begun));
  return formatAnswers(beats, answers);
}

const LESSONS = WITH_TRANSCRIPT.filter(([file]) => file.startsWith('scenarios/lessons/'));

export const TRANSCRIPT_FILES: Readonly<Record<string, Generator>> = Object.fromEntries([
  ...WITH_TRANSCRIPT.map(
    ([file, text]) => [transcriptPath(file), () => transcribe(parseScenario(text, file)).transcript] as const,
  ),
  ...LESSONS.map(([file, text]) => [answersPath(file), () => lessonAnswers(file, text)] as const),
]);
