// Injects the menus' faults at the steps of each demonstration, and presses Next as a lecturer would.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { isDemonstration } from '../../src/scenario/demonstration.ts';
import { resizeEnsemble } from '../../src/scenario/resize.ts';
import { isSuperseded } from '../../src/scenario/superseded.ts';
import { withSimpleTiming } from '../../src/scenario/timing.ts';
import { clientMenu, messageMenu, serverMenu } from '../../web/panes/ensemble/menus.ts';
import { currentCaption } from '../../web/run/playback/caption.ts';
import { INITIAL_STATE, type State } from '../../web/store/state.ts';
import { isAtEnd } from '../../web/store/story.ts';
import { DEMONSTRATIONS, REPAIR_DEMONSTRATIONS } from '../../web/text/story.ts';
import { beginBranch } from '../../web/worker/branches.ts';
import { listBranchFailures } from '../../web/worker/facts/branch-facts.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, cursorEvent, type Session } from '../../web/worker/session.ts';
import { currentWarnings } from '../../web/worker/warnings.ts';
import { everyNth, repeats } from '../support/sample.ts';
import { click, flatten, type MenuFault } from './menu-faults.ts';
import { NOTHING, scenarioText } from './moment.ts';
import { verdictOf } from './verdict.ts';

const OFFERED = [...DEMONSTRATIONS.keys(), ...REPAIR_DEMONSTRATIONS.keys()];
const SEEDS = Array.from({ length: repeats(60, 4) }, (_, i) => i + 1);
const PRESSES_MAX = 40;
/** Longer than the timeouts of a script's remaining lines. */
const END_US = 100e6;
const SCRIPT_WORDS = /script|until:|\bexpect|That's the end|no effect:/;

const stateOf = (session: Session): State => ({
  ...INITIAL_STATE,
  ...frameAt(session, NOTHING),
  run: runInfo(session),
});

function open(id: string, servers = 3): Session {
  const text = scenarioText(id);
  return openSession({
    text: servers === 3 ? text : resizeEnsemble(text, ['s1', 's2', 's3'], servers, 0).text,
    file: `${id}.yaml`,
  });
}

function next(session: Session): string {
  moveTo(session, { nextStep: 1 });
  return currentCaption(stateOf(session));
}

function pressUntil(session: Session, sentence: RegExp): void {
  for (let i = 0; i < PRESSES_MAX; i++) if (sentence.test(next(session))) return;
  throw new Error(`Next never said ${sentence}`);
}

/** By kind, so that the many items of a server don't crowd out the others. */
function listChoices({ stage }: State): MenuFault[][] {
  return [
    stage.servers.flatMap((server) => flatten(server.name, serverMenu(stage, server)[0]!)),
    stage.servers.flatMap((server) => flatten(server.name, serverMenu(stage, server)[1]!)),
    stage.clients.flatMap((client) => flatten(client.name, clientMenu(stage, client).flat())),
    stage.messages.flatMap((message) => flatten(message.title, messageMenu(stage, message).flat())),
    [{ calm: 'all' }, { alice: 'set /flag blue' }, { alice: 'delete /flag' }].map((line) => ({
      label: JSON.stringify(line),
      lines: [line],
    })),
  ].filter(({ length }) => length > 0);
}

/** Presses Next to the end, and lists whatever would spoil the demonstration. */
function findBlemishes(session: Session): string[] {
  const since = cursorEvent(session);
  const captions: string[] = [];
  while (captions.length < PRESSES_MAX && session.time < END_US && stateOf(session).cursor.nextAt !== null) {
    captions.push(next(session));
    if (isAtEnd(stateOf(session))) break;
  }

  const { entries } = activeBranch(session).eventLog;
  const notes = entries.flatMap((entry) => (entry.event > since ? entry.notes : []));
  return [
    ...captions.filter(
      (caption, i) => SCRIPT_WORDS.test(caption) || (caption === captions[i - 1] && caption === captions[i - 2]),
    ),
    ...notes.flatMap(({ type }) => (type === 'script' || type === 'said' ? `Events has a “${type}” note` : [])),
    ...[...listBranchFailures(session), ...currentWarnings(session)].map(({ text }) => `reported: ${text}`),
    ...(session.bug === null ? [] : [session.bug.message]),
  ];
}

