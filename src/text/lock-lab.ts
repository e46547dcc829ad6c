/** Why a lock of lab 4 loses points. `name` is the student's function. */

import { joinWithAnd, pluralize } from '../base/english.ts';
import { methodName } from './narration/client-calls.ts';

const method = (op: string): string => `\`${methodName(op)}\``;

export const LOCK_TEXT = {
  wrongPath: (prefix: string, value: unknown): string =>
    `\`acquire\` must return the path of your znode, such as ${prefix}-0000000007, but returned ${JSON.stringify(value)}.`,
  neverResolves: (name: string): string =>
    `\`${name}\` awaits something that can never resolve, because it has no pending call, watch, or sleep.`,
  ignoresExpired: (name: string): string =>
    `\`${name}\` still waits after its session has expired. It must fail when a watch fires with the type \`Expired\`.`,
  dropsError: (name: string, call: { readonly method: string; readonly line: number }, error: string): string =>
    `${method(call.method)}${call.line === 0 ? '' : ` at line ${call.line}`} failed with ${error}, but \`${name}\` still awaits something that can never resolve.`,
  endless: (name: string, calls: number, hasExpired: boolean): string =>
    hasExpired
      ? `\`${name}\` keeps trying after its session has expired. It must fail instead.`
      : `\`${name}\` made ${calls} calls without returning.`,
  circumstances: (title: string, lost: readonly { readonly client: string; readonly op: string }[]): string => {
    const calls = [...new Set(lost.map(({ client, op }) => `${client}'s ${method(op)}`))];
    return `The run is "${title}".${calls.length === 0 ? '' : ` In it, ${joinWithAnd(calls)} failed with CONNECTIONLOSS.`}`;
  },
  wroteAnyway: (client: string, path: string): string =>
    `${client}'s \`guardedSet\` failed with NONODE, but it had already written ${path}.`,
  didNotWrite: (client: string, path: string): string =>
    `${client}'s \`guardedSet\` returned normally, but it didn't write ${path}.`,
  deletedOther: (client: string, name: string, path: string, owner: string): string =>
    `${client}'s \`${name}\` deleted ${path}, which is ${owner}'s znode.`,
  succeededWithoutLock: (client: string, name: string): string =>
    `${client}'s \`${name}\` returned normally although ${name === 'acquire' ? 'its session had ended' : `${client} had lost the lock`}. It must fail.`,
  outlivesSession: (client: string, path: string): string =>
    `${client} still has the lock after its session has ended, because ${path} isn't ephemeral.`,
  failed: (client: string, name: string, error: string, [expected]: readonly string[]): string =>
    `${client}'s \`${name}\` failed with ${error === 'SYSTEMERROR' ? 'an error of its own' : error}, but it should have ${expected === 'ok' ? 'succeeded' : `failed with ${expected}`}.`,
  stuck: (client: string, name: string): string => `${client}'s \`${name}\` is stuck.`,
  loops: (
    requests: number,
    last: { readonly operation: { readonly op: string }; readonly error: string } | undefined,
  ): string =>
    last === undefined
      ? "It hasn't had a reply to any request."
      : `It has finished ${pluralize(requests, 'request')}, and the last one, ${method(last.operation.op)}, ${last.error === 'OK' ? 'succeeded' : `got ${last.error}`}.`,
  watches: (path: string, exists: boolean): string =>
    `It watches ${path}, which ${exists ? 'still exists' : "doesn't exist"}.`,
  watchesOwn: (path: string): string => `It watches ${path}, which it created itself.`,
  owner: (client: string, name: string, error: string | null, isEphemeral: boolean): string => {
    if (!isEphemeral) return `${client} created that znode, and it isn't ephemeral.`;
    const state = error === null ? 'is still running' : error === 'OK' ? 'has returned' : `has failed with ${error}`;
    return `That znode belongs to ${client}, whose \`${name}\` ${state}.`;
  },
  worksFirst: 'This is graded once four clients can take turns without a failure.',
  noWatch: (client: string, requests: number): string =>
    `${client}'s \`acquire\` made ${pluralize(requests, 'request')} and got the lock without a watch event. Wait for a watch instead of polling.`,
  polls: (client: string, requests: number): string =>
    `${client}'s \`acquire\` made ${pluralize(requests, 'request')} while the holder kept the lock. Wait for a watch, and let a backup timer sleep for at least 500 ms.`,
  late: (client: string, ms: number): string =>
    `${client}'s \`acquire\` returned ${ms} ms after the lock was released. Check the queue as soon as the watch fires.`,
  herd: (events: number, needed: number): string =>
    `The waiting clients are woken ${events} times instead of ${needed}. Each release should wake exactly one client.`,
} as const;
