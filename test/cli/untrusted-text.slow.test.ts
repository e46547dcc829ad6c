// Text from files, links and clients is printed but never interpreted. It can contain no escape sequence, and no line
// that imitates Zablab's own output.

import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { memoryTerminal, zablab, runInTerminal } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const folder = newFolder();
/** Escapes for YAML and JSON: a color, a line break, a text direction override, and the C1 code that clears the screen. */
const EVIL = String.raw`\u001b[31m\nFORGED \u202e\u009b2J`;
const SHOWN = String.raw`\x1b[31m\nFORGED \u202e\u009b2J`;

/** The same text, unescaped, as a command-line argument. */
const EVIL_ARGUMENT: string = JSON.parse(`"${EVIL}"`);

const scenario = `name: "name ${EVIL}"
about: "about ${EVIL}"
seed: 2
mutations: ack-before-fsync
mode: coarse
clients: [c1]
script:
  - say: "said ${EVIL}"
  - c1: "create /b 'data ${EVIL}'"
    async: true
  - kill: s2
  - wait: 4s
  - c1: create /a
    async: true
  - wait: 1ms
  - power-loss: s1
  - start: s1, s2
expect:
  - violates: I-LOSS
  - "/b = \\u001b[31m\\u202e on s1"
`;

function fileOf(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

function expectHarmless(text: string): void {
  expect(text).not.toMatch(/[^\P{Cc}\n\t]|[\u202A-\u202E\u2066-\u2069]/u);
  expect(text).not.toMatch(/^\s*FORGED/m);
}

const file = fileOf('evil.yaml', scenario);
const model = fileOf(
  'model.yaml',
  readFileSync('scenarios/models/one-write.yaml', 'utf8').replace(/^name: .*/m, `name: "${EVIL}"`),
);

describe('control characters in untrusted text are escaped', () => {
  test.for<readonly [string, readonly string[]]>([
    ['run', [file]],
    ['run in detail', [file, '--level', 'detail', '--seed', EVIL_ARGUMENT]],
    ['run --json', [file, '--json']],
    ['run of what is no file', [EVIL_ARGUMENT]],
    ['run of an option that there is not', [file, `--${EVIL_ARGUMENT}`]],
    ['replay', [file]],
    ['shrink', [file]],
    ['explain', [file]],
    ['explore', [model, '--states', '100']],
    ['hunt', [file, '--seeds', '1..2', '--jobs', '1', '--no-shrink', '--level', 'detail']],
  ])('%s', async ([command, argv]) => {
    const { out, err } = await zablab([command.split(' ', 1)[0] ?? '', ...argv]);
    expectHarmless(out + err);
    expect(out + err).toMatch(/\\x1b\[31m|\\u001b\[31m|Hunt:|Outcome:/);
  });

  test('report', async () => {
    const out = join(folder, 'report');
    await zablab(['report', file, '--out', out, '--no-onset']);
    const forReaders = readdirSync(out).filter((name) => !name.endsWith('json'));
    expect(forReaders).toEqual(['junit.xml', 'shiviz.log', 'space-time.svg', 'story.md']);
    for (const name of forReaders) expectHarmless(readFileSync(join(out, name), 'utf8'));
  });

  test('run of a link', async () => {
    const link = {
      scenario: { text: scenario },
      choices: { seed: EVIL_ARGUMENT },
      clicks: [],
      event: 500,
      marks: [],
      lesson: null,
    };
    const { out, err } = await zablab([
      'run',
      await writeFragment({ ...link, hash: '0'.repeat(16), engine: EVIL_ARGUMENT.slice(0, 30) }),
    ]);
    expectHarmless(out + err);
    expect(err).toContain(String.raw`Zablab \x1b[31m\nFORGED`);
  });

  test('replay of a recorded session', async () => {
    const session = readFileSync('test/kept/session.ndjson', 'utf8');
    const changed = session
      .replace('"version":"0.1.0"', `"version":"${EVIL}"`)
      .replace(/"traceHash":"\w+"/, `"traceHash":"${EVIL}"`);
    const { out, err } = await zablab(['replay', fileOf('evil.ndjson', changed)]);
    expectHarmless(out + err);
    expect(out).toContain(String.raw`Zablab \x1b[31m\nFORGED`);
  });

  test('hunt --merge', async () => {
    const from = join(folder, 'hunt');
    cpSync('test/kept/hunt', from, { recursive: true });
    const json = readFileSync(join(from, 'hunt.json'), 'utf8');
    const changed = json
      .replace('"strategy": "mixed"', `"strategy": "${EVIL}"`)
      .replaceAll('"ZOOKEEPER-2845"', `"${EVIL}"`);
    writeFileSync(join(from, 'hunt.json'), changed);
    const { out, err } = await zablab(['hunt', '--merge', from, '--level', 'detail']);
    expectHarmless(out + err);
    expect(out).toContain(String.raw`strategy \x1b[31m\nFORGED`);
  });

  test('serve, and fault of what it serves', async () => {
    const printed = { out: '', err: '' };
    const { promise: interrupted, resolve: interrupt } = Promise.withResolvers<void>();
    const served = runInTerminal(
      ['serve', file, '--port', '0', '--control-port', '0'],
      memoryTerminal(printed, { interrupt: interrupted }),
    );

    while (printed.out === '') await pause(5);
    const control = /control (\S+)\)/.exec(printed.out)?.[1] ?? '';
    const { out, err } = await zablab(['fault', '--control', control, `c1: "create /x '${EVIL}'"`]);
    interrupt();
    await served;
    expectHarmless(printed.out + printed.err + out + err);
    expect(out).toContain('c1 ');
  });
});

test('hunt --merge never reads or writes outside its directories, whatever names hunt.json contains', async () => {
  const [from, out] = [join(folder, 'elsewhere', 'in'), join(folder, 'elsewhere', 'out')];
  cpSync('test/kept/hunt', from, { recursive: true });
  writeFileSync(join(folder, 'elsewhere', 'secret.yaml'), 'not to be read');
  writeFileSync(join(from, 'secret.yaml'), 'to be read');
  const json = JSON.parse(readFileSync(join(from, 'hunt.json'), 'utf8'));
  json.found[0].repro = '../secret.yaml';
  json.found[1].mutation = 'a/../../../b';
  writeFileSync(join(from, 'hunt.json'), JSON.stringify(json));
  const merged = await zablab(['hunt', '--merge', from, '--out', out]);
  expect(merged.code).toBe(1);
  expect(readdirSync(out)).toEqual(['01-I-LOG-ZOOKEEPER-2845-3.yaml', '02-I-LOSS-a_.._.._.._b-5.yaml', 'hunt.json']);
  expect(readFileSync(join(out, '01-I-LOG-ZOOKEEPER-2845-3.yaml'), 'utf8')).toBe('to be read');
});

test("run shows a scenario's control characters escaped, and keeps its own colors", async () => {
  const { out } = await zablab(['run', file], { isTerminal: true });
  expect(out).toContain(`\u001B[1mname ${SHOWN}\u001B[22m\n`);
});
