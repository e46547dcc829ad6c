import { expect, test } from 'vitest';
import { hashText } from '../../../src/base/hash.ts';
import { peek } from '../../../src/base/parts.ts';
import { kindOf } from '../../../src/base/step.ts';
import { makeZxid } from '../../../src/base/zxid.ts';
import { breakBetween, healAll, openLinks, partition } from '../../../src/kernel/network-faults.ts';
import { runInput, runUntil } from '../../../src/kernel/run.ts';
import { forkWorld } from '../../../src/kernel/world.ts';
import type { ZabNote } from '../../../src/zookeeper/zab/note.ts';
import { RECV_WORKER, SEND_WORKER } from '../../../src/zookeeper/zab/thread-kinds.ts';
import { voteBeats } from '../../../src/zookeeper/zab/vote.ts';
import {
  electionOf,
  killServer,
  lookAgain,
  makeElectionWorld,
  nodeOfSid,
  peerOf,
  rolesOf,
  runMs,
  startServers,
  type ElectionOptions,
  type ElectionWorld,
} from '../../support/election-world.ts';
import { repeats } from '../../support/sample.ts';

const SEEDS = Array.from({ length: repeats(25, 4) }, (_, i) => String(i + 1));

function makeRunning(voters: readonly number[], options: ElectionOptions = {}): ElectionWorld {
  const ensemble = makeElectionWorld(voters, options);
  startServers(ensemble, ...voters);
  runMs(ensemble, 3000);
  return ensemble;
}

function act(ensemble: ElectionWorld, what: () => unknown): void {
  runInput(ensemble.world, ensemble.world.now, { type: 'fault' }, () => void what());
}

const notesOf = (ensemble: ElectionWorld, type: ZabNote['type'], sid: number): ZabNote[] =>
  ensemble.notes.filter((entry) => entry.note.type === type && entry.sid === sid).map((entry) => entry.note);

function electedAtMs(ensemble: ElectionWorld, sid: number): number {
  const entry = ensemble.notes.findLast((entry) => entry.note.type === 'elected' && entry.sid === sid);
  return entry === undefined ? -1 : entry.at / 1000;
}

test.each(['fine', 'coarse'] as const)(
  'servers with equal histories elect the highest id, in %s mode [ELEC-41]',
  (mode) => {
    for (const seed of SEEDS) {
      expect(rolesOf(makeRunning([1, 2, 3], { seed, mode }), 1, 2, 3)).toBe('1:FOLLOWING>3 2:FOLLOWING>3 3:LEADING>3');
      const five = makeRunning([1, 2, 3, 4, 5], { seed, mode });
      expect(rolesOf(five, 1, 2, 3, 4, 5)).toBe('1:FOLLOWING>5 2:FOLLOWING>5 3:FOLLOWING>5 4:FOLLOWING>5 5:LEADING>5');
    }
  },
);

test('an election of servers that are all up takes the finalizeWait and little more [ELEC-39, ELEC-42]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeRunning([1, 2, 3], { seed });
    for (const sid of [1, 2, 3]) {
      expect(electedAtMs(ensemble, sid)).toBeGreaterThan(200);
      expect(electedAtMs(ensemble, sid)).toBeLessThan(250);
    }
  }
});

test('each pair of servers ends up with one connection, opened by the larger id [CNX-01]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeRunning([1, 2, 3, 4, 5], { seed });
    const connected = openLinks(ensemble.world).map(({ ends }) => `${ends[0].node + 1}>${ends[1].node + 1}`);
    expect(connected.toSorted((a, b) => (a < b ? -1 : 1))).toEqual([
      '2>1',
      '3>1',
      '3>2',
      '4>1',
      '4>2',
      '4>3',
      '5>1',
      '5>2',
      '5>3',
      '5>4',
    ]);
    for (const node of ensemble.world.nodes) {
      const kinds = [...peek(ensemble.world.parts, node.part).threads.keys()].map(kindOf);
      expect(kinds.filter((kind) => kind === SEND_WORKER).length).toBe(4);
      expect(kinds.filter((kind) => kind === RECV_WORKER).length).toBe(4);
    }
  }
});

