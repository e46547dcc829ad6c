// Plays every lesson as the page does. Each beat must end, and each question must have exactly one right answer, which
// the run determines.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findExperimentProblem } from '../../src/cli/run/step-experiment.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import { resolveLinkedName } from '../../src/scenario/former/linked-texts.ts';
import {
  answerOrder,
  conclusionOf,
  listLessonAnswers,
  listPitfalls,
  toScriptLineList,
  FALLBACK_ANSWER_CONDITION,
} from '../../src/scenario/lesson/beats.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { checkLesson } from '../../src/simulation/lesson/check-lesson.ts';
import { fillLibrary, findScenario } from '../../web/run/scenarios.ts';
import { RECAP_SECTIONS } from '../../web/text/recap.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, cursorEvent } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { COURSE_LESSONS } from '../support/course.ts';
import { runText } from '../support/run-text.ts';
import { everyNth, sampleOf } from '../support/sample.ts';
import { SHIPPED, SHIPPED_EXPERIMENTS } from '../support/shipped-scenarios.ts';
import { answersPath, finishStep, formatAnswers, playStep } from './lesson-player.ts';

const HEADING_MAX = 48;
const WORDS_MAX = 40;
const BEATS_MAX = 10;
const RUN_ON_US = 15_000_000;
/** The steps that ask what happens first, or at a given moment, so that their conditions describe the step's end. */
const ABOUT_A_MOMENT: Record<string, number[]> = {
  '02-one-two-done': [2, 4],
  '05-two-crowns': [2, 3],
  '06-a-fourth-for-free': [3],
  '08-bob-in-the-rain': [2],
  'half-a-menu': [6],
  'your-own-recipe': [8],
  'an-epoch-nobody-led': [1, 2, 3],
  'on-two-disks': [3],
  'a-cafe-in-every-city': [4],
};

const all = SHIPPED.filter(([, text]) => /^beats:/m.test(text));
const lessons = all.filter(([file]) => file.startsWith('scenarios/lessons/'));

test('the course includes every lesson, and each links to the next', () => {
  const course = [...COURSE_LESSONS];
  expect(course.map((id) => `scenarios/${id}.yaml`).toSorted()).toEqual(lessons.map(([file]) => file).toSorted());
  const nextOf = (id: string): string | undefined =>
    parseScenario(lessons.find(([file]) => file === `scenarios/${id}.yaml`)![1], id).document.next?.[0];
  expect(course.slice(0, -1).map(nextOf)).toEqual(course.slice(1));
});

test('the recap and the lessons each link to every pitfall, and to none that is missing', () => {
  const pitfalls = SHIPPED.flatMap(([file]) => /^scenarios\/(pitfalls\/.*)\.yaml$/.exec(file)?.[1] ?? []);
  const ofRecap = RECAP_SECTIONS.flatMap(({ terms }) => terms.flatMap((term) => term.slice(2)));
  const ofLessons = lessons.flatMap(([file, text]) => {
    const { beats = [], next = [] } = parseScenario(text, file).document;
    return listPitfalls(
      beats.map(({ pitfall = null }) => ({ pitfall })),
      next,
    );
  });
  expect([new Set(ofRecap), new Set(ofLessons)]).toEqual([new Set(pitfalls), new Set(pitfalls)]);
});

test("the recap says where it departs from the Programmer's Guide, and that a holder resumes only in its session", () => {
  const meanings = new Map(RECAP_SECTIONS.flatMap(({ terms }) => terms.map(([term, meaning]) => [term, meaning])));

  expect(meanings.get('Timeliness')).toMatch(/The Guide promises.*But timeouts catch only silence/);
  expect(meanings.get('After Disconnected')).toContain('only in the same session');
});

test('each entry of the recap is one or two short sentences', () => {
  const meanings = RECAP_SECTIONS.flatMap(({ terms }) => terms.map(([, meaning]) => meaning));
  expect(meanings.filter((each) => each.split(' ').length > 25 || each.split('. ').length > 2)).toEqual([]);
});

test("a lesson lists its steps' pitfalls first, and each one once", () => {
  const beats = [{ pitfall: null }, { pitfall: 'pitfalls/b' }];
  expect(listPitfalls(beats, ['lessons/next', 'pitfalls/a', 'pitfalls/b'])).toEqual(['pitfalls/b', 'pitfalls/a']);
});

