// Servers that join, leave or change their role. Tests their view model for the stage, the request behind a click, and
// the message when it is refused.

import { expect, test } from 'vitest';
import { enableReconfig } from '../../src/scenario/enable-reconfig.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { StageViewModel } from '../../src/view/stage/stage.ts';
import { neededForQuorum } from '../../web/panes/ensemble/lookups.ts';
import { buildReconfigRequest } from '../../web/panes/ensemble/members.ts';
import { serverMenu } from '../../web/panes/ensemble/menus.ts';
import { findHeadway } from '../../web/panes/ensemble/scene/server-groups.ts';
import { ensembleSizeLabel } from '../../web/text/ensemble.ts';
import { compareWith } from '../../web/worker/compare.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { ALL, NOTHING, stepUntil } from './moment.ts';

const TEXT = `name: members
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients: [alice]
script:
  - until: all serving
  - until: alice is connected
  - alice: create /n 0
`;

function started(text = TEXT): Session {
  const session = openSession({ text, file: 'members.yaml', event: 0 });
  moveTo(session, { time: 3_000_000 });
  return session;
}

const stageOf = (session: Session): StageViewModel => frameAt(session, NOTHING).stage;
const server = (session: Session, name: string): StageViewModel['servers'][number] =>
  stageOf(session).servers.find((each) => each.name === name)!;

/** Chooses the item with this label in the server's menu. */
function choose(session: Session, name: string, label: string): void {
  const stage = stageOf(session);
  const items = serverMenu(stage, server(session, name))
    .flat()
    .flatMap((each) => each.items ?? [each]);
  const item = items.find((each) => each.label === label);
  if (item === undefined) throw new Error(`${name} has no "${label}"`);

  for (const wanted of item.actions!) {
    const [verb, value] =
      'command' in wanted ? [wanted.client!, wanted.command] : 'by' in wanted ? [wanted.by, wanted.request] : wanted;
    performClick(session, JSON.stringify({ [verb]: value }), session.time);
  }
}

const wait = (session: Session, us = 500_000): void => void moveTo(session, { time: session.time + us });

test('without reconfigEnabled, editing zoo.cfg on each server makes a new server a voter', () => {
  const session = started(TEXT.replace('servers: 5, reconfigEnabled: true', 'servers: 3'));
  performClick(session, '{"add":"s4"}', session.time);
  for (const name of ['s1', 's2', 's3', 's4']) {
    wait(session, 5_000_000);
    choose(session, name, 'Edit zoo.cfg');
  }

  wait(session, 5_000_000);
  expect(stageOf(session)).toMatchObject({ quorum: { voters: 4, together: 4 } });
  choose(session, 's1', 'Kill');
  choose(session, 's1', 'Start without a snapshot');
  wait(session, 5_000_000);
  expect(server(session, 's1')).toMatchObject({ membership: 'voter', role: 'following' });
});

test('clicks add a server as a non-member, make it a voter, demote it, and remove it', () => {
  const session = started();
  expect(stageOf(session).freeName).toBe('s6');
  performClick(session, '{"add":"s6"}', session.time);
  wait(session);
  expect(server(session, 's6')).toMatchObject({ membership: 'none', role: 'following', config: '1.0' });
  expect(stageOf(session)).toMatchObject({
    quorum: { of: 'servers', voters: 5, together: 5 },
    nextQuorum: null,
    freeName: 's7',
  });

  choose(session, 's6', 'Make it a voter');
  wait(session);
  expect(server(session, 's6').membership).toBe('voter');
  expect(stageOf(session).quorum).toEqual({ of: 'servers', voters: 6, together: 6, needed: 4 });
  choose(session, 's6', 'Make it an observer');
  wait(session);
  expect(server(session, 's6')).toMatchObject({ membership: 'observer', role: 'observing' });
  choose(session, 's6', 'Remove from the ensemble');
  wait(session);
  expect(server(session, 's6').membership).toBe('none');
  choose(session, 's6', 'Destroy the machine');
  const { stage, logs } = frameAt(session, ALL);
  expect(stage.servers.map(({ name }) => name)).toEqual(['s1', 's2', 's3', 's4', 's5']);
  expect(logs!.rows).toHaveLength(5);
  expect([stage.links.length, stage.islands.length]).toEqual([11, 1]);
});

test('during a reconfig, the stage shows both quorums and which servers join and leave', () => {
  const session = started();
  performClick(session, '{"add":"s6"}', session.time);
  wait(session);
  const [joiner, leaver] = [server(session, 's6'), server(session, 's3')];
  const { client, command } = buildReconfigRequest(stageOf(session), { joins: joiner, leaves: leaver });
  expect([client, command]).toEqual(['alice', 'reconfig -add server.6=s6:2888:3888;2181 -remove 3']);
  performClick(session, JSON.stringify({ [client!]: command }), session.time);
  expect(neededForQuorum(stageOf(session))).toBe(3);
  const { stage } = stepUntil(session, (frame) => frame.stage.nextQuorum !== null);
  expect(neededForQuorum(stage)).toBeNull();
  expect([stage.quorum, stage.nextQuorum]).toEqual(
    Array.from({ length: 2 }, () => ({ of: 'servers', voters: 5, together: 5, needed: 3 })),
  );

  expect(stage.servers.map(({ nextMembership }) => nextMembership)).toEqual([
    'voter',
    'voter',
    'none',
    'voter',
    'voter',
    'voter',
  ]);

  for (const name of ['s1', 's2', 's6']) performClick(session, `{"kill":"${name}"}`, session.time);
  expect(stageOf(session)).toMatchObject({ quorum: { together: 3 }, nextQuorum: { together: 2 } });
});

