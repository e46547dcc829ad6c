// When the launcher of a checkout builds the command. A stand-in for Vite counts the builds.

import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { newFolder } from '../support/folder.ts';

const VITE = `
const fs = require('node:fs');
const valueOf = (flag) => process.argv[process.argv.indexOf(flag) + 1];
const outputs = { production: 'dist/web/index.html', classic: 'dist/web/without-server/page.js', cjs: 'dist/cjs/index.cjs' };
const file = outputs[valueOf('--mode')] ?? valueOf('--outDir') + '/main.js';
fs.mkdirSync(require('node:path').dirname(file), { recursive: true });
fs.writeFileSync(file, process.env.NODE_ENV);
`;

function newCheckout(): string {
  const root = newFolder();
  cpSync('scripts', join(root, 'scripts'), { recursive: true });
  for (const folder of ['src', 'web', 'docs', 'scenarios', 'node_modules/vite/bin']) {
    mkdirSync(join(root, folder), { recursive: true });
  }

  for (const lock of ['package-lock.json', 'node_modules/.package-lock.json']) {
    writeFileSync(join(root, lock), '{"packages":{}}');
  }

  writeFileSync(join(root, 'node_modules/vite/bin/vite.js'), VITE);
  return root;
}

function builds(root: string): boolean {
  return spawnSync(process.execPath, ['scripts/ready.mjs'], { cwd: root, encoding: 'utf8' }).stderr.includes(
    'building',
  );
}

test.for(['src/a.ts', 'scripts/vite-plugins.ts', 'vite.config.ts', 'tsconfig.json'])(
  'a change to %s causes one rebuild',
  { tags: ['release'] },
  (input) => {
    const root = newCheckout();
    expect([builds(root), builds(root)]).toEqual([true, false]);
    appendFileSync(join(root, input), '\n');
    expect([builds(root), builds(root)]).toEqual([true, false]);
  },
);

test.for(['src/a.ts', 'web/a.tsx', 'docs/a.md', 'scenarios/a.yaml'])(
  'npm start builds only the web UI, and again only after %s changes',
  { tags: ['release'] },
  (input) => {
    const root = newCheckout();
    const code = "import('./scripts/ready.mjs').then(({ readyWebUi }) => readyWebUi())";
    const said = (): string => spawnSync(process.execPath, ['-e', code], { cwd: root, encoding: 'utf8' }).stderr;
    expect([said(), said()]).toEqual(['zablab: building the web UI\n', '']);
    appendFileSync(join(root, input), '\n');
    expect([said(), said()]).toEqual(['zablab: building the web UI\n', '']);
  },
);

test.for([
  [[], 4173, ''],
  [[], 4174, 'Port 4173 is in use. Browsers store work by port, so what you saved on port 4173 stays there.\n'],
  [['--port', '0'], 50_000, 'Browsers store work by port, so what you saved on the usual port, 4173, stays there.\n'],
] as const)('npm start %j on port %i says where saved work stays, unless that is here', ([flags, port, note]) => {
  const root = newCheckout();
  const server = `{ resolvedUrls: { local: ['here'] }, httpServer: { address: () => ({ port: ${port} }) } }`;
  writeFileSync(join(root, 'node_modules/vite/index.js'), `exports.preview = () => (${server});`);
  const { stdout, stderr } = spawnSync(process.execPath, ['scripts/start.mjs', ...flags], {
    cwd: root,
    encoding: 'utf8',
  });

  expect([stdout, stderr]).toEqual(['Zablab is running at here\n', `zablab: building the web UI\n${note}`]);
});

test('the build that `npm pack` runs makes whatever the package lacks, and nothing else', () => {
  const root = newCheckout();
  const count = (): number =>
    spawnSync(process.execPath, ['scripts/build.mjs'], { cwd: root, encoding: 'utf8' }).stderr.split('building')
      .length - 1;
  expect([count(), count()]).toEqual([4, 0]);
  rmSync(join(root, 'dist/web'), { recursive: true });
  expect(count()).toBe(2);
});

test('a build that a test starts is the one that users get', () => {
  const root = newCheckout();
  spawnSync(process.execPath, ['scripts/build.mjs', 'production'], {
    cwd: root,
    env: { ...process.env, NODE_ENV: 'test' },
  });
  expect(readFileSync(join(root, 'dist/web/index.html'), 'utf8')).toBe('production');
});

test('the prepare script builds nothing when npx links a checkout', () => {
  const env = { ...process.env, npm_command: 'exec' };
  const prepared = spawnSync(process.execPath, ['scripts/prepare.mjs'], { cwd: newCheckout(), env, encoding: 'utf8' });
  expect(prepared).toMatchObject({ status: 0, stdout: '', stderr: '' });
});
