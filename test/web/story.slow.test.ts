// Story's rows, its future, and its end.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { findLastingExchange, listEntries, type Entry } from '../../src/view/live/story-entries.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { rowText } from '../../web/text/story.ts';
import { reasonsText } from '../../web/text/takeover.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { nameVariedSetting } from '../../web/worker/saved-run/varied-setting.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, cursorEvent, eventCount, type Session } from '../../web/worker/session.ts';
import { everyNth, repeats } from '../support/sample.ts';
import * as live from './live-run.ts';
import { click, openAtFault, playTo } from './menu-faults.ts';
import { NOTHING, scenarioText } from './moment.ts';
import { verdictOf } from './verdict.ts';

const PRESSES_MAX = 400;
const SCENARIOS = ['basics', 'failures', 'services', 'sync'].flatMap((folder) =>
  readdirSync(`scenarios/${folder}`).map((file) => `${folder}/${file.replace('.yaml', '')}`),
);
const SAMPLE = SCENARIOS.filter((_, i) => i % Math.ceil(SCENARIOS.length / repeats(SCENARIOS.length, 3)) === 0);

const open = (id: string): Session => openSession({ text: scenarioText(id), file: `${id}.yaml` });
const outlookOf = (session: Session) => frameAt(session, NOTHING).outlook;
const kindsOf = (session: Session): string[] =>
  activeBranch(session).eventLog.live.steps.map(({ facts }) => facts.kind);

function pressToEnd(session: Session): void {
  for (let i = 0; i < PRESSES_MAX && outlookOf(session).end?.event !== cursorEvent(session); i++) {
    moveTo(session, { nextStep: 1 });
  }
  expect(outlookOf(session).end?.event).toBe(cursorEvent(session));
}

test.for(SAMPLE)('Next ends %s with the verdict of `run`, after every step', { tags: ['release'] }, (id) => {
  const session = open(id);
  if (!outlookOf(session).hasEnd) return expect(scenarioText(id)).toContain('workload');

  pressToEnd(session);
  const [event, told] = [cursorEvent(session), kindsOf(session)];
  const { upcoming, place } = outlookOf(session);
  expect([upcoming, place?.step]).toEqual([[], place?.of]);
  moveTo(session, { nextStep: 1 });
  expect(cursorEvent(session)).toBe(event);

  const { expectations } = runToEnd(openRun(parseScenario(scenarioText(id), id)));
  expect(verdictOf(session).scripted).toMatchObject({
    total: expectations.length,
    missed: expectations.filter(({ ok }) => !ok),
  });

  moveTo(session, { end: true });
  expect(kindsOf(session)).toEqual(told);
});

test('the future has only requests and faults, and each press is one step closer to the end', () => {
  const session = open('services/configuration');
  const { upcoming, place } = outlookOf(session);
  expect(new Set(upcoming.map(({ facts }) => facts.kind))).toEqual(new Set(['request', 'fault']));

  for (let step = 1; step <= place!.of; step++) {
    moveTo(session, { nextStep: 1 });
    expect(outlookOf(session).place).toEqual({ step, of: place!.of });
  }

  moveTo(session, { nextStep: -1 });
  expect(outlookOf(session).place?.step).toBe(place!.of - 1);
});

test('playback stops at the end, and can go on from there', () => {
  const session = open('basics/first-steps');
  const { end } = outlookOf(session);
  moveTo(session, { time: 60e6, stopsAtEnd: true });
  expect([cursorEvent(session), eventCount(session)]).toEqual([end!.event, end!.event]);
  moveTo(session, { time: 60e6, stopsAtEnd: true });
  expect(session.time).toBe(60e6);
});

/** Story's entries at rest, one per line. */
function storyAt(session: Session, second: number): string {
  const { progress, results } = frameAt(live.playTo(session, second), NOTHING).live;
  const past = { ...progress, rows: listStoryRows(progress.rows), reached: 0 };
  const entries = listEntries({
    ...past,
    open: findLastingExchange(past),
    results,
    causes: [],
    upcoming: [],
    points: [],
    end: null,
  });
  return entries.map(describeEntry).join('\n');
}

function describeEntry(entry: Entry): string {
  if (entry.kind === 'row') return rowText(entry.row, null);
  if (entry.kind !== 'open') return `[${entry.kind}]`;

  const { lead, open: exchange, result } = entry;
  const words = lead === null ? [] : [lead.action === null ? '' : rowText(lead.action, null), reasonsText(lead, null)];
  return [...words, `[${exchange.step!.sequence.topic}]`, result === null ? '' : '[result]']
    .filter((part) => part !== '')
    .join(' ');
}

test.for([
  [
    { kill: 'leader' },
    { start: 's3' },
    /s1 and s2 lose their connections to it, drop alice and bob, and start an election\./,
  ],
  [
    { isolate: 'leader' },
    { heal: 'all' },
    /alice and bob are disconnected because they heard nothing from s1 and s2\. s2 gives up on s3/,
  ],
] as const)(
  'after %o, the takeover stays open with its causes and its result, and after %o, the catch-up does',
  ([fault, repair, causes]) => {
    const session = live.playTo(live.openLive(), 5, fault);
    const takeover = storyAt(session, 32)
      .split('\n')
      .find((line) => line.endsWith('[election] [result]'));
    expect(takeover).toMatch(/^You \w+ s3\. /);
    expect(takeover).toMatch(causes);

    live.playTo(session, 33, repair);
    expect(storyAt(session, 70)).toMatch(/wins the election.*\[result\]\nYou (started|healed).*\[sync\]/s);

    live.playTo(session, 71, { kill: 's1' });
    expect(storyAt(session, 72)).not.toMatch(/\[(sync|election)\]/);
  },
);

