// The Raft that "Zab beside Raft" records: five servers with pre-vote, check-quorum, and ReadIndex, as in etcd. It has
// no snapshots, membership changes, or client sessions. Time is in milliseconds, and a message takes one.

import { drawBelow, makeKey, streamOf, type DrawKey } from '../../../src/base/random.ts';
import { SERVER_NAMES } from '../../../web/pages/raft/recording.ts';

const HEARTBEAT_MS = 100;
export const TIMEOUT_MS = 1000;
const QUORUM = 3;

export interface Entry {
  readonly term: number;
  /** Null for a new leader's empty entry. */
  readonly value: string | null;
}

export interface Read {
  /** The first round of heartbeats that the leader sent after the read arrived. */
  readonly round: number;
  value: string | null;
}

interface Progress {
  readonly name: string;
  next: number;
  match: number;
  /** The latest round of heartbeats that the follower has answered. */
  round: number;
}

interface Leadership {
  readonly role: 'leader';
  readonly peers: readonly Progress[];
  /** The followers that have answered since `checkedAt`. */
  readonly active: Set<string>;
  checkedAt: number;
  round: number;
  reads: Read[];
}

type State =
  | { readonly role: 'down' }
  | { readonly role: 'follower'; readonly leader: string | null; readonly heardAt: number }
  | { readonly role: 'pre-candidate' | 'candidate'; readonly votes: Set<string> }
  | Leadership;

/** Only `term`, `vote`, and `log` survive a restart. */
export interface Server {
  readonly name: string;
  term: number;
  vote: string | null;
  readonly log: Entry[];
  /** The number of committed entries. */
  commit: number;
  state: State;
  isPaused: boolean;
  /** As in etcd, timers count the server's own ticks, so they stand still during a pause. */
  clock: number;
  dueAt: number;
}

type Body =
  | { readonly type: 'request-vote'; readonly isPre: boolean; readonly lastTerm: number; readonly length: number }
  | { readonly type: 'vote'; readonly isPre: boolean; readonly isGranted: boolean }
  | {
      readonly type: 'append';
      readonly index: number;
      readonly previousTerm: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
      readonly round: number;
    }
  | { readonly type: 'appended'; readonly round: number; readonly isMatch: boolean; readonly next: number }
  | { readonly type: 'newer-term' }
  | { readonly type: 'propose'; readonly value: string };

export type Message = Body & { readonly from: string; readonly to: string; readonly term: number };
type MessageOf<Type> = Extract<Message, { type: Type }>;

export interface Cluster {
  readonly servers: readonly Server[];
  /** Each cut link, as `linkOf` names it. */
  readonly cuts: Set<string>;
  readonly key: DrawKey;
  draws: number;
  messages: Message[];
}

export const linkOf = (a: string, b: string): string => [a, b].toSorted().join(' ');

/** s5 campaigns first, so that both sides begin with the same leader. */
export function openCluster(seed: string): Cluster {
  const servers = SERVER_NAMES.map((name): Server => {
    return { name, term: 0, vote: null, log: [], commit: 0, state: DOWN, isPaused: false, clock: 0, dueAt: 0 };
  });

  const cluster = { servers, cuts: new Set<string>(), key: makeKey(seed), draws: 0, messages: [] };
  for (const server of servers) start(cluster, server);
  servers.at(-1)!.dueAt = 0;
  return cluster;
}

const DOWN: State = { role: 'down' };

export function kill(server: Server): void {
  server.state = DOWN;
  server.commit = 0;
  server.isPaused = false;
}

export function start(cluster: Cluster, server: Server): void {
  if (server.state.role === 'down') becomeFollower(cluster, server, server.term, null);
}

/** A follower forwards the write. A server that knows no leader drops it. */
export function write(cluster: Cluster, server: Server, value: string): void {
  send(cluster, server, server.name, { type: 'propose', value });
}

/** Begins a ReadIndex. The read gets its value once a quorum has confirmed that the server still leads. */
export function read(cluster: Cluster, server: Server): Read {
  const { state } = server;
  if (state.role !== 'leader' || server.isPaused) return { round: Infinity, value: null };

  const request = { round: state.round + 1, value: null };
  state.reads.push(request);
  broadcast(cluster, server, state);
  return request;
}

