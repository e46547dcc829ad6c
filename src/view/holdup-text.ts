/** Describes a holdup without a countdown, for the terminal's story, Why?, and result cards. */

import { assert } from '../base/assert.ts';
import { joinFirstFew } from '../base/english.ts';
import { describeLeaveReason } from '../text/narration/left-role.ts';
import { tenthsText, timeSpanText } from '../text/time.ts';
import { standstillClause } from './facts/standstill-text.ts';
import type { Wait } from './live/countdowns.ts';
import type { FailingServer, Holdup } from './live/holdup.ts';
import type { StuckServer } from './live/stuck-server.ts';

const VERBS = {
  present: { one: 'is', many: 'are', hasNot: "hasn't", would: 'will', keep: 'keep' },
  past: { one: 'was', many: 'were', hasNot: "hadn't", would: 'would', keep: 'kept' },
} as const;

type Tense = keyof typeof VERBS;

/** What an election's winner needs its quorum to do. */
const QUORUM_TASKS = {
  'quorum-connect': 'connect',
  'quorum-epoch': 'accept its epoch',
  'quorum-sync': 'synchronize',
} as const;

/**
 * Returns a clause, in the present tense if it's told at a certain time. Failing attempts come first, because they
 * outlast any one wait.
 */
export function describeHoldup({ standstill, wait, failing, stuck }: Omit<Holdup, 'since'>, now?: number): string {
  const tense = now === undefined ? 'past' : 'present';
  if (standstill !== null) return standstillClause(standstill, tense);
  if (failing !== null) return describeFailures(failing, tense);
  if (stuck !== null) return describeStuckServer(stuck, tense);

  assert(wait !== null, 'a holdup has no facts');
  return describeWait(wait, tense, now);
}

export function describeStuckServer({ name, stalledThread }: StuckServer, tense: Tense): string {
  const { one } = VERBS[tense];
  const trouble =
    stalledThread === null ? `which ${one} waiting for its slow disk` : `whose ${stalledThread} ${one} stalled`;
  return `the election ${one} waiting for ${name}, ${trouble}`;
}

function describeFailures({ name, note }: FailingServer, tense: Tense): string {
  const deed = note.role === 'LEADING' ? 'stepping down' : 'giving up on its leader';
  const { keep, one } = VERBS[tense];
  const reason = note.why === 'disk-full' ? `its disk ${one} full` : describeLeaveReason(note);
  return `the attempts to form a quorum ${keep} failing, with ${name} ${deed} because ${reason}`;
}

function describeWait({ timer, names, peer, endsAt, lengthUs }: Wait, tense: Tense, now?: number): string {
  const who = joinFirstFew(names);
  const length = timeSpanText(lengthUs);
  const { one, many, hasNot, would } = VERBS[tense];
  const waiting = `${who} ${names.length === 1 ? one : many} waiting`;

  switch (timer) {
    case 'vote':
    case 'vote-connect': {
      const deed = timer === 'vote' ? 'send it again' : 'try to connect again';
      const when =
        now === undefined
          ? `only after ${length} without any vote arriving`
          : `in ${tenthsText(endsAt - now)}, unless a vote arrives first`;
      return `${peer} ${hasNot} heard ${who}'s vote, and ${who} ${would} ${deed} ${when}`;
    }
    case 'quorum-connect':
    case 'quorum-epoch':
    case 'quorum-sync':
      return `${waiting} for a quorum to ${QUORUM_TASKS[timer]}, and ${would} give up if that takes ${length} (initLimit)`;
    case 'leader':
      return `${waiting} for a quorum to answer, and ${would} step down without one (syncLimit is ${length})`;
    default: {
      const limit = timer === 'joining' ? 'initLimit' : 'syncLimit';
      return `${waiting} to hear from ${peer}, and ${would} give up if that takes ${length} (${limit})`;
    }
  }
}
