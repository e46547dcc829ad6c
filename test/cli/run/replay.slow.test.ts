import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { VERSION } from '../../../src/base/version.ts';
import { readLink } from '../../../src/cli/io/link.ts';
import { replayJson } from '../../../src/cli/run/replay-json.ts';
import { writeFragment } from '../../../src/scenario/share/fragment.ts';
import { zablab } from '../../support/command-line.ts';
import { expectAnswers, withoutFigures } from '../../support/messages.ts';

const plain = 'name: Repro\nseed: 3\nscript:\n  - until: leader elected\n';

async function traceHashOf(text: string): Promise<string> {
  const { out } = await zablab(['run', '-', '--json'], { stdin: text });
  return (JSON.parse(out) as { traceHash: string }).traceHash;
}

test('replay compares the violation, or the trace if no violation is expected', async () => {
  const bug = `${readFileSync('scenarios/bugs/zookeeper-4643.yaml', 'utf8')}seed: 1\n`;
  const other = 'traceHash: 0123456789abcdef\n';
  const rows = [
    ['the trace of the file', 0, `${plain}traceHash: ${await traceHashOf(plain)}\ntraceVersion: ${VERSION}\n`],
    ['another trace', 1, plain + other],
    ['the violation of the file', 0, bug],
    ['the violation, by another trace', 0, bug + other],
    ['the violation, by another trace of an older version', 0, `${bug}${other}traceVersion: 0.0.1\n`],
    ['the violation, by another trace of this version', 0, `${bug}${other}traceVersion: ${VERSION}\n`],
    ['no violation where one is expected', 1, `${plain}expect:\n  - violates: I-LOSS\n`],
    ['no seed', 0, bug.replace(/seed: 1\n$/, '')],
    ['nothing to reproduce', 2, 'name: x\nseed: 1\n'],
  ] as const;

  const answers = [];
  for (const [what, expected, stdin] of rows) {
    const { code, out, err } = await zablab(['replay', '-'], { stdin });
    expect({ what, code }).toEqual({ what, code: expected });
    answers.push({ what, answer: withoutFigures(out + err) });
  }

  await expectAnswers('cli/replay.txt', answers);
});

test('replay --json also says whether the trace matches', async () => {
  const stdin = `${readFileSync('scenarios/bugs/zookeeper-4643.yaml', 'utf8')}seed: 1\ntraceHash: 0123456789abcdef\ntraceVersion: 0.0.1\n`;
  const { out } = await zablab(['replay', '-', '--json'], { stdin });
  expect(replayJson.parse(JSON.parse(out))).toMatchObject({
    reproduces: true,
    why: '',
    sameTrace: false,
    traceVersion: '0.0.1',
  });
});

test('replay warns when a link from another version produces a different run', async () => {
  const { link } = await readLink(readFileSync('test/kept/mutation.link', 'utf8').trim());
  const fragment = await writeFragment({ ...link, engine: '0.0.1', hash: '0'.repeat(16), choices: { seed: '1' } });
  const { code, out, err } = await zablab(['replay', fragment]);
  expect({ code, out }).toMatchObject({ code: 0, out: expect.stringContaining('Reproduced ') });
  expect(err).toContain('Zablab 0.0.1 saved this link');
});

test('replay fails when the expected violation does not occur, and --json says why', async () => {
  const { code, out } = await zablab(['replay', '-', '--json'], { stdin: `${plain}expect:\n  - violates: I-LOSS\n` });
  expect(code).toBe(1);
  expect(replayJson.parse(JSON.parse(out))).toMatchObject({
    reproduces: false,
    why: expect.stringContaining('I-LOSS'),
    run: { seed: '3' },
  });
});

test('replay --level narrates the run', async () => {
  const { out } = await zablab(['replay', '-', '--level', 'story'], {
    stdin: `${plain}expect:\n  - violates: I-LOSS\n`,
  });
  expect(out).toMatch(/^Not reproduced: [^]* is now the leader of epoch 1/);
});
