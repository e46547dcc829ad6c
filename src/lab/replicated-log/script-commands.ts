/**
 * The vocabulary of scripted runs. Random faults rarely line up the way a consensus bug needs, so a script arranges one
 * situation one command at a time. It can't read a program's messages, so it works with any protocol, and it does only
 * what an asynchronous network and crashes could do by chance.
 */

import type { FaultPoint, PlannedOperation } from './plan.ts';

/** A server's role in a script. A is the server that was leading at the last `assignRoles`, and B to E are the others. */
export type ScriptRole = 0 | 1 | 2 | 3 | 4;
export const [A, B, C, D, E] = [0, 1, 2, 3, 4] as const;

export type ScriptCommand =
  | { readonly do: 'cast' }
  /**
   * Swaps the roles of B and C if C has become the leader, because some protocols don't elect the server that times out
   * first.
   */
  | { readonly do: 'recast' }
  | { readonly do: 'wait'; readonly ms: number }
  /**
   * Waits until each of these servers has reached the fault point, or any server if `who` is empty. It gives up after
   * `limitMs`.
   */
  | {
      readonly do: 'until';
      readonly moment: FaultPoint;
      readonly who: readonly ScriptRole[];
      readonly limitMs?: number;
    }
  /** Goes back by this many commands if the last wait gave up. */
  | { readonly do: 'again'; readonly back: number }
  /** Waits until these clients have all their replies, or until a server reaches `orUntil`. It gives up after `limitMs`. */
  | {
      readonly do: 'finish';
      readonly clients: readonly number[];
      readonly orUntil?: FaultPoint;
      readonly limitMs?: number;
    }
  /** Checks that leadership is stable for a while. */
  | { readonly do: 'settle' }
  /** Separates each side from the other servers, and heals all other partitions. */
  | { readonly do: 'split'; readonly sides: readonly (readonly ScriptRole[])[] }
  /**
   * `retire` is a crash that outlasts the run. `favor` makes these servers' timers fire early in their ranges, and the
   * others' late.
   */
  | { readonly do: 'crash' | 'restart' | 'retire' | 'favor'; readonly who: readonly ScriptRole[] }
  /** Delivers the last `count` different messages that one server sent to another, whether or not they arrived before. */
  | {
      readonly do: 'replay';
      readonly from: ScriptRole;
      readonly to: ScriptRole;
      readonly count: number;
      readonly isReversed: boolean;
    }
  /** Delivers old attempts of each client's last writes to the leader. */
  | { readonly do: 'resend' }
  /** Sends `count` requests, starting at this server. A client that is still waiting for a reply retries there instead. */
  | ({ readonly do: 'ask'; readonly client: number; readonly at: ScriptRole | 'leader'; readonly count: number } & Pick<
      PlannedOperation,
      'op' | 'key'
    >);

export const assignRoles: ScriptCommand = { do: 'cast' };
export const callNewLeaderB: ScriptCommand = { do: 'recast' };
export const expectStableLeader: ScriptCommand = { do: 'settle' };
export const resendOldWrites: ScriptCommand = { do: 'resend' };
export const wait = (ms: number): ScriptCommand => ({ do: 'wait', ms });
export const waitUntil = (moment: FaultPoint, ...who: ScriptRole[]): ScriptCommand => ({ do: 'until', moment, who });
/** Saves time where some protocols never reach the fault point. */
export const waitAtMost = (limitMs: number, moment: FaultPoint, ...who: ScriptRole[]): ScriptCommand => ({
  do: 'until',
  moment,
  who,
  limitMs,
});
/** Repeats the commands until the fault point follows them within `limitMs`. */
export function repeatUntil(
  commands: readonly ScriptCommand[],
  limitMs: number,
  moment: FaultPoint,
  who: ScriptRole,
): ScriptCommand[] {
  return [...commands, waitAtMost(limitMs, moment, who), { do: 'again', back: commands.length + 2 }];
}
export const awaitReplies = (...clients: number[]): ScriptCommand => ({ do: 'finish', clients });
export const partition = (...sides: (readonly ScriptRole[])[]): ScriptCommand => ({ do: 'split', sides });
export const crash = (...who: ScriptRole[]): ScriptCommand => ({ do: 'crash', who });
export const restart = (...who: ScriptRole[]): ScriptCommand => ({ do: 'restart', who });
export const crashPermanently = (...who: ScriptRole[]): ScriptCommand => ({ do: 'retire', who });
export const favorAsCandidates = (...who: ScriptRole[]): ScriptCommand => ({ do: 'favor', who });

const REPLAYED_MAX = 16;

export const replayMessages = (from: ScriptRole, to: ScriptRole, count = REPLAYED_MAX): ScriptCommand => ({
  do: 'replay',
  from,
  to,
  count,
  isReversed: false,
});
export const replayMessagesReversed = (from: ScriptRole, to: ScriptRole, count = REPLAYED_MAX): ScriptCommand => ({
  do: 'replay',
  from,
  to,
  count,
  isReversed: true,
});

type Target = ScriptRole | 'leader';

export const sendAppend = (client: number, at: Target, key = 'x'): ScriptCommand => ({
  do: 'ask',
  client,
  at,
  op: 'append',
  key,
  count: 1,
});
export const sendGet = (client: number, at: Target, key = 'x'): ScriptCommand => ({
  do: 'ask',
  client,
  at,
  op: 'get',
  key,
  count: 1,
});
/** Lengthens the log without enlarging the state. */
export const sendPuts = (client: number, count: number): ScriptCommand => ({
  do: 'ask',
  client,
  at: 'leader',
  op: 'put',
  key: 'z',
  count,
});
