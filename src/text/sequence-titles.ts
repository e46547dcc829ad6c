/**
 * A sequence chart's title, and the sentence below it. A title states an outcome only once the chart has it, and
 * otherwise the attempt.
 */

import { joinWithAnd, pluralize } from '../base/english.ts';
import { zxidText } from '../base/zxid.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';
import { timeoutText, timeSpanText } from './time.ts';

interface Heading {
  readonly title: string;
  readonly summary: string;
}

/**
 * orphaned: its leader is gone, and no successor has decided its fate.
 * kept, dropped: the next leader's history has it, or lacks it.
 */
export type WriteFate = 'open' | 'committed' | 'orphaned' | 'kept' | 'dropped';

interface WriteFacts {
  readonly client: string | null;
  readonly leader: string;
  readonly txn: Txn;
  readonly fate: WriteFate;
  readonly acks: number;
  readonly voters: number;
  readonly watchers: readonly string[];
  /** The servers that logged its proposal. */
  readonly loggers: readonly string[];
  readonly quorumUs: number;
  readonly replyUs: number | null;
}

interface RejoinFacts {
  readonly learner: string;
  readonly leader: string | null;
  readonly reason: string | undefined;
  /** Null unless it got to serve. */
  readonly tookUs: number | null;
  readonly isOver: boolean;
}

interface RequestFacts {
  readonly client: string;
  readonly server: string;
  readonly what: 'connect' | 'read' | 'write' | 'request';
  readonly isLocal: boolean;
  readonly replyUs: number | null;
}

const LOGGERS_MAX = 5;

/** By verb. */
export const LEADER_FAULTS: Readonly<Record<string, string>> = {
  kill: 'was killed',
  stop: 'was stopped',
  restart: 'was restarted',
  pause: 'was paused',
  isolate: 'was isolated',
  'power-loss': 'lost power',
};

const SYNC_REASONS: Readonly<Record<string, string>> = {
  equal: 'missed nothing',
  behind: 'was behind',
  extra: 'had logged too much',
  diverged: 'had diverged',
  'too-old': 'couldn’t catch up from the log',
};

export const JOIN_TITLES = {
  calledOff: { title: 'The election is called off', summary: 'The old leader has its quorum back.' },
  electing: (winner: string | null, fault: string | undefined): Heading => ({
    title: winner === null ? 'The election is undecided' : `${winner} is elected`,
    summary: `${fault === undefined ? '' : `${fault}. `}No new leader serves yet.`,
  }),
  takeover(winner: string, old: string | null, tookUs: number, fault = 'the election began'): Heading {
    const summary = `It serves ${timeSpanText(tookUs)} after ${fault}.`;
    if (old === null) return { title: `${winner} becomes the leader`, summary };
    return {
      title: old === winner ? `${winner} becomes the leader again` : `${winner} takes over from ${old}`,
      summary,
    };
  },
  rejoin({ learner, leader, reason, tookUs, isOver }: RejoinFacts): Heading {
    const why = reason === undefined ? undefined : SYNC_REASONS[reason];
    const notServing = isOver ? 'doesn’t get to serve this time' : 'isn’t serving yet';
    const outcome = tookUs === null ? notServing : `takes ${timeSpanText(tookUs)} to join`;
    const joining = tookUs === null ? `${learner} tries to join ${leader}` : `${leader} synchronizes ${learner}`;
    return {
      title: leader === null ? `${learner} looks for the leader` : joining,
      summary: why === undefined ? `${learner} ${outcome}.` : `${learner} ${why}. It ${outcome}.`,
    };
  },
} as const;

export const REQUEST_TITLES = {
  forced: 'The expiry was forced.',
  timedOut: (timeoutMs: number): string =>
    `Its timeout${timeoutMs > 0 ? ` of ${timeoutText(timeoutMs)}` : ''} ran out. That’s checked once a tick.`,
  expiry: (server: string, client: string, isDone: boolean): string =>
    `${server} ${isDone ? 'expires' : 'tries to expire'} ${client}’s session`,
  noun(op: string | undefined, isWrite: boolean): RequestFacts['what'] {
    if (op === undefined) return 'request';
    if (isWrite) return 'write';
    return /^(?:get|exists|multiRead)/.test(op) ? 'read' : 'request';
  },
  request: requestHeading,
  write: writeHeading,
} as const;

function requestHeading({ client, server, what, isLocal, replyUs }: RequestFacts): Heading {
  const summary =
    replyUs === null
      ? 'No reply has arrived.'
      : `Reply after ${timeSpanText(replyUs)}${isLocal ? ', without asking another server' : ''}.`;
  if (what === 'connect') return { title: `${client} asks ${server} for a session`, summary };
  return {
    title: replyUs === null ? `${client} sends a ${what} to ${server}` : `${server} answers ${client}’s ${what}`,
    summary,
  };
}

function writeHeading({
  client,
  leader,
  txn,
  fate,
  acks,
  voters,
  watchers,
  loggers,
  quorumUs,
  replyUs,
}: WriteFacts): Heading {
  const write = `${client === null ? 'write' : `${client}’s write`} ${zxidText(txn.zxid)}`;
  const subject = client === null ? `Write ${zxidText(txn.zxid)}` : write;

  if (fate === 'open') {
    return { title: `${subject} is waiting`, summary: `It has acks from ${acks} of ${pluralize(voters, 'voter')}.` };
  }

  const who = loggers.length > LOGGERS_MAX ? pluralize(loggers.length, 'server') : joinWithAnd(loggers) || 'No server';
  const unacked = `${leader} never got a quorum’s acks. ${who} had logged it`;
  if (fate === 'orphaned') return { title: `${subject} has lost its leader`, summary: `${unacked}.` };
  if (fate === 'kept') return { title: `${subject} survives`, summary: `${unacked}, and the next leader has it.` };

  if (fate === 'dropped') {
    return { title: `${subject} is discarded`, summary: `${unacked}, but the next leader doesn’t have it.` };
  }

  const summary = `Quorum after ${timeSpanText(quorumUs)}${replyUs === null ? '' : `, reply after ${timeSpanText(replyUs)}`}.`;
  if (watchers.length > 0) {
    return {
      title: `${subject} fires ${watchers.length === 1 ? `${watchers[0]}’s watch` : `${watchers.length} clients’ watches`}`,
      summary,
    };
  }

  if (client !== null && txn.body.type === 'createSession') {
    return { title: `${leader} opens ${client}’s session`, summary };
  }

  return { title: `${leader} ${txn.body.type === 'error' ? 'rejects' : 'commits'} ${write}`, summary };
}
