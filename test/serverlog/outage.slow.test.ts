// The root cause must explain the outage: an entry that couldn't have caused it changes nothing, and one that could
// have takes its place.

import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { roughDurationText } from '../../src/serverlog/diagnosis/finding.ts';
import { describeWorstIncident, formatIncidentLine, listIncidents } from '../../src/serverlog/incident-lines.ts';
import { formatReportAsMarkdown } from '../../src/serverlog/markdown.ts';
import { formatDate } from '../../src/serverlog/read/timestamp.ts';
import { BURSTS_MAX } from '../../src/serverlog/rule-matches.ts';
import { APPLICATION_RULES } from '../../src/serverlog/rules/applications.ts';
import { CLIENT_RULES } from '../../src/serverlog/rules/client.ts';
import { LOG_RULES } from '../../src/serverlog/rules/match.ts';
import { REQUEST_RULES } from '../../src/serverlog/rules/requests.ts';
import { SECURITY_RULES } from '../../src/serverlog/rules/security.ts';
import { incidentViewModel } from '../../src/view/incident.ts';
import { laneText } from '../../web/text/incident.ts';
import { repeats } from '../support/sample.ts';
import {
  closesSocket,
  expires,
  followerTimesOut,
  follows,
  frozen,
  fsync,
  heapFull,
  info,
  killed,
  leads,
  losesLeader,
  opens,
  refusedBy,
  restarts,
  starts,
  timeAt,
  warn,
} from './entries.ts';
import { CLIENT_ENTRIES, SERVER_ENTRIES } from './harmless-entries.ts';
import { logLine, reportOn, SAMPLES, sixIncidents } from './read.ts';

const ENTRIES = { ...SERVER_ENTRIES, ...CLIENT_ENTRIES };
const INCIDENTS = readdirSync(`${SAMPLES}incidents`)
  .map((file) => file.replace('.txt.gz', ''))
  .filter((name) => name !== 'start');

const incident = (name: string): string => gunzipSync(readFileSync(`${SAMPLES}incidents/${name}.txt.gz`)).toString();
const causeOf = (...logs: string[]): string | undefined => reportOn(logs).rootCause?.id;

const clientLine = (time: string, message: string): string =>
  `${time} WARN org.apache.zookeeper.ClientCnxn - ${message}\n`;
const connects = (time: string, session = '0x7a'): string =>
  clientLine(
    time,
    `Session establishment complete on server k1/192.0.2.1:2181, session id = ${session}, negotiated timeout = 6000`,
  );

/**
 * Adds the entries to each server's log, after the entry at this share of its length, and to the log of a client that
 * has just connected.
 */
function addEntries(log: string, ids: readonly string[], share: number): string[] {
  const entries = log.split(/^(?=\S+ +\| \d{4}-\d\d-\d\d )/m);
  const ofServers = ids.flatMap((id) => SERVER_ENTRIES[id] ?? []);
  let time = '';
  for (const prefix of new Set(entries.map((entry) => entry.slice(0, entry.indexOf('| ') + 2)))) {
    const own = entries.flatMap((entry, i) => (entry.startsWith(prefix) ? [i] : []));
    const at = own[Math.floor(share * (own.length - 1))]!;
    time = entries[at]!.slice(prefix.length, prefix.length + 23);
    for (const message of ofServers) {
      entries[at] +=
        `${prefix}${time} - WARN  [NIOWorkerThread-1:NIOServerCnxn@1] - ${message.replaceAll('\n', `\n${prefix}`)}\n`;
    }
  }

  const ofClient = ids.flatMap((id) => CLIENT_ENTRIES[id] ?? []).map((message) => clientLine(time, message));
  return [entries.join(''), connects(time) + ofClient.join('')];
}

