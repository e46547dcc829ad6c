/** Words a standstill's cause, for the terminal, Story, and the map of outages alike. */

import { joinWithAnd, joinWithOr, pluralize } from '../../base/english.ts';
import type { LeaderCannotLog, Standstill, UnheardWinner } from './standstill.ts';

type Tense = 'present' | 'past';

const CANNOT = { present: "can't", past: "couldn't" } as const;

export function describeStandstill(cause: Standstill): string {
  return `${listClauses(cause, 'present').join('. But ')}.`;
}

/** Returns the same as one clause of a longer sentence. */
export function standstillClause(cause: Standstill, tense: Tense): string {
  return listClauses(cause, tense).join(', but ');
}

function listClauses(cause: Standstill, tense: Tense): string[] {
  if (cause.kind === 'unheard-winner') return describeUnheardWinner(cause, tense);
  if (cause.followers.length === 0) return [`${cause.leader} ${CANNOT[tense]} log writes`];
  return [describeOffice(cause, tense), describeMissingAcks(cause, tense)];
}

function describeUnheardWinner({ winner, chosenBy, unheard, relays }: UnheardWinner, tense: Tense): string[] {
  const choice = `${act(chosenBy, ['chooses', 'choose', 'chose'], tense)} ${winner}`;
  const relay = `${act(relays, ['passes', 'pass', 'passed'], tense)} on the vote for ${winner}`;
  const has = tense === 'present' ? 'has' : 'had';
  return [
    relays.length === 0 ? choice : `${relay}, and ${choice}`,
    `${winner} ${CANNOT[tense]} hear ${joinWithOr(unheard)}, so it ${has} too few votes to take office`,
  ];
}

/** Says why nobody replaces a leader that has followers. */
export function describeOffice({ leader, followers }: LeaderCannotLog, tense: Tense): string {
  const office = `${act([leader], ['stays', 'stay', 'stayed'], tense)} in office`;
  return `${act(followers, ['answers', 'answer', 'answered'], tense)} ${leader}'s pings, so ${office}`;
}

function describeMissingAcks({ followers, stalled }: LeaderCannotLog, tense: Tense): string {
  const count = followers.length + 1 - stalled.length;
  const acks = count === 0 ? 'no acks' : `only ${pluralize(count, 'ack')}, which is no quorum`;
  const gets = tense === 'present' ? 'gets' : 'got';
  return `${joinWithAnd(stalled)} ${CANNOT[tense]} log, so a write ${gets} ${acks}`;
}

function act(names: readonly string[], [one, many, past]: readonly [string, string, string], tense: Tense): string {
  const present = names.length === 1 ? one : many;
  return `${joinWithAnd(names)} ${tense === 'past' ? past : present}`;
}
