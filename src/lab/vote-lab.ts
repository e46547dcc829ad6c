/** Lab 1: leader election. The student implements the comparison of votes and the definition of a quorum. */

import { makeZxid } from '../base/zxid.ts';
import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import { LAB_TEXT } from '../text/labs.ts';
import { makeVote, type Vote } from '../zookeeper/zab/vote.ts';
import { gradeAllOrNothing, callPredicate } from './check-answers.ts';
import { randomFaultSetting, withRandomRuns } from './hidden-settings.ts';
import type { CodeLab } from './lab.ts';
import type { SandboxedCode } from './sandboxed-code.ts';
import { TENTH_EPOCH, VOTE_SITUATIONS } from './situations/vote.ts';

export const VOTE_LAB: CodeLab = {
  id: 'vote',
  number: 1,
  title: 'Leader election and quorums',
  folder: '01-who-should-lead',
  exports: ['voteBeats', 'containsQuorum'],
  editsOf: (code) => [
    { layer: 'zab', set: 'voteBeats', to: (candidate, mine) => beats(code, candidate, mine) },
    { layer: 'zab', set: 'containsQuorum', to: (sids, voters) => isQuorumPerStudent(code, sids, voters) },
  ],
  compared: (mine, reference, onOther) => ({
    voteBeats: (candidate, own) => {
      // Any order of the IDs may break a tie, as long as exactly one vote wins.
      const isOpen = isTie(candidate, own) && candidate.leader !== own.leader;
      const opposite = isOpen ? mine.voteBeats(own, candidate) : null;
      const answer = mine.voteBeats(candidate, own);
      if (answer !== reference.voteBeats(candidate, own) && opposite !== !answer) {
        onOther((names) => LAB_TEXT.otherVote(candidate, own, answer, names));
      }

      return answer;
    },
    containsQuorum: (sids, voters) => {
      const answer = mine.containsQuorum(sids, voters);
      if (answer !== reference.containsQuorum(sids, voters)) {
        onOther((names) => LAB_TEXT.otherQuorum(sids, voters, answer, names));
      }
      return answer;
    },
  }),
  properties: ['I-LIVE', 'I-LEAD', 'I-LOSS'],
  grounds: withRandomRuns(VOTE_SITUATIONS, [3, 4, 5].map(randomFaultSetting)),
  followUp: (code) => (flawInLateEpochs(code) === null ? null : TENTH_EPOCH),
  points: { public: 30, hidden: 50 },
  hidden: 'by worst failure',
  countsMessages: true,
  questions: [
    {
      title: '`voteBeats` is a strict total order',
      points: 10,
      mark: ({ code }) => gradeAllOrNothing(10, flawInVotes(code)),
    },
    {
      title: '`containsQuorum` recognizes a majority',
      points: 10,
      mark: ({ code }) => gradeAllOrNothing(10, flawInQuorums(code)),
    },
  ],
};

function isTie(one: Vote, other: Vote): boolean {
  return one.peerEpoch === other.peerEpoch && one.zxid === other.zxid;
}

function beats(code: SandboxedCode, candidate: Vote, mine: Vote): boolean {
  return callPredicate(code, 'voteBeats', [makeVote(candidate), makeVote(mine)]);
}

function isQuorumPerStudent(code: SandboxedCode, sids: readonly number[], voters: readonly number[]): boolean {
  return callPredicate(code, 'containsQuorum', [sids, voters]);
}

const EPOCHS = [1, 2, 3] as const;
const VOTES: readonly Vote[] = EPOCHS.flatMap((peerEpoch) =>
  [makeZxid(1, 2), makeZxid(1, 9), makeZxid(2, 1)].flatMap((zxid) =>
    [1, 2, 3].map((leader) => ({ leader, zxid, electionEpoch: 1, peerEpoch })),
  ),
);

/** Moves a vote from epochs 1 to 3 to epochs 9 to 11, where numbers no longer sort like text. */
function inLateEpoch(vote: Vote): Vote {
  return { ...vote, peerEpoch: vote.peerEpoch + 8, zxid: vote.zxid + makeZxid(8, 0) };
}

function flawInVotes(code: SandboxedCode): string | null {
  return flawInOrder(code, VOTES) ?? flawInLateEpochs(code) ?? flawInOrder(code, VOTES.map(inLateEpoch));
}

/** Finds two histories that `voteBeats` ranks correctly only while their epochs have one digit; null if there are none. */
function flawInLateEpochs(code: SandboxedCode): string | null {
  for (const one of VOTES) {
    for (const other of VOTES) {
      const right = BUG_FREE_DECISIONS.zab.voteBeats(one, other);
      if (isTie(one, other) || one.leader === other.leader || beats(code, one, other) !== right) continue;

      const [candidate, mine] = [inLateEpoch(one), inLateEpoch(other)];
      if (beats(code, candidate, mine) !== right) return LAB_TEXT.twoDigitEpoch(candidate, mine, !right);
    }
  }
  return null;
}

/** Finds votes that `voteBeats` does not put into a strict total order; null if there are none. */
function flawInOrder(code: SandboxedCode, votes: readonly Vote[]): string | null {
  const beaten = votes.map((one) => votes.map((other) => beats(code, one, other)));
  const is = (a: number, b: number): boolean => beaten[a]?.[b] === true;
  for (const [a, one] of votes.entries()) {
    if (is(a, a)) return LAB_TEXT.beatsItself(one);
    for (const [b, other] of votes.entries()) {
      if (a < b && is(a, b) === is(b, a)) return LAB_TEXT.noOrder(one, other, is(a, b));
      const third = is(a, b) ? votes.find((_, c) => is(b, c) && is(c, a)) : undefined;
      if (third !== undefined) return LAB_TEXT.circle(one, other, third);
    }
  }
  return null;
}

/**
 * Finds a group of servers that `containsQuorum` gets wrong; null if there is none. Some groups contain an unknown
 * server or list one server repeatedly.
 */
function flawInQuorums(code: SandboxedCode): string | null {
  for (const count of [1, 2, 3, 4, 5]) {
    const voters = Array.from({ length: count }, (_, i) => i + 1);
    for (let group = 0; group < 1 << count; group++) {
      const sids = voters.filter((_, i) => (group & (1 << i)) !== 0);
      for (const requested of [sids, [...sids, 9], [...sids, ...sids.slice(0, 1), ...sids.slice(0, 1)]]) {
        const answer = isQuorumPerStudent(code, requested, voters);
        if (answer !== BUG_FREE_DECISIONS.zab.containsQuorum(requested, voters)) {
          return LAB_TEXT.otherGroup(requested, voters, answer);
        }
      }
    }
  }
  return null;
}
