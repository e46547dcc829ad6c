/** Grades how a lock waits, in runs of four clients without faults. */

import { formatScenarioYaml } from '../../scenario/format.ts';
import { LOCK_TEXT } from '../../text/lock-lab.ts';
import { embedStudentCode } from '../embed-code.ts';
import type { LabQuestion, QuestionResult } from '../lab.ts';
import type { Submission } from '../submission.ts';
import type { LockCall } from './calls.ts';
import { judgeRun } from './judge.ts';

const POINTS = 10;
const NAMES = ['alice', 'bob', 'carol', 'dave'];
const FILE = 'four-in-line.yaml';
/** Allows a timer of half a second as a backup for the watch. */
const RECHECKS_MAX = 5;
/** A request that follows a reply by more than this was caused by a timer. */
const PAUSE_US = 1000;
const HANDOVER_MAX_US = 200_000;

export const EFFICIENCY_QUESTIONS: readonly LabQuestion[] = [
  { title: 'no polling', points: POINTS, mark: gradePolling },
  {
    title: 'no herd effect',
    points: POINTS,
    mark: (submission) => gradeWaiting(submission, null, findHerd) ?? gradeFailure(submission),
  },
];

/**
 * Some locks only start to spin after a wake-up that wasn't their turn. If that breaks the lock instead, the hidden
 * runs deduct for it.
 */
function gradePolling(submission: Submission): QuestionResult {
  const result = gradeWaiting(submission, null, findPolling) ?? gradeFailure(submission);
  return result.points === 0 ? result : (gradeWaiting(submission, 'bob', findPolling) ?? result);
}

/** Returns null if the lock fails in the run. */
function gradeWaiting(
  submission: Submission,
  leaver: string | null,
  findWaste: (calls: readonly LockCall[]) => string | null,
): QuestionResult | null {
  const { lab, source } = submission;
  const text = fourInLineScenario(leaver);
  const { calls, flaw } = judgeRun(lab, submission, text, FILE);
  if (flaw !== null) return null;

  const why = findWaste(calls.filter(({ client }) => client !== leaver));
  if (why === null) return { points: POINTS, why: [] };

  const event = calls.find(({ name }) => name === 'release')?.start.event ?? 0;
  return { points: 0, why: [why], scenario: embedStudentCode(text, FILE, lab, source), event };
}

function gradeFailure({ lab, source }: Submission): QuestionResult {
  return {
    points: 0,
    why: [LOCK_TEXT.worksFirst],
    scenario: embedStudentCode(fourInLineScenario(null), FILE, lab, source),
  };
}

function fourInLineScenario(leaver: string | null): string {
  const stayers = NAMES.filter((name) => name !== leaver);
  return formatScenarioYaml({
    name: leaver === null ? 'Four clients take turns' : 'Four clients queue, and one leaves',
    clients: NAMES,
    script: [
      { until: 'all serving' },
      { alice: 'create /lock' },
      ...NAMES.map((name) => ({ [name]: 'sync /' })),
      ...NAMES.flatMap((name) => [
        { [name]: 'lock /lock', async: true, ...(name === leaver ? {} : { expect: 'ok' }) },
        { until: `/lock/${name}-* exists on leader` },
        { wait: '20ms' },
      ]),
      ...(leaver === null ? [] : [{ [leaver]: 'close', async: true }]),
      { wait: '1500ms' },
      ...stayers.flatMap((name) => [
        { until: `${name} is idle` },
        { wait: '20ms' },
        { [name]: 'unlock /lock', expect: 'ok' },
      ]),
    ],
  });
}

function findPolling(calls: readonly LockCall[]): string | null {
  const releases = calls.filter(({ name }) => name === 'release');
  const quietUntil = releases[0]?.start.at ?? 0;
  const waiters = calls.filter(({ name }) => name === 'acquire').slice(1);
  for (const [i, { client, sentAt, replies, wokenAt, end }] of waiters.entries()) {
    const rechecks = sentAt.filter((at, n) => at < quietUntil && at - (replies[n - 1]?.at ?? at) > PAUSE_US).length;
    const lateUs = (end?.at ?? 0) - (releases[i]?.end?.at ?? 0);
    if (wokenAt.length === 0) return LOCK_TEXT.noWatch(client, sentAt.length);
    if (rechecks > RECHECKS_MAX) return LOCK_TEXT.polls(client, sentAt.filter((at) => at < quietUntil).length);
    if (lateUs > HANDOVER_MAX_US) return LOCK_TEXT.late(client, Math.floor(lateUs / 1000));
  }

  return null;
}

/** Once the queue moves, each client behind the first needs one watch event: a further one was for another client. */
function findHerd(calls: readonly LockCall[]): string | null {
  const movesAt = calls.find(({ name }) => name === 'release')?.start.at ?? 0;
  const events = calls.flatMap(({ name, wokenAt }) =>
    name === 'acquire' ? wokenAt.filter((at) => at >= movesAt) : [],
  ).length;
  const needed = NAMES.length - 1;
  return events > needed ? LOCK_TEXT.herd(events, needed) : null;
}
