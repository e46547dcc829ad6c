// Runs the package with Node for Windows under Wine, in a path with a space and a non-ASCII letter. Wine allows some
// calls that Windows refuses.

import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, copyFileSync, mkdirSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { unpackPackage } from '../../support/package.ts';
import { suite } from '../../support/suites.ts';

const windowsNode = process.env['ZABLAB_WINDOWS_NODE'];
const windowsPython = process.env['ZABLAB_WINDOWS_PYTHON'] ?? '';

suite(
  'wine',
  windowsNode === undefined || windowsPython === ''
    ? {
        install:
          'install wine, and set ZABLAB_WINDOWS_NODE and ZABLAB_WINDOWS_PYTHON to the folders of node.exe and python.exe',
      }
    : { found: windowsNode },
  (folder) => {
    let cwd = '';
    let env = process.env;

    beforeAll(() => {
      const prefix = newFolder();
      const WINEPATH = [folder, windowsPython].map((each) => `Z:${resolve(each).replaceAll('/', '\\')}`).join(';');
      env = {
        ...env,
        WINEPREFIX: prefix,
        WINEPATH,
        WINEDEBUG: '-all',
        WINEDLLOVERRIDES: 'mscoree,mshtml=',
        LANG: 'C.UTF-8',
      };

      execFileSync('wine', ['winecfg', '-v', 'win10'], { env, stdio: 'ignore' });
      cwd = join(prefix, 'drive_c', 'Zoë M');
      unpackPackage(cwd);
    });

    /** Wine can't run npm's shim or hand Node a Unix pipe, so this calls node.exe and goes through a file. */
    function run(...words: string[]) {
      const log = join(cwd, 'output.log');
      const file = openSync(log, 'w');
      const { status } = spawnSync('wine', words, { cwd, env, stdio: ['ignore', file, file] });
      closeSync(file);
      return { status, out: readFileSync(log, 'utf8') };
    }

    const COMMAND = ['node.exe', String.raw`node_modules\zablab\src\cli\zablab.mjs`];

    test('a run has the same hash as on this system', async () => {
      const words = ['run', 'apps/master-failover', '--json'];
      expect(JSON.parse(run(...COMMAND, ...words).out).traceHash).toBe(JSON.parse((await zablab(words)).out).traceHash);
    });

    test('wildcards are expanded', () => {
      expect(
        run(...COMMAND, 'run', String.raw`node_modules\zablab\scenarios\basics\first*.yaml`, '--quiet').out,
      ).toMatch(/^OK/);
    });

    test('the site is exported', () => {
      expect(run(...COMMAND, 'page', '--out', 'Zoë')).toMatchObject({ status: 0 });
      expect(readdirSync(join(cwd, 'Zoë'))).toContain('index.html');
    });

    test("a hunt's suggested command pastes into cmd", () => {
      const { out } = run(
        ...COMMAND,
        'hunt',
        '--bug',
        'ZOOKEEPER-2845',
        '--runs',
        '40',
        '--jobs',
        '2',
        '--no-shrink',
        '--out',
        'my finds',
      );
      writeFileSync(join(cwd, 'paste.cmd'), `${COMMAND.join(' ')} ${/zablab (replay .*)/.exec(out)?.[1]} --quiet\r\n`);
      expect(run('cmd', '/c', 'paste.cmd').out).toContain('Reproduced');
    });

    test.for(['vote', 'log'])('the lab %s is graded', (lab) => {
      mkdirSync(join(cwd, lab), { recursive: true });
      copyFileSync(`test/lab/${lab}/reference.ts`, join(cwd, lab, `${lab}.ts`));
      expect(run(...COMMAND, 'lab', 'grade', lab, '--lab', lab, '--runs', '1').out).toMatch(/100( of |\/)100/);
    });

    test.for(['', 'call'])('lab 7 is graded in Python, with --with "%s"', (wrapper) => {
      copyFileSync('test/lab/log/reference.py', join(cwd, 'log.py'));
      expect(run(...COMMAND, 'lab', 'grade', 'log.py', '--step', '1', '--runs', '1', '--with', wrapper).out).toContain(
        '5 of 5',
      );
    });

    test("a program that hangs inside --with doesn't crash the grader", () => {
      writeFileSync(join(cwd, 'log.js'), `console.log('{"do":"done"}'); setTimeout(() => {}, 30_000);`);
      const { status, out } = run(...COMMAND, 'lab', 'grade', 'log.js', '--step', '1', '--runs', '1', '--with', 'call');
      expect([status, out]).toEqual([1, expect.stringContaining("didn't respond")]);
    });
  },
);
