/** The words that a lesson's handshake adds to those of a sequence chart. */

import { joinWithAnd } from '../base/english.ts';
import { counterOf, zxidText, type Zxid } from '../base/zxid.ts';
import type { Vote } from '../zookeeper/zab/vote.ts';
import { timeSpanText } from './time.ts';

type Names = readonly string[];

export const BLOCK_TEXT = {
  election: 'Election',
  discovery: 'Discovery',
  sync: 'Synchronization',
  broadcast: 'Broadcast',
  joins: (learner: string): string => `${learner} joins`,
  epoch: (epoch: number): string => `Epoch ${epoch}`,
} as const;

export const SAVE_TEXT = {
  acceptedEpoch: (epoch: string): string => `saves acceptedEpoch ${epoch}`,
  history: (zxid: string): string => `saves history through ${zxid}`,
  currentEpoch: (epoch: string): string => `saves currentEpoch ${epoch}`,
  leaderEpoch: (epoch: string): string => `saves currentEpoch ${epoch} without waiting for acks`,
  write: (zxid: Zxid): string => `saves ${zxidText(zxid)}`,
} as const;

export const arrivalText = (sender: string, message: string): string => `only now gets ${sender}’s ${message}`;

export const OUTCOME_TEXT = {
  elected: (leader: string, vote: Vote | undefined): string =>
    `${leader} wins the election${vote === undefined ? '' : `, with currentEpoch ${vote.peerEpoch} and zxid ${zxidText(vote.zxid)}`}`,
  promised: (leader: string, quorum: Names): string =>
    `${leader} has a quorum of promises, from ${joinWithAnd(quorum)}`,
  established: (leader: string, history: Zxid): string =>
    `A quorum has acked NEWLEADER, so ${leader} commits ${counterOf(history) === 0 ? 'its history' : `everything through ${zxidText(history)}`}`,
  committed: (leader: string, zxid: Zxid): string => `A quorum has acked, so ${leader} commits ${zxidText(zxid)}`,
  refused: (leader: string, learner: string): string =>
    `${leader} turns ${learner} away, because ${learner}’s history is more recent`,
  noPromises: (leader: string): string => `${leader} never got a quorum of promises`,
  notEstablished: (leader: string): string =>
    `${leader} never got a quorum of acks for NEWLEADER, so it committed nothing`,
  notCommitted: (leader: string, zxid: Zxid): string => `${leader} never got a quorum of acks for ${zxidText(zxid)}`,
  waits: (learner: string, leader: string, leftUs: number): string =>
    `${learner} is still waiting for ${leader}, and will time out within ${timeSpanText(leftUs)}`,
  leaves: (server: string, departure: string): string => `${server} ${departure}`,
} as const;
