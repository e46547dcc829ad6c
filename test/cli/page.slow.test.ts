import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pageCommand } from '../../src/cli/page.ts';
import { memoryTerminal, zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

function aPage() {
  const folder = newFolder();
  writeFileSync(join(folder, 'index.html'), '<title>Zablab</title>');
  return folder;
}

test('page serves on localhost only, until Ctrl-C', async () => {
  const printed = { out: '', err: '' };
  const { promise: interrupted, resolve: interrupt } = Promise.withResolvers<void>();
  const ended = pageCommand({ port: '0' }, memoryTerminal(printed, { interrupt: interrupted }), aPage());
  await expect.poll(() => printed.out).toMatch(/^http:\/\/127\.0\.0\.1:\d+\//);
  expect(printed.err).toContain('what you saved on the usual port, 4173, stays there');
  const [url = ''] = printed.out.split(' ');
  expect(await (await fetch(url)).text()).toContain('Zablab');
  expect((await fetch(`${url}nothing`)).status).toBe(404);
  await expect(fetch(url.replace('127.0.0.1', '[::1]'))).rejects.toThrow('fetch failed');
  interrupt();
  expect(await ended).toBe(130);
  await expect(fetch(url)).rejects.toThrow('fetch failed');
});

test('page --out writes the site for a static host', async () => {
  const printed = { out: '', err: '' };
  const folder = join(newFolder(), 'public');
  expect(await pageCommand({ out: folder }, memoryTerminal(printed), aPage())).toBe(0);
  expect(existsSync(join(folder, 'index.html'))).toBe(true);
  expect(printed.out).toContain(folder);
});

test("page --out replaces an earlier export, but none of the user's files", async () => {
  const exportTo = (out: string, version: string) => {
    const built = aPage();
    writeFileSync(join(built, 'page.js'), version);
    writeFileSync(join(built, 'NOTICE'), `Zablab\n${version}`);
    return pageCommand({ out }, memoryTerminal({ out: '', err: '' }), built);
  };

  for (const name of ['index.html', 'page.js']) {
    const own = newFolder();
    writeFileSync(join(own, name), 'mine');
    await expect(exportTo(own, '1')).rejects.toThrow("won't replace");
    expect(readdirSync(own)).toEqual([name]);
  }

  const site = newFolder();
  await exportTo(site, '1');
  await exportTo(site, '2');
  expect(readFileSync(join(site, 'page.js'), 'utf8')).toBe('2');
  writeFileSync(join(site, 'NOTICE'), 'mine');
  await expect(exportTo(site, '3')).rejects.toThrow("won't replace");
});

test('page reports a port in use, an export path that is a file, and a missing build', async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as AddressInfo;
  const terminal = memoryTerminal({ out: '', err: '' });
  await expect(pageCommand({ port: String(port) }, terminal, aPage())).rejects.toThrow(/--port: .*EADDRINUSE/);
  other.close();
  await expect(pageCommand({ out: 'package.json' }, terminal, aPage())).rejects.toThrow('Choose a writable directory');

  expect(await zablab(['page'])).toMatchObject({ code: 2, err: expect.stringContaining('npm start') });
});
