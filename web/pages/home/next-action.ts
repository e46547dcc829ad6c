/**
 * Chooses the main button's next action. A visitor who clicks only that button sees the whole sequence: a server is
 * killed, the ensemble stops replying, the server restarts, and the bug's filmstrip plays.
 */
import type { HomeAction } from '../../../src/view/home/actions.ts';
import { leaderWithFollower } from '../../../src/view/home/state.ts';
import { finalStateOf, chooseVerdict, type DataLossAttempt } from '../../../src/view/home/verdict.ts';
import { MAIN_BUTTON_TEXT } from '../../text/home.ts';

export interface NextAction {
  readonly text: string;
  /**
   * again: start from the beginning.
   * write: write the note again.
   */
  readonly does: HomeAction | 'again' | 'write';
}

const ALL_SERVERS = ['s1', 's2', 's3'];

/** The action to suggest after at least one attempt; null if the bug's filmstrip comes next. */
export function nextAction(attempts: readonly DataLossAttempt[]): NextAction | null {
  const last = attempts.at(-1);
  if (last === undefined) return null;

  const { says, it, other } = chooseVerdict(attempts);
  if (says === 'too-early') return { text: MAIN_BUTTON_TEXT.tryAgain, does: 'write' };

  const end = finalStateOf(last);
  // A server that hasn't joined the new leader still has the note, and can win a new election. One that has joined has
  // discarded it.
  if (says === 'third-woken' && end.servers.some(({ note }) => note !== 'none')) {
    return { text: MAIN_BUTTON_TEXT.restart, does: { act: 'restart', of: ALL_SERVERS } };
  }

  if (['third-woken', 'all-wiped', 'nobody-has-it', 'lost'].includes(says)) {
    return { text: MAIN_BUTTON_TEXT.again, does: 'again' };
  }

  if (says === 'last-copy') return { text: MAIN_BUTTON_TEXT.wake(other), does: { act: 'wake', of: [other] } };
  const off = end.servers.flatMap(({ name, power }) => (power === 'on' ? [] : [name]));
  const leader = leaderWithFollower(end);
  if (says === 'gone' || leader === null) {
    if (off.length === ALL_SERVERS.length) {
      return { text: MAIN_BUTTON_TEXT.wakeAll, does: { act: 'restart', of: ALL_SERVERS } };
    }
    const [first] = off.includes(it) ? [it] : off;
    return first === undefined
      ? { text: MAIN_BUTTON_TEXT.mend, does: { act: 'mend', of: ALL_SERVERS } }
      : { text: MAIN_BUTTON_TEXT.wake(first), does: { act: 'wake', of: [first] } };
  }

  if (attempts.length > 1) return null;
  const { name } = leader;
  return {
    text: off.length > 0 ? MAIN_BUTTON_TEXT.killToo(name) : MAIN_BUTTON_TEXT.killLeader(name),
    does: { act: 'kill', of: [name] },
  };
}
