/** Narrates a run in plain sentences of at most 80 characters, for readers who do not know ZooKeeper. */

import type { EventNote } from '../../actions/note.ts';
import { joinWithAnd } from '../../base/english.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { SequenceOperation } from '../../zookeeper/client/items.ts';
import type { Operation, Result } from '../../zookeeper/server/protocol.ts';
import { describeLeftRole } from './left-role.ts';
import { describeResult } from './operations.ts';

/** Number of voters, how many of them can reach each other, and how many a quorum needs. */
export interface ReachableVoters {
  /**
   * Unit of the counts.
   * groups: each group needs a majority of its own weight.
   * votes: a single group, counted by weight.
   */
  readonly of: 'servers' | 'groups' | 'votes';
  readonly voters: number;
  readonly together: number;
  readonly needed: number;
}

/**
 * What a transaction changes: a znode's text (null for a deletion), or the start or end of a session. `error` means
 * that the request was refused and nothing changed.
 */
export type CommittedChange =
  | { readonly path: string; readonly text: string | null }
  | 'createSession'
  | 'closeSession'
  | 'error';

/** Context that the sentences need in addition to the notes. */
export interface BeginnerSentenceContext {
  readonly names: NameLookup;
  readonly majority: ReachableVoters | null;
  /** Change made by the transaction that the event commits; null if it changes no user data. */
  readonly written: CommittedChange | null;
}

const SENTENCE_LENGTH_MAX = 80;

/** Returns the sentence for the first of an event's notes whose sentence is short enough, or null if there is none. */
export function beginnerSentence(
  notes: readonly EventNote[],
  node: number,
  context: BeginnerSentenceContext,
): string | null {
  for (const note of notes) {
    const sentence = sentenceFor(note, context.names.node(node), context);
    if (sentence !== null && sentence.length <= SENTENCE_LENGTH_MAX) return sentence;
  }
  return null;
}

/**
 * Whether a successful operation's reply only confirms it. That's false for reads and for sequential creates, which
 * return the new name.
 */
function isPlainConfirmation(operation: Operation, result: Result | null): boolean {
  if (result !== null && 'path' in result && 'path' in operation) return result.path === operation.path;
  return ['setData', 'setACL', 'delete', 'deleteContainer', 'reconfig'].includes(operation.op);
}

const NODE_DOWN_VERBS = {
  kill: 'is killed',
  exit: 'exits',
  'power-loss': 'is powered off',
  removed: 'is permanently removed',
} as const;

function sentenceFor(
  note: EventNote,
  who: string,
  { names, majority, written }: BeginnerSentenceContext,
): string | null {
  switch (note.type) {
    case 'node-up':
      return `${who} starts.`;
    case 'node-down':
      return `${who} ${NODE_DOWN_VERBS[note.how]}.${quorumSentence(majority)}`;
    case 'node-paused':
      return `${who} is paused.${quorumSentence(majority)}`;
    case 'recovered':
      return note.lastProcessedZxid <= 0 ? `${who} starts with an empty disk.` : `${who} recovers its data from disk.`;
    case 'election-started':
      if (note.vote.leader < 0) return `${who} asks who the leader is. As an observer, it can't vote.`;
      return names.server(note.vote.leader) === who ? `${who} starts by voting for itself.` : null;
    case 'elected':
      return names.server(note.leader) === who
        ? `${who} wins the election with a majority of the votes.`
        : `${who} will follow ${names.server(note.leader)}.`;
    case 'established':
      return note.epoch === 0 ? `${who} is running standalone.` : `${who} is now the leader of epoch ${note.epoch}.`;
    case 'sync-plan':
      return syncSentence(note.mode, who, names.server(note.sid), note.proposals);
    case 'learner-acked-newleader':
      return `${who} tells the leader of epoch ${note.epoch} that it has caught up.`;
    case 'committed':
      return savedSentence(changeText(written), note.acks.map(names.server));
    case 'truncated':
      return `${who} discards the writes that the leader doesn't have.`;
    case 'client-session':
      return note.how === 'created' ? `${who} opens a session.` : `${who} reconnects and keeps the same session.`;
    case 'client-returned':
      return note.error === 'CONNECTIONLOSS'
        ? `${who} is disconnected and can't tell whether the request succeeded.`
        : note.error === 'OK' && isPlainConfirmation(note.operation, note.result)
          ? `${who} gets a success reply.`
          : `${who} gets a reply: ${describeResult(note.error, note.result)}`;
    case 'client-sequence-done':
      return note.error === 'OK' ? lockSentence(note.command.op, who) : null;
    case 'left-role':
      return `${who} ${describeLeftRole(note)}.`;
    case 'client-expired':
      return `${who}'s session has expired.`;
    case 'acted':
      return note.action.type === 'partition' && note.applied
        ? partitionSentence(note.action.groups.map((group) => group.map(names.node)))
        : null;
    default:
      return stateSentence(note, who, names);
  }
}