test('the built-in scenarios with the form of a demonstration are the pitfalls and those that Story offers', () => {
  const ids = readdirSync('scenarios', { recursive: true, encoding: 'utf8' }).flatMap(
    (file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [],
  );
  const found = ids.filter((id) => scenarioText(id).includes('say:') && isDemonstration(parse(scenarioText(id))));
  const current = found
    .map((id) => id.replace('\\', '/'))
    .filter((id) => !isSuperseded(id) && !id.startsWith('pitfalls/'));
  expect(current.toSorted()).toEqual(OFFERED.toSorted());
});

test.for(OFFERED)('no action at any step spoils %s', { tags: ['release'] }, (id) => {
  const blemishes = everyNth(SEEDS, 4, OFFERED.indexOf(id)).flatMap((seed) => {
    let draws = 0;
    const below = (n: number): number => drawBelow(makeKey(`${id} ${seed}`), streamOf('faults'), draws++, n);
    const pick = <T>(items: readonly T[]): T => items[below(items.length)]!;

    // A fifth server would take the name of the one that's added.
    const session = open(id, seed % 4 === 0 && id !== 'basics/add-a-server' ? 5 : 3);
    const presses = below(9);
    for (let i = 0; i < presses; i++) if (next(session).includes('the end')) moveTo(session, { nextStep: -1 });
    const { label, lines } = pick(pick(listChoices(stateOf(session))));
    click(session, lines);
    return findBlemishes(session).map((blemish) => `seed ${seed}, ${label} after ${presses} steps: ${blemish}`);
  });
  expect(blemishes).toEqual([]);
});

test('a write still happens after a follower is killed, and going back before the fault brings back the ending', () => {
  const session = open('basics/one-write');
  const start = cursorEvent(session);
  click(session, [{ kill: 's2' }]);
  pressUntil(session, /confirms alice’s/);
  expect(findBlemishes(session)).toEqual([]);
  moveTo(session, { event: start });
  beginBranch(session);
  pressUntil(session, /That's the end/);
});

test('a line that times out after a fault is no failure', () => {
  const session = open('basics/ephemeral-znode');
  click(session, [{ 'cut-off': 'bob' }]);
  expect(findBlemishes(session)).toEqual([]);
  expect(activeBranch(session).simulation.monitor.outcome.decided.some(({ ok }) => !ok)).toBe(true);
});

test('the best log also wins among five servers', () => {
  const session = open('basics/best-log-wins', 5);
  pressUntil(session, /The best log beat the highest ID/);
  expect(verdictOf(session).failedLines).toBeNull();
});

test('a lost packet is retransmitted, so the write that needs it commits late, and losing it again doubles the wait', () => {
  const commitTime = (losses: number): number => {
    // With realistic timing, later packets can have a lost one repeated sooner.
    const session = openSession({ text: withSimpleTiming(scenarioText('basics/one-write')), file: 'a.yaml' });
    click(session, [{ kill: 's2' }]);
    const findAck = () => stateOf(session).stage.messages.find(({ type, zxid }) => type === 'ACK' && zxid === '1.3');
    while (findAck() === undefined) moveTo(session, { step: 1, node: -1 });
    for (let i = 1; i <= losses; i++) {
      const [first] = messageMenu(stateOf(session).stage, findAck()!).flat();
      expect(first).toMatchObject({ label: 'Lose the packet', hint: `TCP resends it after ${200 * i} ms` });
      click(session, flatten('', [first!])[0]!.lines);
      expect(findAck()?.retriesAt).toHaveLength(i);
      expect(stateOf(session).stage.incidents).toMatchObject([{ kind: 'loss', label: 'ACK 1.3' }]);
      expect(currentCaption(stateOf(session))).toContain('You lost the ACK message from s1 to s3 (TCP resends it).');
    }

    pressUntil(session, /s3 commits it/);
    return stateOf(session).live.progress.current!.at;
  };
  const usual = commitTime(0);
  expect([1, 2].map((losses) => Math.round((commitTime(losses) - usual) / 10_000) * 10)).toEqual([200, 600]);
});
