/** Words a standstill's cause, for the terminal, Story, and the map of outages alike. */

import { joinWithAnd, joinWithOr, pluralize } from '../../base/english.ts';
import type { LeaderCannotLog, Standstill, UnheardWinner } from './standstill.ts';

export function describeStandstill(cause: Standstill): string {
  return cause.kind === 'unheard-winner' ? describeUnheardWinner(cause) : describeLeaderCannotLog(cause);
}

function describeUnheardWinner({ winner, chosenBy, unheard, relays }: UnheardWinner): string {
  const choice = `${joinWithAnd(chosenBy)} ${chosenBy.length === 1 ? 'chooses' : 'choose'} ${winner}`;
  const relay = `${joinWithAnd(relays)} ${relays.length === 1 ? 'passes' : 'pass'} on the vote for ${winner}`;
  const opening = relays.length === 0 ? choice : `${relay}, and ${choice}`;
  return `${opening}. But ${winner} can't hear ${joinWithOr(unheard)}, so it has too few votes to take office.`;
}

function describeLeaderCannotLog({ leader, followers, stalled }: LeaderCannotLog): string {
  const answer = followers.length === 1 ? 'answers' : 'answer';
  const office =
    followers.length === 0
      ? `${leader} stays in office`
      : `${joinWithAnd(followers)} ${answer} ${leader}'s pings, so ${leader} stays in office`;
  const acks = pluralize(followers.length + 1 - stalled.length, 'ack');
  return `${office}. But ${joinWithAnd(stalled)} can't log, so a write gets only ${acks}, which is no quorum.`;
}