/** Lets one millisecond pass. */
export function tick(cluster: Cluster): void {
  const arrived = cluster.messages.filter(({ from, to }) => !cluster.cuts.has(linkOf(from, to)));
  cluster.messages = [];

  for (const server of cluster.servers) {
    if (server.state.role === 'down') continue;

    const inbox = arrived.filter(({ to }) => to === server.name);
    if (server.isPaused) {
      cluster.messages.push(...inbox);
      continue;
    }

    server.clock += 1;
    for (const message of inbox) receive(cluster, server, message);
    if (server.clock >= server.dueAt) onTimeout(cluster, server);
  }
}

const termAt = ({ log }: Server, length: number): number => log[length - 1]?.term ?? 0;
const peersOf = ({ name }: Server): string[] => SERVER_NAMES.filter((each) => each !== name);

function send(cluster: Cluster, server: Server, to: string, body: Body, term = server.term): void {
  cluster.messages.push({ ...body, from: server.name, to, term });
}

function resetTimer(cluster: Cluster, server: Server): void {
  cluster.draws += 1;
  server.dueAt = server.clock + TIMEOUT_MS + drawBelow(cluster.key, streamOf(server.name), cluster.draws, TIMEOUT_MS);
}

function onTimeout(cluster: Cluster, server: Server): void {
  const { state } = server;
  if (state.role !== 'leader') return campaign(cluster, server, 'pre-candidate');

  // Check-quorum: a leader steps down if no majority has answered it for a whole timeout.
  if (server.clock - state.checkedAt >= TIMEOUT_MS) {
    if (state.active.size + 1 < QUORUM) return becomeFollower(cluster, server, server.term, null);
    state.active.clear();
    state.checkedAt = server.clock;
  }

  broadcast(cluster, server, state);
}

function becomeFollower(cluster: Cluster, server: Server, term: number, leader: string | null): void {
  if (term > server.term) server.vote = null;
  server.term = term;
  server.state = { role: 'follower', leader, heardAt: server.clock };
  resetTimer(cluster, server);
}

function campaign(cluster: Cluster, server: Server, role: 'pre-candidate' | 'candidate'): void {
  const isPre = role === 'pre-candidate';
  if (!isPre) {
    server.term += 1;
    server.vote = server.name;
  }
  server.state = { role, votes: new Set([server.name]) };
  resetTimer(cluster, server);

  const { length } = server.log;
  for (const to of peersOf(server)) {
    send(cluster, server, to, { type: 'request-vote', isPre, lastTerm: termAt(server, length), length });
  }
}

function becomeLeader(cluster: Cluster, server: Server): void {
  const peers = peersOf(server).map((name) => ({ name, next: server.log.length, match: 0, round: 0 }));
  server.state = { role: 'leader', peers, active: new Set(), checkedAt: server.clock, round: 0, reads: [] };
  server.log.push({ term: server.term, value: null });
  broadcast(cluster, server, server.state);
}

function broadcast(cluster: Cluster, server: Server, leadership: Leadership): void {
  server.dueAt = server.clock + HEARTBEAT_MS;
  leadership.round += 1;
  for (const peer of leadership.peers) replicate(cluster, server, peer, leadership.round);
}

function replicate(cluster: Cluster, server: Server, { name, next }: Progress, round: number): void {
  const { log, commit } = server;
  const previousTerm = termAt(server, next);
  send(cluster, server, name, { type: 'append', index: next, previousTerm, entries: log.slice(next), commit, round });
}

function receive(cluster: Cluster, server: Server, message: Message): void {
  if (message.type === 'propose') return onPropose(cluster, server, message);
  if (message.type === 'request-vote' && hasLiveLeader(server)) return;

  // A pre-vote changes nobody's term, unless its refusal reveals a newer one.
  const isPreVote = 'isPre' in message && message.isPre && (message.type === 'request-vote' || message.isGranted);
  if (message.term > server.term && !isPreVote) becomeFollower(cluster, server, message.term, null);

  if (message.type === 'request-vote') onRequestVote(cluster, server, message);
  else if (message.type === 'vote') onVote(cluster, server, message);
  else if (message.type === 'append') onAppend(cluster, server, message);
  else if (message.type === 'appended') onAppended(cluster, server, message);
}

