/** User-facing text for the decision points of clients, disks, and links. */

import type { KernelDecisions } from '../../kernel/decisions.ts';
import type { ClientDecisions } from '../../zookeeper/client/decisions.ts';
import { noIf, yesIf, type DecisionTextTable } from './types.ts';

/** Empty text for decision points whose values are programs, which can't be summarized in words. */
const UNASKED = { ask: (): string => '', answer: (): string => '' };

export const CLIENT_DECISION_TEXT: DecisionTextTable<ClientDecisions> = {
  rearmsWatches: { ask: ({ who }) => `${who} has reconnected. Does it re-register its watches?`, answer: yesIf },
  sendsLastZxid: { ask: ({ who }) => `${who} reconnects. Does it send the last zxid it has seen?`, answer: yesIf },
  declaresExpiry: {
    ask: ({ who }) => `${who} hasn't reached a server for a long time. Does it treat its session as expired?`,
    answer: yesIf,
  },
  expiresWithoutSession: {
    ask: ({ who }) => `${who} has been trying to open its first session for a long time. Does it give up?`,
    answer: yesIf,
  },
  recursiveHearsOfChildren: {
    ask: ({ who }) => `${who} has a recursive watch. Does it also receive NodeChildrenChanged events?`,
    answer: yesIf,
  },
  acquires: UNASKED,
  releases: UNASKED,
  writesGuarded: UNASKED,
  looksForOwnNode: {
    ask: ({ who }) => `${who} got no reply to its create. Does it look for its znode before retrying?`,
    answer: yesIf,
  },
  watchesInLine: {
    ask: ({ who }) => `${who} is waiting for its turn. What does it watch?`,
    answer: (what) => (what === 'parent' ? "The parent's children" : 'Only its predecessor'),
  },
  looksAgainWhenWoken: {
    ask: ({ who }) => `${who}'s watch fires. Does it check again whether it is first in line?`,
    answer: yesIf,
  },
  fencesWrites: {
    ask: ({ who }) => `${who} writes the data that the lock protects. Does the write fail if it has lost the lock?`,
    answer: yesIf,
  },
  takesByDelete: {
    ask: ({ who }) => `When does ${who} own a queue item?`,
    answer: (isSo) => (isSo ? 'Once it has deleted the item' : 'Once it has read the item'),
  },
  leavesWithOthers: { ask: ({ who }) => `${who} leaves the barrier. Does it wait for the others?`, answer: yesIf },
};

export const KERNEL_DECISION_TEXT: DecisionTextTable<KernelDecisions> = {
  fsyncKeepsNames: { ask: ({ who }) => `${who} fsyncs a new file. Is its directory entry durable too?`, answer: yesIf },
  fsyncIsDurable: {
    ask: ({ who }) => `${who}'s disk reports that an fsync is complete. Is the data really durable?`,
    answer: yesIf,
  },
  losesPacket: { ask: ({ who, write }) => `${who} sends ${write}. Does it arrive?`, answer: noIf },
};
