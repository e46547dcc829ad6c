// The picture of a step about clients shows what that step did, and keeps its answer back.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { LessonClient } from '../../src/view/lesson/client-activity.ts';
import { stepPicture, stepReplies } from '../../src/view/lesson/step-picture.ts';
import { fitReplies } from '../../web/pages/learn/clients/fit-replies.ts';
import { stepScope } from '../../web/pages/learn/step-scope.ts';
import { describeRow, describeTie } from '../../web/text/application-picture.ts';
import { describeFaults, describePending, describeReply } from '../../web/text/replies.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { playStep } from './lesson-player.ts';
import { NOTHING } from './moment.ts';
import { appText, pictureOf, play } from './play-application.ts';

function look(session: Session, begun: readonly number[], isAnswered: boolean) {
  const beat = runInfo(session).beats[begun.length - 1]!;
  const { picture, clients, event } = frameAt(session, NOTHING).lesson!;
  const scope = stepScope(beat, begun, event, isAnswered);
  const { cards, ties, znodes } = stepPicture(picture!, clients, scope);
  const repliesOf = (client: LessonClient) =>
    stepReplies(client, scope).map((update) => describeReply(update, beat.draw));
  return {
    beat,
    cards,
    ties,
    faults: picture!.faults.map(({ active }) => active),
    rows: znodes.filter((row) => row !== null),
    lines: ties.map((tie) => `${cards.find(({ key }) => key === tie.card)!.names[0]} ${describeTie(tie)}`).join('; '),
    replies: clients.flatMap(repliesOf),
    bubbles: clients.map((client) => [...repliesOf(client), ...describePending(client)]),
  };
}

function playLesson(name: string, folder = 'lessons') {
  const session = openSession({ text: readFileSync(`scenarios/${folder}/${name}.yaml`, 'utf8'), file: 'lesson.yaml' });
  const begun: number[] = [];
  return activeBranch(session).run.scenario.document.beats!.map((beat) => {
    const starts: ReturnType<typeof look>[] = [];
    playStep(session, beat, begun, () => void starts.push(look(session, begun, false)));
    return { before: starts[0]!, after: look(session, begun, true) };
  });
}

const SESSIONS = '10-bobs-chair';
const LOCK = '11-the-table-by-the-window';
const OWN_RECIPE = 'your-own-recipe';
const MORE_RECIPES = 'three-more-recipes';
const NAMES = [
  'who-brings-the-soup',
  '09-a-flag-that-flies-once',
  SESSIONS,
  'counting-guests',
  'half-a-menu',
  LOCK,
  OWN_RECIPE,
  MORE_RECIPES,
];

const played = new Map<string, ReturnType<typeof playLesson>>();
const stepsOf = (lesson: string) => played.getOrInsertComputed(lesson, () => playLesson(lesson));
const allSteps = () => NAMES.flatMap(stepsOf);
const step = (lesson: string, number: number) => stepsOf(lesson)[number - 1]!;

test('no step begins with the marks of an earlier step or of its setup', () => {
  const marks = allSteps().flatMap(({ before: { rows, ties } }) => [
    ...rows.filter((row) => row.kind === 'deleted' || (row.kind === 'znode' && row.isFresh)),
    ...ties.filter(({ kind }) => ['step', 'wrote', 'refused'].includes(kind)),
  ]);
  expect(marks).toEqual([]);
  expect(step(LOCK, 3).after.rows.filter(({ kind }) => kind === 'deleted')).toHaveLength(1);
  expect(step(MORE_RECIPES, 3).after.lines).not.toContain('/book');
});

test('a holder without its znode is marked, also under a new session, until it gets in line again', () => {
  const bobs = [2, 3, 5, 8].map((number) => step(LOCK, number).after.cards[1]!);
  expect(bobs.map(({ role }) => role?.name)).toEqual(['holder', 'holder', 'holder', undefined]);
  expect(bobs.map(({ hasLostZnode }) => hasLostZnode)).toEqual([false, true, true, false]);
});

test('a watch on a missing znode has a row and a line, and its reply is no failure', () => {
  const { rows, lines, replies } = step(OWN_RECIPE, 6).after;
  expect(rows.map(describeRow)).toContain('/host/n-0000000000, doesn’t exist');
  expect(lines).toContain('carol watches /host/');
  expect(replies.at(-1)).toMatchObject({ kind: 'watching', answer: 'NONODE, and the watch is set' });
  expect(step(MORE_RECIPES, 3).after.lines).toContain('bob watches /dinner/ready');
});