test('currentEpoch decides first, then zxid, then id [ELEC-41]', () => {
  const histories = {
    1: { zxid: makeZxid(1, 5), epoch: 2 },
    2: { zxid: makeZxid(1, 9), epoch: 1 },
    3: { zxid: makeZxid(1, 4), epoch: 2 },
  };
  expect(rolesOf(makeRunning([1, 2, 3], { histories }), 1, 2, 3)).toBe('1:LEADING>1 2:FOLLOWING>1 3:FOLLOWING>1');
});

test('two of three elect; the third joins them as a follower, even with the highest id, without a finalizeWait [ELEC-28, ELEC-29, ELEC-41]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeElectionWorld([1, 2, 3], { seed });
    startServers(ensemble, 1, 2);
    runMs(ensemble, 2000);
    expect(rolesOf(ensemble, 1, 2)).toBe('1:FOLLOWING>2 2:LEADING>2');
    const started = ensemble.world.now / 1000;
    startServers(ensemble, 3);
    runMs(ensemble, 1000);
    expect(rolesOf(ensemble, 1, 2, 3)).toBe('1:FOLLOWING>2 2:LEADING>2 3:FOLLOWING>2');
    expect(electedAtMs(ensemble, 3) - started).toBeLessThan(40);
  }
});

test('one server out of three elects nobody and backs off its notifications [ELEC-13]', () => {
  const ensemble = makeElectionWorld([1, 2, 3]);
  startServers(ensemble, 2);
  runMs(ensemble, 300_000);
  expect(peerOf(ensemble, 2).state).toBe('LOOKING');
  const timeouts = notesOf(ensemble, 'notification-timeout', 2).map(
    (note) => note.type === 'notification-timeout' && note.timeoutMs,
  );
  expect(timeouts.slice(0, 9)).toEqual([400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200, 60_000]);
  expect(notesOf(ensemble, 'election-started', 2).length).toBe(1);
});

test('after the leader dies, the survivors elect a new one in the next round [ELEC-11, ELEC-42]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeRunning([1, 2, 3], { seed });
    killServer(ensemble, 3);
    runMs(ensemble, 10);
    const lost = ensemble.world.now / 1000;
    lookAgain(ensemble, 1, 2);
    runMs(ensemble, 2000);
    expect(rolesOf(ensemble, 1, 2)).toBe('1:FOLLOWING>2 2:LEADING>2');
    expect(peerOf(ensemble, 1).currentVote).toMatchObject({ electionEpoch: 2 });
    expect(electedAtMs(ensemble, 2) - lost).toBeLessThan(250);
  }
});

test('a follower that restarts joins its ensemble again and takes over its round [ELEC-28, ELEC-29]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeRunning([1, 2, 3], { seed });
    for (let i = 0; i < 3; i++) {
      lookAgain(ensemble, 1, 2, 3);
      runMs(ensemble, 2000);
    }

    expect(electionOf(ensemble, 3).logicalclock).toBe(4);
    killServer(ensemble, 1);
    runMs(ensemble, 500);
    startServers(ensemble, 1);
    runMs(ensemble, 2000);
    expect(rolesOf(ensemble, 1, 2, 3)).toBe('1:FOLLOWING>3 2:FOLLOWING>3 3:LEADING>3');
    expect(electionOf(ensemble, 1).logicalclock).toBe(4);
  }
});

test('a restarted server is first sent the last message of each peer, however old, and may take round and vote from it [CNX-10]', () => {
  let adopted = 0;
  for (const seed of SEEDS) {
    const ensemble = makeRunning([1, 2, 3], { seed });
    lookAgain(ensemble, 1, 2, 3);
    runMs(ensemble, 2000);
    killServer(ensemble, 1);
    runMs(ensemble, 500);
    const resent = ensemble.notes.length;
    startServers(ensemble, 1);
    runMs(ensemble, 2000);
    const since = ensemble.notes.slice(resent);
    expect(since.some(({ note }) => note.type === 'last-message-resent' && note.peer === 1)).toBe(true);
    adopted += since.some(({ note, sid }) => note.type === 'round-adopted' && sid === 1) ? 1 : 0;
    expect(rolesOf(ensemble, 1)).toBe('1:FOLLOWING>3');
  }
  expect(adopted).toBeGreaterThan(0);
});

