/** Describes a holdup without a countdown, for the terminal's story, Why?, and result cards. */

import { assert } from '../base/assert.ts';
import { joinFirstFew } from '../base/english.ts';
import { describeLeaveReason } from '../text/narration/left-role.ts';
import { timeSpanText } from '../text/time.ts';
import type { Wait } from './live/countdowns.ts';
import type { FailingServer, Holdup } from './live/holdup.ts';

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

/** Returns a clause. Failing attempts come first, because they outlast any one wait. */
export function describeHoldup({ wait, failing }: Pick<Holdup, 'wait' | 'failing'>, tense: Tense): string {
  if (failing !== null) return describeFailures(failing, tense);

  assert(wait !== null, 'a holdup has neither a wait nor a failing server');
  return describeWait(wait, tense);
}

function describeFailures({ name, note }: FailingServer, tense: Tense): string {
  const deed = note.role === 'LEADING' ? 'stepping down' : 'giving up on its leader';
  const { keep } = VERBS[tense];
  return `the attempts to form a quorum ${keep} failing, with ${name} ${deed} because ${describeLeaveReason(note)}`;
}

function describeWait({ timer, names, peer, lengthUs }: Wait, tense: Tense): string {
  const who = joinFirstFew(names);
  const length = timeSpanText(lengthUs);
  const { one, many, hasNot, would } = VERBS[tense];
  const waiting = `${who} ${names.length === 1 ? one : many} waiting`;

  switch (timer) {
    case 'vote':
    case 'vote-connect': {
      const deed = timer === 'vote' ? 'send it again' : 'try to connect again';
      return `${peer} ${hasNot} heard ${who}'s vote, and ${who} ${would} ${deed} only after ${length} without any vote arriving`;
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
