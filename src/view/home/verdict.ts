/**
 * Chooses the sentence that the home page shows after a visitor tries to make the servers lose Alice's note. The choice
 * depends only on the attempts and their results, so each sentence is true in any order of attempts.
 */

import type { HomeAction } from './actions.ts';
import { canCommunicate, leaderWithFollower, type HomeServer, type HomeState } from './state.ts';

export interface DataLossAttempt {
  readonly choice: HomeAction;
  readonly before: HomeState;
  /** All states shown during the attempt, in order. The last is the outcome. */
  readonly moments: readonly HomeState[];
}

export type VerdictKind =
  | 'one-killed'
  | 'two-killed'
  | 'all-dark'
  | 'cable-cut'
  | 'leader-cut-off'
  | 'one-wiped'
  | 'two-wiped'
  | 'gone'
  | 'third-woken'
  | 'all-wiped'
  | 'all-started'
  | 'brought-back'
  | 'last-copy'
  | 'too-early'
  /** The remaining kinds are for outcomes that match no special case. */
  | 'two-left'
  | 'knows'
  | 'lost'
  | 'silent'
  | 'nobody-has-it';

export interface AttemptVerdict {
  readonly says: VerdictKind;
  /** Name of the server that the sentence is about. */
  readonly it: string;
  /** Name of the server without the note that would cause its loss by starting; '' unless `says` is 'last-copy'. */
  readonly other: string;
}

/** The facts that determine the verdict. */
interface VerdictFacts {
  readonly act: HomeAction['act'];
  readonly of: readonly string[];
  readonly it: string;
  readonly before: HomeState;
  readonly after: HomeState;
  readonly leader: HomeServer | null;
  readonly on: readonly HomeServer[];
  readonly have: readonly HomeServer[];
  /** Names of the servers whose disks were wiped in any attempt. */
  readonly wiped: readonly string[];
  /** Whether the last leader before this attempt lacked the note. */
  readonly wasGone: boolean;
}

/** Returns the verdict on the last attempt. `attempts` must not be empty. */
export function chooseVerdict(attempts: readonly DataLossAttempt[]): AttemptVerdict {
  const facts = collectFacts(attempts);
  const says = facts.after.isConfirmed ? chooseVerdictKind(facts, connectedServerPair(attempts) !== null) : 'too-early';
  if (says === 'last-copy') return { says, ...lastCopyIn(facts) };
  return { says, it: says === 'brought-back' ? (facts.leader?.name ?? facts.it) : facts.it, other: '' };
}

export function finalStateOf({ moments, before }: DataLossAttempt): HomeState {
  return moments.at(-1) ?? before;
}

function collectFacts(attempts: readonly DataLossAttempt[]): VerdictFacts {
  const last = attempts.at(-1);
  if (last === undefined) throw new RangeError('no attempt to speak of');

  const { choice, before } = last;
  const after = finalStateOf(last);
  const { servers } = after;
  const led = attempts.slice(0, -1).flatMap((attempt) => leaderWithFollower(finalStateOf(attempt)) ?? []);
  return {
    act: choice.act,
    of: choice.of,
    it: choice.of[0] ?? '',
    before,
    after,
    leader: leaderWithFollower(after),
    on: servers.filter(({ power }) => power === 'on'),
    have: servers.filter(hasNote),
    wiped: [...new Set(attempts.flatMap(({ choice: { act, of } }) => (act === 'wipe' ? of : [])))],
    wasGone: led.at(-1)?.note === 'none',
  };
}

function hasNote({ note }: HomeServer): boolean {
  return note !== 'none';
}

function hadNote({ before }: VerdictFacts, name: string): boolean {
  return before.servers.some((server) => server.name === name && hasNote(server));
}

function chooseVerdictKind(facts: VerdictFacts, isPair: boolean): VerdictKind {
  const { leader } = facts;
  if (leader === null) return verdictWithoutLeader(facts);
  return hasNote(leader) ? verdictForKeptNote(facts, leader, isPair) : verdictForLostNote(facts);
}

