/** Lab 1: leader election. The student implements the comparison of votes and the definition of a quorum. */
import { makeZxid } from '../base/zxid.ts';
import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import type { SandboxedCode } from './sandboxed-code.ts';
import { LAB_TEXT } from '../text/labs.ts';
import { makeVote, type Vote } from '../zookeeper/zab/vote.ts';
import { gradeAllOrNothing, callPredicate } from './check-answers.ts';
import { randomFaultSetting, withRandomRuns } from './hidden-settings.ts';
import type { CodeLab } from './lab.ts';
import { VOTE_SITUATIONS } from './situations/vote.ts';

export const VOTE_LAB: CodeLab = {
  id: 'vote',
  number: 1,
  title: 'Who should lead',
  folder: '01-who-should-lead',
  exports: ['voteBeats', 'containsQuorum'],
  editsOf: (code) => [
    { layer: 'zab', set: 'voteBeats', to: (candidate, mine) => beats(code, candidate, mine) },
    { layer: 'zab', set: 'containsQuorum', to: (sids, voters) => isQuorumPerStudent(code, sids, voters) },
  ],
  compared: (mine, reference, onOther) => ({
    voteBeats: (candidate, own) => {
      const answer = mine.voteBeats(candidate, own);
      if (answer !== reference.voteBeats(candidate, own)) onOther((names) => LAB_TEXT.otherVote(candidate, own, answer, names));
      return answer;
    },
    containsQuorum: (sids, voters) => {
      const answer = mine.containsQuorum(sids, voters);
      if (answer !== reference.containsQuorum(sids, voters)) onOther((names) => LAB_TEXT.otherQuorum(sids, voters, answer, names));
      return answer;
    },
  }),
  properties: ['I-LIVE', 'I-LEAD', 'I-LOSS'],
  grounds: withRandomRuns(VOTE_SITUATIONS, [3, 4, 5].map(randomFaultSetting)),
  points: { public: 30, hidden: 50 },
  hidden: 'by worst failure',
  countsMessages: true,
  questions: [
    { title: '`voteBeats` is a strict total order', points: 10, mark: ({ code }) => gradeAllOrNothing(10, flawInOrder(code)) },
    { title: '`containsQuorum` recognizes a majority', points: 10, mark: ({ code }) => gradeAllOrNothing(10, flawInQuorums(code)) },
  ],
};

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

/** Finds votes that `voteBeats` does not put into a strict total order; null if there are none. */
function flawInOrder(code: SandboxedCode): string | null {
  const beaten = VOTES.map((one) => VOTES.map((other) => beats(code, one, other)));
  const is = (a: number, b: number): boolean => beaten[a]?.[b] === true;
  for (const [a, one] of VOTES.entries()) {
    if (is(a, a)) return LAB_TEXT.beatsItself(one);
    for (const [b, other] of VOTES.entries()) {
      if (a < b && is(a, b) === is(b, a)) return LAB_TEXT.noOrder(one, other, is(a, b));
      const third = is(a, b) ? VOTES.find((_, c) => is(b, c) && is(c, a)) : undefined;
      if (third !== undefined) return LAB_TEXT.circle(one, other, third);
    }
  }
  return null;
}

/**
 * Finds a group of servers that `containsQuorum` gets wrong; null if there is none. Some groups contain an unknown server or list one
 * server repeatedly.
 */
function flawInQuorums(code: SandboxedCode): string | null {
  for (const count of [1, 2, 3, 4, 5]) {
    const voters = Array.from({ length: count }, (_, i) => i + 1);
    for (let group = 0; group < 1 << count; group++) {
      const sids = voters.filter((_, i) => (group & (1 << i)) !== 0);
      for (const requested of [sids, [...sids, 9], [...sids, ...sids.slice(0, 1), ...sids.slice(0, 1)]]) {
        const answer = isQuorumPerStudent(code, requested, voters);
        if (answer !== BUG_FREE_DECISIONS.zab.containsQuorum(requested, voters)) return LAB_TEXT.otherGroup(requested, voters, answer);
      }
    }
  }
  return null;
}
