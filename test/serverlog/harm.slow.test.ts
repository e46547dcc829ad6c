// A root cause needs harm, and every outage counts.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { makeLogByteDecoder } from '../../src/serverlog/decode/bytes.ts';
import { outageMs } from '../../src/serverlog/diagnosis/outages.ts';
import { describeWorstIncident } from '../../src/serverlog/incident-lines.ts';
import { emptyLogs, openLog } from '../../src/serverlog/log-reader.ts';
import { formatReportAsMarkdown } from '../../src/serverlog/markdown.ts';
import { LOG_RULES } from '../../src/serverlog/rules/match.ts';
import { closesSocket, expires, follows, fsync, info, leads, losesLeader, refusedBy, warn } from './entries.ts';
import { reportOn, sample, SAMPLES } from './read.ts';

const startsAlone = (seconds: number): string =>
  warn(seconds, 3, 'Either no config or no quorum defined in config, running in standalone mode');
const loads = (seconds: number): string =>
  info(seconds, 3, 'Snapshot loaded in 18 ms, highest zxid is 0x5c2, digest is 1');
const refuses = (seconds: number): string =>
  warn(seconds, 3, 'Close of session 0x0\njava.io.IOException: ZooKeeperServer not running');
const serves = (seconds: number): string =>
  info(seconds, 3, 'Established session 0x7a with negotiated timeout 6000 for client /192.0.2.9:40000');
const lateRequest = info(
  9,
  3,
  'Got user-level KeeperException when processing sessionid:0x7a Error:KeeperErrorCode = Session expired',
);
const rejects = (seconds: number, sid = 3, host = '192.0.2.9'): string =>
  info(seconds, sid, `Invalid session 0x7a for client /${host}:40001, probably expired`);
const servesAnother = (seconds: number): string => serves(seconds).replace('0x7a', '0x7b');
const running = startsAlone(0) + loads(1);
const later = info(5000, 3, 'Creating new log file: log.5c3');

/** Forty sessions that expire in the same tick, which the reader merges to save memory. */
function manyExpiries(exits: number): string {
  const sessions = Array.from({ length: 40 }, (_, i) => `0x1${i}`);
  const closings = sessions.slice(0, exits).map((session) => closesSocket(93).replace('0x7a', session));
  return running + closings.join('') + sessions.map((session) => expires(100).replace('0x7a', session)).join('');
}