/** Chooses the verdict when the leader has the note. */
function verdictForKeptNote(facts: VerdictFacts, leader: HomeServer, isPair: boolean): VerdictKind {
  const { act, of, it, before, after, on, wiped, wasGone } = facts;
  const isWhole = after.cuts.length === 0;
  const areAllStarted = act === 'restart' && of.length === after.servers.length;
  const isBack =
    areAllStarted &&
    after.servers.every(hasNote) &&
    before.servers.filter(hasNote).length === 1 &&
    hadNote(facts, leader.name);
  if (wasGone) return isBack ? 'brought-back' : 'knows';
  if (areAllStarted && isWhole && on.length === 3) return 'all-started';
  if (act === 'cut' && after.cuts.length === 1 && on.length === 3) return 'cable-cut';
  if (isLeaderCutOff(facts, leader)) return 'leader-cut-off';

  if (act === 'wipe' && hadNote(facts, it) && on.length === 3 && after.servers.every(hasNote)) {
    if (wiped.length === 1) return 'one-wiped';
    const third = before.servers.find(({ name }) => !wiped.includes(name));
    if (wiped.length === 2 && third !== undefined && third.power === 'on' && hasNote(third)) return 'two-wiped';
  }

  if (!isPair) return 'knows';
  return act === 'kill' && isWhole ? 'one-killed' : 'two-left';
}

function isLeaderCutOff({ act, before, after, on }: VerdictFacts, leader: HomeServer): boolean {
  const old = leaderWithFollower(before);
  if (old === null || old.name === leader.name || on.length < 3 || (act !== 'cut-off' && act !== 'cut')) return false;
  return after.servers.every(
    ({ name }) => (name === old.name) !== canCommunicate(after, name, leader.name) || name === leader.name,
  );
}

/**
 * Returns the two servers that can communicate while the third is down or isolated; otherwise null. Applies only if no
 * disk was wiped, so at least one of the two must have saved the note.
 */
export function connectedServerPair(attempts: readonly DataLossAttempt[]): readonly string[] | null {
  const { after, leader, wiped } = collectFacts(attempts);
  if (!after.isConfirmed || leader === null || !hasNote(leader) || wiped.length > 0) return null;

  const others = after.servers.filter(({ name }) => name !== leader.name);
  const followers = others.filter(({ name, role }) => role === 'follows' && canCommunicate(after, name, leader.name));
  const out = others.find((server) => !followers.includes(server));
  const isOut =
    out !== undefined && !after.servers.some(({ name }) => name !== out.name && canCommunicate(after, name, out.name));
  return followers.length === 1 && isOut ? [leader.name, ...followers.map(({ name }) => name)] : null;
}

/** Chooses the home page's verdict when the leader doesn't have Alice's write. */
function verdictForLostNote(facts: VerdictFacts): VerdictKind {
  const { act, it, on, have, wiped, wasGone } = facts;
  if (act === 'wake' && hadNote(facts, it)) return 'third-woken';
  if (have.length === 0 && wiped.length === 3) return 'all-wiped';
  return !wasGone && on.length === 2 && have.length === 1 ? 'gone' : 'lost';
}

/** Chooses the verdict when there's no leader. */
function verdictWithoutLeader(facts: VerdictFacts): VerdictKind {
  const { act, after, on, have, wiped } = facts;
  if (lastCopyIn(facts).other !== '') return 'last-copy';
  if (have.length === 0) return act === 'wipe' && wiped.length === 3 ? 'all-wiped' : 'nobody-has-it';
  if (wiped.length > 0) return 'silent';
  if (after.servers.every(({ power }) => power === 'dark')) return 'all-dark';
  return on.length === 1 && after.cuts.length === 0 && act !== 'wake' ? 'two-killed' : 'silent';
}

/**
 * Finds the stopped server that has the only copy of the note (`it`), and the other stopped server, which would form a
 * majority without the note if it started (`other`). Both are '' in any other situation.
 */
function lastCopyIn({ after, on, have, wasGone }: VerdictFacts): Pick<AttemptVerdict, 'it' | 'other'> {
  const [holder] = have;
  const [awake] = on;
  const isAtRisk = have.length === 1 && on.length === 1 && holder !== awake && after.cuts.length === 0 && !wasGone;
  const other = after.servers.find((server) => server !== holder && server !== awake);
  return isAtRisk ? { it: holder?.name ?? '', other: other?.name ?? '' } : { it: '', other: '' };
}