test('every rule whose harm reaches one caller has an entry, which it matches', () => {
  const byDefault = [...REQUEST_RULES, ...SECURITY_RULES, ...CLIENT_RULES, ...APPLICATION_RULES];
  const rules = LOG_RULES.filter((rule) =>
    rule.reach === undefined ? byDefault.includes(rule) : rule.reach === 'request' || rule.reach === 'connection',
  );
  expect(rules.filter(({ id, ends }) => ends === undefined && !(id in ENTRIES)).map(({ id }) => id)).toEqual([]);

  const start = `zk1  | ${logLine(0, 1, 'INFO', 'LOOKING')}`;
  const isMatched = (id: string): boolean =>
    reportOn(addEntries(start, [id], 0)).events.some(({ match }) => match?.rule.id === id);
  expect(Object.keys(ENTRIES).filter((id) => !isMatched(id))).toEqual([]);
});

describe.for(INCIDENTS)('the root cause of %s', (name) => {
  const log = incident(name);
  const verdictOf = (logs: readonly string[]) => {
    const { id, evidence } = incidentViewModel(reportOn(logs)).rootCause!;
    return { id, servers: evidence.map(({ server }) => server) };
  };

  test('stays when all harmless entries are added, early, in the middle, or anywhere else', async () => {
    const verdict = verdictOf([log]);
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 100 }), (percent) => {
        expect(verdictOf(addEntries(log, Object.keys(ENTRIES), percent / 100))).toEqual(verdict);
      }),
      { numRuns: repeats(30, 2), examples: [[5], [50]] },
    );
  });

  test('stays when any one harmless entry is added', { tags: ['release'] }, () => {
    const { id } = verdictOf([log]);
    const changesIt = (entry: string): boolean =>
      [0.05, 0.5].some((share) => verdictOf(addEntries(log, [entry], share)).id !== id);
    expect(Object.keys(ENTRIES).filter(changesIt)).toEqual([]);
  });
});

const stepsDown =
  info(100, 3, 'Shutdown called. For the reason Not sufficient followers synced') + info(100, 3, 'LOOKING');
const busyClients = Array.from({ length: 2100 }, (_, i) => info(101, 1, `Committing global session 0x2${i}`)).join('');
const losesFollower =
  warn(50, 3, 'Unexpected exception in LearnerHandler: \njava.io.EOFException') +
  warn(50, 3, 'Connection broken for id 1, my id = 3');
const bothRefuse = refusedBy(100, 3, 1) + refusedBy(100, 3, 2);
const failsToStart = (seconds: number, sid: number): string =>
  warn(seconds, sid, 'Invalid config, exiting abnormally\njava.lang.IllegalArgumentException: myid file is missing');
const tooLarge = (seconds: number, session: string): string =>
  warn(seconds, 3, `Close of session ${session}\njava.io.IOException: Len error 1500040`);
const badCertificate = (thread: string): string =>
  `${timeAt(1)} [myid:1] - WARN  [${thread}] - PKIX path building failed\n`;
const clientLog = (id: string, seconds: number): string =>
  connects(timeAt(0)) + clientLine(timeAt(seconds), CLIENT_ENTRIES[id]!);
const clientExpires = clientLine(timeAt(100), 'Unable to reconnect to ZooKeeper service, session 0x7a has expired');

