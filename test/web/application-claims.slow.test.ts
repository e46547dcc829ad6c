// What the workbench says about an application is checked against the run's notes and measurements.

import { describe, expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { reportAt } from '../../src/ensemble/with-program.ts';
import { currentMeasurements } from '../../src/measurements/measure.ts';
import { reportedValue } from '../../src/programs/state.ts';
import { listSwitches, withOption } from '../../src/scenario/programs/options.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import { listWarnings } from '../../src/simulation/warnings/list-warnings.ts';
import { inspectObject } from '../../src/view/inspector/inspect.ts';
import { isShown } from '../../src/view/live/shown-steps.ts';
import { clientMenu } from '../../web/panes/ensemble/menus.ts';
import { layOutApplicationLanes, placeSteps } from '../../web/panes/timeline/lane-layout.ts';
import { costRows } from '../../web/text/application.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { impactText, outcomeText } from '../../web/text/fault-result.ts';
import { faultsText } from '../../web/text/injected-faults.ts';
import { NEW_APPLICATION_SOURCE } from '../../web/text/new-application.ts';
import { stepCaption } from '../../web/text/steps.ts';
import { applyFaultSearchResult } from '../../web/worker/apply-fault-search.ts';
import { chooseBranch } from '../../web/worker/branches.ts';
import { compareWith } from '../../web/worker/compare.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { explainFile } from '../../web/worker/jobs/explain-file.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { writeTest } from '../../web/worker/saved-run/saved-test.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, goTo, type Session } from '../../web/worker/session.ts';
import { scenarioWith } from '../programs/run-program.ts';
import { everyNth, sampleWhere } from '../support/sample.ts';
import { flatten } from './menu-faults.ts';
import { ALL, NOTHING, scenarioText } from './moment.ts';
import { APPS, appText, cardOf, ownershipsOf, pictureOf, play } from './play-application.ts';
import { askWhy } from './why.ts';

const cardsOf = (session: Session) => pictureOf(session).cards;

function resultText(session: Session): string {
  const result = frameAt(session, NOTHING).live.results.at(-1)!;
  const rows = costRows(result.application!, result.faults[0].at).map((row) => `[${row.join(': ')}]`);
  return [faultsText(result), impactText(result).join(''), outcomeText(result, null), ...rows]
    .filter(Boolean)
    .join(' ');
}

function holds(session: Session, since: number): string[] {
  const steps = activeBranch(session).eventLog.live.steps.filter(
    (step) => step.at > since * 1e6 && isShown(step, false),
  );
  return steps.map((step) => {
    goTo(session, step.event);
    return stepCaption(step, { ...frameAt(session, NOTHING), run: runInfo(session) }, false).text;
  });
}

const everBroken = (session: Session) =>
  activeBranch(session).eventLog.live.application.health.flatMap(({ items }) =>
    items.filter(({ isBroken }) => isBroken),
  );

function checkClaims(session: Session): void {
  const { simulation, eventLog } = activeBranch(session);
  expect(everBroken(session)).toEqual([]);
  const result = eventLog.live.faults.results.at(-1)!;
  const { workloads, expiries, handover } = result.application!;
  goTo(session, result.event);
  const { ensemble, monitor } = session.cursor;
  const notes = eventsBetween(checkpointsOf(simulation), 1, result.event).flatMap(({ id, at, node, notes: own }) =>
    own.map((note) => ({ id, at, name: ensemble.world.nodes[node]?.name, note })),
  );
  const figures = new Map(
    currentMeasurements(monitor.measurements, ensemble, result.at).map(({ name, value }) => [name, value]),
  );
  for (const { name, succeeded, failed } of frameAt(session, NOTHING).live.application!.workloads) {
    expect([succeeded, failed]).toEqual([figures.get(`${name} confirmed`), figures.get(`${name} errors`)]);
  }

  for (const { name, effect, outage, wait, failed } of workloads) {
    const calls = new Set(
      notes.flatMap(({ note }) => (note.type === 'measure-began' && note.workload === name ? note.call : [])),
    );
    const ends = notes.flatMap(({ note, ...rest }) =>
      note.type === 'measure-ended' && calls.has(note.call) ? { ...rest, isOk: note.error === null } : [],
    );
    const successes = ends
      .filter((end) => end.isOk && (effect === 'stopped' || end.name === wait?.client))
      .map(({ at }) => at);
    const gaps = [...successes, result.at].map((at, i) => at - (successes[i - 1] ?? 0));
    const hasWaited = ['waiting', 'stopped', 'delayed'].includes(effect);
    expect(failed).toBeGreaterThanOrEqual(ends.filter(({ id, isOk }) => !isOk && id > result.faults[0].event).length);
    expect(effect === 'continued' && failed > 0).toBe(false);
    if (!hasWaited) continue;

    expect(outage?.durationUs).toBe(figures.get(`${name} outage`));
    expect(effect === 'waiting' ? gaps.at(-1) : Math.max(...gaps)).toBeGreaterThanOrEqual(wait!.durationUs);
  }

  if (result.isSettled) expect(expiries.length).toBe(eventLog.expiries.length);
  for (const { event, client } of expiries) {
    const own = notes.flatMap(({ name, note }) =>
      name === client && note.type === 'client-session' ? note.session : [],
    );
    expect(
      notes.some(({ id, note }) => id === event && note.type === 'session-closed' && own.includes(note.session)),
    ).toBe(true);
  }

  for (const { nodes, role } of cardsOf(session)) {
    expect(role?.name).toBe(reportedValue(reportAt(ensemble.world, nodes[0]!), 'role'));
  }

  if (handover === null) return;
  goTo(session, handover.event);
  expect(
    ownershipsOf(session, handover.to)
      .flatMap(({ paths }) => paths)
      .join(),
  ).toContain(handover.path);
}

describe.for(APPS)('%s', (name) => {
  test('each thing to try has true captions and a true card', { tags: ['release'] }, async () => {
    const outlines = runInfo(play(appText(name))).tries.map(({ text, lines }) => {
      const session = play(appText(name), 8, ...lines.map(({ verb, value }) => ({ [verb]: value })), 26);
      const [card, state] = [resultText(session), statusCaptions(frameAt(session, NOTHING))[0].text];
      const { run, simulation } = activeBranch(session);
      expect(listWarnings(run, simulation, true).filter(({ kind }) => kind === 'no-samples')).toEqual([]);
      checkClaims(session);
      return [text, ...holds(session, 8), `Card: ${card}`, `Then: ${state}`].join('\n  ');
    });
    await expect(`${outlines.join('\n')}\n`).toMatchFileSnapshot(`application-captions/${name}.txt`);
  });
});

const RANDOM_RUNS = APPS.flatMap((name) => [1, 3].map((seed) => [name, seed] as const));

test.for(everyNth(RANDOM_RUNS, 5, 1))('the card of %s is true of random faults (seed %i)', ([name, seed]) => {
  const pick = (options: readonly string[], n: number): string =>
    options[drawBelow(makeKey(`${name} ${seed}`), streamOf('faults'), n, options.length)]!;
  const clients = cardsOf(play(appText(name))).flatMap(({ names }) => names);
  const first = { [pick(['kill', 'pause', 'cut-off', 'expire'], 0)]: pick(clients, 1) };
  const second = {
    [pick(['kill', 'pause'], 2)]: pick(['leader', ...clients.filter((each) => each !== pick(clients, 1))], 3),
  };
  const session = play(appText(name), 8, first, 9, second, 10, ...(seed % 3 === 0 ? [{ calm: 'all' }] : []), 27);

  expect(resultText(session)).not.toMatch(/undefined|null|NaN/);
  checkClaims(session);
});

test('a paused master’s session drains, and it is fenced out when it resumes', () => {
  const session = play(appText('master-failover'), 5, { pause: 'master1' }, 17, { resume: 'master1' }, 19);
  expect(frameAt(session, NOTHING).stage.application!.calls).toContainEqual(
    expect.objectContaining({ from: 'master1', to: 'journal', outcome: 'refused', text: 'fenced' }),
  );

  expect(holds(session, 17).join(' ')).toContain('journal refuses master1’s call: “fenced”.');
  moveTo(session, { jumpTo: 8e6 });
  const master = cardOf(session, 'master1');
  expect(master).toMatchObject({ status: 'paused', role: { name: 'active', isHolder: true } });
  const { lanes } = frameAt(session, ALL).timeline!.application!;
  expect(lanes.map(({ name, spans }) => `${name} ${spans.at(-1)?.kind}`)).toEqual([
    'edits outage',
    'master1 role',
    'master2 holder',
    'ZooKeeper leader',
  ]);

  expect(Math.abs(lanes[1]!.expiries[0]!.at - ownershipsOf(session, 'master1')[0]!.countdown!.endsAt)).toBeLessThan(
    20_000,
  );

  expect(
    JSON.stringify(
      inspectObject(
        session.cursor.ensemble,
        { kind: 'client', node: master.nodes[0]! },
        activeBranch(session).eventLog,
      ),
    ),
  ).toContain('"active"');
});

test.for(['calm', 'recover'])('%s ends a pause and a crash on the cards too', (verb) => {
  const session = play(
    appText('master-failover'),
    3,
    { pause: 'master1' },
    { kill: 'master2' },
    4,
    { [verb]: 'all' },
    7,
  );
  expect(new Set(cardsOf(session).map(({ status }) => status))).toEqual(new Set(['connected']));
});

test('a failed assertion marks its process and the call that caused it', () => {
  const session = play(
    appText('master-failover').replace('fencing: true', 'fencing: false'),
    5,
    { pause: 'master1' },
    17,
    { resume: 'master1' },
    18,
  );
  expect(cardOf(session, 'journal').failure).toMatch(/was overwritten/);
  expect(frameAt(session, NOTHING).stage.application!.calls.find(({ outcome }) => outcome === 'harmful')?.from).toBe(
    'master1',
  );
});

test('a large group without roles or measurements folds, logs, and has no verdict while it runs', () => {
  const clients = ['setup', { name: 'w', count: 30, run: 'w', timeout: '4s' }];
  const text = scenarioWith('export function w(zk) { console.log("hello"); zk.report({ n: 1 }); }', {
    clients,
    eventually: ['w1 reports n 2'],
  });

  const session = play(text, 4, { kill: 'w7' }, 14);
  expect(cardsOf(session).map(({ names, status }) => `${names.length} ${status}`)).toEqual([
    ...Array(4).fill('1 connected'),
    '1 down',
    '25 connected',
  ]);

  expect(resultText(session)).toMatch(/^You killed w7\. 1 session expired\. \[w7’s/);
  expect(JSON.stringify(frameAt(session, { ...NOTHING, list: { mode: 'key', first: 0, count: 300 } }).list)).toContain(
    'prints: hello',
  );

  moveTo(session, { violation: true });
  expect(frameAt(session, NOTHING).invariants.first).toBeNull();
});

test('the card says how long nobody began a request, and Key events has roles but no counters', () => {
  const text = scenarioWith(`export async function w(zk) {
    zk.report({ role: 'busy' });
    for (let n = 0; ; n++) { await zk.measure('jobs', async () => zk.report({ n })); await zk.sleep(300); }
  }`);

  const session = play(text, 4, { pause: 'w' }, 6.5, { resume: 'w' }, 16);
  expect(resultText(session)).toMatch(/^You paused w\. No request of jobs began for 2\.\d s/);
  const { list } = frameAt(session, { ...NOTHING, list: { mode: 'key', first: 0, count: 300 } });
  expect(JSON.stringify(list).match(/reports \w+/g)).toEqual(['reports role']);
  expect(() => performClick(session, '{"pause":"/lease"}', session.time)).toThrow("can't run pause: /lease right now");
});

test('the axis fits a run that stopped at its violation, and its steps stay on the plot', () => {
  const session = play(
    scenarioWith("export async function w(zk) { await zk.sleep(1000); zk.assert(false, 'no'); }", {
      script: [{ wait: '5s' }],
    }),
  );

  moveTo(session, { violation: true });
  const timeline = frameAt(session, ALL).timeline!;
  expect(timeline.to).toBeLessThan(10e6);
  const layout = layOutApplicationLanes(timeline, timeline.application!, { width: 390, height: 100 });
  const steps = [1, 2, 3].map((at) => ({ node: -1, at }));
  expect(placeSteps(layout, steps).map(({ left }) => left - layout.left)).toEqual([0, 24, 48]);
});

describe('recipes', () => {
  const base = 'name: Recipes\nclients: [a, b]\nscript:\n  - until: all serving\n  - a: create /x\n';

  test('the card says how long a client waited for a dead holder’s lock', () => {
    const session = play(
      base,
      3,
      { a: 'lock /x' },
      4,
      { workload: { clients: ['b'], as: 'traffic', do: ['lock /x', 'unlock /x'], rate: '1/s' } },
      5,
      { kill: 'a' },
      25,
    );
    expect(resultText(session)).toMatch(/b waited [\d.]+ s for \/x\. b took over \/x\. \[a’s session expired/);
  });

  test('a paused leader and its successor both show the role', () => {
    const session = play(base, 3, { a: 'elect /x' }, 4, { b: 'elect /x' }, 5, { pause: 'a' }, 22);
    expect(cardsOf(session).map(({ role, isExpired }) => [role?.name, isExpired])).toEqual([
      ['leader', true],
      ['leader', false],
    ]);
    expect(statusCaptions(frameAt(session, NOTHING))[0].text).toBe(
      'a and b both act as the leader of /x, but a’s session has expired.',
    );
  });

  test('a scripted election’s card says how long nobody led', () => {
    const session = play(scenarioText('services/leader-election'), 20);
    expect(resultText(session)).toMatch(/\/election had no running holder for [\d.]+ s\. p2 became first in line/);
    expect(holds(session, 0).join(' ')).toMatch(/p1 is killed.*ends p1’s session and deletes/);
  });

  test.for(["zk.create(claim, '', { ephemeral: true })", "zk.multi([{ create: claim, data: '', ephemeral: true }])"])(
    'claims that are named after sequential znodes form no line: %s',
    (create) => {
      const source = `export async function clerk(zk) {
      await zk.create('/claims', '').catch(() => {});
      if (zk.name === 'clerk2') await zk.sleep(1000);
      for (let job = 0; ; job = 1 - job) {
        const claim = '/claims/j-000000000' + job;
        const isClaimed = await ${create}.catch(() => false);
        await zk.sleep(isClaimed ? 5000 : 200);
      }
    }`;

      const text = scenarioWith(source, { clients: [{ name: 'clerk', count: 2, run: 'clerk', timeout: '4s' }] });
      const result = resultText(play(text, 4, { kill: 'clerk1' }, 15));
      expect(result).toContain('clerk2 took over /claims/j-…0.');
      expect(result).not.toMatch(/in line|\/claims had/);
    },
  );

  test('a script that has gone off course says so, and nothing else', () => {
    const said = holds(play(scenarioText('services/leader-election'), 3, { kill: 'p2' }, 60), 3).join(' ');
    expect(said).toContain('The script has gone off course');
    expect(said).not.toMatch(/p\d leads/);
  });

  test('the unfenced lock’s pictures show both holders, and the write that is overwritten', () => {
    const { explanation, stages } = explainFile(scenarioText('bugs/lock-without-fencing'))!;
    const cardsAt = (i: number) => {
      const { cards, znodes } = stages.at(i)!.application!;
      const written = znodes.flatMap((row) => (row?.kind === 'znode' && row.setBy !== null ? row.value : []));
      return [...cards.map(({ role }) => role?.name), ...written];
    };
    expect(cardsAt(explanation.steps.findIndex(({ title }) => title.startsWith('bob')))).toEqual([
      'holder',
      'holder',
      'bob',
    ]);
    expect(cardsAt(-1).at(-1)).toBe('alice-2');
  });
});

const MISTAKES = [
  ['master-failover', 'Freeze', null],
  ['configuration', 'Delay', null],
  ['new', 'Delay', null],
  ['service-registry', 'Restart', /“caller reports providers 3” (?:hasn’t held since|stopped holding at) 1\d/],
  ['shard-assignment', 'and a worker', /Failures in reads began at .*, and (?:haven’t stopped|continued)/],
  ['lock', 'Lose', /No process (?:has )?completed any turns (?:since|after)/],
] as const;

/** CI keeps every mistake that only the card reports, and one that violates an invariant. */
const SAMPLED_MISTAKES = sampleWhere(MISTAKES, ([name, , sentence]) => sentence !== null || name === 'configuration');

test.for(SAMPLED_MISTAKES)(
  '%s has a button that shows its mistake, but only without its safeguard',
  { tags: ['release'] },
  ([name, label, sentence]) => {
    const text = name === 'new' ? NEW_APPLICATION_SOURCE : appText(name);
    const { lines } = runInfo(play(text)).tries.find((each) => each.text.includes(label))!;
    const press = (scenario: string) => play(scenario, 5, ...lines.map(({ verb, value }) => ({ [verb]: value })), 32);
    const safe = press(text);
    expect([everBroken(safe), frameAt(safe, NOTHING).invariants.first]).toEqual([[], null]);
    expect(
      frameAt(safe, NOTHING).live.application!.health.items.filter(
        ({ state }) => !['holding', 'succeeding'].includes(state),
      ),
    ).toEqual([]);

    const unsafe = press(withOption(text, listSwitches(text)[0]!.name, 'false'));
    const frame = frameAt(unsafe, NOTHING);
    expect(frame.invariants.first !== null).toBe(sentence === null);
    if (sentence !== null) {
      for (const said of [resultText(unsafe), statusCaptions(frame)[0].text]) expect(said).toMatch(sentence);
    }
  },
);

test('slow work is no stall', () => {
  const source =
    "export async function a(zk) { for (;;) await zk.measure('jobs', async () => { for (let i = 0; i < 12; i++) await zk.sleep(1000); }); }";
  const session = play(
    JSON.stringify({ name: 'Slow', clients: [{ name: 'a', run: 'a' }], program: { 'a.js': source } }),
    30,
  );
  expect(everBroken(session)).toEqual([]);
});

const lastResult = (session: Session) => activeBranch(session).eventLog.live.faults.results.at(-1)!;

test.for(['kill', 'pause'])(
  'a test saved after %s of the lock’s holder limits only the outage that was measured in full',
  { tags: ['release'] },
  (verb) => {
    const session = play(appText('lock'), 8, { [verb]: '/lock/*' }, 22);
    const { text, failure } = writeTest(session, lastResult(session).event);
    expect(failure).toBeNull();
    expect(text).toMatch(/turns has outage above [5-7]/);
    expect(text).not.toContain('writes has outage');
  },
);

test('a worker that’s cut off from ZooKeeper still reaches the database, with an old password', () => {
  const { lines } = runInfo(play(appText('configuration'))).tries.find(({ text }) => text.startsWith('Cut'))!;
  const session = play(appText('configuration'), 5, ...lines.map(({ verb, value }) => ({ [verb]: value })), 16);
  const { calls } = frameAt(session, NOTHING).stage.application!;
  expect(calls).toContainEqual(expect.objectContaining({ from: 'worker1', outcome: 'refused', text: 'old password' }));
});

test('a clerk’s menu loses the reply to a write, and not to the sync before it', () => {
  const { stage } = frameAt(play(NEW_APPLICATION_SOURCE, 4), NOTHING);
  const { lines } = flatten('', clientMenu(stage, stage.clients[0]!).flat()).find(({ label }) =>
    label.includes('Lose a reply'),
  )!;
  const { simulation } = activeBranch(play(NEW_APPLICATION_SOURCE, 4, ...lines, 7));
  const notes = eventsBetween(checkpointsOf(simulation), 1, simulation.ensemble.world.events).flatMap(
    (event) => event.notes,
  );
  const lost = notes.filter((note) => note.type === 'client-returned' && note.error === 'CONNECTIONLOSS');
  expect(JSON.stringify(lost).match(/"op":"\w+"/g)).toEqual(['"op":"setData"']);
});

test('two stalled threads are one stall on the card, and Compare names the one that a replay leaves out', () => {
  const stall = (thread: string) => ({ stall: { server: '/active', thread, for: '12s' } });
  const session = play(appText('master-failover'), 5, stall('SendThread'), stall('EventThread'), 22);
  expect(faultsText(lastResult(session))).toBe('You froze master1.');
  const { event, clicks } = askWhy(session, lastResult(session).event).replays!.rows.find(({ label }) =>
    label.includes('SendThread'),
  )!.branch!;
  applyFaultSearchResult(session, { event, clicks, until: event }, () => {});
  chooseBranch(session, 0);
  expect(compareWith(session, { branch: 1, since: null, keepsActions: true })!.headline).toMatchObject({
    question: expect.stringMatching(/^What if master1's SendThread stalls/),
    mine: 'With it',
    theirs: 'Without it',
  });
});
