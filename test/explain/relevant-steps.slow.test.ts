// An explanation shows the steps that matter, and no others.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';

const explain = async (stdin: string, ...flags: string[]): Promise<string> =>
  (await zablab(['explain', '-', ...flags], { stdin })).out;
const stepsOf = (out: string): string => out.slice(0, out.indexOf('With this seed'));
const program = (source: string): string =>
  `program:\n  main.mjs: |\n    import { ignore } from 'zablab';\n    ${source.replaceAll('\n', '\n    ')}`;

test.each([
  'pause: s1, wait: 300ms, resume: s1',
  '{ link: { from: s2, to: s1, latency: 3ms } }, wait: 1s, { link: { from: s2, to: s1, latency: 4ms } }',
  'isolate: s1, wait: 300ms, heal',
  // A server without data would get a snapshot, and that step brings the fault back with a mark.
  'bob: sync /, wait: 1s, stop: s1, wait: 1s, start: s1, until: all serving',
])('a cleared fault and its repair are left out: %s', { tags: ['release'] }, async (harmless) => {
  const script = `until: all serving, ${harmless}, bob: create /invoice, wait: 1s, power-loss: all, start: all, wait: 1s`;
  const out = await explain(
    `name: t\nensemble: { forceSync: false }\nclients: [{ name: bob, servers: s3 }]\nscript: [${script}]`,
  );
  expect(out).toContain('(not needed)');
  expect(stepsOf(out)).toContain('lose power');
  expect(stepsOf(out)).not.toMatch(/paused|resumes|link|partition|heals|shuts down|s1 restarts/);
});

test("a create's NONODE leads to whoever deleted the parent", async () => {
  const source = `export async function writer(zk) { await zk.sleep(1000); await zk.create('/shards'); await zk.sleep(4000); await zk.create('/shards/b'); }
export async function reaper(zk) { await zk.sleep(3500); await zk.delete('/shards'); }`;
  const clients = 'clients: [{ name: writer, run: writer }, { name: reaper, run: reaper }]';
  expect(await explain(`name: t\n${clients}\nscript: [wait: 12s]\n${program(source)}`)).toContain(
    'reaper: delete /shards',
  );
});

test.each([
  ['the last write', 2],
  ['an earlier write', 3],
])('an update lost by %s shows the read, the other write, and the overwrite', async (_, count) => {
  const source = `export async function worker(zk) {
  await zk.sleep({ worker1: 2000, worker2: 3000, worker3: 6000 }[zk.name]);
  const { text } = await zk.get('/n');
  if (zk.name === 'worker1') await zk.sleep(3000);
  await zk.set('/n', String(Number(text) + 1));
}
export async function audit(zk) { await zk.sleep(1000); await zk.create('/n', '0'); await zk.sleep(8000); zk.assert((await zk.get('/n')).text === '${count}', 'lost'); }`;
  const clients = `clients: [{ name: worker, count: ${count}, run: worker }, { name: audit, run: audit }]`;
  const out = await explain(`name: t\n${clients}\nscript: [wait: 15s]\n${program(source)}`);
  expect(out).toMatch(
    /worker1: get \/n → "0"[^]*worker2: set \/n.*\n.*commits as (\S+)\.\n.*worker1: set \/n.*\n.*overwrites \1,/,
  );
});

test('a wrong report leads to its read, and not to an error that the program got past', async () => {
  const source = `export async function worker(zk) {
  await zk.create('/room').catch(ignore('NODEEXISTS'));
  await zk.sleep(2000);
  await zk.create('/room/' + zk.name);
  zk.report({ met: Boolean(await zk.exists('/room/worker' + (zk.name === 'worker1' ? 2 : 1))) });
}`;

  const head = 'clients: [{ name: worker, count: 2, run: worker }]\neventually: [2 of worker report met true]';
  const out = await explain(`name: t\n${head}\nscript: [wait: 10s]\n${program(source)}`);
  expect(out).toMatch(/worker1: exists \/room\/worker2 → null.*\n.*comes before/);
  expect(out).not.toContain('NODEEXISTS');
});

test('an ack that was already on its way is put before the kill', { tags: ['release'] }, async () => {
  const lost = 'until: ACK from s1 to s3 in flight, kill: s1, wait: 200ms, kill: s3, wipe: all, start: all, wait: 3s';
  const script = `until: all serving, { kill: s2, at: 0s }, { link: { from: s1, to: s3, latency: 50ms } }, wait: 100ms, ${lost}`;
  const out = await explain(`name: t\nclients: [{ name: a, servers: s3 }]\nscript: [${script}]`);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('s1 acked it before it was killed.');
});

test('rows and rules that add nothing appear only in detail', { tags: ['release'] }, async () => {
  // With simple timing, the violation needs every fault.
  const text = `timing: simple\n${readFileSync('scenarios/bugs/zookeeper-1549.yaml', 'utf8')}`;
  const [brief, detailed] = [await explain(text), await explain(text, '--level', 'detail')];
  expect(brief).toMatch(/it took all \d faults\.\n\nOutcome:/);
  expect(detailed).toMatch(/Without "[^]*Rules that differ/);
});

test('a bug that only shifts the timing is set apart from the one that violates the invariant', async () => {
  const stdin =
    'name: t\npreset: 3.8.0\ntiming: realistic\nclients: [{ name: app, count: 30 }]\nscript: [until: all serving, wait: 3s]';
  const { out } = await zablab(['run', '-', '--seed', '13', '--quiet'], { stdin });
  expect(out).toMatch(
    /a known bug of 3.8.0:\n +ZOOKEEPER-4394.*\n +This seed also needs first-snapshot-not-fsynced, perhaps only/,
  );
});