test.for<[string, string | undefined, string[]]>([
  ["the leader's heap fills just before it dies", 'heap-full', killed({ s3: heapFull(98, 3) })],
  ['the leader dies of a full heap and restarts', 'heap-full', killed({ s3: heapFull(98, 3) + restarts(110, 3) })],
  ['the leader outlives a full heap', 'leader-stopped', killed({ s3: heapFull(20, 3) + opens(60, 3) })],
  ["a follower's heap fills before the leader dies", 'leader-stopped', killed({ s1: heapFull(98, 1) })],
  [
    "the next leader's heap fills later, and its log ends",
    'heap-full',
    killed({ after: leads(101, 2) + heapFull(500, 2) }),
  ],
  [
    'the next leader outlives a full heap',
    'leader-stopped',
    killed({ after: leads(101, 2) + heapFull(500, 2) + expires(600, 2) }),
  ],
  ["the old leader can't start again", 'myid-missing', killed({ s3: starts(110, 3) + failsToStart(110, 3) })],
  [
    'the old leader starts at the second attempt',
    'leader-stopped',
    killed({ s3: starts(110, 3) + failsToStart(110, 3) + restarts(120, 3) }),
  ],
  ['the leader restarts after a client has exited', 'leader-stopped', [leads(0, 3) + expires(20) + restarts(25, 3)]],
  ['the leader restarts after its heap has filled', 'heap-full', [leads(0, 3) + heapFull(20, 3) + restarts(25, 3)]],
  [
    'a follower restarts after a long silence',
    'server-stopped',
    [follows(0, 1) + restarts(50, 1), leads(0, 3) + expires(100)],
  ],
  ['a follower restarts at once', 'session-timed-out', [follows(0, 1) + restarts(5, 1), leads(0, 3) + expires(100)]],
  ['a second copy of the leader gets nowhere', 'session-timed-out', [leads(0, 3) + expires(20) + starts(25, 3)]],
  [
    "both followers' ports refuse connections",
    'majority-stopped',
    [leads(0, 3) + fsync(99, 3, 12_000) + stepsDown + bothRefuse],
  ],
  [
    'both followers time out',
    'majority-silent',
    [leads(0, 3) + followerTimesOut(99) + followerTimesOut(99) + stepsDown],
  ],
  [
    'both followers time out while one stalls',
    'fsync-stall',
    [leads(0, 3) + followerTimesOut(99) + followerTimesOut(99) + stepsDown, follows(0, 1) + fsync(103, 1, 13_000)],
  ],
  [
    "a follower's log begins with its restart",
    'server-stopped',
    [leads(0, 3) + losesFollower + expires(100), restarts(80, 1)],
  ],
  [
    'a server starts late',
    'session-timed-out',
    [leads(0, 3) + refusedBy(1, 3, 1) + info(21, 3, 'Follower sid: 1 : info : x') + expires(100), restarts(20, 1)],
  ],
  [
    'a firewall may be what refuses them',
    'peer-refuses',
    [leads(0, 3) + followerTimesOut(100) + stepsDown + bothRefuse],
  ],
  [
    'a follower that refuses connections is running',
    'peer-refuses',
    [leads(0, 3) + stepsDown + bothRefuse, follows(0, 1) + opens(110, 1)],
  ],
  ['a stall is shorter than the timeout', 'leader-closed', [follows(0, 1) + fsync(99, 1, 8000) + losesLeader(100, 1)]],
  [
    'two stalls in a row outlast the timeout',
    'fsync-slow',
    [follows(0, 1) + fsync(93, 1, 7000) + losesLeader(99, 1) + fsync(100, 1, 7000)],
  ],
  [
    'two stalls are seconds apart',
    'leader-closed',
    [follows(0, 1) + fsync(90, 1, 7000) + losesLeader(99, 1) + fsync(100, 1, 7000)],
  ],
  [
    'a stall is within half a tick of the timeout',
    'fsync-slow',
    [follows(0, 1) + fsync(99, 1, 9200) + losesLeader(100, 1)],
  ],
  [
    'a client leaves long before a stall that harms nobody',
    undefined,
    [closesSocket(13) + expires(20) + fsync(9000, 3, 9000)],
  ],
  ['a client falls silent long before a stall', 'session-timed-out', [expires(20) + fsync(9000, 3, 22_000)]],
  [
    'only warnings show a refusal, and later a lost follower',
    'follower-silent',
    [refusedBy(0, 3, 1) + followerTimesOut(2700)],
  ],
  ['a full heap prevents the next election', 'heap-full', killed({ after: heapFull(105, 2) })],
  ["the leader's disk stalls before it's killed", 'leader-stopped', killed({ s3: fsync(99, 3, 12_000) })],
  ["the leader's disk stalls while it's silent", 'fsync-stall', frozen({ after: fsync(120, 3, 30_000) })],
  ["the leader's disk stalled long before it froze", 'leader-frozen', frozen({ before: fsync(40, 3, 30_000) })],
  ["a follower's disk stalls while the leader is silent", 'leader-frozen', frozen({ s1: fsync(120, 1, 30_000) })],
  ['the leader resumes with a full heap', 'heap-full', frozen({ after: heapFull(120, 3) })],
  ['thousands of clients connect while the leader is silent', 'leader-frozen', frozen({ s1: busyClients })],
  [
    'nothing explains a lost quorum',
    'quorum-lost',
    [leads(0, 3) + fsync(99, 3, 1500) + stepsDown + warn(101, 3, 'ZK down')],
  ],
  ['the followers turn out to be down', 'peer-refuses', [leads(0, 3) + stepsDown + refusedBy(101, 3, 1)]],
  [
    "a follower's stall costs the quorum",
    'fsync-stall',
    [leads(0, 3) + stepsDown, follows(0, 1) + fsync(103, 1, 13_000)],
  ],
  [
    'nothing explains why a follower lost its leader',
    'leader-closed',
    [follows(0, 1) + fsync(50, 1, 1500) + losesLeader(100, 1)],
  ],
  ['a follower stalls and is dropped', 'fsync-stall', [follows(0, 1) + fsync(99, 1, 12_000) + losesLeader(100, 1)]],
  [
    'another follower stalls',
    'leader-closed',
    [follows(0, 1) + losesLeader(100.5, 1), follows(0, 2) + fsync(99, 2, 12_000)],
  ],
  ['a client exits while a server is down', 'peer-refuses', [leads(0, 3) + expires(20) + refusedBy(50, 3, 1)]],
  [
    "a client exits while a peer's certificate fails",
    'certificate-untrusted',
    [expires(100), badCertificate('main:QuorumCnxManager@1')],
  ],
  [
    "a client exits while another's certificate fails",
    'session-timed-out',
    [expires(100), badCertificate('main:NettyServerCnxn@1')],
  ],
  ['a client exits after a follower has died', 'follower-gone', [leads(0, 3) + losesFollower + expires(100)]],
  ['a follower has only just left', 'session-timed-out', [leads(0, 3) + losesFollower + expires(55)]],
  [
    'a follower comes back',
    'session-timed-out',
    [leads(0, 3) + losesFollower + info(70, 3, 'Follower sid: 1 : info : x') + expires(100)],
  ],
  ['a server starts at the second attempt', 'session-timed-out', [expires(100), failsToStart(0, 1) + follows(5, 1)]],
  ['a stall covers a session timeout', 'fsync-slow', [leads(0, 3) + expires(100) + fsync(101, 3, 7000)]],
  ["the session's own request is too large", 'request-too-large', [tooLarge(95, '0x7a') + expires(100)]],
  ["another session's request is too large", 'session-timed-out', [tooLarge(95, '0x7b') + expires(100)]],
  ["the session's client was paused", 'client-paused', [expires(100), clientLog('client-paused', 135)]],
  ["a client can't reconnect in time", 'connect-timeout', [clientLog('connect-timeout', 95) + clientExpires]],
  ['a client is denied a request', 'session-expired', [clientLog('no-auth', 99) + clientExpires]],
  [
    'a client had reconnected since its fault',
    'session-expired',
    [clientLog('reply-too-large', 20) + connects(timeAt(21)) + clientExpires],
  ],
])('if %s, the root cause is %s', ([, id, logs]) => {
  expect(causeOf(...logs)).toBe(id);
});