test('what would answer a question is held back', () => {
  expect([step(SESSIONS, 5).after.ties, step(SESSIONS, 6).before.ties]).toEqual([[], []]);
  expect(step(LOCK, 1).after.lines).not.toContain('watches');
  expect(step(OWN_RECIPE, 9).before).toMatchObject({ rows: [], ties: [], replies: [] });
  expect(step(OWN_RECIPE, 9).after.lines).toContain('bob owns');
  expect(step(LOCK, 2).before.lines).not.toContain('watches');
  expect(step(LOCK, 2).after.lines).toContain('carol watches');
  expect(step(OWN_RECIPE, 10).before).toMatchObject({ rows: [], ties: [] });
});

test('no question opens with an old copy of the reply that answers it', () => {
  const repeated = allSteps()
    .filter(({ before }) => before.beat.ask !== null)
    .flatMap(({ before, after }) => {
      const last = after.replies.at(-1);
      const outcome = (answer: string): string => answer.replace(/ in .* ms/, '');
      return before.replies.filter(
        ({ heading, answer }) => heading === last?.heading && outcome(answer) === outcome(last.answer),
      );
    });
  expect(repeated).toEqual([]);
});

test('an old watch on a sequential znode is left out, even if it has no row of its own', () => {
  expect(step(MORE_RECIPES, 5).before.lines).toBe('');
});

test('servers with the same fault share a label', () => {
  const { faults } = step(OWN_RECIPE, 7).after;
  expect(describeFaults(faults.flat(), faults.at(-1)!)).toContain('Disk: s1, s2, s3, 500× slower (now over)');
});

test('only a silent session counts down, and not during a question', () => {
  const scenes = [step(SESSIONS, 1).after, step(SESSIONS, 3).after, step(SESSIONS, 4).before];
  expect(scenes.map(({ ties }) => ties.some((tie) => tie.kind === 'owns' && tie.countdown !== null))).toEqual([
    false,
    true,
    false,
  ]);
});

test('no question comes with a console', () => {
  expect(
    allSteps()
      .map(({ before }) => before.beat)
      .filter(({ ask, panes }) => ask !== null && panes.includes('console')),
  ).toEqual([]);
});

test('a process that has never sent a request has no countdown', () => {
  const { cards } = pictureOf(play(appText('master-failover'), 5, { pause: 'user' }, { pause: 'master2' }, 6));
  expect(cards.flatMap(({ names, countdown }) => (countdown === null ? [] : names))).toEqual(['master2']);
});

test("a stat's reply has its czxid or its owner, if the step draws that", () => {
  const answersIn = (name: string) =>
    playLesson(name, 'pitfalls').flatMap(({ after }) => after.replies.map(({ answer }) => answer));
  expect(answersIn('sequence-number-as-token')).toContain('exists, czxid 1.10');
  expect(answersIn('expired-means-gone')).toContain('exists, owned by Alice’s session 2, and the watch is set');
});

test('a notification has no line to a znode that has changed again', () => {
  const [, unwatched, cured] = playLesson('no-watch-after-nonode', 'pitfalls');
  expect(unwatched!.after.lines).not.toContain('watch fires');
  expect(cured!.after.lines).toContain('watch fires');
});

test("what follows a retry is shown below the retry's error", () => {
  const { replies } = playLesson('watching-your-own-znode', 'pitfalls')[2]!.after;
  expect(replies[0]!.answer).toContain('NODEEXISTS');
});

const CLIENT_PITFALLS = readdirSync('scenarios/pitfalls')
  .filter((file) => readFileSync(`scenarios/pitfalls/${file}`, 'utf8').includes('figure: clients'))
  .map((file) => file.replace('.yaml', ''));

test.for(CLIENT_PITFALLS)('no step of the pitfall %s has more replies than its picture makes room for', (name) => {
  const pictures = playLesson(name, 'pitfalls').flatMap(({ before, after }) => [before, after]);
  const bubbles = pictures.flatMap((each) => (each.beat.figure === 'clients' ? each.bubbles : []));
  expect(bubbles.flatMap((own) => fitReplies(own, { width: 200, height: Infinity }, true).earlier)).toEqual([]);
});

test('a challenge opens without the replies from before it', () => {
  const challenges = stepsOf('09-a-flag-that-flies-once').filter(({ before }) => before.beat.isGoal);
  expect(challenges.map(({ before }) => before.replies)).toEqual([[]]);
});