function lockSentence(op: SequenceOperation['op'], who: string): string | null {
  return op === 'lock' ? `${who} acquires the lock.` : op === 'unlock' ? `${who} releases the lock.` : null;
}

function stateSentence(note: EventNote, who: string, names: NameLookup): string | null {
  if (note.type === 'state') return note.state === 'LOOKING' ? `${who} is looking for a leader.` : null;
  if (note.type !== 'client-state') return null;
  if (note.state === 'CONNECTED') return `${who} is connected to ${names.node(note.server)}.`;
  return note.state === 'CONNECTING' ? `${who} is looking for a server.` : null;
}

/** Maximum number of characters quoted from a znode's text. */
const QUOTE_LENGTH_MAX = 24;

function changeText(written: CommittedChange | null): string {
  if (written === null) return 'A write';
  if (written === 'createSession') return 'A new session';
  if (written === 'closeSession') return 'A session close';
  if (written === 'error') return 'A failed request';

  const { path, text } = written;
  if (text === null) return `The deletion of ${path}`;
  return text === '' ? path : `“${text.length > QUOTE_LENGTH_MAX ? `${text.slice(0, QUOTE_LENGTH_MAX - 1)}…` : text}”`;
}

/** Names the servers that have a change on disk, or counts them if their names are too long. */
function savedSentence(what: string, servers: readonly string[]): string {
  if (servers.length === 1) return `${what} is committed now that ${joinWithAnd(servers)} has it on disk.`;
  const named = `${what} is committed: a quorum (${joinWithAnd(servers)}) has it on disk.`;
  return named.length <= SENTENCE_LENGTH_MAX
    ? named
    : `${what} is committed: a quorum of ${servers.length} has it on disk.`;
}

/**
 * Describes a partition. If only one group is named, all other nodes form the rest. Groups with too many names are
 * counted.
 */
function partitionSentence(groups: readonly (readonly string[])[]): string {
  if (groups.length > 2) return `The network splits into ${groups.length} parts.`;
  const [first = [], second] = groups;
  const sentence = (wordsOf: (group: readonly string[]) => string): string =>
    second === undefined
      ? `${wordsOf(first)} ${first.length === 1 ? 'is' : 'are'} cut off from all others.`
      : `The network splits, separating ${wordsOf(first)} from ${wordsOf(second)}.`;

  const named = sentence(joinWithAnd);
  return named.length <= SENTENCE_LENGTH_MAX
    ? named
    : sentence((group) => (group.length <= 2 ? joinWithAnd(group) : `${group.length} hosts`));
}

function quorumSentence(majority: ReachableVoters | null): string {
  if (majority === null) return '';
  const { of, voters, together, needed } = majority;
  if (of === 'servers' && together === 0) return ' No servers are left.';
  if (of === 'servers' && together === 1 && needed > 1) return " One server alone isn't a quorum.";
  return ` ${together} of ${voters} ${of} can communicate, ${together >= needed ? 'which is a' : 'so there is no'} quorum.`;
}

function syncSentence(mode: string, who: string, peer: string, proposals: number): string | null {
  if (mode === 'TRUNC') return `${who} tells ${peer} to discard the writes that ${who} doesn't have.`;
  if (mode === 'SNAP') return `${who} sends ${peer} a snapshot of all its data.`;
  return proposals === 0 ? `${who} finds no writes to send to ${peer}.` : `${who} sends ${peer} the writes it missed.`;
}
