// An application's Story: what it tells, what it folds, and that each sentence is true of the run.

import { describe, expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { readScenarioWithPrograms } from '../../src/library/program-files.ts';
import { HELPERS_SOURCE } from '../../src/library/sandbox/package-files.ts';
import { readProgramFiles } from '../../src/scenario/programs/embed.ts';
import { advanceSimulation } from '../../src/simulation/simulation.ts';
import { isProcessStep } from '../../src/view/application/story/rows.ts';
import { bodyOf } from '../../src/zookeeper/server/tree/txn-body.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { listRemarks } from '../../web/text/fault-result.ts';
import { NEW_APPLICATION_SOURCE } from '../../web/text/new-application.ts';
import { stepText } from '../../web/text/steps.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, eventCount, forkBranchAt, type Session } from '../../web/worker/session.ts';
import { scenarioWith } from '../programs/run-program.ts';
import { everyNth } from '../support/sample.ts';
import { readStory } from './application-story.ts';
import { NOTHING } from './moment.ts';
import { APPS, appText, play } from './play-application.ts';
import { listFalseClaims } from './process-claims.ts';

const WORK_QUEUE = readScenarioWithPrograms('docs/labs/05-fix-a-work-queue/public-1-a-worker-dies.yaml');

describe.for(APPS)('%s', (name) => {
  test('Story tells the start, one routine round, and each thing to try', { tags: ['release'] }, async () => {
    const calm = play(appText(name), 12);
    const stories = runInfo(calm).tries.map(({ text, lines }) => {
      const session = play(appText(name), 5, ...lines.map(({ verb, value }) => ({ [verb]: value })), 22);
      expect(listFalseClaims(session)).toEqual([]);
      return ['', text, ...readStory(session, 5)];
    });
    await expect(`${[...readStory(calm), ...stories.flat()].join('\n')}\n`).toMatchFileSnapshot(
      `application-stories/${name}.txt`,
    );
  });
});

test('Story tells lab 5’s work queue', { tags: ['release'] }, async () => {
  await expect(`${readStory(play(WORK_QUEUE, 12)).join('\n')}\n`).toMatchFileSnapshot(
    'application-stories/work-queue.txt',
  );
});

test.for(everyNth([...APPS, 'work-queue'], 3, 2))(
  'every sentence about %s is true under random faults, and a branch tells the same',
  { tags: ['release'] },
  (name) => {
    const text = name === 'work-queue' ? WORK_QUEUE : appText(name);
    const clients = runInfo(play(text)).nodes.flatMap((node) =>
      node.kind === 'client' && node.name !== 'setup' ? node.name : [],
    );
    const plan = [2, 4, 6, 12, 14].flatMap((second) => {
      const pick = <T>(options: readonly T[]): T =>
        options[drawBelow(makeKey(name), streamOf(`${options.length}`), second, options.length)]!;
      const client = pick(clients);
      const faults = [
        ...['kill', 'pause', 'cut-off', 'expire', 'disconnect', 'lose-reply', 'lose-request'].map((verb) => ({
          [verb]: client,
        })),
        { restart: 's3' },
        { delay: { from: client, op: 'write', by: '1s' } },
      ];
      return [second, ...(second === 12 ? [{ calm: 'all' }] : [pick(faults)])];
    });

    const session = play(text, ...plan, 22);
    expect(listFalseClaims(session)).toEqual([]);

    const branch = activeBranch(session);
    const { steps } = branch.eventLog.live;
    const from = steps.findLast(({ facts }) => facts.kind === 'fault')!.event + 50;
    const fork = forkBranchAt(branch, from);
    advanceSimulation(fork.simulation, { events: eventCount(session) - from, until: Infinity });
    expect(fork.eventLog.live.steps).toEqual(steps);
  },
);

test.for(['lock', 'configuration'])('the rows and counts of %s add up to its writes', (name) => {
  const session = play(appText(name), 4, { kill: 'worker1' }, 16);
  const writes = activeBranch(session).eventLog.commits.txns.filter(({ txn }) => !bodyOf(txn).type.endsWith('Session'));
  const counts = readStory(session).flatMap((row) =>
    /(?<!ZooKeeper) (creates|sets|deletes) /.test(row) ? 1 + Number(/(\d+) more like/.exec(row)?.[1] ?? 0) : [],
  );
  expect(counts.reduce((a, b) => a + b)).toBe(writes.length);
});

/** Presses Next, and returns the sentence of each step that it reaches. */
function pressNext(session: Session, times: number): string[] {
  return Array.from({ length: times }, () => {
    moveTo(session, { nextStep: 1 });
    return stepText(frameAt(session, NOTHING).live.progress.current!.facts, false);
  });
}

test('a takeover takes five presses of Next, and each step knows its line', () => {
  const text = appText('master-failover');
  const session = play(text, 2, { kill: '/active' });
  expect(pressNext(session, 5)).toEqual([
    'user’s call to master1 gets no answer.',
    'master1’s session expires, so ZooKeeper deletes /active.',
    'master2’s watch on /active fires, because the znode was deleted.',
    'master2 creates the ephemeral znode /active.',
    'master2 creates the ephemeral znode /active and reports “active”.',
  ]);

  const places = activeBranch(session)
    .eventLog.live.steps.filter(isProcessStep)
    .slice(-3)
    .map(({ facts }) => facts.place!);

  const lines = places.map(({ file, line }) => (readProgramFiles(text)[file] ?? HELPERS_SOURCE).split('\n')[line - 1]);
  expect(lines.join('\n')).toMatch(/exists\(path, watch.*\n.*zk\.create.*\n.*role: 'active'/);
});

test(
  '20 processes that do the same share a row and a press, and 500 creates are counted',
  { tags: ['release'] },
  () => {
    const source = `export async function w(zk) { await zk.exists('/go', () => {}); }
    export async function boss(zk) {
      await zk.sleep(3000);
      await zk.create('/go');
      await zk.sleep(1000);
      await Promise.all(Array.from({ length: 500 }, (_, i) => zk.create('/go/n' + i)));
    }`;

    const clients = [
      { name: 'w', count: 20, run: 'w' },
      { name: 'boss', run: 'boss' },
    ];

    const session = play(scenarioWith(source, { clients }), 3);
    expect(pressNext(session, 3).join(' ')).toMatch(
      /^boss creates \/go\. w\d+’s watch on \/go fires[^.]*\. boss creates \/go\/n0\.$/,
    );

    while (session.time < 8e6) moveTo(session, { time: 8e6 });
    const rows = readStory(session, 3);
    expect(rows).toHaveLength(5);
    expect(rows[1]).toContain('and 16 more.');
    expect(rows[4]).toContain('497 more like this');
  },
);

test.for<object>([
  { disconnect: 'w' },
  { 'cut-off': 'w' },
  { expire: 'w' },
  { pause: 'w' },
  { kill: 's1' },
  { 'lose-reply': 'w' },
])('a script’s %o has a row', (fault) => {
  const session = play(scenarioWith('export function w() {}', { script: [{ wait: '3s' }, fault, { wait: '1s' }] }), 4);
  const { rows } = frameAt(session, NOTHING).live.progress;
  expect(rows.filter(({ steps }) => steps[0].facts.kind === 'fault')).toHaveLength(1);
});

test('each of a script’s writes is told, with the reaction to it', () => {
  const source =
    "import { untilChange } from 'zablab'; export async function w(zk) { for (;;) await untilChange(zk, (watch) => zk.children('/', watch)); }";
  const script = [1, 2, 3].flatMap((n) => [{ wait: '2s' }, { admin: `create /job${n}` }]);
  const story = readStory(play(scenarioWith(source, { clients: [{ name: 'w', run: 'w' }, 'admin'], script }), 8)).join(
    ' ',
  );
  expect(story).toMatch(/admin creates \/job2.*fires.*admin creates \/job3.*fires.*\[job1, job2, job3, zookeeper\]/);
});

test('a delayed write is told when it arrives, although it looks routine', () => {
  const unsafe = NEW_APPLICATION_SOURCE.replace('checkVersion: true', 'checkVersion: false');
  const story = readStory(play(unsafe, 5, { delay: { from: 'clerk2', op: 'set', by: '2s' } }, 9), 5).join(' ');
  expect(story).toMatch(/delays clerk2’s.*clerk1 sets \/sold to (“\d+”).*clerk2 sets \/sold to \1/);
});

test('a print is a row, and the latest ones are listed although they repeat', () => {
  const source =
    'export async function w(zk) { for (let n = 1; n <= 9; n++) { console.log("job", n); await zk.sleep(300); } }';
  const session = play(scenarioWith(source), 6);
  expect(readStory(session).at(-1)).toContain('w prints “job 1”. 8 more like this');
  expect(
    frameAt(session, NOTHING)
      .live.progress.prints.map(({ text }) => text.at(-1))
      .join(''),
  ).toBe('56789');
});

test('the caption gives a frozen process no timeout of its own', () => {
  const session = play(
    appText('master-failover'),
    5,
    ...['SendThread', 'EventThread'].map((thread) => ({ stall: { server: 'master1', thread, for: '12s' } })),
  );
  const captions = Array.from({ length: 44 }, (_, i) => {
    moveTo(session, { time: 5.25e6 + i * 250_000 });
    return statusCaptions(frameAt(session, NOTHING))[0].text;
  }).join(' ');
  expect(captions).toContain('master1’s session will expire in');
  expect(captions).not.toMatch(/give up|reconnect/);
});

test('a rule that a dead provider excuses is on neither the card nor the caption', () => {
  const frame = frameAt(play(appText('service-registry'), 5, { kill: 'provider1' }, 20), NOTHING);
  expect([...listRemarks(frame.live.results.at(-1)!), statusCaptions(frame)[0].text]).toEqual(['provider1 is down.']);
});

/** Returns the line of the first act of each kind. */
function linesOfActs(session: Session): Record<string, number | undefined> {
  const acts = activeBranch(session).eventLog.live.steps.flatMap((step) =>
    isProcessStep(step) ? step.facts.acts : [],
  );
  return Object.fromEntries(acts.toReversed().map(({ kind, place }) => [kind, place?.line]));
}

test('a write that commits after its process has given up on it keeps its line', () => {
  const source = `export async function app(zk) {
    await zk.sleep(3000);
    await zk.create('/late').catch(() => {});
  }`;
  const clients = [{ name: 'app', run: 'app', servers: 's1' }];
  const script = [
    { wait: '2s' },
    { delay: { type: 'ACK', by: '1s', times: 2 } },
    { until: 'PROPOSAL from leader to all in flight' },
    { disconnect: 'app' },
    { wait: '3s' },
  ];

  expect(linesOfActs(play(scenarioWith(source, { clients, script }), 6))).toMatchObject({ write: 3 });
});

test('a watch event has the line that set its kind of watch', () => {
  const source = `export async function app(zk) {
    await zk.create('/a');
    await zk.get('/a', () => {});
    await zk.children('/a', () => {});
    await zk.sleep(1000);
    await zk.set('/a', 'x');
  }`;

  expect(linesOfActs(play(scenarioWith(source), 4))).toMatchObject({ watch: 3 });
});

test("a watch event doesn't have the line of a request that failed to set it", () => {
  const source = `export async function app(zk) {
    await zk.exists('/a', () => {});
    await zk.get('/a', () => {}).catch(() => {});
    await zk.sleep(1000);
    await zk.create('/a');
  }`;

  expect(linesOfActs(play(scenarioWith(source), 4))).toMatchObject({ watch: 2 });
});
