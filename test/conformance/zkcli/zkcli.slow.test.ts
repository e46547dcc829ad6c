// Types the recorded session at the prompt, without the page, and compares each command's output with the real zkCli's.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { InputError } from '../../../src/scenario/input-error.ts';
import { answerShellCommand } from '../../../src/text/zkcli-help.ts';
import { listTypedOutputs } from '../../../src/view/console/typed-output.ts';
import { rewriteErrorForConsole } from '../../../web/panes/console/console-syntax.ts';
import { openSession, performClick } from '../../../web/worker/perform-action.ts';
import { moveTo } from '../../../web/worker/seek.ts';
import { activeBranch, cursorEvent, type Session } from '../../../web/worker/session.ts';
import { expectAnswers } from '../../support/messages.ts';
import { normalize, readRecording, SESSION } from './session.ts';

const SCENARIO = `
ensemble:
  servers: 3
  reconfigEnabled: true
  extendedTypesEnabled: true
  enforceQuota: true
  superDigest: "super:xQJmxLMiHGwaqBvst5y6rkB6HQs="
clients: [{ name: alice, servers: [s3] }]
script: [wait: 1h]`;
const ALICE = 3;

function type(session: Session, text: string): string {
  const advice = answerShellCommand(text);
  if (advice !== null) return advice;

  const event = cursorEvent(session);
  try {
    performClick(session, JSON.stringify({ alice: text }), session.time);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return rewriteErrorForConsole(error.message, text).replace(/^click:[\d:]* /, '');
  }

  moveTo(session, { time: session.time + 50_000 });
  const [output] = listTypedOutputs(session.cursor.ensemble, activeBranch(session).eventLog, [
    { text, node: ALICE, event },
  ]);
  return output!.lines.join('\n');
}

let session: Session;
let exchanges: ((typeof SESSION)[number] & { readonly ours: string; readonly real: string })[];

beforeAll(() => {
  session = openSession({ text: SCENARIO, file: 'zkcli.yaml' });
  moveTo(session, { time: 2_000_000 });
  const recording = readRecording();
  exchanges = SESSION.map((each, i) => ({
    ...each,
    ours: normalize(type(session, each.command)),
    real: recording[i]!,
  }));
});

test('each command prints what the real zkCli printed, unless it has a known difference', () => {
  const same = exchanges.filter(({ difference }) => difference === null);
  expect(same.map(({ command, ours }) => [command, ours])).toEqual(same.map(({ command, real }) => [command, real]));
  expect(activeBranch(session).simulation.monitor.checker.violations).toEqual([]);
});

test('each known difference still exists, and the reference gives its reason', async () => {
  const known = exchanges.filter(({ difference }) => difference !== null);
  const reference = readFileSync('docs/reference/workbench.md', 'utf8');
  await expectAnswers(
    'client/zkcli-differences.txt',
    known.map(({ command, ours }) => ({ what: command, answer: ours })),
  );
  expect(
    known.filter(({ ours, real, difference }) => ours === real || !reference.includes(`| ${difference} |`)),
  ).toEqual([]);
});