test('a connection that breaks during the election costs notification timeouts, not the election [CNX-13, ELEC-14]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeElectionWorld([1, 2, 3], { seed });
    startServers(ensemble, 1, 2, 3);
    for (const ms of [1, 1, 1, 2, 3]) {
      runMs(ensemble, ms);
      act(ensemble, () => breakBetween(ensemble.world, 0, 2, null, null));
      act(ensemble, () => breakBetween(ensemble.world, 1, 2, null, null));
    }

    runMs(ensemble, 10_000);
    // A server may follow a candidate that is not leading. In a full ensemble its discovery would fail, and it would
    // look for a leader again.
    const misled = [1, 2, 3].filter(
      (sid) => peerOf(ensemble, peerOf(ensemble, sid).currentVote?.leader ?? 0).state !== 'LEADING',
    );
    lookAgain(ensemble, ...misled);
    runMs(ensemble, 10_000);
    expect(['1:FOLLOWING>3 2:FOLLOWING>3 3:LEADING>3', '1:FOLLOWING>2 2:LEADING>2 3:FOLLOWING>2']).toContain(
      rolesOf(ensemble, 1, 2, 3),
    );
  }
});

test("an idle ensemble doesn't reopen broken connections until there is a message to send [CNX-13]", () => {
  const ensemble = makeRunning([1, 2, 3]);
  act(ensemble, () => breakBetween(ensemble.world, 1, 2, null, null));
  runMs(ensemble, 60_000);
  expect(openLinks(ensemble.world).length).toBe(2);
  lookAgain(ensemble, 1, 2, 3);
  runMs(ensemble, 3000);
  expect(openLinks(ensemble.world).length).toBe(3);
});

test('a server behind a partition elects nobody; after the heal it joins the others [ELEC-14, CNX-15]', () => {
  const ensemble = makeElectionWorld([1, 2, 3]);
  act(ensemble, () => partition(ensemble.world, [[0, 1], [2]]));
  startServers(ensemble, 1, 2, 3);
  runMs(ensemble, 20_000);
  expect(rolesOf(ensemble, 1, 2)).toBe('1:FOLLOWING>2 2:LEADING>2');
  expect(peerOf(ensemble, 3).state).toBe('LOOKING');
  expect(
    notesOf(ensemble, 'election-connection', 3).some(
      (note) => note.type === 'election-connection' && note.how === 'refused',
    ),
  ).toBe(true);

  act(ensemble, () => healAll(ensemble.world));
  runMs(ensemble, 120_000);
  expect(rolesOf(ensemble, 3)).toBe('3:FOLLOWING>2');
});

test('an observer learns who leads and never votes [ELEC-05, ELEC-11, ELEC-27]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeElectionWorld([1, 2, 3], { seed, observers: [7] });
    startServers(ensemble, 7);
    runMs(ensemble, 1000);
    startServers(ensemble, 1, 2, 3);
    runMs(ensemble, 10_000);
    expect(rolesOf(ensemble, 1, 2, 3, 7)).toBe('1:FOLLOWING>3 2:FOLLOWING>3 3:LEADING>3 7:OBSERVING>3');
    for (const sid of [1, 2, 3]) expect(electionOf(ensemble, sid).recvset.some((vote) => vote.sid === 7)).toBe(false);
  }
});

test("two of five voters plus an observer can't elect a leader [ELEC-05]", () => {
  const ensemble = makeElectionWorld([1, 2, 3, 4, 5], { observers: [7] });
  startServers(ensemble, 1, 2, 7);
  runMs(ensemble, 20_000);
  for (const sid of [1, 2, 7]) expect(peerOf(ensemble, sid).state).toBe('LOOKING');
});

test('a leader that restarts at once does not lead by the old votes of its followers [ELEC-30, ZOOKEEPER-1514]', () => {
  const restart = (seed: string, checksLeaderRound: boolean): number => {
    const ensemble = makeRunning([1, 2, 3], { seed, decisions: { checksLeaderRound } });
    lookAgain(ensemble, 1, 2, 3);
    runMs(ensemble, 2000);

    // After the first restart, each follower's last message is its reply to a looking server. The second restart then
    // receives only this message.
    for (let i = 0; i < 2; i++) {
      killServer(ensemble, 3);
      startServers(ensemble, 3);
      runMs(ensemble, 50);
    }

    return notesOf(ensemble, 'elected', 3).filter(
      (note) => note.type === 'elected' && note.how === 'joined-running-ensemble',
    ).length;
  };
  for (const seed of SEEDS) {
    expect(restart(seed, true)).toBe(0);
    expect(restart(seed, false)).toBe(1);
  }
});

