// `zablab page FILE`, and the commands that lead to it.

import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { PageFlags } from '../../src/cli/page.ts';
import { loadCustomMutations } from '../../src/cli/workers/custom-mutations.ts';
import { FOLLOWED_FILE } from '../../src/scenario/followed-file.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { serveFile } from '../support/followed-file.ts';

const GOOD = 'name: Mine\nclients: [alice]\nscript:\n  - until: all serving\n  - kill: s1\n  - wait: 1s\n';
const FAILING = `${GOOD}  - check: s1 serving\n  - wait: 5s\n`;

function write(name: string, text: string | Uint8Array, folder = newFolder()): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function follow(named: string, flags: PageFlags = { port: '0' }) {
  const built = newFolder();
  write('index.html', `<head><meta content="default-src &#39;none&#39;"></head>`, built);
  write('page.js', 'export {};', built);
  const served = await serveFile({ named, ...flags }, built);
  const route = served.url.replace('#file', FOLLOWED_FILE);
  const read = async (known?: string) => {
    const response = await fetch(known === undefined ? route : `${route}?known=${known}`);
    return response.status === 204 ? null : JSON.parse(await response.text());
  };

  return { ...served, route, read, built };
}

const runJson = async (...words: string[]) => JSON.parse((await zablab(['run', ...words, '--json'])).out);

test('the page learns of each save, also by renaming, and of nothing else', async () => {
  const file = write('mine.yaml', GOOD);
  const { url, read } = await follow(file);
  expect(await (await fetch(url)).text()).toMatch(/connect-src 'self'.*zablab-followed-file/s);

  const first = await read();
  expect(first).toMatchObject({
    name: 'mine.yaml',
    content: { kind: 'run', link: { scenario: { text: GOOD }, event: null, isOwn: true } },
  });

  expect(await read(first.revision)).toBeNull();

  renameSync(write('mine.yaml~', FAILING), file);
  expect((await read(first.revision)).content.link.scenario.text).toBe(FAILING);
  expect(readFileSync(file, 'utf8')).toBe(FAILING);
});