test('the root cause quotes the stall that led to the outage, even if another was longer', () => {
  const logs = frozen({
    before: fsync(60, 3, 50_000),
    after: fsync(120, 3, 30_000),
    s1: fsync(300, 1, 60_000) + warn(301, 1, SERVER_ENTRIES['too-many-connections']!),
  });
  const { rootCause, others } = reportOn(logs);
  expect(rootCause).toMatchObject({
    title: "s3's disk stalled: an fsync took 30000 ms",
    count: 3,
    evidence: [{ server: 's3' }],
  });
  expect(others[0]?.id).toBe('leader-frozen');
});

describe('two killed followers', () => {
  const log = incident('followers-killed');
  const only = (sid: number): string => log.replaceAll(new RegExp(`^(?!zk${sid}).*\n`, 'gm'), '');

  test('stay the root cause after a stall of any length on any server', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1000, max: 30_000 }), (sid, ms) => {
        const stall = `zk${sid}  | 2027-01-02 08:29:${sid === 1 ? 46 : 57},600 [myid:${sid}] - WARN  [SyncThread:${sid}:FileTxnLog@1] - fsync-ing the write ahead log in SyncThread:${sid} took ${ms}ms\n`;
        const entries = [...only(sid).split(/^(?=\S+ +\| 2027)/m), stall].sort((a, b) =>
          a.slice(0, 30).localeCompare(b.slice(0, 30)),
        );
        const { rootCause, others } = reportOn([1, 2, 3].map((each) => (each === sid ? entries.join('') : only(each))));
        expect([rootCause?.id, others.some(({ id }) => id.startsWith('fsync'))]).toEqual(['majority-stopped', true]);
      }),
      {
        numRuns: repeats(20, 2),
        examples: [
          [2, 6000],
          [3, 12_000],
        ],
      },
    );
  });

  test('show in each log alone', () => {
    expect([1, 2, 3].map((sid) => causeOf(only(sid)))).toEqual([
      'server-stopped',
      'server-stopped',
      'majority-stopped',
    ]);
  });

  test("aren't shown as down from their last entry on", () => {
    expect(
      incidentViewModel(reportOn([log]))
        .lanes.map(laneText)
        .join('\n'),
    ).toContain('s1: Election; Follower; No log entries; Election');
  });
});

