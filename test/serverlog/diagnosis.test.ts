import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findMutation } from '../../src/mutations/catalog.ts';
import { formatReportAsMarkdown } from '../../src/serverlog/markdown.ts';
import {
  adviceForEvent,
  explainMissingRootCause,
  formatLogEvent,
  type IncidentReport,
} from '../../src/serverlog/report.ts';
import { LOG_RULES } from '../../src/serverlog/rules/match.ts';
import { zablab } from '../support/command-line.ts';
import { FROZEN, logLine, reportOn, sample, SAMPLES } from './read.ts';

/** Everything that the report tells the user. */
const textOf = (report: IncidentReport): string =>
  [
    formatReportAsMarkdown(report),
    ...report.events.map((event) => `${formatLogEvent(event)} ${adviceForEvent(event)}`),
  ].join('\n');

/** The root cause, what the report must say, and what it must not. */
const FAULTS: Readonly<Record<string, readonly [cause: string | null, says: RegExp, never?: RegExp]>> = {
  'heap-is-full': ['heap-full', /heap is full/, /disk/],
  'leader-has-older-epoch': ['leader-epoch-older', /epoch 2 .* epoch 9/],
  'timeout-during-sync': ['sync-timeout', /initLimit/, /syncLimit/],
  'nobody-came-to-the-leader': ['no-followers', /quorum port within initLimit/, /syncLimit/],
  'packet-from-the-leader-too-large': ['packet-too-large', /3000120.*jute\.maxbuffer/, /file|digest/],
  'port-check-at-the-leader': [null, /port check .* 192\.0\.2\.200 \(3 times\)/, /loses/],
  'refusal-in-an-idle-epoch': [null, /new epoch that has no writes/, /lost|wiped/],
  'bug-that-the-release-lacks': [null, /unfinished snapshot/, /ZOOKEEPER-/],
  'three-containers-one-myid': ['shared-myid', /keeper-a-1, keeper-b-1, and keeper-c-1 all have myid 1/],
  'two-logs-one-after-the-other': [null, /No root cause found/],
  'client-at-the-election-port': ['stranger-at-election-port', /client's connect request/],
  'no-myid': ['myid-missing', /myid in dataDir/],
  'myid-not-listed': ['myid-not-listed', /myid 7.*no server\.7/],
  'admin-port-taken': ['admin-port-in-use', /8080[^]*admin\.serverPort.*admin\.enableServer/],
  'own-name-unknown': ['own-name-unresolved', /zk1\.example\.org:3888/],
  'plain-client-at-the-tls-port': ['plaintext-at-tls-port', /TLS port without TLS/],
  'certificate-refused-by-the-leader': ['certificate-refused', /leader .* certificate[^]*port is reachable/, /normal/],
  'request-too-large': ['request-too-large', /1500040 bytes from 192\.0\.2\.50/],
  'http-at-the-client-port': ['wrong-protocol', /HTTP \("GET "\)/, /raise/i],
  'too-many-connections': ['too-many-connections', /192\.0\.2\.50.*maxClientCnxns/],
  'not-serving': ['not-serving', /isn't in a quorum.*\(3 times\)/],
  'leader-cannot-open-its-port': ['quorum-port-unavailable', /quorum port, zk1\.example\.org:2888/],
  'tls-between-servers': ['key-store', /connect to s3[^]*Failed to create KeyManager/],
  'paused-client': ['client-paused', /41000 ms[^]*6000 ms[^]*expired/],
  'answer-too-large': ['reply-too-large', /2100000 bytes/],
};

test.for(readdirSync(`${SAMPLES}faults`))('%s gets the right diagnosis', (file) => {
  const [cause, says, never = /\{\w+\}/] = FAULTS[file.replace('.txt', '')]!;
  const report = reportOn([sample(`faults/${file}`)]);
  expect(report.rootCause?.id ?? null).toBe(cause);
  expect(textOf(report)).toMatch(says);
  expect(textOf(report)).not.toMatch(never);
});

describe('incidents recorded on three real servers', () => {
  test.for<[name: string, title: string | undefined, unknownKinds?: number]>([
    ['start', undefined],
    ['leader-killed', 'The leader, s3, stopped or was killed'],
    ['leader-frozen', 'The leader, s3, froze for at least 20 seconds'],
    ['cut-off', 'The leader, s3, was cut off from its followers'],
    ['disk-full', "s2's disk is full"],
    ['session-expires', 's3 expires session 0x100002f8e050000 after 4000 ms without a heartbeat'],
    ['leader-frozen-briefly', 'The leader, s2, froze for at least 14 seconds', 1],
    ['followers-killed', 's2 stopped or was killed, and s1 was already down'],
    // These have port probes, slow fsyncs, and clients that come and go.
    ['busy-leader-frozen', 'The leader, s3, froze for at least 13 seconds', 1],
    ['busy-disks-stall', "s2's disk stalled: an fsync took 12000 ms", 3],
    ['busy-follower-killed', "s1 left the ensemble and didn't come back"],
  ])('%s', ([name, title, unknownKinds = 0]) => {
    const { rootCause, unrecognized, caveats } = reportOn([readFileSync(`${SAMPLES}incidents/${name}.txt.gz`)]);
    expect([rootCause?.title, unrecognized.length, caveats]).toEqual([title, unknownKinds, []]);
  });

  test('the evidence for a frozen leader quotes all three logs', () => {
    const { rootCause } = reportOn(FROZEN.map((path) => readFileSync(path)));
    expect(rootCause?.evidence.map(({ quotes }) => quotes.map(({ file, line }) => `${file}:${line}`))).toEqual([
      ['3.log:169', '3.log:170'],
      ['1.log:130', '2.log:134'],
      ['2.log:201'],
      ['3.log:216'],
    ]);
  });
});

test('an unknown warning is counted and shown with its last cause, but is never the verdict', () => {
  const entry = (seconds: number): string =>
    `${logLine(seconds, 1, 'WARN', `Widget ${seconds} failed`)}java.io.IOException: outer\n\tat a.B.c(B.java:1)\nCaused by: a.b.OddException: inner\n`;
  const report = reportOn([entry(1) + entry(2)]);
  expect(report).toMatchObject({
    rootCause: null,
    warnings: { total: 2, unrecognized: 2 },
    unrecognized: [{ count: 2, exception: 'a.b.OddException: inner' }],
  });
  expect(formatLogEvent(report.events[0]!)).toContain('OddException: inner');
});

test.for<[string | null, string | null]>([
  ['3.8.4', 'ZOOKEEPER-2332'],
  ['3.9.3', null],
  ['4.0.0', null],
  [null, null],
])('an empty log in release %s suggests the bug %s', ([release, bug]) => {
  const version =
    release === null ? '' : logLine(0, 1, 'INFO', `Server environment:zookeeper.version=${release}-abc, built on 2024`);
  const failure = `${logLine(1, 1, 'ERROR', 'Unable to load database on disk')}java.io.EOFException\n\tat o.a.z.FileTxnLog$FileTxnIterator.inStreamCreated(FileTxnLog.java:1)`;
  expect(reportOn([version + failure]).rootCause).toMatchObject({ id: 'empty-log', bug });
});

test("an unreachable server is a cause only if it isn't heard from afterward", () => {
  const refused = `${logLine(0, 1, 'WARN', 'Cannot open channel to 2 at election address /192.0.2.2:3888')}java.net.ConnectException: Connection refused\n`;
  expect(reportOn([refused]).rootCause?.id).toBe('peer-refuses');
  expect(reportOn([refused + logLine(5, 1, 'INFO', 'Follower sid: 2 : info : x')]).rootCause).toBeNull();
});

test("another library's network error isn't blamed on ZooKeeper", () => {
  const log =
    '2025-02-11 09:00:00,000 ERROR com.example.Database: No connection\njava.net.ConnectException: Connection refused\n\tat org.postgresql.Driver.connect(Driver.java:1)';
  expect(reportOn([log])).toMatchObject({ rootCause: null, warnings: { unrecognized: 1 } });
});

test('every rule has a unique ID, and names only scenarios and bugs that exist', () => {
  expect(new Set(LOG_RULES.map(({ id }) => id)).size).toBe(LOG_RULES.length);
  expect(
    LOG_RULES.filter(({ scenario }) => scenario !== undefined && !existsSync(`scenarios/${scenario}.yaml`)),
  ).toEqual([]);
  expect(LOG_RULES.filter(({ bug }) => bug !== undefined && findMutation(bug) === null)).toEqual([]);
});

test("every value in a rule's texts comes from one of its expressions", () => {
  const missing = LOG_RULES.flatMap(({ id, when, and, details, derive, title, why = '', steps = [] }) => {
    const sources = `who follower ${when.source} ${and?.source} ${details?.source} ${String(derive)}`;
    return [...[title, why, ...steps].join(' ').matchAll(/\{(\w+)\}/g)]
      .filter(([, name = '']) => !new RegExp(`\\b${name}\\b`).test(sources))
      .map(([text]) => `${id} ${text}`);
  });
  expect(missing).toEqual([]);
});

test.for([
  [
    'quorum-lost',
    `${logLine(0, 1, 'INFO', 'Shutdown called')}java.lang.Exception: shutdown Leader! reason: Only 0 followers, need 1`,
  ],
  ['election-stuck', logLine(0, 1, 'INFO', 'Notification time out: 60000')],
  ['script-error', '/conf/java.env: line 3: syntax error near unexpected token'],
  ['not-serving', 'DEBUG NIOServerCnxn - Trace <java.io.IOException: ZooKeeperServer not running>\nat a.B.c(B.java:1)'],
  [
    'server-refuses',
    '2025-02-11 09:00:00,000 WARNING kazoo.client Connection dropped: socket connection error: Connection refused',
  ],
  [
    'server-refuses',
    '2025-02-11 09:00:00,000:7(0x7f00):ZOO_ERROR@handle_socket_error_msg@1: Socket [192.0.2.1:2181] zk retcode=-4, errno=111(Connection refused)',
  ],
])('%s is found in %s', ([id, log = '']) => {
  expect(reportOn([log]).rootCause?.id).toBe(id);
});

test("the report doesn't call a log clean when it couldn't read all of it", () => {
  expect(formatReportAsMarkdown(reportOn([`Segmentation fault\n${logLine(0, 1, 'INFO', 'LOOKING')}`]))).toContain(
    "Check the lines that it couldn't read",
  );
  const whole = reportOn([logLine(0, 1, 'INFO', 'LOOKING')]);
  const files = whole.files.map((file) => ({ ...file, isTruncated: true }));
  expect(explainMissingRootCause({ ...whole, files })).toContain('could read only part of 1.log');
});

test('a recovery ends an episode, and the evidence comes from the one that never cleared up', () => {
  const refused = (at: number): string =>
    `${logLine(at, 1, 'WARN', 'Cannot open channel to 2 at election address /192.0.2.2:3888')}java.net.ConnectException: Connection refused\n`;
  const episode = (at: number, count: number): string =>
    logLine(at, 1, 'INFO', 'LOOKING') +
    Array.from({ length: count }, (_, i) => refused(at + (at < 100 ? i / 100 : i * 30))).join('');
  const recovery = (at: number): string =>
    logLine(at, 1, 'INFO', 'LEADING') + logLine(at, 1, 'INFO', 'Follower sid: 2 : info : x');
  for (const [early, late, at] of [
    [1, 2, 9000],
    [90, 200, 9000],
    [40, 3, 10],
  ] as const) {
    const { rootCause } = reportOn([episode(0, early) + recovery(5) + episode(at, late)]);
    expect(rootCause).toMatchObject({
      id: 'peer-refuses',
      count: late,
      evidence: [{ quotes: [{ line: 2 * early + 5 }] }],
    });
  }

  const follows = logLine(4, 1, 'INFO', 'FOLLOWING') + logLine(4, 1, 'INFO', 'Learner received UPTODATE message');
  expect(reportOn([episode(0, 5) + follows + episode(9000, 2)]).rootCause).toMatchObject({
    count: 2,
    evidence: [{ quotes: [{ line: 15 }] }],
  });

  expect(reportOn([episode(0, 1) + recovery(5) + episode(9000, 1) + recovery(9005)]).rootCause).toBeNull();
});

test('a count covers only the server and the file that its title names', () => {
  const { others } = reportOn(FROZEN.map((path) => readFileSync(path)));
  expect(others.find(({ id }) => id === 'no-epoch-file')?.count).toBe(1);
  const refusal = (host: number): string =>
    logLine(host, 1, 'WARN', `Too many connections from /192.0.2.${host} - max is 60`);
  expect(textOf(reportOn([refusal(1) + refusal(1) + refusal(2)]))).toContain('2 times, and 1 similar entry');
});

test.each([
  [' (has a later activated configuration)', 'turns away a follower'],
  [', leader summary: 1 (current epoch), 5 (last zxid)', "can't lead"],
])('"Follower is ahead of the leader%s" means that the leader %s', async (detail, title) => {
  const stdin = `2020-03-01 11:07:03,081 [myid:3] - ERROR [LearnerHandler-/192.0.2.1:40000:LearnerHandler@719] - Unexpected exception
java.io.IOException: Follower is ahead of the leader${detail}
`;
  expect((await zablab(['logs', '-'], { stdin })).out).toContain(`root cause: s3 ${title}`);
});