test.each([
  ['UTF-8', (text: string) => text],
  ['Windows line endings', (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
])('a mistake in a file saved as %s comes with its line, and the command keeps serving', async (_, encode) => {
  const file = write('mine.yaml', encode(GOOD.replace('kill', 'kil')));
  const { read, printed } = await follow(file);
  const { content, revision } = await read();
  expect(content).toEqual({
    kind: 'mistake',
    message: expect.stringContaining('mine.yaml:5:5: '),
    excerpt: '5 |   - kil: s1',
  });

  expect(printed.err).toContain('mine.yaml:5:5: ');

  writeFileSync(file, encode(GOOD));
  expect((await read(revision)).content.kind).toBe('run');
});

test('saving a program reruns its scenario', async () => {
  const folder = newFolder();
  write('app.js', 'export async function main() {}\n', folder);
  const { read } = await follow(
    write('app.yaml', 'name: App\nprogram: app.js\nclients: [{ name: a, run: main }]\n', folder),
  );
  const { revision } = await read();

  write('app.js', 'export async function main() { /* edited */ }\n', folder);
  expect((await read(revision)).content.link.scenario.text).toContain('/* edited */');
});

test("a bug's file travels with the run, and saving it changes the run", async () => {
  const bug = write('never.mjs', 'export const commits = () => false;\n');
  const named = write('mine.yaml', `${GOOD}  - until: alice is connected\n  - alice: create /a\n`);
  const { read } = await follow(named, { port: '0', bug: await loadCustomMutations(bug) });
  const first = await read();
  const traceOf = async ({ content }: typeof first) =>
    (await runJson(await writeFragment({ ...content.link, event: null }))).traceHash;
  expect(first.content.link).toMatchObject({ choices: { mutate: ['never'] }, event: expect.any(Number) });
  expect(await traceOf(first)).toBe((await runJson(named, '--bug', bug)).traceHash);

  writeFileSync(bug, 'export const commits = (isQuorum) => isQuorum;\n');
  expect((await read(first.revision)).content.link.scenario.text).toContain('isQuorum');
  expect((await read()).content.link.event).toBeNull();

  writeFileSync(bug, 'export const commits = (;\n');
  expect((await read()).content).toMatchObject({ kind: 'mistake', message: expect.stringContaining(`${bug}:1`) });
});

test.each([
  ['failures/leader-crash', {}, { kind: 'run', link: { scenario: { name: 'failures/leader-crash' }, event: null } }],
  ['lessons/03-did-it-happen', {}, { kind: 'run', link: { scenario: { name: 'lessons/03-did-it-happen' } } }],
  ['ZOOKEEPER-4643', {}, { kind: 'run', link: { event: expect.any(Number) } }],
  [
    'experiments/failover',
    { preset: '3.8.0' },
    { kind: 'experiment', text: expect.stringContaining('preset: "3.8.0"') },
  ],
  ['experiments/failover', { set: ['tick=2s'] }, { kind: 'experiment', text: expect.stringContaining('tick: [2s]') }],
])('it takes %s with %j', async (named, flags, content) => {
  expect((await (await follow(named, { port: '0', ...flags })).read()).content).toMatchObject(content);
});

test('the route answers only its own page, and reads nothing else', async () => {
  const folder = newFolder();
  write('secret.yaml', 'secret', folder);
  const { url, route } = await follow(write('mine.yaml', GOOD, folder));
  const { host, port } = new URL(url);
  const statusWith = (headers: Record<string, string>) =>
    new Promise((resolve) => get(route, { headers }, (response) => resolve(response.resume().statusCode)));

  expect(await statusWith({ origin: `http://${host}`, 'sec-fetch-site': 'same-origin' })).toBe(200);
  expect(await statusWith({ host: `localhost:${port}` })).toBe(200);
  expect(await statusWith({ host: `other.example:${port}` })).toBe(403);
  expect(await statusWith({ origin: 'http://other.example' })).toBe(403);

  // Through a forwarded port.
  expect(await statusWith({ host: 'localhost:8080', origin: 'http://localhost:8080' })).toBe(200);
  expect(await statusWith({ origin: 'http://localhost:8080' })).toBe(403);
  expect(await statusWith({ host: 'localhost.other.example:8080' })).toBe(403);
  expect(await statusWith({ origin: 'null' })).toBe(403);
  expect(await statusWith({ 'sec-fetch-site': 'same-site' })).toBe(403);

  expect((await fetch(route, { method: 'PUT', body: 'x' })).status).toBe(405);
  for (const path of ['secret.yaml', 'mine.yaml', `${FOLLOWED_FILE}/secret.yaml`]) {
    expect((await fetch(url.replace('#file', path))).status).toBe(404);
  }
});

test('a browser asks for the page again, so that it gets the new one after an upgrade', async () => {
  const { url } = await follow(write('mine.yaml', GOOD));
  for (const path of ['', 'index.html', 'page.js']) {
    const { headers } = await fetch(url.replace('#file', path), { method: 'HEAD' });
    expect(headers.get('cache-control'), path).toBe('no-cache');
  }
});

test('neither a bad range nor a file that has vanished ends the server', async () => {
  const { url, built, read } = await follow(write('mine.yaml', GOOD));
  const script = url.replace('#file', 'page.js');
  for (const range of ['bytes=9-2', 'bytes=-', 'bytes=1-2,4-3', 'lines']) {
    expect(await (await fetch(script, { headers: { range } })).text()).toBe('export {};');
  }

  for (const path of ['%', '%00', '/']) expect((await fetch(url.replace('#file', path))).status).toBeLessThan(500);

  rmSync(join(built, 'page.js'));
  await expect(fetch(script)).rejects.toThrow('fetch failed');
  expect((await read()).name).toBe('mine.yaml');
});

test('the terminal gets one verdict for each save, even without a page', async () => {
  const file = write('mine.yaml', GOOD);
  const { printed } = await follow(file);
  const lines = () => printed.err.split('\n').filter((line) => line.startsWith('mine.yaml '));
  for (const [i, text] of [FAILING, `${FAILING}# Not a fix\n`, GOOD.replace('kill', 'kil'), GOOD].entries()) {
    await expect.poll(lines).toHaveLength(i + 1);
    writeFileSync(file, text);
  }

  const [passes, fails] = [
    'mine.yaml passes with seed 1.',
    expect.stringMatching(/^mine.yaml fails with seed 1: .*s1 serving \(line 7\): \w/),
  ];

  await expect.poll(lines).toEqual([passes, fails, fails, expect.stringMatching(/has a mistake: .*:5:5/), passes]);
});

test('it takes the next port if the usual one is in use', async () => {
  // If something else has the port, that does as well.
  const other = createServer().on('error', () => undefined);
  await new Promise((resolve) => other.once('error', resolve).listen(4173, '127.0.0.1', () => resolve(null)));
  onTestFinished(() => void other.close());

  const { url, printed } = await follow(write('mine.yaml', GOOD), {});
  expect(Number(new URL(url).port)).toBeGreaterThan(4173);
  expect(printed.err).toContain('stays there');
});

test.each([
  [['nothing.yaml'], 'no such scenario or file'],
  [['failures/leader-crash', '--preset', '9.9'], '--preset'],
  [['failures/leader-crash', '--out', 'site'], '--include'],
  [['--seed', '3'], 'only works with a scenario'],
])('page %j is refused', async (words, message) => {
  expect(await zablab(['page', ...words])).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});

test('a failed run ends with a command that opens the same trace at the failed line', async () => {
  const named = write('mine.yaml', FAILING);
  const flags = ['--seed', '7', '--preset', '3.8.0', '--mode', 'coarse'];
  const { out } = await zablab(['run', named, ...flags]);
  expect(out.trimEnd().split('\n').at(-1)).toBe(`To watch: zablab page ${named} ${flags.join(' ')}`);
  expect(out).not.toContain('To rerun');

  const { link } = (await (await follow(named, { port: '0', seed: '7', preset: '3.8.0', mode: 'coarse' })).read())
    .content;
  const whole = await runJson(named, ...flags);
  expect((await runJson(await writeFragment(link))).traceHash).toBe(whole.traceHash);

  // The check fails about 1.63 s into the run, because the kill waits for Alice's session.
  const eventsBy = async (time: string) => (await runJson(named, ...flags, '--until', time)).events;
  expect(link.event).toBeGreaterThan(await eventsBy('1.5s'));
  expect(link.event).toBeLessThanOrEqual(await eventsBy('1.8s'));
  expect(whole.events).toBeGreaterThan(link.event + 10);
});

test('so do an explanation and a counterexample, which open at the violation', async () => {
  expect((await zablab(['explain', 'ZOOKEEPER-4643'])).out).toMatch(/\nTo watch: zablab page ZOOKEEPER-4643\n$/);

  const out = join(newFolder(), 'found');
  const hunted = await zablab(['hunt', '--bug', 'ZOOKEEPER-4643', '--no-shrink', '--jobs', '1', '--out', out]);
  const [, file = ''] = /\n {2}zablab page (\S+)\n/.exec(hunted.out) ?? [];
  const { link } = (await (await follow(file)).read()).content;
  expect(link.event).toBe((await runJson(file)).violation.event);
});

test('without a file that a browser could open, or without a failure, there is no such command', async () => {
  const fragment = await writeFragment({
    scenario: { text: FAILING },
    choices: {},
    clicks: [],
    event: null,
    hash: null,
    marks: [],
    lesson: null,
    engine: null,
  });
  const outputs = [
    await zablab(['run', '-'], { stdin: FAILING }),
    await zablab(['explain', '-'], { stdin: FAILING }),
    await zablab(['run', fragment]),
    await zablab(['run', write('good.yaml', GOOD)]),
  ];
  expect(outputs.map(({ out }) => out.includes('zablab page'))).toEqual([false, false, false, false]);
});