test('a leader that restarts at once leads again by the last votes for it, which its followers resend [CNX-10, ELEC-28]', () => {
  const ensemble = makeRunning([1, 2, 3]);
  lookAgain(ensemble, 1, 2, 3);
  runMs(ensemble, 2000);
  killServer(ensemble, 3);
  startServers(ensemble, 3);
  runMs(ensemble, 1000);
  expect(rolesOf(ensemble, 3)).toBe('3:LEADING>3');
  expect(electionOf(ensemble, 3).logicalclock).toBe(2);
});

test('votes ordered by zxid and id without the epoch do not settle on the highest epoch', () => {
  const histories = { 1: { zxid: 0, epoch: 2 }, 2: { zxid: 0, epoch: 1 }, 3: { zxid: 0, epoch: 1 } };
  const leaderWith = (decisions: ElectionOptions['decisions'] = {}): number | undefined =>
    peerOf(makeRunning([1, 2, 3], { histories, decisions }), 2).currentVote?.leader;
  expect(leaderWith()).toBe(1);
  expect(
    leaderWith({
      voteBeats: (candidate, mine) => voteBeats({ ...candidate, peerEpoch: 0 }, { ...mine, peerEpoch: 0 }),
    }),
  ).toBe(3);
});

test("an election may never finish if votes aren't totally ordered [ZOOKEEPER-1419]", () => {
  const histories = { 1: { zxid: 0, epoch: 2 }, 2: { zxid: 0, epoch: 1 }, 3: { zxid: 0, epoch: 1 } };
  const countLooking = (decisions: ElectionOptions['decisions'] = {}): number => {
    // About half of all seeds loop forever. In the others the order of messages ends the election.
    const ensemble = makeElectionWorld([1, 2, 3], { histories, decisions, traced: false, seed: '2' });
    startServers(ensemble, 1, 2, 3);
    runUntil(ensemble.world, 60_000_000, repeats(200_000, 20_000));
    return [1, 2, 3].filter((sid) => peerOf(ensemble, sid).state === 'LOOKING').length;
  };

  const partialOrder: typeof voteBeats = (candidate, mine) =>
    candidate.peerEpoch > mine.peerEpoch ||
    candidate.zxid > mine.zxid ||
    (candidate.zxid === mine.zxid && candidate.leader > mine.leader);

  expect(countLooking({ voteBeats: partialOrder })).toBe(3);
  expect(countLooking()).toBe(0);
});

test('a forked election runs identically to the original, traced or not', () => {
  const hashes = [true, false].flatMap((traced) => {
    const ensemble = makeElectionWorld([1, 2, 3, 4, 5], { traced });
    startServers(ensemble, 1, 2, 3, 4, 5);
    runMs(ensemble, 2);
    const fork = forkWorld(ensemble.world);
    runMs(ensemble, 2000);
    runUntil(fork, ensemble.world.now);
    return [hashText(ensemble.world.hash), hashText(fork.hash)];
  });
  expect(new Set(hashes).size).toBe(1);
});

test('servers with staggered starts all agree on one leader [ELEC-41]', () => {
  for (const seed of SEEDS) {
    const ensemble = makeElectionWorld([1, 2, 3, 4, 5], { seed });
    for (const sid of [4, 1, 2, 5, 3]) {
      startServers(ensemble, sid);
      runMs(ensemble, 30);
    }

    runMs(ensemble, 5000);
    const leaders = new Set([1, 2, 3, 4, 5].map((sid) => peerOf(ensemble, sid).currentVote?.leader));
    expect(leaders.size).toBe(1);
    const [leader = 0] = leaders;
    expect(peerOf(ensemble, leader).state).toBe('LEADING');
    expect(nodeOfSid(ensemble, leader)).toBeGreaterThan(-1);
  }
});
