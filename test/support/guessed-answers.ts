/** Answers that a reader could give to a challenge without understanding it. */
import fc from 'fast-check';
import type { LessonBeat } from '../../src/scenario/document.ts';
import { toScriptLineList } from '../../src/scenario/lesson/beats.ts';
import { listSampleAnswers } from '../../src/scenario/lesson/challenge.ts';
import type { Scenario } from '../../src/scenario/parse-scenario.ts';
import { checkLesson } from '../../src/simulation/lesson/check-lesson.ts';
import type { SampleResult } from '../../src/simulation/lesson/sample-answers.ts';

type Line = Readonly<Record<string, unknown>>;

const SERVER_VERBS = ['kill', 'start', 'power-loss', 'pause', 'resume', 'wipe'];

/** Clicks on the servers that the sample answers mention, and any line of those answers. */
function listMoves(beat: LessonBeat): Line[] {
  const lines = [beat.do, ...listSampleAnswers(beat).map((each) => each.lines)].flatMap(toScriptLineList);
  const servers = /\bs\d\b/.test(JSON.stringify(lines)) ? ['s1', 's2', 's3'] : [];
  const clicks = SERVER_VERBS.filter((verb) => beat.allow?.includes(verb)).flatMap((verb) => servers.map((name) => ({ [verb]: name })));
  const moves = [...clicks, ...lines.filter((line) => !('until' in line)), { wait: '1s' }, { wait: '5s' }];
  return [...new Map(moves.map((line) => [JSON.stringify(line), line])).values()];
}

export function guessAnswers(beat: LessonBeat, count: number, length: number): Line[][] {
  const move = fc.noBias(fc.constantFrom(...listMoves(beat)));
  return fc.sample(fc.array(move, { minLength: length, maxLength: length }), count);
}

/** Plays the lesson up to the challenge at `index`, and checks each answer there. */
export function checkAnswers(scenario: Scenario, index: number, answers: readonly Line[][]): readonly SampleResult[] {
  const wrong = Object.fromEntries(answers.map((lines) => [JSON.stringify(lines), lines]));
  const beats = (scenario.document.beats ?? [])
    .slice(0, index + 1)
    .map((beat, i) => (beat.goal === undefined ? beat : { ...beat, right: {}, wrong: i === index ? wrong : {} }));
  return [...checkLesson({ ...scenario, document: { ...scenario.document, beats } }, {})][index]?.samples ?? [];
}