test.for([
  ['a client connects before the data is loaded', startsAlone(0) + refuses(0.5) + loads(1), /show no incident/],
  ['a session from before the restart expires', running + expires(8), /hasn't logged since it started/],
  [
    'a client exits without closing its session',
    running + closesSocket(93) + expires(100),
    /whose connection had closed/,
  ],
  [
    'two clients exit seconds apart',
    running +
      closesSocket(90).replace('0x7a', '0x7b') +
      closesSocket(93) +
      expires(98).replace('0x7a', '0x7b') +
      expires(100),
    /whose connection had closed/,
  ],
  [
    'a client exits, and another opens a session from its address',
    running + serves(2) + closesSocket(93) + expires(100) + servesAnother(101),
    /whose connection had closed/,
  ],
  [
    'a 3.4 server takes long to load a leftover session',
    startsAlone(0) + expires(40) + servesAnother(50),
    /since it started/,
  ],
  [
    'a standalone server starts again',
    running + startsAlone(50) + loads(51),
    /was down for up to 49 s, until [\d:]+, but not why/,
  ],
  ['a restart is in the middle of the log', running + startsAlone(50) + loads(51) + expires(58), /since it started/],
  [
    'a leftover session waits for a long tick',
    startsAlone(0) + info(0, 3, 'Created server with tickTime 5000 ms') + loads(1) + expires(12),
    /since it started/,
  ],
  ['a leader stalls for just 10 s', leads(0, 3) + fsync(100, 3, 10_000), /show no incident/],
  [
    'a follower stalls, and only a health check leaves',
    follows(0, 3) + closesSocket(95).replace('0x7a', '0x0') + fsync(100, 3, 16_000),
    /show no incident/,
  ],
  ['an fsync is slow', running + fsync(100, 3, 3700), /show no incident[^]*Worth a look[^]*fsync took 3700 ms/],
  ['a client exits during a slow fsync', running + closesSocket(99) + fsync(100, 3, 9000), /show no incident/],
  [
    'a client reconnects too early in an fsync',
    running + closesSocket(92.5) + fsync(100, 3, 9000) + serves(101),
    /show no incident/,
  ],
  ['a request arrives after its session was closed', running + lateRequest, /session has already ended/],
  [
    'a soft quota is exceeded',
    running + warn(9, 3, 'Quota exceeded: /a count=11 limit=10') + later,
    /Worth a look[^]*quota/,
  ],
  [
    'a scanner probes the election port',
    leads(0, 3) + warn(9, 3, 'Invalid server id: 5135603447292250196'),
    /Worth a look/,
  ],
  [
    'an unreadable snapshot is skipped',
    startsAlone(0) + warn(0.5, 3, 'problem reading snap file /d/snapshot.5') + loads(1) + later,
    /Worth a look/,
  ],
] as const)('there is no root cause if %s', ([, log, says]) => {
  const report = reportOn([log]);
  expect([report.rootCause, report.incidents]).toEqual([null, []]);
  expect(formatReportAsMarkdown(report) + report.others.map(({ title }) => title).join()).toMatch(says);
});

test.for([
  ['a standalone server never loads its data', startsAlone(0) + refuses(1) + refuses(200), 'not-started'],
  ['a session expires long after the restart', running + expires(30), 'session-timed-out'],
  ['a session that was served after the restart expires', running + serves(1.5) + expires(8), 'session-timed-out'],
  [
    'a client comes back before its session expires',
    running + closesSocket(90) + serves(92) + expires(100),
    'session-timed-out',
  ],
  ['a client comes back too late', running + closesSocket(93) + expires(100) + rejects(900), 'session-timed-out'],
  [
    'a client comes back to another server',
    leads(0, 3) + closesSocket(93) + expires(100) + follows(0, 1) + info(105, 1, 'Revalidating client: 0x7a'),
    'session-timed-out',
  ],
  [
    'a client asks a 3.4 server for its expired session',
    running + closesSocket(93) + expires(100) + info(105, 3, 'Client attempting to renew session 0x7a at /192.0.2.9:1'),
    'session-timed-out',
  ],
  ['a client comes back too late after a restart', running + expires(8) + rejects(9), 'session-timed-out'],
  ["a log wouldn't show a session's client", startsAlone(0) + expires(40), 'session-timed-out'],
  ['one of many expired sessions still had its client', manyExpiries(39), 'session-timed-out'],
  ['a client leaves during a stall', leads(0, 3) + closesSocket(98) + expires(100) + fsync(101, 3, 7000), 'fsync-slow'],
  [
    'a client gives up during an fsync, and returns',
    running + closesSocket(99) + fsync(100, 3, 9000) + serves(101),
    'fsync-slow',
  ],
  [
    'a hard quota rejects a write',
    running + warn(9, 3, 'Failed\nKeeperErrorCode = Quota has exceeded') + later,
    'quota-exceeded',
  ],
  [
    'followers connect, but ack no epoch',
    warn(9, 3, 'Timeout while waiting for epoch to be acked by quorum'),
    'epoch-not-acked',
  ],
] as const)('if %s, the root cause is still found', ([, log, id]) => {
  expect(reportOn([log]).rootCause?.id).toBe(id);
});

test.for([
  ['a standalone server', running, /runs standalone/],
  ['a leader', leads(0, 3), /was the leader/],
  ['a follower whose client leaves', follows(0, 3) + closesSocket(95), /1 client disconnected\./],
  ['a server of unknown role', '', /may have been the leader/],
] as const)('a stall of over 10 s is harm on %s', ([, log, says]) => {
  const { rootCause } = reportOn([log + fsync(100, 3, 10_001)]);
  expect(rootCause?.id).toBe('fsync-stall');
  expect(rootCause?.evidence.at(-1)?.text).toMatch(says);
});

test("a lost session is harm without a cause if the leader's log is missing", () => {
  const report = reportOn([follows(0, 1) + rejects(100, 1)]);
  expect(formatReportAsMarkdown(report)).toMatch(/No root cause[^]*failed, but not why[^]*session has expired/);
});

describe('sessions that expire together', () => {
  test.for([
    ['proxy-stopped', '4 sessions expired together, which points to the path to s1'],
    ['ensemble-proxy-stopped', '6 sessions expired together, which points to the path to s3'],
    ['server-paused', "4 sessions expired together, which points to s1's machine"],
    ['clients-paused', "4 sessions expired together, which points to the clients' machine, 127.0.0.1"],
    ['long-fsync', "s1's disk stalled: an fsync took 13002 ms"],
    ['restart-with-leftovers', undefined],
  ] as const)('get the right verdict on real servers: %s', ([name, title]) => {
    const { rootCause } = reportOn([sample(`sessions/${name}.txt`)]);
    expect(rootCause?.title).toBe(title);
  });

  /** Each host has one session, which expires at 100 s. */
  function reportWith(hosts: readonly string[], backAfter: number) {
    const forEach = (entry: (host: string) => string): string =>
      hosts.map((host, i) => entry(host).replace('0x7a', `0x7${i}`)).join('');
    return reportOn([running + forEach(() => expires(100)) + forEach((host) => rejects(100 + backAfter, 3, host))]);
  }

  test.for([
    [['192.0.2.8', '192.0.2.9'], 0.5, "s3's machine"],
    [['127.0.0.1', '127.0.0.1'], 0.5, "s3's machine"],
    [['192.0.2.8', '192.0.2.9'], 9, 'the path to s3'],
    [['192.0.2.9', '192.0.2.9'], 0.5, "the clients' machine, 192.0.2.9"],
  ] as const)('with clients at %j that are back after %d s point to %s', ([hosts, backAfter, suspect]) => {
    const { rootCause } = reportWith(hosts, backAfter);
    expect(rootCause?.title).toBe(`2 sessions expired together, which points to ${suspect}`);
  });

  test("aren't blamed on a client that exited, if only another came back", () => {
    const both = (entry: string): string => entry.replace('0x7a', '0x7b') + entry;
    const { rootCause } = reportOn([running + both(closesSocket(93)) + both(expires(100)) + rejects(110)]);
    expect(rootCause?.title).toMatch(/expires session 0x7a/);
  });

  test("need the followers' logs, which may show closed connections", () => {
    const stepsOf = (log: string) => reportOn([log]).rootCause?.steps.join();
    const all = sample('sessions/ensemble-proxy-stopped.txt');
    expect(stepsOf(all.slice(all.lastIndexOf('\n', all.indexOf('[myid:3]'))))).toMatch(/other servers' logs/);
    expect(stepsOf(all)).not.toMatch(/other servers' logs/);
  });

  test('are an incident unless one client exits, and only those that come back are blamed on something', async () => {
    const property = fc.property(fc.array(fc.boolean(), { minLength: 1, maxLength: 50 }), (comesBack) => {
      const forEach = (entry: string, chosen = comesBack.map(() => true)): string =>
        chosen.map((isChosen, i) => (isChosen ? entry.replace('0x7a', `0x7${i}`) : '')).join('');
      const returns = forEach(rejects(110), comesBack);
      const { rootCause } = reportOn([running + forEach(closesSocket(93)) + forEach(expires(100)) + returns]);

      const count = comesBack.filter(Boolean).length;
      expect(rootCause === null).toBe(count === 0 && comesBack.length === 1);
      expect(rootCause?.id === 'sessions-dropped-together').toBe(count === 0 && comesBack.length > 1);
      expect(rootCause?.title.startsWith(`${count} sessions expired together`) === true).toBe(count > 1);
    });
    await fc.assert(property, { numRuns: 25, examples: [[[false]], [[false, false]]] });
  });
});

describe('servers that start two minutes apart', () => {
  const waits = info(0, 1, 'LOOKING') + [1, 50, 100].map((seconds) => refusedBy(seconds, 1, 3)).join('');
  const calls = (host: string): string => info(119, 1, `Received connection request /${host}:54905`);
  const vote =
    'Notification: 1 (n.leader), 0x1 (n.zxid), 0x1 (n.round), LOOKING (n.state), 1 (n.sid), 0x1 (n.peerEpoch)';

  test('are reported as a problem that has ended', () => {
    const { rootCause } = reportOn([waits + calls('192.0.2.3') + follows(120, 1)]);
    expect(rootCause?.title).toBe("s1 couldn't reach s3 because nothing was listening at 192.0.2.3:3888");
    expect(rootCause?.summary).toBe('This began at 09:00:01, and had ended by 09:01:59.');
    expect(rootCause?.steps[1]).toMatch(/^If it happens again, check that s3/);
  });

  test.for([
    ['another host calls', calls('192.0.2.2')],
    ['the log has votes, but none from that server', info(110, 1, vote) + calls('192.0.2.3')],
  ] as const)("aren't if %s", ([, lines]) => {
    expect(reportOn([waits + lines + follows(120, 1)]).rootCause?.title).toMatch(/can't reach s3/);
  });

  test('have a title in the past tense, like every cause that can pass', () => {
    const passing = LOG_RULES.filter(({ canPass, weight }) => canPass === true && weight !== 'symptom');
    expect(passing.filter(({ title, pastTitle = title }) => pastTitle === title)).toEqual([]);
  });
});

test.for([
  ['nohup: ignoring input', 0],
  ["nohup: appending output to 'nohup.out'", 0],
  ['Picked up _JAVA_OPTIONS: -Xmx1g -XX:+ExitOnOutOfMemoryError', 0],
  ['NOTE: Picked up JDK_JAVA_OPTIONS: -Dlevel=INFO', 0],
  ['Removing file: Feb 10, 2025, 9:00:00 AM\t/data/version-2/log.1', 0],
  ["nohup: failed to run command 'java': No such file or directory", 2],
] as const)('%j, before and after a healthy log, leaves %d lines unread', ([line, unread]) => {
  const report = reportOn([`${line}\n${running}${line}\n`]);
  expect(report.files[0]?.unread).toBe(unread);
  expect(formatReportAsMarkdown(report).includes('show no incident')).toBe(unread === 0);
});

const oneServer = warn(0, 3, 'Invalid configuration, only one server specified (ignoring)');
const callsBack = (seconds: number): string =>
  info(seconds, 1, 'Have smaller server identifier, so dropping the connection: (3, 1)');
const invalidConfig = 'Invalid config, exiting abnormally';
const missingFile = warn(
  0,
  1,
  `${invalidConfig}\njava.lang.IllegalArgumentException: /c/zoo.cfg file is missing\n\tat a.B.c(B.java:1)`,
);

test.for([
  ['one start with a single server.N line', oneServer + startsAlone(0) + oneServer, { standalone: 1 }],
  ['many expiries', manyExpiries(40), { standalone: 1 }],
  ['an error that is printed again', `${missingFile}${invalidConfig}\n`, {}],
  ['a peer that joins', follows(0, 1) + callsBack(2), {}],
  ['a peer that never calls back', follows(0, 1) + callsBack(2) + callsBack(30), { 'waits-for-callback': 2 }],
] as const)('the other findings count what happened: %s', ([, log, counts]) => {
  expect(Object.fromEntries(reportOn([log]).others.map(({ id, count }) => [id, count]))).toEqual(counts);
});

test.for([
  ['[2025-02-11T09:00:00.000+0000][gc] Using G1\n', /GC log/],
  ['2025-02-11 09:00:00,000 hello\n', /doesn't look like a ZooKeeper log/],
  ['\n', /has no log lines/],
] as const)('%j is refused for the right reason', ([text, reason]) => {
  const reader = makeLogByteDecoder(openLog(emptyLogs(), 'a.log'));
  reader.push(Buffer.from(text));
  reader.end();
  expect(reader.refusal()).toMatch(reason);
});

describe('the log of a 3.4 follower that loses two leaders just before it ends', () => {
  const vote = (seconds: number, from: number): string =>
    info(
      seconds,
      1,
      `Notification: ${from} (n.leader), 0x1 (n.zxid), 0x1 (n.round), LOOKING (n.state), ${from} (n.sid), 0x1 (n.peerEpoch)`,
    );

  const joins = (seconds: number, leader: number): string =>
    vote(seconds, leader) +
    info(seconds + 0.2, 1, 'FOLLOWING') +
    warn(seconds + 1, 1, 'Got zxid 0x200000001 expected 0x1');

  const loses = (seconds: number, leader: number): string =>
    warn(seconds, 1, `Connection broken for id ${leader}, my id = 1, error = \njava.io.EOFException`) +
    losesLeader(seconds, 1);
  const reportWith = (between: string) =>
    reportOn([
      joins(0, 2) +
        loses(100, 2) +
        refusedBy(100, 1, 2) +
        joins(100, 3) +
        between +
        loses(104, 3) +
        info(109, 1, 'Notification time out: 3200'),
    ]);

  test('blames both, and counts both outages', () => {
    const { rootCause, incidents } = reportWith('');
    expect(rootCause?.title).toBe('s3 stopped or was killed, and s2 was already down');
    expect(incidents[0]?.outages).toContainEqual(
      expect.objectContaining({ server: 's1', repeats: { times: 2, betweenMs: 3800 } }),
    );
  });

  test("doesn't blame one that has voted again", () => {
    expect(reportWith(vote(102, 2)).rootCause?.id).not.toBe('majority-stopped');
  });
});

describe('a leader that is lost again and again', () => {
  /** Each loss is a time without a leader, followed by a time with one, in seconds. */
  function flapping(losses: readonly (readonly [out: number, back: number])[], from = 100) {
    const logs = ['', '', ''];
    let now = from;
    for (const [out, back] of losses) {
      for (const sid of [1, 2]) {
        logs[sid - 1] += losesLeader(now, sid) + info(now, sid, 'LOOKING') + follows(now + out, sid);
      }
      logs[2] +=
        info(now, 3, 'Shutdown called. For the reason Not sufficient followers synced') +
        info(now, 3, 'LOOKING') +
        leads(now + out, 3);
      now += out + back;
    }
    return logs;
  }

  const started = [follows(0, 1), follows(0, 2), leads(0, 3)];
  const reportOnParts = (...parts: string[][]) =>
    reportOn(
      started.map(
        (log, i) =>
          log + parts.map((part) => part[i]).join('') + info(9000, i + 1, 'Snapshotting: 0x1 to /d/snapshot.1'),
      ),
    );

  test('counts every loss, and adds up their lengths', async () => {
    const loss = fc.tuple(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 9 }));
    const property = fc.property(fc.array(loss, { minLength: 1, maxLength: 8 }), (losses) => {
      const { incidents } = reportOnParts(flapping(losses));
      const outages = incidents.flatMap((each) => each.outages.filter(({ kind }) => kind === 'leader'));
      expect(outages.reduce((sum, { repeats }) => sum + (repeats?.times ?? 1), 0)).toBe(losses.length);
      expect(outages.reduce((sum, outage) => sum + outageMs(outage), 0)).toBe(
        losses.reduce((sum, [out]) => sum + 1000 * out, 0),
      );
    });
    await fc.assert(property, { numRuns: 30 });
  });

  test('outranks one longer outage', () => {
    const report = reportOnParts(flapping(Array.from({ length: 6 }, () => [8, 2])), flapping([[12, 0]], 3000));
    expect(describeWorstIncident(report)).toMatch(
      /worst of 2 incidents.* no leader 6 times within 58 s, for 48 s in all/,
    );
  });
});

test('a killed leader is shown by a refusal from after its death, and its failover is listed although the logs end soon', () => {
  const { rootCause, incidents } = reportOn([readFileSync(`${SAMPLES}incidents/leader-killed.txt.gz`)]);
  const [failover] = incidents[0]!.outages;
  expect(failover).toMatchObject({ kind: 'leader', end: 'recovered' });
  expect(rootCause!.evidence.flatMap(({ quotes }) => quotes).filter(({ atMs }) => atMs < failover.fromMs)).toEqual([]);
});