test('the vote meter has no single quorum during a reconfig', () => {
  const session = started();
  choose(session, 's5', 'Kill');
  const { stage } = stepUntil(session, (frame) => frame.stage.election.ballots.length === 4);
  const neededWith = (nextQuorum: StageViewModel['nextQuorum']) =>
    findHeadway({ ...stage, nextQuorum }, stage.servers)!.needed;

  expect([neededWith(null), neededWith(stage.quorum)]).toEqual([3, null]);
});

test('a destroyed voter still counts as a voter, and a non-member doesn’t', () => {
  const session = started();
  choose(session, 's1', 'Make it an observer');
  wait(session);
  choose(session, 's2', 'Remove from the ensemble');
  wait(session);
  expect(ensembleSizeLabel(stageOf(session), false)).toBe('3 + 1 observer');

  choose(session, 's3', 'Destroy the machine');
  choose(session, 's5', 'Kill');
  const { stage } = stepUntil(session, (frame) => frame.stage.election.ballots.length > 0);
  expect(findHeadway(stage, stage.servers)!.total).toBe(3);
  expect(ensembleSizeLabel(stage, false)).toBe('3 + 1 observer');
});

test('a wiped server starts empty and synchronizes all data again', () => {
  const session = started();
  choose(session, 's1', 'Wipe');
  expect(server(session, 's1').disk).toMatchObject({ currentEpoch: null, tail: [] });
  wait(session, 2_000_000);
  expect(server(session, 's1')).toMatchObject({ serving: true, membership: 'voter' });
});

test('the menu can inject and clear the disk fault that persists file names late', () => {
  const session = started();
  choose(session, 's1', 'Unsynced directory');
  expect(server(session, 's1').disk.faults).toEqual(['delayed directory sync']);
  choose(session, 's1', 'Restore the disk');
  expect(server(session, 's1').disk.faults).toEqual([]);
});

test('a refusal explains what to do', () => {
  const closed = started(TEXT.replace('reconfigEnabled: true', 'reconfigEnabled: false'));
  choose(closed, 's1', 'Remove from the ensemble');
  wait(closed);
  expect(frameAt(closed, NOTHING).refusal).toMatchObject({
    isBySettings: true,
    text: expect.stringContaining('reconfigEnabled: true'),
  });

  const open = started();
  expect(frameAt(open, NOTHING).refusal).toBeNull();
  performClick(open, '{"alice":"reconfig -members server.1=s1:1:2;3,server.8=s8:1:2;3,server.9=s9:1:2;3"}', open.time);
  wait(open);
  expect(frameAt(open, NOTHING).refusal).toMatchObject({
    isBySettings: false,
    text: expect.stringContaining('try again'),
  });

  moveTo(open, { event: 10 });
  expect(frameAt(open, NOTHING).refusal).toBeNull();
});

test('two branches with different servers can be shown side by side', () => {
  const session = started();
  const before = session.cursor.ensemble.world.events;
  performClick(session, '{"add":"s6"}', session.time);
  wait(session);
  moveTo(session, { event: before });
  performClick(session, '{"remove":"s1"}', session.time);
  wait(session, 2_000_000);
  const { fields, logs, narration, stage } = compareWith(session, {
    branch: 0,
    since: null,
    logs: { width: 600, cuts: [], pinned: [], limit: 60 },
  })!;
  expect(fields).toContainEqual({ server: 's1', field: 'state', mine: '–', theirs: 'FOLLOWING' });
  expect(fields).toContainEqual({ server: 's6', field: 'state', mine: '–', theirs: expect.any(String) });
  expect([logs!.mine.logs.rows.length, logs!.theirs.logs.rows.length, stage.servers.length]).toEqual([4, 6, 6]);
  expect(narration.some(({ theirs }) => theirs?.subject === 's6')).toBe(true);
});

test('every server in the run has its own position in the node list', () => {
  const session = started();
  performClick(session, '{"add":"s6"}', session.time);
  expect(runInfo(session).nodes.map(({ node, name }) => `${node} ${name}`)).toEqual([
    '0 s1',
    '1 s2',
    '2 s3',
    '3 s4',
    '4 s5',
    '5 alice',
    '6 s6',
  ]);
});

test('enabling reconfig works for any scenario and leaves the rest of it unchanged', { tags: ['release'] }, () => {
  for (const [file, text] of SHIPPED) {
    const [before, after] = [parseScenario(text, file).document, parseScenario(enableReconfig(text)!, file).document];
    expect(after.ensemble, file).toEqual({ ...before.ensemble, reconfigEnabled: true, skipACL: true });
    expect({ ...after, ensemble: null, clients: null }, file).toEqual({ ...before, ensemble: null, clients: null });
    expect(after.clients?.length, file).toBeGreaterThan(0);
  }
  expect(enableReconfig('[1, 2]')).toBeNull();
});

test('a server on an older release can be upgraded by a click, but only once', () => {
  const session = started(`preset: 3.8.0\n${TEXT}`);
  choose(session, 's1', 'Upgrade to 3.10.0');
  wait(session);
  expect(stageOf(session).servers.map(({ preset }) => preset)).toEqual(['3.10.0', '3.8.0', '3.8.0', '3.8.0', '3.8.0']);
  expect(() => choose(session, 's1', 'Upgrade to 3.10.0')).toThrow('has no');
});