test("the report asks for other servers' logs only if some are missing", () => {
  const logs = [follows(0, 1) + losesLeader(100, 1), leads(0, 2) + opens(200, 2)];
  const asks = (some: string[]): boolean => /logs?\b/.test(reportOn(some).rootCause!.steps.join(' '));
  expect([asks(logs.slice(0, 1)), asks(logs)]).toEqual([true, false]);
});

test("a leader that resumes just after its followers time out wasn't cut off, even if its connections are reset", () => {
  const reset = warn(101.5, 3, 'Unexpected exception in LearnerHandler: \njava.net.SocketException: Connection reset');
  expect(
    causeOf(
      ...frozen({ after: reset + info(102, 3, 'Shutdown called. For the reason Not sufficient followers synced') }),
    ),
  ).toBe('leader-silent');
});

test("a member that goes on without its AdminServer is stuck for another reason, and its votes aren't denied", () => {
  const admin = `Problem starting AdminServer
a.AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands
Caused by: java.net.BindException: Address already in use`;
  const report = reportOn([warn(0, 2, admin) + info(0, 2, 'LOOKING') + info(26, 2, 'Notification time out: 25600 ms')]);
  expect(report.rootCause?.id).toBe('election-stuck');
  expect(report.others).toMatchObject([
    { title: 's2 runs without its AdminServer because port 8080 is already in use' },
  ]);

  expect(formatReportAsMarkdown(report)).not.toMatch(/no votes|out of contact|can't start/);
});

describe('a recording of six incidents', () => {
  /**
   * In each stretch between two quiet moments, the second of its first fault, the causes, and how bad it was (1 is the
   * worst).
   */
  const STRETCHES = [
    { from: '10:04:00', fault: '10:04:18', causes: ['leader-stopped'], rank: 4 },
    { from: '10:05:00', fault: '10:05:30', causes: ['majority-stopped'], rank: 1 },
    { from: '10:07:00', fault: '10:07:23', causes: ['session-timed-out'], rank: 6 },
    { from: '10:08:00', fault: '10:08:36', causes: ['leader-frozen'], rank: 3 },
    { from: '10:09:30', fault: '10:10:02', causes: ['leader-stopped', 'server-stopped'], rank: 2 },
    { from: '10:11:40', fault: '10:12:16', causes: ['server-stopped'], rank: 5 },
  ].map((stretch) => ({
    ...stretch,
    fromMs: Date.parse(`2027-01-03T${stretch.from}Z`),
    faultMs: Date.parse(`2027-01-03T${stretch.fault}Z`),
  }));

  const entries = sixIncidents()
    .split(/^(?=\S+ +\| 2027)/m)
    .map((text) => ({ text, atMs: Date.parse(`${text.slice(7, 26).replace(' ', 'T')}Z`) }));
  const cut = (fromMs: number, toMs: number): string[] => [
    entries.flatMap(({ text, atMs }) => (fromMs <= atMs && atMs < toMs ? text : [])).join(''),
  ];

  test('gives each its time, length, and cause', () => {
    expect(linesOf([sixIncidents()])).toEqual([
      '10:05:30: the ensemble had no leader for 50.2 s. s1 and s3 were down, so s2 lost its quorum.',
      '10:10:23: the ensemble had no leader for 29.5 s. The leader, s2, stopped or was killed, and s1 was already down.',
      '10:08:36: the ensemble had no leader for 5.5 s. The leader, s3, froze for at least 20 seconds.',
      '10:04:18: the ensemble had no leader for 808 ms. The leader, s3, stopped or was killed.',
      '10:10:02: s1 was outside the quorum for 72.7 s. s1 stopped or was killed (1 more incident like this, for 33.3 s in all).',
      '10:07:30: a session ended. s3 expires session 0x200003729490005 after 6000 ms without a heartbeat.',
    ]);
  });

  test('keeps each cause, with its own evidence, and puts the worst first, wherever it is cut at quiet moments', async () => {
    const index = fc.integer({ min: 0, max: 5 });
    const shiftMs = fc.integer({ min: -8000, max: 5000 });

    // A client opens a session every ten seconds, which shows each server's role. A cut just before the fault leaves no
    // such entry.
    const leadMs = fc.integer({ min: 0, max: 20_000 });
    const whole = reportOn([sixIncidents()]).incidents.map(({ outages: [worst] }) => worst);
    const check = (a: number, b: number, earlyMs: number, lateMs: number): void => {
      const [first, last] = [Math.min(a, b), Math.max(a, b)];
      const endOf = (i: number): number => STRETCHES[i + 1]?.fromMs ?? Infinity;
      const { incidents } = reportOn(cut(STRETCHES[first]!.faultMs - earlyMs, endOf(last) + lateMs));
      const found = incidents.map(({ outages, cause }) => {
        const i = STRETCHES.findLastIndex(({ fromMs }) => fromMs <= outages[0].fromMs);
        const times = cause!.evidence.flatMap(({ quotes }) => quotes.map(({ atMs }) => atMs));
        expect(times.filter((atMs) => atMs < STRETCHES[i]!.fromMs || atMs > endOf(i))).toEqual([]);
        const { kind, fromMs, toMs } = outages[0];
        expect(
          whole.filter(
            (each) => each.kind === kind && Math.abs(each.fromMs - fromMs) + Math.abs(each.toMs - toMs) < 200,
          ),
        ).toHaveLength(1);

        return { stretch: STRETCHES[i]!, id: cause!.id };
      });

      const included = STRETCHES.slice(first, last + 1);
      expect(included.map((each) => found.filter(({ stretch }) => stretch === each).map(({ id }) => id))).toEqual(
        included.map(({ causes }) => causes),
      );

      expect(found[0]?.stretch.rank).toBe(Math.min(...included.map(({ rank }) => rank)));
    };

    await fc.assert(fc.property(index, index, leadMs, shiftMs, check), {
      numRuns: STRETCHES.length + repeats(200, 3),
      examples: STRETCHES.map((_, i): [number, number, number, number] => [i, i, 0, 0]),
    });
  });

  const linesWhere = (isKept: (entry: (typeof entries)[number]) => boolean): string[] =>
    linesOf([entries.flatMap((entry) => (isKept(entry) ? entry.text : [])).join('')]);

  test('gives only a bound for a freeze if the timeout is cut away', () => {
    expect(describeWorstIncident(reportOn(cut(STRETCHES[3]!.faultMs, STRETCHES[4]!.fromMs)))).toBe(
      'At 10:08:36, the ensemble had no leader for up to 5.5 s.',
    );
  });

  test('keeps its order with only warnings', () => {
    expect(linesWhere(({ text }) => /^.* - (?:WARN|ERROR) /.test(text))).toEqual([
      '10:05:31: the ensemble had no leader for at least 25.5 s. s1 and s3 were down, so s2 lost its quorum.',
      '10:10:23: the ensemble had no leader for at least 25.5 s. s1 and s2 were down, so s3 lost its quorum.',
      '10:08:41: the ensemble had no leader for an unknown time. s2 loses its leader, which stopped responding.',
      '10:04:18: the ensemble had no leader for an unknown time. s1 loses its leader, which closed the connection.',
    ]);
  });

  test.for([
    ['zk1', 's1 stopped or was killed'],
    ['zk2', 's1 and s3 were down'],
    ['zk3', 'The leader, s2, stopped or was killed, and s1 was already down'],
  ] as const)(
    "puts a lasting problem first in %s's log alone, and claims nothing about the ensemble",
    ([name, worst]) => {
      const lines = linesWhere(({ text }) => text.startsWith(name));
      expect(lines[0]).toContain(worst);
      expect(lines.join()).not.toContain('the ensemble');
    },
  );
});

const linesOf = (logs: string[]): string[] => listIncidents(reportOn(logs)).map(formatIncidentLine);

describe('several incidents', () => {
  /** s3 steps down, and leads again after this many seconds. */
  const outage = (at: number, seconds: number | null): string =>
    info(at, 3, 'Shutdown called. For the reason Not sufficient followers synced') +
    info(at, 3, 'LOOKING') +
    (seconds === null ? '' : leads(at + seconds, 3));

  const diverges = (at: number): string => warn(at, 3, 'Digests are not matching. Value is Zxid.');
  const stillLooks = (at: number): string => info(at, 3, 'Notification time out: 400 ms');

  test.for<[string, string, string]>([
    ['diverged data outranks any time without a leader', outage(100, 500) + diverges(900), '09:15:00: data was lost'],
    [
      'the longer outage wins',
      outage(100, 20) + outage(300, 45) + outage(500, 30),
      '09:05:00: s3 had no leader for at least 45 s',
    ],
    [
      'an open outage outranks a longer one',
      outage(100, 500) + outage(900, null) + stillLooks(920),
      '09:15:00: s3 had no leader for at least 20 s',
    ],
    [
      'time without a leader outranks a missing server',
      outage(10, 5) + refusedBy(100, 3, 1) + refusedBy(400, 3, 1),
      '09:00:10: s3 had no leader',
    ],
    [
      'even a failover outranks a missing server',
      outage(10, 2) + refusedBy(100, 3, 1) + refusedBy(400, 3, 1),
      '09:00:10: s3 had no leader',
    ],
    [
      'a failover outranks an ended session',
      expires(10) + outage(100, 1),
      '09:01:40: s3 had no leader for at least 1 s',
    ],
    [
      'logs of several days give dates',
      outage(10, 1) + outage(86_400, 9000),
      '2025-02-12 09:00:00: s3 had no leader for at least 2.5 hours',
    ],
  ])('%s', ([, log, first]) => {
    expect(linesOf([leads(0, 3) + log])[0]?.slice(0, first.length)).toBe(first);
  });

  test("a shutdown at the end of the logs isn't one", () => {
    const { incidents, rootCause } = reportOn([leads(0, 3) + expires(20) + stepsDown + bothRefuse]);
    expect([incidents.length, rootCause?.id]).toEqual([1, 'session-timed-out']);
  });

  test('one is explained by a stall that is logged after the next has begun', () => {
    const { incidents } = reportOn([
      leads(0, 3) + outage(100, 20) + outage(140, 5),
      follows(0, 1) + fsync(150, 1, 60_000),
    ]);
    expect(incidents[0]?.cause?.id).toBe('fsync-stall');
  });

  test('without INFO lines, leave out a retry that stops, and rank a failover above a server that stays down', () => {
    const retry = warn(
      0,
      1,
      'Unexpected exception, tries=0, connecting to /192.0.2.3:2888\njava.net.ConnectException: Connection refused',
    );
    const elects = (sid: number): string => warn(100, sid, 'PeerState set to LOOKING');
    const { incidents } = reportOn([
      retry + elects(1) + heapFull(200, 1),
      elects(2) + warn(300, 2, 'Got zxid 0x200000001 expected 0x1'),
    ]);
    expect(incidents.map(({ outages: [{ kind, end }] }) => `${kind} ${end}`)).toEqual([
      'leader unknown',
      'server open',
    ]);
  });

  test('have no length without INFO lines', () => {
    expect(linesOf([followerTimesOut(100) + followerTimesOut(900)])[0]).toContain('for an unknown time');
  });

  test.for([100, BURSTS_MAX + 50])("none of %i quotes another's entries", (count) => {
    const log = Array.from(
      { length: count },
      (_, i) => fsync(100 * i + 99, 3, 12_000) + outage(100 * i + 100, 5 + i / 100),
    ).join('');

    const { incidents, rootCause } = reportOn([leads(0, 3) + log]);
    const explained = incidents.filter(({ cause }) => cause?.id === 'fsync-stall');
    expect(explained.length).toBeGreaterThanOrEqual(Math.min(count, BURSTS_MAX / 2));
    const borrowers = incidents.filter(({ outages: [{ fromMs }], cause }) =>
      cause?.evidence.some(({ quotes }) => quotes.some(({ atMs }) => Math.abs(atMs - fromMs) > 1000)),
    );
    expect([borrowers, rootCause?.id, incidents[0]?.outages[0].toMs]).toEqual([
      [],
      'fsync-stall',
      Date.UTC(2025, 1, 11, 9) + 100_000 * count + 5000 + 10 * (count - 1),
    ]);
  });
});

test("dates agree with JavaScript's calendar", async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 5e12 }),
      (atMs) => formatDate(atMs) === new Date(atMs).toISOString().slice(0, 10),
    ),
  );
});

