import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { logsJson } from '../../../src/cli/operate/logs-json.ts';
import { progressBar } from '../../../src/cli/operate/progress-bar.ts';
import { fixtures } from '../../datadir/files.ts';
import { FROZEN, logLine, sample, SAMPLES, sixIncidents } from '../../serverlog/read.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { expectTexts } from '../../support/messages.ts';

const wiped = ['s1', 's2', 's3'].map((name) => `${SAMPLES}wiped-server/${name}.txt`);
const plain = sample('layouts/plain.txt');
const jsonOf = async (...args: readonly string[]) =>
  logsJson.parse(JSON.parse((await zablab(['logs', ...args, '--json'], { stdin: plain })).out));

test('logs prints the verdict, the evidence, and the steps before the timeline', async () => {
  const print = async (stdin: string): Promise<string> => (await zablab(['logs', '-'], { stdin })).out;
  await expectTexts('cli/logs.txt', {
    'three servers': await print(['s1', 's2', 's3'].map((name) => sample(`wiped-server/${name}.txt`)).join('')),
    'an unknown warning': await print(
      `${logLine(0, 1, 'WARN', 'The widget failed')}java.io.IOException: Out of widgets`,
    ),
    'no events': await print(logLine(0, 1, 'INFO', 'All is well')),
  });
});

test("logs reports the time with two leaders, including the old leader's clients", async () => {
  const { out } = await zablab(['logs', ...FROZEN]);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('from 18:49:32.565 to 18:49:41.104. At least 2 clients');
  expect((await jsonOf(...FROZEN)).twoLeaders).toMatchObject([
    {
      old: 's3',
      next: 's2',
      clients: [{ session: '0x300002b72b60000', address: '127.0.0.1:43188' }, { session: '0x300002b72b60002' }],
    },
  ]);
});

test('logs --json keeps its format, and adds the root cause', async () => {
  const { events, servers, rootCause } = await jsonOf(...wiped, '--level', 'detail');
  expect(servers).toHaveLength(3);
  expect(rootCause).toMatchObject({ id: 'no-snapshot', scenario: 'failures/upgrade-without-snapshot' });
  expect(events.find(({ advice }) => advice?.includes('snapshot.trust.empty'))).toMatchObject({
    server: 's1',
    cause: expect.stringContaining('No snapshot found'),
  });
});

test('logs lists the other incidents after the worst, as text and as JSON', async () => {
  const stdin = sixIncidents();
  const { out } = await zablab(['logs', '-'], { stdin });
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /worst of 7 incidents\. At 10:05:30, .* for 50\.2 s\..* Other incidents - 10:10:23: /,
  );

  const { incidents, rootCause, findings } = logsJson.parse(
    JSON.parse((await zablab(['logs', '-', '--json'], { stdin })).out),
  );
  expect(incidents[0]?.outages[0]).toMatchObject({
    kind: 'leader',
    server: null,
    end: 'recovered',
    durationMs: 50_225,
    durationIs: 'exact',
  });

  expect([incidents.length, incidents[0]?.cause, findings[0]?.id]).toEqual([7, rootCause, 'leader-stopped']);
});

test('a file that is named twice is read once', async () => {
  const { out, err } = await zablab(['logs', ...wiped, `./${relative('.', wiped[0] ?? '')}`]);
  expect([out, err]).toEqual([
    (await zablab(['logs', ...wiped])).out,
    expect.stringContaining("because it's the same as"),
  ]);
});

test('logs reads stdin and named pipes', async () => {
  expect((await jsonOf('-')).events).toHaveLength(5);
  const pipe = join(newFolder(), 'pipe');
  execFileSync('mkfifo', [pipe]);
  const [{ events }] = await Promise.all([jsonOf(pipe), writeFile(pipe, plain)]);
  expect(events).toHaveLength(5);
});

test('the progress bar shows the share of a file, and only the amount for a pipe', () => {
  expect(progressBar(250e6, 500e6)).toMatch(/^\[#{15}-{15}\] 250 of 500 MB$/);
  expect(progressBar(250e6, NaN)).toBe('Read 250 MB');
});

test.for<[string, readonly string[], string, string]>([
  ['a transaction log', [`${fixtures}3.5.10/version-2/log.1`], '', '`zablab inspect`'],
  ['a directory', [fixtures], '', '`zablab inspect`'],
  ['a missing file', [`${fixtures}nowhere`], '', 'No such file'],
  ['other text', ['-'], '\nDear diary', 'Line 2 is "Dear diary"'],
  ['too many elections', ['-', '--max-events', '1'], plain.repeat(5), '--max-events 2'],
  ['an invalid limit', ['-', '--max-events', 'many'], plain, 'whole number'],
])('logs refuses %s', async ([, args, stdin, says]) => {
  expect(await zablab(['logs', ...args], { stdin })).toMatchObject({ code: 2, err: expect.stringContaining(says) });
});

test('after Ctrl-C, logs reports on the lines that it has read', async () => {
  const stdin = `${logLine(0, 2, 'ERROR', 'Severe unrecoverable error')}java.io.IOException: No space left on device\n`;
  expect(await zablab(['logs', '-'], { stdin, interruptAfter: 1 })).toMatchObject({
    code: 130,
    out: expect.stringContaining("s2's disk is full"),
    err: expect.stringContaining('only the first 2 lines'),
  });
});
