// Servers that start or stop at the same time, as one of them sees it.

import { describe, expect, test } from 'vitest';
import { formatReportAsMarkdown } from '../../src/serverlog/markdown.ts';
import {
  closesSocket,
  follows,
  heapFull,
  info,
  killed,
  leads,
  losesLeader,
  refusedBy,
  starts,
  warn,
} from './entries.ts';
import { reportOn } from './read.ts';

const hearsVote = (from: number, leader: number, state: string): string =>
  info(
    0,
    1,
    `Notification: ${leader} (n.leader), 0x0 (n.zxid), 0x1 (n.round), ${state} (n.state), ${from} (n.sid), 0x1 (n.peerEpoch)`,
  );

/** The log of s1, which follows s2 until these servers stop. */
function survivorLog(votes: string, stopped: readonly number[], exception?: string): string {
  const refusals = stopped.map((sid) => refusedBy(600, 1, sid)).join('');
  return starts(0, 1) + info(0, 1, 'LOOKING') + votes + follows(1, 1) + losesLeader(600, 1, exception) + refusals;
}

describe.for([
  ['votes for it', hearsVote(1, 1, 'LOOKING') + hearsVote(1, 2, 'LOOKING') + hearsVote(3, 3, 'LOOKING')],
  ['finds it leading', hearsVote(1, 1, 'LOOKING') + hearsVote(2, 2, 'LEADING') + hearsVote(3, 2, 'FOLLOWING')],
] as const)("a follower's log alone names the lost leader, if it %s", ([, votes]) => {
  const ofFive = hearsVote(4, 4, 'LOOKING') + hearsVote(5, 5, 'LOOKING') + votes;

  test.for([
    ['two of three', votes, [3, 2], ', and s3 was down too'],
    ['two of five', ofFive, [3, 2], ''],
    ['three of five', ofFive, [5, 3, 2], ', and s3 and s5 were down too'],
  ] as const)('when %s stop', ([, heard, stopped, others]) => {
    expect(reportOn([survivorLog(heard, stopped)]).rootCause).toMatchObject({
      title: `The leader, s2, stopped or was killed${others}`,
      scenario: 'failures/leader-crash',
    });
  });

  test('but not after a timeout, which a firewall can cause', () => {
    const log = survivorLog(votes, [2], 'java.net.SocketTimeoutException: Read timed out');
    expect(reportOn([log]).rootCause?.id).not.toBe('leader-stopped');
  });
});

test("a log that doesn't show who led names the lost quorum", () => {
  expect(reportOn([survivorLog('', [2, 3])]).rootCause?.title).toBe('s2 and s3 were down, so s1 lost its quorum');
});

describe('retries for five minutes after a start', () => {
  const retries = [1, 30, 60, 120, 180, 240, 300].map(
    (at) => refusedBy(at, 1, 2) + refusedBy(at, 1, 3) + info(at, 1, 'Notification time out: 60000'),
  );
  const waiting = starts(0, 1) + info(0, 1, 'LOOKING') + retries.join('');

  test('are no incident if a quorum follows', () => {
    const { rootCause, incidents, others } = reportOn([waiting + leads(310, 1)]);
    expect([rootCause, incidents]).toEqual([null, []]);
    expect(others.map(({ id }) => id)).toContain('peer-refuses');
  });

  test('are one if none does', () => {
    expect(reportOn([waiting]).rootCause?.id).toBe('peer-refuses');
  });

  test('are one if there was a quorum before', () => {
    expect(reportOn([leads(-100, 1) + waiting + leads(310, 1)]).incidents).not.toEqual([]);
  });
});

test('a session that was closed is never said to be left open, in either order of its lines', () => {
  const lines = [info(1, 3, 'Processed session termination for sessionid: 0x7a'), closesSocket(1)];
  for (const log of [lines, lines.toReversed()]) {
    const report = reportOn([
      log.join('').replace('INFO  [main:QuorumPeer@1] - Unable', 'WARN  [main:QuorumPeer@1] - Unable'),
    ]);
    expect([report.rootCause, report.others.map(({ title }) => title)]).toEqual([
      null,
      ['s3 sees a client close its connection'],
    ]);
  }
});

test("the advice asks why a server was down only if its log doesn't say", () => {
  const reportWith = (lastWords: string): string => {
    const [, s2 = '', s3 = ''] = killed({ after: refusedBy(100, 2, 1) + refusedBy(100, 2, 3) + refusedBy(160, 2, 3) });
    const broken = warn(40, 3, 'Connection broken for id 1, my id = 3\njava.io.EOFException');
    return formatReportAsMarkdown(reportOn([follows(0, 1) + lastWords, s2, s3 + broken]));
  };

  expect(reportWith('')).toContain('Find out why s1 was down');
  expect(reportWith(heapFull(40, 1))).not.toMatch(/Find out (?:why|what stopped) s1/);
  expect(reportWith(heapFull(40, 1))).toContain('Java heap space');
});
