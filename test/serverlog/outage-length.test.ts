// An outage is measured from its real start, and is only a bound where the logs don't show that.

import { expect, test } from 'vitest';
import { lengthBound } from '../../src/serverlog/diagnosis/outages.ts';
import { describeWorstIncident } from '../../src/serverlog/incident-lines.ts';
import { incidentViewModel } from '../../src/view/incident.ts';
import {
  followerTimesOut,
  follows,
  frozen,
  info,
  killed,
  leads,
  losesLeader,
  opens,
  refusedBy,
  restarts,
  warn,
} from './entries.ts';
import { reportOn } from './read.ts';

const limits = info(0, 3, 'tickTime set to 1000') + info(0, 3, 'syncLimit set to 5');
const dismisses = (at: number, sid: number): string => info(at, 3, `Synchronously closing socket to learner ${sid}.`);
const arrives = (at: number, sid: number): string => info(at, 3, `Follower sid: ${sid} : info : x`);
const dropsS1 = followerTimesOut(100) + dismisses(100, 1) + arrives(103, 2) + arrives(109, 1);
const timeout = 'java.net.SocketTimeoutException: Read timed out';
const [s1 = '', s2 = '', s3 = ''] = killed({});

test.for<[string, string[], string, string]>([
  [
    'a follower freezes',
    [limits + leads(0, 3) + dropsS1, follows(0, 2)],
    'At 09:01:35, s1 was outside the quorum for 14 s.',
    'exact',
  ],
  [
    'only one server has a log',
    [limits + leads(0, 3) + dropsS1],
    'At 09:01:35, s1 was outside the quorum for at least 14 s.',
    'at least',
  ],
  [
    'the timeout is unknown',
    [leads(0, 3) + dropsS1],
    'At 09:01:40, s1 was outside the quorum for one timeout plus 9 s.',
    'at least',
  ],
  [
    "the leader doesn't name the follower",
    [limits + leads(0, 3) + followerTimesOut(100) + arrives(103, 2), follows(0, 2)],
    'At 09:01:35, a follower was outside the quorum for 8 s.',
    'exact',
  ],
  [
    'a follower is cut off',
    [limits + leads(0, 3) + opens(200, 3), follows(0, 1) + losesLeader(100, 1, timeout) + follows(120, 1)],
    'At 09:01:35, s1 was outside the quorum for 25 s.',
    'exact',
  ],
  [
    'a dead leader is missed only after a timeout',
    [
      s1.replace('java.io.EOFException', timeout),
      s2.replace('java.io.EOFException', timeout) + opens(200, 2),
      limits + s3 + restarts(102, 3),
    ],
    'At 09:01:35, the ensemble had no leader for 6 s.',
    'exact',
  ],
  [
    "a leader's last entry bounds its freeze",
    frozen({}),
    'At 09:01:30, the ensemble had no leader for up to 11 s.',
    'at most',
  ],
])('a length is the same in the terminal, on the page, and in JSON if %s', ([, logs, sentence, bound]) => {
  const report = reportOn(logs);
  expect(describeWorstIncident(report)).toBe(sentence);
  expect(incidentViewModel(report).summary).toContain(sentence);
  expect(lengthBound(report.incidents[0]!.outages[0])).toBe(bound);
});

test("a frozen follower is named, and the leader isn't blamed for the connection that it finds closed", () => {
  const resumes = losesLeader(108, 1, 'java.net.SocketException: Broken pipe') + follows(109, 1);
  const { rootCause, others } = reportOn([limits + leads(0, 3) + dropsS1, follows(0, 1) + resumes]);
  expect([rootCause?.title, others]).toEqual(['s3 loses a follower, s1, that stopped responding', []]);
});

test('a stop counts from when the first peer notices it', () => {
  const misses = (at: number, sid: number): string => warn(at, sid, `Connection broken for id 1, my id = ${sid}`);
  const logs = [
    follows(0, 1) + restarts(80, 1),
    follows(0, 2) + refusedBy(70, 2, 1) + arrives(81, 1),
    leads(0, 3) + misses(50, 3),
  ];
  expect(describeWorstIncident(reportOn(logs))).toBe('At 09:00:50, s1 was outside the quorum for 31 s.');
});

test("a length isn't taken from a later warning, which shows only that the server had recovered by then", () => {
  const cantJoin = (at: number): string =>
    warn(
      at,
      1,
      'Unexpected exception, tries=0, connecting to /192.0.2.3:2888\njava.net.ConnectException: Connection refused',
    );
  const { incidents } = reportOn([
    cantJoin(0) +
      cantJoin(40) +
      cantJoin(80) +
      warn(2700, 1, 'Exception when following the leader\njava.io.EOFException'),
  ]);
  expect(incidents.flatMap(({ outages }) => outages.map(({ end }) => end))).not.toContain('recovered');
});

test("a port probe isn't a member", () => {
  expect(reportOn([leads(0, 3) + dismisses(5, 0)]).members).toEqual(['s1', 's2', 's3']);
});
