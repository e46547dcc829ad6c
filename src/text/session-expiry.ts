/** User-facing text that explains why a session expired. */

import { shortTimeText, timeSpanText } from './time.ts';

/** The timeout is unknown if the session's creation was never committed. */
const timeoutSentence = (ms: number | null): string =>
  ms === null ? '' : ` The session timeout is ${timeSpanText(ms * 1000)}, rounded up to the next tick.`;

export const SESSION_EXPIRY_TEXT = {
  noQuorum: (leader: string): string =>
    `${leader} can't reach a quorum, so this proposal has no effect unless it commits later.`,
  who: (client: string, server: string | null): string =>
    `The session belonged to ${client}${server === null ? '' : `, which was last connected to ${server}`}.`,
  unused: 'No client in this run has ever received the session.',
  lastHeardFrom: (leader: string, at: number, span: number, timeoutMs: number | null): string =>
    `${leader} got its last heartbeat at ${shortTimeText(at)}, ${timeSpanText(span)} earlier.${timeoutSentence(timeoutMs)}`,
  /** A standalone server has epoch 0. */
  restarted: (leader: string, epoch: number, at: number, span: number, timeoutMs: number | null): string =>
    `Its timeout started again at ${shortTimeText(at)}, ${timeSpanText(span)} earlier, when ${leader} ${epoch === 0 ? 'restarted' : `began epoch ${epoch}`}. ${leader} has had no heartbeat since.${timeoutSentence(timeoutMs)}`,
  restartsTimeouts: (epoch: number): string =>
    `restarts every session's timeout as it ${epoch === 0 ? 'starts' : `begins epoch ${epoch}`}`,
  unheard: (leader: string, timeoutMs: number | null): string =>
    `${leader} has had no heartbeat since it started tracking the session.${timeoutSentence(timeoutMs)}`,
  givenUp: (client: string): string =>
    `${client} had already given up on the session, because no server answered in time.`,
  byHand: 'An injected fault forced the session to expire, regardless of its heartbeats.',
  silent: (client: string): string => `No fault was involved: ${client} simply stopped sending.`,
  owned: (paths: readonly string[]): string =>
    paths.length === 0
      ? 'It had no ephemeral znodes.'
      : `If the session ends, its ${paths.length === 1 ? 'ephemeral znode is' : `${paths.length} ephemeral znodes are`} deleted: ${paths.join(', ')}.`,
  lastWord: (client: string, word: string): string => `receives the last message from ${client}: ${word}`,
  /** For a client that kept sending, so that this message needn't be its last. */
  timelyWord: (client: string, word: string): string => `still hears from ${client}: ${word}`,
  lastPing: (client: string, learner: string): string =>
    `gets the last heartbeat from ${client}, relayed in ${learner}'s ping`,
  revalidation: (client: string, learner: string): string => `learns that ${client} has reconnected to ${learner}`,
} as const;