function hasLiveLeader({ state, clock }: Server): boolean {
  if (state.role === 'leader') return true;
  return state.role === 'follower' && state.leader !== null && clock - state.heardAt < TIMEOUT_MS;
}

function onPropose(cluster: Cluster, server: Server, { value }: MessageOf<'propose'>): void {
  const { state } = server;
  if (state.role === 'leader') {
    server.log.push({ term: server.term, value });
    broadcast(cluster, server, state);
  } else if (state.role === 'follower' && state.leader !== null) {
    send(cluster, server, state.leader, { type: 'propose', value });
  }
}

function onRequestVote(cluster: Cluster, server: Server, request: MessageOf<'request-vote'>): void {
  const { from, term, isPre, lastTerm, length } = request;
  const myLastTerm = termAt(server, server.log.length);
  const isUpToDate = lastTerm > myLastTerm || (lastTerm === myLastTerm && length >= server.log.length);
  const isFree = isPre || server.vote === null || server.vote === from;
  const isGranted = term >= server.term && isUpToDate && isFree;

  if (isGranted && !isPre) {
    server.vote = from;
    resetTimer(cluster, server);
  }
  send(cluster, server, from, { type: 'vote', isPre, isGranted }, isGranted ? term : server.term);
}

function onVote(cluster: Cluster, server: Server, { from, term, isPre, isGranted }: MessageOf<'vote'>): void {
  const { state } = server;
  const isAwaited = term === server.term && state.role === (isPre ? 'pre-candidate' : 'candidate');
  if (!isGranted || !isAwaited || !('votes' in state)) return;

  state.votes.add(from);
  if (state.votes.size < QUORUM) return;
  if (isPre) campaign(cluster, server, 'candidate');
  else becomeLeader(cluster, server);
}

function onAppend(cluster: Cluster, server: Server, message: MessageOf<'append'>): void {
  const { from, term, index, previousTerm, entries, commit, round } = message;
  if (term < server.term) return send(cluster, server, from, { type: 'newer-term' });
  becomeFollower(cluster, server, term, from);

  const { log } = server;
  if (index > log.length || termAt(server, index) !== previousTerm) {
    const next = Math.min(index - 1, log.length);
    return send(cluster, server, from, { type: 'appended', round, isMatch: false, next });
  }

  // A late message mustn't remove the entries that have followed it.
  const conflict = entries.findIndex((entry, i) => log[index + i]?.term !== entry.term);
  if (conflict !== -1) log.splice(index + conflict, Infinity, ...entries.slice(conflict));

  const next = index + entries.length;
  server.commit = Math.max(server.commit, Math.min(commit, next));
  send(cluster, server, from, { type: 'appended', round, isMatch: true, next });
}

function onAppended(cluster: Cluster, server: Server, message: MessageOf<'appended'>): void {
  const { from, term, round, isMatch, next } = message;
  const { state } = server;
  if (state.role !== 'leader' || term !== server.term) return;

  const peer = state.peers.find(({ name }) => name === from)!;
  state.active.add(from);
  peer.round = Math.max(peer.round, round);
  peer.next = next;
  if (!isMatch) return replicate(cluster, server, peer, state.round);

  // Counting copies commits only an entry of the leader's own term (section 5.4.2 of the Raft paper).
  peer.match = Math.max(peer.match, next);
  const stored = reachedByQuorum(state, 'match');
  if (termAt(server, stored) === server.term) server.commit = Math.max(server.commit, stored);
  if (termAt(server, server.commit) === server.term) answerReads(server, state);
}

/** The leader itself is always ahead of its followers. */
function reachedByQuorum({ peers }: Leadership, field: 'match' | 'round'): number {
  return peers.map((peer) => peer[field]).toSorted((a, b) => b - a)[QUORUM - 2]!;
}

function answerReads({ log, commit }: Server, leadership: Leadership): void {
  const confirmed = reachedByQuorum(leadership, 'round');
  for (const request of leadership.reads.filter(({ round }) => round <= confirmed)) {
    request.value = log.slice(0, commit).findLast(({ value }) => value !== null)?.value ?? '';
  }
  leadership.reads = leadership.reads.filter(({ round }) => round > confirmed);
}