test('a takeover comes after the repair that brought the quorum back', () => {
  const session = live.playTo(live.playTo(live.openLive(), 2, { kill: 's3' }), 5, { kill: 's2' });
  live.playTo(session, 20, { start: 's2' });
  expect(storyAt(session, 26)).toMatch(/You killed s2.*\nYou started s2\. \[election\] \[result\]/s);
});

test.for(everyNth([1, 2, 3, 4, 5, 6], 3))(
  'with seed %i, a takeover’s causes name each client that it cut off once',
  (seed) => {
    const session = live.playTo(
      live.openLive(seed % 2 === 0 ? 5 : 3, seed),
      2,
      seed < 4 ? { isolate: 'leader' } : { kill: 'leader' },
    );

    const takeover = storyAt(session, 25)
      .split('\n')
      .find((line) => line.includes('[election]'))!;
    const { steps } = activeBranch(session).eventLog.live;
    const end = steps.findLast(({ facts }) => facts.kind === 'established')!.event;
    const losses = steps.flatMap(({ event, facts }) =>
      event < end && facts.kind === 'event' ? (facts.loss ?? []) : [],
    );

    expect(losses).not.toEqual([]);
    for (const { client, server } of losses) {
      expect(takeover.split(client)).toHaveLength(2);
      expect(takeover.split('. ').find((sentence) => sentence.includes(client))).toContain(server);
    }
  },
);

test('a fault in the last line, and a failed line, are part of the story', () => {
  const session = openSession({
    text: 'script: [{ until: all serving }, { check: s1 is LEADING }, { kill: leader }]',
    file: 'last.yaml',
  });

  pressToEnd(session);
  expect(kindsOf(session).filter((kind) => kind === 'established')).toHaveLength(2);
  expect(verdictOf(session).scripted?.missed.map(({ text }) => text)).toEqual(['check: s1 is LEADING']);

  const [failure, other] = frameAt(session, NOTHING).live.progress.failedLines;
  expect([failure, other]).toMatchObject([
    { line: 1, text: 'check: s1 is LEADING', mismatch: expect.stringContaining('FOLLOWING') },
    undefined,
  ]);

  moveTo(session, { event: failure!.event - 1 });
  expect(frameAt(session, NOTHING).live.progress.failedLines).toEqual([]);
});

test.each([false, true])('a client that gives up names its releases, unless it uses Curator (%s)', (curator) => {
  const text = `clients: [{ name: bob, curator: ${curator} }]\nscript: [until: bob is connected, kill: all, wait: 20s]`;
  const session = openSession({ text, file: 'outage.yaml' });
  pressToEnd(session);

  const sentences = activeBranch(session).eventLog.live.steps.flatMap(({ facts }) =>
    facts.kind === 'event' ? facts.sentence : [],
  );
  expect(sentences.find((sentence) => sentence.includes('gives up'))).toMatch(
    curator ? /without a server$/ : /3\.9\.3, the limit is 4\/3/,
  );
});

test('a live run has no end, even without its traffic', () => {
  const session = openAtFault();
  expect(outlookOf(session)).toMatchObject({ hasEnd: false, upcoming: [] });
  click(session, [{ workload: { clients: ['alice', 'bob'], as: 'traffic', rate: '0/s' } }]);
  playTo(session, 30e6);
  expect(outlookOf(session).hasEnd).toBe(false);
});

const LATE_ACTIONS = [
  [{ isolate: 'leader' }, 'established'],
  [{ pause: 'leader' }, 'established'],
  [{ kill: 'bob' }, 'session-end'],
  [{ kill: ['s1', 's2'] }, 'trigger'],
  [{ alice: 'create /late' }, 'reply'],
] as const;

test.for(everyNth(LATE_ACTIONS, 2))(
  'after %j at the end, Next goes on to the step “%s” and a new end',
  { tags: ['release'] },
  ([line, kind]) => {
    const session = open('basics/first-steps');
    pressToEnd(session);
    const before = kindsOf(session).length;
    click(session, [line]);
    expect(outlookOf(session)).toMatchObject({ hasEnd: true, end: null });

    pressToEnd(session);
    expect(kindsOf(session).slice(before)).toContain(kind);
    expect(verdictOf(session).scripted).toBeNull();
  },
);

test('a folded row has the time of the step that it quotes', () => {
  const session = open('basics/one-write');
  click(session, [{ kill: ['s1', 's2'] }]);
  playTo(session, 31e6);
  click(session, [{ calm: 'all' }]);
  playTo(session, 40e6);

  const rows = listStoryRows(frameAt(session, NOTHING).live.progress.rows);
  const won = rows.findLast((row) => rowText(row, null).includes('wins the election'))!;
  expect(won.quoted.at).toBeGreaterThan(31e6);
  expect(rows.map(({ at }) => at)).toEqual(rows.map(({ at }) => at).toSorted((a, b) => a - b));
  expect(rows.filter(({ first }) => first === won.first)).toHaveLength(2);
});

test.for([
  [{ kill: 's3' }, 'tickTime'],
  [{ network: { loss: '30%' } }, 'loss'],
] as const)('after %j, the card offers to vary %s', ([line, setting]) => {
  const session = openAtFault();
  click(session, [line]);
  expect(nameVariedSetting(activeBranch(session), eventCount(session))).toBe(setting);
});
