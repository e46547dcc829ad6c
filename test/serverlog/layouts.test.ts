import { readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { makeLogByteDecoder } from '../../src/serverlog/decode/bytes.ts';
import { emptyLogs, openLog } from '../../src/serverlog/log-reader.ts';
import { matchPattern } from '../../src/serverlog/match-patterns.ts';
import { LINE_LENGTH_MAX, makeLineSplitter } from '../../src/serverlog/read/lines.ts';
import { formatTimeOfDay } from '../../src/serverlog/read/timestamp.ts';
import { formatLogEvent } from '../../src/serverlog/report.ts';
import { reportOn, sample, SAMPLES } from './read.ts';

const plain = sample('layouts/plain.txt');

function summaryOf(content: string | Uint8Array) {
  const { events, caveats } = reportOn([content]);
  return {
    caveats,
    events: events.map(
      (event) => `${formatTimeOfDay(event.atMs).slice(0, 8)} ${event.server} ${formatLogEvent(event)}`,
    ),
  };
}

test('the plain log has five events, with their exceptions', () => {
  const { events, caveats } = summaryOf(plain);
  expect([events.length, caveats]).toEqual([5, []]);
  expect(events[0]).toMatch(/^09:10:01 s2 loses its leader.*SocketTimeoutException: Read timed out/);
});

test.for(readdirSync(`${SAMPLES}layouts`))('%s gives the same events as the plain log', (name) => {
  expect(summaryOf(sample(`layouts/${name}`))).toEqual(summaryOf(plain));
});

test.for<[string, (text: string) => string | Uint8Array]>([
  ['color codes', (text) => text.replaceAll(/WARN|INFO/g, '\u001b[1;31m$&\u001b[0m')],
  ['CRLF and a byte order mark', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['big-endian UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ['UTF-16 without a byte order mark', (text) => Buffer.from(text, 'utf16le')],
  ['big-endian UTF-16 without a byte order mark', (text) => Buffer.from(text, 'utf16le').swap16()],
  ['Latin-1', (text) => Buffer.from(text.replaceAll('QuorumPeer[', 'QuorumPeer-ü['), 'latin1')],
  ['the zeros that a rotation leaves', (text) => '\0'.repeat(LINE_LENGTH_MAX) + text],
  ['gzip', (text) => gzipSync(text)],
  ['the zeros that a crash leaves', (text) => text.replaceAll('\n', '\0\0\n')],
  ['a Markdown fence and indentation', (text) => `\`\`\`\n${text.replaceAll(/^/gm, '    ')}\n\`\`\``],
  ['a blank line after each line', (text) => text.replaceAll('\n', '\n\n')],
  ['wrapping at 80 columns', (text) => text.replaceAll(/.{80}/g, '$&\n')],
  [
    "Docker's JSON file",
    (text) => text.replaceAll(/.+/g, (log) => JSON.stringify({ log: `${log}\n`, stream: 'stdout' })),
  ],
  ['lost line breaks', (text) => text.replaceAll('\n', ' ')],
])('a log with %s gives the same events', ([, change]) => {
  expect(summaryOf(change(plain))).toEqual(summaryOf(plain));
});

test.for([
  ...sample('layouts.txt').trim().split('\n'),
  '26/12/22 02:36:05.224 INFO QuorumPeer: LEADING',
  'INFO  [QuorumPeer] 2026-12-22 02:36:05,224 QuorumPeer.java:12 - LEADING',
  '22 Dec 2026 02:36:05,224 INFO  [main] (org.apache.zookeeper.server.quorum.QuorumPeer.run:12)  - LEADING',
  '2026-12-22 02:36:05.224 | INFO  | main | o.a.z.s.q.QuorumPeer | LEADING',
  '2026-12-22 02:36:05.224 INFO  (main) [   ] o.a.z.s.q.QuorumPeer LEADING',
  '2026-12-22 02:36:05,224 INFO org.apache.zookeeper.server.quorum.QuorumPeer: LEADING',
  '2026-12-22 02:36:05.224  INFO 1 --- [0:0:0:0:0]:2181)] o.a.zookeeper.server.quorum.QuorumPeer   : LEADING',
  '2026-12-22 02:36:05,224 | INFO  | QuorumPeer[myid=3](plain=/192.0.2.1:2181) | LEADING | org.apache.zookeeper.QuorumPeer.run(QuorumPeer.java:1)',
  '<p>2026-12-22 02:36:05,224 <span class="error">&#91;INFO&#93;</span> QuorumPeer - LEADING<br/>',
  '2026-12-22 02:36:05,224:812(0x7f00):ZOO_INFO@run@12: LEADING',
  '[2026-12-22T02:36:05,224][INFO ][o.a.z.s.q.QuorumPeer] LEADING',
  '{"timeMillis":1797906965224,"level":"INFO","message":"LEADING"}',
])('finds the time, level, and message in %s', (line) => {
  expect(reportOn([line]).events).toMatchObject([{ atMs: 1_797_906_965_224, level: 'INFO', message: 'LEADING' }]);
});

test('times without a date continue past midnight', () => {
  const { events } = reportOn(['23:59:59.000 INFO LOOKING\n00:00:01.000 INFO LEADING']);
  expect(events.map(({ message, atMs }) => [message, atMs])).toEqual([
    ['LOOKING', 86_399_000],
    ['LEADING', 86_401_000],
  ]);
});

test('unreadable lines are counted, and the first is quoted', () => {
  const { caveats } = reportOn([
    `Here is my log:\n${plain}\nAny ideas? The ERROR keeps coming back.`.replace('The ERROR', 'I see the ERROR'),
  ]);
  expect(caveats).toEqual([expect.stringMatching(/2 lines of 10 .* line 1: "Here is my log:"/)]);
});

test('a truncated gzip file is read as far as it goes, with a warning', () => {
  const packed = gzipSync(sample('wiped-server/s1.txt'));
  const { caveats, events } = reportOn([packed.subarray(0, packed.length / 2)]);
  expect(events.length).toBeGreaterThan(0);
  expect(caveats[0]).toContain('truncated');
});

test('encodings and line endings are recognized when the bytes arrive one at a time', () => {
  const text = 'Grüße\r\nb\rc\n\nd';
  const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');
  for (const bytes of [Buffer.from(text), gzipSync(text), utf16, Buffer.from(utf16).swap16()]) {
    const lines: string[] = [];
    const reader = makeLogByteDecoder({ ...openLog(emptyLogs(), 'log'), push: (line) => void lines.push(line) });
    for (const byte of bytes) reader.push(Uint8Array.of(byte));
    reader.end();
    expect(lines).toEqual(['Grüße', 'b', 'c', '', 'd']);
  }
});

test("NULs don't change the numbers of lines", () => {
  const lines: string[] = [];
  makeLineSplitter((line) => lines.push(line)).push(Buffer.from('a\r\nb\r\n', 'utf16le').toString());
  expect(lines).toEqual(['a', 'b']);
});

test('an overlong line is truncated', () => {
  const lengths: number[] = [];
  const splitter = makeLineSplitter((line) => lengths.push(line.length));
  for (let i = 0; i < 50; i++) splitter.push('x'.repeat(100_000));
  splitter.end();
  expect(lengths).toEqual([LINE_LENGTH_MAX]);
});

test('repetitive lines that invite backtracking are read', () => {
  expect(matchPattern(`Notification: my state:${'; n.sid:, n.state:, n.leader:'.repeat(5000)}`)).toBeNull();
  const lines = ['a.', ' ', '[', 'A', '1:', 'at a', ' (a.', 'INFO '].flatMap((part) => [
    part.repeat(16_000),
    `09:00:00 WARN ${part.repeat(16_000)}`,
  ]);
  expect(reportOn([lines.join('\n')]).rootCause).toBeNull();
});
