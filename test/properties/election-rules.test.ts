import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findElectionMistake } from '../../src/properties/causes/election-rules.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import type { ServerState } from '../../src/zookeeper/zab/packet.ts';
import { receivedVote } from '../../src/zookeeper/zab/vote-set.ts';
import { electionOf } from '../support/scripted-notes.ts';

function brokenRule(text: string) {
  const { properties } = runToEnd(openRun(parseScenario(text, 'bug'), { check: ['I-RULE'] }));
  return properties.find(({ id }) => id === 'I-RULE')?.violation?.kind;
}

test.for([
  ['zookeeper-975', 'elected-by-minority'],
  ['zookeeper-1514', 'led-by-old-votes'],
  ['joins-by-next-config', 'leader-ignored'],
])('%s breaks the rule %s, and its fix breaks none', ([bug, kind]) => {
  const text = readFileSync(`scenarios/bugs/${bug}.yaml`, 'utf8');
  expect([text, text.replace(/^mutations: .*$/m, '')].map(brokenRule)).toEqual([kind, undefined]);
});

test("a server may join a leader only with a quorum and that leader's word", () => {
  const joins = (...states: ServerState[]) => {
    const outofelection = states.map((state, i) => ({
      sid: i + 1,
      state,
      leader: 3,
      zxid: 0,
      electionEpoch: 1,
      peerEpoch: 1,
      version: 2,
    }));
    return findElectionMistake(electionOf({ outofelection }), 4, {
      type: 'elected',
      leader: 3,
      round: 1,
      how: 'joined-running-ensemble',
    });
  };

  expect(joins('FOLLOWING')).toBe('elected-by-minority');
  expect(joins('FOLLOWING', 'FOLLOWING')).toBe('leader-unconfirmed');
  expect(joins('FOLLOWING', 'FOLLOWING', 'FOLLOWING')).toBe('leader-unconfirmed');
  expect(joins('FOLLOWING', 'FOLLOWING', 'LEADING')).toBeNull();
});

test('a quorum may not elect a candidate if another has a later epoch or zxid', () => {
  const proposal = { leader: 3, zxid: 5, electionEpoch: 1, peerEpoch: 2 };
  const against = (peerEpoch: number, zxid: number) => {
    const recvset = [{ ...proposal, leader: 1, peerEpoch, zxid }, proposal, proposal].map((vote, i) =>
      receivedVote(vote, i + 1, 'LOOKING', 0),
    );
    return findElectionMistake(electionOf({ recvset, proposal }), 3, {
      type: 'elected',
      leader: 3,
      round: 1,
      how: 'quorum',
    });
  };
  expect([against(3, 4), against(2, 6), against(2, 5), against(1, 9)]).toEqual([
    'elected-outdated',
    'elected-outdated',
    null,
    null,
  ]);
});