describe.for(lessons)('%s', ([file, text]) => {
  const { beats = [], try: tries = {}, next = [] } = parseScenario(text, file).document;

  test.for(sampleOf(['2', '1', '3', '4', '5'], 1))(
    'seed %s: every beat ends, and every question is answered by the run in the same way',
    { tags: ['release'] },
    async (seed) => {
      const session = openSession({ text, file, seed });
      const begun: number[] = [];
      const answers = beats.map((beat) => playStep(session, beat, begun));

      // The golden files hold the answers that the texts of the lessons explain.
      await expect(formatAnswers(beats, answers)).toMatchFileSnapshot(`../../${answersPath(file)}`);
      expect(session.bug).toBeNull();

      // Each suggested fault must work at the end of the lesson.
      for (const lines of sampleOf(Object.values(tries), 1)) {
        const end = openSession({
          text,
          file,
          seed,
          clicks: clicksOf(activeBranch(session)),
          event: cursorEvent(session),
        });
        for (const line of toScriptLineList(lines)) performClick(end, JSON.stringify(line), end.time);
        expect(end.bug).toBeNull();
      }
    },
  );

  test('a step takes a few seconds to read, and the lesson a few minutes', () => {
    for (const { say } of beats.flatMap((beat) => [beat, conclusionOf(beat) ?? beat])) {
      // The page shows the first sentence as the heading.
      const [heading = '', ...rest] = say.trim().split(/(?<=[.!?]"?) /);
      expect(heading.length, say).toBeLessThanOrEqual(HEADING_MAX);
      expect(rest.join(' ').split(/\s+/).length, say).toBeLessThanOrEqual(WORDS_MAX);
    }
    expect(beats.length).toBeLessThanOrEqual(BEATS_MAX);
    for (const beat of beats) {
      expect(
        listLessonAnswers(beat).filter(({ when }) => when === FALLBACK_ANSWER_CONDITION).length,
      ).toBeLessThanOrEqual(1);
    }
  });

  test('each answer says why it is right or wrong', () => {
    expect(beats.flatMap((beat) => listLessonAnswers(beat).filter(({ why }) => why === null))).toEqual([]);
  });

  test('no two answers to a question share their feedback', () => {
    const repeated = beats.flatMap((beat) => {
      const texts = listLessonAnswers(beat).map(({ why }) => why?.trim());
      return texts.filter((why, i) => texts.indexOf(why) !== i);
    });
    expect(repeated).toEqual([]);
  });

  test('the experiments that it shows exist', () => {
    expect(beats.flatMap((beat) => findExperimentProblem(beat, new Map()) ?? [])).toEqual([]);
  });

  test('it ends with a challenge that has a hint, limits, and an explained solution', () => {
    expect(beats.at(-1)).toMatchObject({
      goal: expect.any(Object),
      wrong: expect.any(Object),
      right: expect.any(Object),
      hint: expect.any(String),
      allow: expect.any(Array),
      solution: expect.any(String),
    });
  });

  test('a button says what it does', () => {
    expect(
      beats.filter(
        (beat) =>
          beat.do !== undefined && beat.ask === undefined && beat.goal === undefined && beat.button === undefined,
      ),
    ).toEqual([]);
  });

  test('the lesson ends with something to break and a scenario to try next', () => {
    expect(Object.keys(tries).length).toBeGreaterThan(0);
    expect(
      next.filter((id) => ![...SHIPPED, ...SHIPPED_EXPERIMENTS].some(([path]) => path === `scenarios/${id}.yaml`)),
    ).toEqual([]);
    expect(next.length).toBeGreaterThan(0);
  });
});

test.for(everyNth(lessons, 4))(
  'under the latest release, `zablab run %s` finds the same answers as the page, and checks the sample answers',
  { tags: ['release'] },
  ([file, text]) => {
    // A lesson that needs the bug-free servers has to say why.
    const preset = /^preset: fixed # \w/m.test(text) ? 'fixed' : NEWEST_RELEASE;
    const scenario = parseScenario(text, file);
    const beats = scenario.document.beats!;
    const checked = [...checkLesson(scenario, { preset })];
    const answers = checked.map(({ answer }) => answer);

    expect(checked).toMatchObject(beats.map(() => ({ problem: null })));
    expect(formatAnswers(beats, answers)).toBe(readFileSync(answersPath(file), 'utf8'));
  },
);

test("an answer's position and length don't give it away", () => {
  const questions = lessons.flatMap(([file, text]) => {
    const golden = readFileSync(answersPath(file), 'utf8').split('\n');
    return parseScenario(text, file)
      .document.beats!.filter(({ ask }) => ask !== undefined)
      .map(({ ask, answers }, i) => {
        const texts = Object.keys(answers!);
        return {
          shown: answerOrder(ask!, texts.length).map((place) => texts[place]!),
          right: golden[2 * i + 1]!.trim(),
        };
      });
  });

  const byLength = questions.map((each) => ({ ...each, shown: each.shown.toSorted((a, b) => a.length - b.length) }));
  const chance = questions.reduce((sum, { shown }) => sum + 1 / shown.length, 0);
  const scores = [questions, byLength].flatMap((list) =>
    [0, 1, -1].map((place) => list.filter(({ shown, right }) => shown.at(place) === right).length),
  );
  expect(Math.max(...scores)).toBeLessThan(1.2 * chance);
});

test('always saying yes, or always saying no, is wrong at least twice in five times', () => {
  const verdicts = lessons.flatMap(
    ([file]) => readFileSync(answersPath(file), 'utf8').match(/(?<=^ {2})(?:Yes|No)\b/gm) ?? [],
  );
  const share = verdicts.filter((verdict) => verdict === 'No').length / verdicts.length;
  expect(Math.abs(share - 0.5)).toBeLessThanOrEqual(0.1);
});

test.for(everyNth(lessons, 8))('%s has no answer that is only right because the run stops there', ([file, text]) => {
  const session = openSession({ text, file });
  const begun: number[] = [];
  const changed = parseScenario(text, file).document.beats!.flatMap((beat) => {
    const answer = playStep(session, beat, begun);
    if (answer === null) return [];

    const [event, time] = [cursorEvent(session), session.time];
    moveTo(session, { time: time + RUN_ON_US });
    const later = listLessonAnswers(beat)[finishStep(session, begun, 0).right]?.text;
    moveTo(session, { event });
    session.time = time;
    return later === answer ? [] : [begun.length];
  });
  expect(changed).toEqual(ABOUT_A_MOMENT[basename(file, '.yaml')] ?? []);
});

test('the leader refuses a write that arrives after its session has expired, as the lesson on locks says', () => {
  const { notes, result } = runText('clients: [{ name: bob, servers: s1 }]\nexpect: [/table = free on all]', [
    'until: all serving',
    'bob: create /table free',
    'link: { from: s1, to: s3, latency: 1s }',
    '{ bob: set /table Bob, async: true }',
    'wait: 100ms',
    'expire: bob',
    'wait: 3s',
  ]);
  expect(notes.findLast(({ type }) => type === 'logged')).toMatchObject({
    txn: { body: { type: 'error', error: 'SESSIONEXPIRED' } },
  });
  expect(result).toMatchObject({ ok: true });
});

test("ZOOKEEPER-1549 revives the 9 from s3's snapshot, as the lesson on synchronization says", () => {
  const [file, text] = lessons.find(([name]) => name.includes('on-two-disks'))!;
  // Without "once", the verdict quotes what s3 has now.
  const swapped = text
    .replaceAll('once /note', '/note')
    .replace(/Begin with s3: .*/, "Swap: [{ start: 's1, s2' }, { wait: 5s }, { kill: s2 }, { start: s3 }]");
  const problemWith = (header: string): unknown =>
    [...checkLesson(parseScenario(header + swapped, file), {})].at(-1)!.problem;
  expect(problemWith('')).toBeNull();
  expect(problemWith('mutations: ZOOKEEPER-1549\n')).toContain('s3 has "Meet Bob at 9"');
});

test('a link from before lesson 4 changed its preset opens the old text', () => {
  expect(['0.4.0', '0.5.0'].map((version) => resolveLinkedName(COURSE_LESSONS[3]!, version))).toEqual([
    'earlier/04-who-gets-the-crown',
    COURSE_LESSONS[3],
  ]);
});

test("a link from before lesson 9 slowed s3's clock opens the old text", () => {
  const names = ['0.4.0', '0.6.0', '0.7.0', null].map((version) =>
    resolveLinkedName('lessons/08-bob-in-the-rain', version),
  );
  expect(names).toEqual(['earlier', 'earlier', 'lessons', 'lessons'].map((folder) => `${folder}/08-bob-in-the-rain`));
});

test.for(['11-the-table-by-the-window', 'an-epoch-nobody-led'])(
  'a link from before a step of %s ran on opens the old text',
  (name) => {
    const names = ['0.12.0', '0.13.0'].map((version) => resolveLinkedName(`lessons/${name}`, version));
    expect(names).toEqual(['earlier', 'lessons'].map((folder) => `${folder}/${name}`));
  },
);

describe('lessons of an earlier course', () => {
  const earlier = all.filter(([file]) => file.startsWith('scenarios/earlier/'));

  test.for(everyNth(earlier, 4))('%s still plays through', ([file, text]) => {
    const session = openSession({ text, file });
    const begun: number[] = [];
    const { beats = [] } = activeBranch(session).run.scenario.document;
    const answers = beats.map((beat) => playStep(session, beat, begun));
    expect(answers.filter((answer) => answer === 'none')).toEqual([]);
  });

  test('still open under their old names', async () => {
    expect(earlier).toHaveLength(19);
    fillLibrary(Object.fromEntries(SHIPPED));
    const title = findScenario(resolveLinkedName('lessons/05-two-who-think-they-lead', null))?.title;
    expect(title).toContain('lead');
    const { out } = await zablab(['run', 'http://localhost/#s=lessons/05-two-who-think-they-lead', '--json']);
    expect(JSON.parse(out)).toMatchObject({ scenario: title, ok: true });
  });
});
