import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { runsJson } from '../../../src/cli/run/run-json.ts';
import { runSeveralCommand } from '../../../src/cli/run/run-several.ts';
import { memoryTerminal, zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const good =
  'name: good\nclients: [{ name: alice }]\nscript:\n  - until: all serving\n  - alice: create /a x\nexpect:\n  - /a = x on all\n';
const bad = good.replace('/a = x on all', '/a = y on all');

describe('running a directory of scenarios', () => {
  let folder: string;
  const at = (name: string): string => join(folder, name);

  beforeAll(() => {
    folder = newFolder();
    mkdirSync(at('deeper'));
    writeFileSync(at('good.yaml'), good);
    writeFileSync(at('deeper/bad.yml'), bad);
    writeFileSync(at('notes.txt'), 'no scenario');
  });

  test('prints a summary, one line per scenario, and the files that it skipped', async () => {
    const { code, out, err } = await zablab(['run', folder]);
    expect({ code, err }).toEqual({ code: 1, err: '' });
    const [summary, ...lines] = out.split('\n');
    expect(lines[0]).toMatch(/^FAILED {2}.*bad\.yml/);
    expect(lines[1]).toMatch(/^ +✗ \/a = y on all \(.*bad\.yml:7\)/);
    expect(out).toMatch(/\n +To watch: zablab page .*bad\.yml\n\nok {6}.*good\.yaml.*\nSkipped .*notes\.txt, because/);
    expect(summary).toBe('1 passed, 1 failed');
  });

  test('follows links to directories without looping, and takes any case of extension', async () => {
    const outer = newFolder();
    writeFileSync(join(outer, 'GOOD.YAML'), good);
    writeFileSync(join(outer, '._GOOD.YAML'), 'attributes');
    symlinkSync(at('deeper'), join(outer, 'linked'));
    symlinkSync(outer, join(outer, 'loop'));
    expect((await zablab(['run', outer])).out).toMatch(/^1 passed, 1 failed\n(?![^]*Skipped)/);
  });

  test('writes results as JSON and JUnit', async () => {
    const { code, out } = await zablab(['run', at('good.yaml'), at('deeper'), '--json', '--junit', at('results.xml')]);
    expect(code).toBe(1);
    expect(runsJson.parse(JSON.parse(out))).toMatchObject({
      ok: false,
      runs: [{ ok: true }, { ok: false }],
      unread: [],
    });
    expect(readFileSync(at('results.xml'), 'utf8')).toMatch(
      /tests="2" failures="1"[\s\S]*message="\/a = y on all \(line 7\): False/,
    );
  });

  test('allows --trace and --client only for a single scenario', async () => {
    const junit = ['--junit', at('one.xml')];
    const { code, out } = await zablab([
      'run',
      at('good.yaml'),
      '--trace',
      at('trace.ndjson'),
      '--client',
      'alice',
      ...junit,
    ]);

    expect(code).toBe(0);
    expect(out).toMatch(/create \/a x → created \/a[\s\S]*1 passed, 0 failed/);
    expect(readFileSync(at('trace.ndjson'), 'utf8').split('\n').length).toBeGreaterThan(200);
    expect(readFileSync(at('one.xml'), 'utf8')).toContain('tests="1" failures="0"');
    const several = await zablab(['run', folder, '--trace', at('trace.ndjson')]);
    expect(several).toMatchObject({ code: 2, err: expect.stringContaining('a single scenario') });
  });

  test('reports unreadable files and still runs the others', async () => {
    const { code, out } = await zablab(['run', at('notes.txt'), at('good.yaml')]);
    expect(code).toBe(2);
    expect(out).toMatch(/^ERROR {3}.*notes\.txt\n.*notes\.txt:1:1/m);
    expect(out).toContain('1 passed, 0 failed, 1 invalid');
  });

  test('--watch runs again when a file is saved', async () => {
    const printed = { out: '', err: '' };
    const { promise: ctrlC, resolve: interrupt } = Promise.withResolvers<void>();
    const ended = runSeveralCommand([at('deeper')], { watch: true }, memoryTerminal(printed, { interrupt: ctrlC }));
    await expect.poll(() => printed.err, { timeout: 20_000 }).toContain('watching for changes');
    expect(printed.out).toContain('0 passed, 1 failed');
    writeFileSync(at('deeper/bad.yml'), `${good}# mended\n`);
    await expect.poll(() => printed.out, { timeout: 20_000 }).toContain('1 passed, 0 failed');
    interrupt();
    expect(await ended).toBe(130);
  });
});
