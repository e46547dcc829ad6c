import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { makeClientTracker } from '../../src/serverlog/clients.ts';
import { TooManyEventsError } from '../../src/serverlog/log-reader.ts';
import { formatTimeOfDay } from '../../src/serverlog/read/timestamp.ts';
import { FROZEN, logLine, reportOn, sample } from './read.ts';

const NAMES = ['s1', 's2', 's3'];
const wiped = NAMES.map((name) => sample(`wiped-server/${name}.txt`));
const frozen = FROZEN.map((path) => readFileSync(path, 'utf8'));
const at = (time: string): number => Date.parse(`2026-12-22T${time}Z`);
const only = (text: string, lines: RegExp): string =>
  text
    .split('\n')
    .filter((line) => lines.test(line))
    .join('\n');

describe('attributing lines', () => {
  test('a Docker Compose log is split into its servers, even when their stack traces interleave', () => {
    const lines = wiped.flatMap((text, i) =>
      text.split('\n').map((line, n) => ({ n, line: `zoo${i + 1}_1  | ${line}` })),
    );
    const { servers, events } = reportOn([
      lines
        .sort((a, b) => a.n - b.n)
        .map(({ line }) => line)
        .join('\n'),
    ]);
    expect(servers.map(({ name }) => name).sort()).toEqual(NAMES);
    expect(events.map(({ exception }) => exception)).toEqual(reportOn(wiped).events.map(({ exception }) => exception));
  });

  test('concatenated logs give the same events as separate files', () => {
    const reported = (files: string[]): string[] =>
      reportOn(files).events.map(({ server, text }) => `${server} ${text}`);
    expect(reported([wiped.join('')])).toEqual(reported(wiped));
  });

  test('each line belongs to the ID that it carries', () => {
    const { servers } = reportOn([sample('faults/two-logs-one-after-the-other.txt')]);
    expect(servers.map(({ name, periods }) => [name, periods.at(-1)?.state])).toEqual([
      ['s1', 'following'],
      ['s2', 'leading'],
    ]);
  });

  test("in one JVM, a line from a leader's thread belongs to the leader", () => {
    const handler =
      '2025-02-11 09:00:00,500 [myid:] - INFO  [LearnerHandler-/127.0.0.1:1:LearnerHandler@1] - Follower sid: 1 : info : x';
    expect(
      reportOn([logLine(0, 2, 'INFO', 'LEADING') + logLine(0, 1, 'INFO', 'FOLLOWING') + handler]).events.at(-1)?.server,
    ).toBe('s2');
  });

  test('a container that replaces another one is the same server', () => {
    const { servers, rootCause } = reportOn([
      `old-1 | ${logLine(0, 1, 'INFO', 'LOOKING')}new-1 | ${logLine(600, 1, 'INFO', 'LOOKING')}`,
    ]);
    expect([servers.map(({ name }) => name), rootCause]).toEqual([['s1'], null]);
  });

  test('a garbage ID becomes one counted event, not a server', () => {
    const { events, servers } = reportOn([sample('faults/client-at-the-election-port.txt')]);
    expect(events).toMatchObject([{ repeated: 3, text: expect.not.stringContaining('s193') }]);
    expect(servers).toMatchObject([{ name: 's1', facts: [] }]);
  });

  test("a client's log is recognized as one", () => {
    for (const name of ['paused-client', 'answer-too-large']) {
      expect(reportOn([sample(`faults/${name}.txt`)]).servers).toMatchObject([{ role: 'client' }]);
    }
  });
});

describe('states and clocks', () => {
  test("a killed server's last state ends at its last log line", () => {
    const [first] = reportOn(wiped).servers;
    expect(
      first?.periods.map(({ fromMs, toMs, state }) => [
        state,
        formatTimeOfDay(fromMs).slice(6),
        formatTimeOfDay(toMs).slice(6),
      ]),
    ).toEqual([
      ['looking', '03.909', '04.720'],
      ['following', '04.720', '06.703'],
      ['looking', '08.595', '08.771'],
      ['following', '08.771', '09.195'],
    ]);
  });

  test('the state at the start of a rotated log is inferred from how it ends', () => {
    const { servers } = reportOn(frozen.map((text) => only(text, /^(?!.{11}18:49:[01])/)));
    expect(servers.map(({ periods }) => periods[0]?.state)).toEqual(['following', 'following', 'leading']);
  });

  test("a server's time zone offset is inferred from its votes", () => {
    const { servers } = reportOn(
      wiped.map((text, i) => (i === 1 ? text.replaceAll('2026-12-22 02:', '2026-12-22 03:') : text)),
    );
    expect(servers.map(({ aheadMs }) => Math.round(aheadMs / 10_000))).toEqual([0, 360, 0]);
  });
});

describe('two leaders', () => {
  test("the overlap lists the old leader's clients", () => {
    const clients = [
      { session: '0x300002b72b60000', address: '127.0.0.1:43188' },
      { session: '0x300002b72b60002', address: '127.0.0.1:43174' },
    ];
    expect(reportOn(frozen).twoLeaders).toEqual([
      { old: 's3', next: 's2', fromMs: at('18:49:32.565'), toMs: at('18:49:41.104'), clients },
    ]);
  });

  test('a log that ends early proves neither an overlap nor that its server stopped', () => {
    const { twoLeaders, rootCause } = reportOn(
      frozen.map((text, i) => (i === 2 ? only(text, /^.{11}18:49:[012]/) : text)),
    );
    expect([twoLeaders, rootCause?.id]).toEqual([[], 'leader-unresponsive']);
  });

  test('a client stays on its last known server until that server closes all connections', () => {
    const clientsOf = makeClientTracker(reportOn(frozen).servers);
    const placesAt = (time: string): string[] =>
      NAMES.flatMap((name) => clientsOf(name, at(time)).map(({ session }) => `${session.slice(-5)} ${name}`));
    expect(placesAt('18:49:24')).toEqual(['50000 s1', '60000 s3', '60001 s3', '60002 s3']);
    expect(placesAt('18:49:35')).toEqual(['60000 s3', '60002 s3']);
    expect(placesAt('18:49:39')).toEqual(['60000 s1', '60002 s1']);
  });
});

describe('large logs', () => {
  test('events beyond the limit are counted, and a failure after them is still the verdict', () => {
    const sessions = Array.from({ length: 500 }, (_, i) => logLine(i, 1, 'INFO', `Committing global session 0x1${i}`));
    const report = reportOn(
      [`${sessions.join('')}${logLine(600, 1, 'ERROR', 'Oops')}java.io.IOException: No space left on device`],
      100,
    );
    expect([report.events.length + report.omitted, report.rootCause?.id, report.events.at(-1)?.level]).toEqual([
      501,
      'disk-full',
      'ERROR',
    ]);
    expect(report.events.length).toBeLessThanOrEqual(100);
  });

  test('a log with more elections than fit is refused', () => {
    const elections = Array.from({ length: 500 }, (_, i) => logLine(i, 1, 'INFO', i % 2 === 0 ? 'LOOKING' : 'LEADING'));
    expect(() => reportOn([elections.join('')], 100)).toThrow(TooManyEventsError);
  });
});
