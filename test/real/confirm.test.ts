// `zablab confirm` with Debian's ZooKeeper.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ConfirmJson } from '../../src/cli/serve/confirm-json.ts';
import { findReference } from '../conformance/reference.ts';
import { UNINTERRUPTED, zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { withoutStalls } from '../support/stalls.ts';
import { suite } from '../support/suites.ts';

/** A hunt's counterexample. Its times assume a first election that takes a fraction of a second. */
const TIMED = `name: I-CODE violated, ZOOKEEPER-3023
mutations: ZOOKEEPER-3023
mode: coarse
timing: simple
ensemble: { tickTime: 200ms }
clients: [{ name: c2, connectDelay: 100ms }]
script:
  - wait: 2s
  - { c2: create /a, async: true }
  - partition: [[s1]]
  - kill: s2
  - wait: 1s
  - heal: all
`;

/** Another one. s3 tries to connect to s1 during a partition, and needs s1's vote afterward. */
const PENDING = `mutations: ZOOKEEPER-4394
timing: simple
mode: coarse
ensemble: { tickTime: 200ms }
clients: [{ name: c2, connectDelay: 100ms }]
script: [partition: [[s3]], wait: 2s, heal: all, wait: 2s, partition: [[s3, c2]], wait: 1s, heal: all, { c2: create /b, async: true }]
`;

suite('real server among simulated ones', findReference(), ({ jar }) => {
  test('ZOOKEEPER-4643 is confirmed, and its recording replays without Java', { tags: ['release'] }, async () => {
    const recording = join(newFolder(), 'real.ndjson');
    const { code, out, err } = await zablab(
      ['confirm', 'bugs/zookeeper-4643', '--real', 's1', '--no-baseline', '--record', recording],
      UNINTERRUPTED,
    );

    expect(out).toMatch(/^SAME [^]*with a real s1 \(ZooKeeper 3\.8\.0\): I-LOSS \(.*\) is violated/);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect((await zablab(['replay', recording])).out).toContain('The replay matches the recording.');
    expect((await zablab(['run', recording])).out).toContain('I-LOSS (no committed write is lost) violated');
  });

  test("a hunt's timed counterexample is confirmed in lockstep", { tags: ['release'] }, async () => {
    const [file, recording] = ['found.yaml', 'real.ndjson'].map((name) => join(newFolder(), name)) as [string, string];
    writeFileSync(file, TIMED);
    const { out } = await zablab(
      ['confirm', file, '--real', 's1', '--no-baseline', '--json', '--record', recording],
      UNINTERRUPTED,
    );

    expect(JSON.parse(out)).toMatchObject({
      release: '3.8.0',
      verdict: 'same',
      model: ['I-CODE'],
      withReal: ['I-CODE'],
    });

    expect(readFileSync(recording, 'utf8')).toContain('"hasSimulatedTiming":true');
  });

  test('a directory gets a row for each file, with a server that confirm chose', { timeout: 300_000 }, async () => {
    const folder = newFolder();
    writeFileSync(join(folder, 'pending.yaml'), PENDING);
    writeFileSync(join(folder, 'standalone.yaml'), 'ensemble: { servers: 1 }\n');

    const { code, out, err } = await zablab(['confirm', folder, '--json'], UNINTERRUPTED);
    expect(JSON.parse(out)).toMatchObject({
      complete: true,
      files: [
        {
          outcome: 'confirmed',
          bugs: ['ZOOKEEPER-4394'],
          run: { real: 's3', withReal: expect.arrayContaining(['I-CODE']) },
          bugRun: null,
        },
        { outcome: 'refused', reason: expect.stringContaining('standalone'), run: null },
      ],
    });

    expect({ code, err: withoutStalls(err) }).toEqual({
      code: 1,
      err: '1 of 2: pending.yaml\n2 of 2: standalone.yaml\n',
    });
  });

  test('--real takes a directory with a single file', async () => {
    const folder = newFolder();
    writeFileSync(join(folder, 'standalone.yaml'), 'ensemble: { servers: 1 }\n');
    expect((await zablab(['confirm', folder, '--real', 's1'], UNINTERRUPTED)).out).toMatch(
      /^REFUSED +standalone\.yaml$/m,
    );
  });

  test('a control says so if the bug needs no exact timing', { tags: ['release'], timeout: 300_000 }, async () => {
    const { out } = await zablab(['confirm', 'bugs/trunc-snapshot-not-fsynced', '--real', 's3'], UNINTERRUPTED);
    expect(out).toContain('I-REC is violated too, as in the model, because this bug needs no exact timing');
  });

  test(
    'a single voter with an observer starts, and the time is that of the whole command',
    { tags: ['release'] },
    async () => {
      const stdin = 'name: x\nensemble: { servers: 1, observers: 1 }\nscript: [until: s1 serving]\n';
      const { out } = await zablab(['confirm', '-', '--real', 's1', '--json'], { ...UNINTERRUPTED, stdin });
      const { withReal, verdict, attempts, wallMs } = JSON.parse(out) as ConfirmJson;
      expect([withReal, verdict === 'parted']).toEqual([[], false]);
      expect(wallMs).toBeGreaterThan(attempts.reduce((sum, attempt) => sum + attempt.wallMs, 0));
    },
  );

  test(
    "a different reply is traced to the release's bug, and the real tree is read",
    { tags: ['release'] },
    async () => {
      const stdin = `name: x
clients: [{ name: alice, servers: s1 }]
script: [until: all serving, alice: "create -e /a x world:anyone:w", alice: stat /a]`;
      const { out } = await zablab(['confirm', '-', '--real', 's1'], { ...UNINTERRUPTED, stdin });
      expect(out).toMatch(
        /^SAME .*like its preset.*ZOOKEEPER-2590[^]*3 final trees \(including s1's\)[^]*model: stat \/a → NOAUTH/,
      );
    },
  );

  test('a class path without a logger is refused as invalid input', async () => {
    const { code, err } = await zablab(['confirm', 'bugs/zookeeper-4643', '--real', 's1', '--jar', jar], UNINTERRUPTED);
    expect(err).toMatch(/^zablab: --jar: /);
    expect(code).toBe(2);
  });
});