test('a stop over a weekend is given with its dates, and its silence in days', () => {
  const { summary, evidence } = reportOn([leads(0, 3) + restarts(3 * 86_400, 3)]).rootCause!;
  expect(`${summary} ${evidence[0]?.text}`).toMatch(
    /between 2025-02-11 09:00:00 and 2025-02-14 09:00:00.* nothing for 3 days/,
  );
  expect([119 * 60_000, 120 * 60_000].map(roughDurationText)).toEqual(['119 minutes', '2 hours']);
});

describe('standalone servers', () => {
  const refuses = (seen: string, ours: string): string =>
    info(
      1,
      1,
      `Refusing session request for client /192.0.2.7:40112 as it has seen zxid ${seen} our last zxid is ${ours} client must`,
    );
  const startsAlone = (seconds: number, sid: number): string =>
    warn(seconds, sid, 'Either no config or no quorum defined in config, running in standalone mode');

  test("a lone server that lost its data isn't told to join others first", () => {
    const { title, steps } = reportOn([refuses('0x15', '0x0')]).rootCause!;
    expect(`${title} ${steps[0]}`).toMatch(/^(?!.*(?:servers|ensemble)).*reset/);
  });

  test.for<[string, string | undefined, string[]]>([
    ['both zxids have epoch 0', 'standalone-refusal', [refuses('0x2f1', '0x44')]],
    ["only the server's zxid has epoch 0", 'standalone-refusal', [refuses('0x100000005', '0x44')]],
    ['an empty server refuses the client of an ensemble', 'client-ahead', [refuses('0x100000005', '0x0')]],
    ['a member has data from epoch 0', 'client-ahead', [follows(0, 1) + refuses('0x2f1', '0x44')]],
    ['two start together', 'standalone-servers', [startsAlone(0, 1), startsAlone(2, 2)]],
    [
      'one runs beside a member',
      'standalone-servers',
      [startsAlone(30, 1), info(0, 2, 'LOOKING') + refusedBy(40, 2, 1)],
    ],
    ['one runs alone', undefined, [startsAlone(0, 1)]],
    ['two files repeat one start', undefined, [startsAlone(0, 1), startsAlone(0, 2)]],
    ['one replaces another', undefined, [startsAlone(0, 1), startsAlone(600, 2)]],
    ['one joins the ensemble later', undefined, [startsAlone(0, 1) + follows(60, 1), leads(0, 2)]],
    ["one runs while the others' leader dies", 'leader-stopped', [...killed({}), startsAlone(50, 4)]],
  ])('if %s, the root cause is %s', ([, id, logs]) => {
    expect(causeOf(...logs)).toBe(id);
  });
});
