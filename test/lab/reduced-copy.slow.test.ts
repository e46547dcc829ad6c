// The copy of Zablab that `lab start` hands out, made by the published package and installed as npm would.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { beforeAll, expect, inject, onTestFinished, test } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { FOLLOWED_FILE } from '../../src/scenario/followed-file.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode, startNode } from '../support/node-process.ts';
import { unpackPackage } from '../support/package.ts';
import { skipPacking } from './skip-packing.ts';

const TARBALL = `zablab-${VERSION}.tgz`;
const LAUNCHER = 'node_modules/zablab/src/cli/zablab.mjs';

const project = mkdtempSync(join(inject('scratch'), 'course-'));
const lab = join(project, 'vote');
const copy = join(lab, 'node_modules', 'zablab');
let handedOutBytes = 0;

const node = (cwd: string, ...words: string[]) => runNode(words, { cwd });

function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(folder, path)).isFile(),
  );
}

beforeAll(() => {
  unpackPackage(project);
  execFileSync(process.execPath, [LAUNCHER, 'lab', 'start', 'vote'], { cwd: project });
  handedOutBytes = filesIn(lab).reduce((sum, path) => sum + statSync(join(lab, path)).size, 0);
  mkdirSync(copy, { recursive: true });
  execFileSync('tar', ['-xzf', join(lab, TARBALL), '-C', copy, '--strip-components=1']);
});

test("a lab's directory is under 10 MB", () => {
  expect(handedOutBytes).toBeLessThan(10_000_000);
});

test('the copy lacks only pictures, CommonJS, and the offline site, and the published package has them all', () => {
  const kept = new Set(filesIn(copy));
  const lacking = filesIn(join(project, 'node_modules', 'zablab')).filter(
    (path) => !kept.has(path) && path !== 'dist/cli/.sources',
  );
  const folders = new Set(
    lacking.map(
      (path) =>
        /^(docs\/(?:animations|images)|dist\/web\/(?:pictures|without-server)|dist\/cjs)\//.exec(path)?.[1] ?? path,
    ),
  );
  expect([...folders].toSorted()).toEqual([
    'dist/cjs',
    'dist/web/pictures',
    'dist/web/without-server',
    'docs/animations',
    'docs/images',
  ]);
  expect(node(project, '-e', "require('zablab')")).toMatchObject({ status: 0 });
  expect(node(project, LAUNCHER, 'page', '--out', 'site')).toMatchObject({ status: 0, stderr: '' });
});

test('the copy grades the lab, and can be imported', { tags: ['release'] }, () => {
  expect(node(lab, LAUNCHER, 'lab', 'grade', '.', '--runs', '1', '--jobs', '1').stdout).toContain('Fix this first');
  expect(node(lab, '--input-type=module', '-e', "import { simulate } from 'zablab'")).toMatchObject({ status: 0 });
});

test('the copy serves the web UI that the handout links to', async () => {
  const server = startNode([LAUNCHER, 'page', '--port', '0', '--quiet'], { cwd: lab });
  onTestFinished(() => void server.kill());
  const address = String(await once(server.stdout, 'data')).trim();
  const [, script = ''] = /type="module"[^>]* src="([^"]+)"/.exec(await (await fetch(address)).text()) ?? [];
  expect((await fetch(new URL(script, address))).headers.get('content-type')).toContain('javascript');
});

test('the copy serves a trace of lab 7 to its page', async () => {
  const text = readFileSync('test/kept/lab/deleted-entry.trace.json', 'utf8');
  writeFileSync(join(project, 'ada-log-4.trace.json'), text);
  const server = startNode([LAUNCHER, 'page', '../ada-log-4.trace.json', '--port', '0', '--quiet'], { cwd: lab });
  onTestFinished(() => void server.kill());
  const address = String(await once(server.stdout, 'data')).trim();
  expect(await (await fetch(address)).text()).toContain('content="trace"');
  expect(await (await fetch(new URL(FOLLOWED_FILE, address))).json()).toMatchObject({ text });
});

test.for(['zablab', 'zablab/gateway', 'zablab/node'])(
  'require("%s") says that the copy has no CommonJS build',
  (name) => {
    expect(node(lab, '-e', `require('${name}')`).stderr).toContain('has no CommonJS build. Use `import`');
  },
);

test('an export says that it needs a web server, both when it is made and when it is opened as a file', () => {
  const { status, stdout, stderr } = node(lab, LAUNCHER, 'page', '--out', 'site');
  expect([status, stdout.includes('index.html')]).toEqual([0, false]);
  expect(stderr).toContain('no pictures and no offline site');

  const root = { textContent: '' };
  runInNewContext(readFileSync(join(lab, 'site/without-server/page.js'), 'utf8'), {
    document: { getElementById: () => root },
  });

  expect(root.textContent).toContain('has no offline site');
});

test('the copy starts the next lab', { tags: ['release'] }, () => {
  expect(node(lab, LAUNCHER, 'lab', 'start', 'order', '../order')).toMatchObject({ status: 0 });
  expect(readFileSync(join(project, 'order', TARBALL)).equals(readFileSync(join(lab, TARBALL)))).toBe(true);
});

test('.gitignore leaves out the installed packages and the runs, but never the tarball', () => {
  expect(readFileSync(join(lab, '.gitignore'), 'utf8').split('\n')).toEqual([
    'node_modules/',
    'runs/',
    `!${TARBALL}`,
    '',
  ]);
});

test.for(['.gitignore', TARBALL])('an existing %s is never overwritten', async (name) => {
  skipPacking();
  const folder = newFolder();
  writeFileSync(join(folder, name), 'mine');
  expect(await zablab(['lab', 'start', 'vote', folder])).toMatchObject({ code: 0 });
  expect(readFileSync(join(folder, name), 'utf8')).toBe('mine');
  expect(existsSync(join(folder, 'vote.ts'))).toBe(true);
});
