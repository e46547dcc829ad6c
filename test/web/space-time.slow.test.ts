import { expect, test } from 'vitest';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import { causalCone } from '../../src/view/space-time/causal-cone.ts';
import { spaceTimeWindow, type SpaceTimeViewModel, type SpaceTimeRequest } from '../../src/view/space-time/window.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { headOfDiagram } from '../../web/worker/space-time.ts';
import { sessionAt } from './moment.ts';

const WHOLE: SpaceTimeRequest = { axis: 'order', from: 0, to: Infinity, step: 0 };

const branchOf = (session: Session) => session.branches[session.active]!;
const viewModelOf = (session: Session, request: Partial<SpaceTimeRequest> = {}): SpaceTimeViewModel =>
  spaceTimeWindow(
    branchOf(session).eventLog.diagram,
    { ...WHOLE, ...request },
    headOfDiagram(branchOf(session).simulation),
  );

interface Arrow {
  readonly sent: number;
  readonly received: number;
  readonly from: number;
  readonly to: number;
  readonly name: string;
}

function arrowsOf({ count, arrows, kinds }: SpaceTimeViewModel): Arrow[] {
  return Array.from({ length: count }, (_, i) => ({
    sent: arrows.sent[i]!,
    received: arrows.received[i]!,
    from: arrows.from[i]!,
    to: arrows.to[i]!,
    name: kinds[arrows.kind[i]!]!.name,
  }));
}

test('an arrow goes from the event that sent a packet to the one that read it, for every packet of the run', () => {
  const session = sessionAt('failures/leader-crash', 900);
  const events = eventsBetween(checkpointsOf(branchOf(session).simulation), 1, 900);
  const read = events.flatMap(({ id, node, cause, input }) =>
    input?.type === 'packet' && events[cause - 1]?.effect?.type === 'send' ? [[cause, id, node]] : [],
  );
  const arrows = arrowsOf(viewModelOf(session));
  expect(arrows.filter(({ received }) => received > 0).map(({ sent, received, to }) => [sent, received, to])).toEqual(
    read.toSorted((a, b) => a[0]! - b[0]!),
  );

  expect(read.length).toBeGreaterThan(80);
  for (const { sent, from } of arrows) expect(events[sent - 1]!.node).toBe(from);
});

test("an unread packet's arrow has no end until the packet is read", () => {
  const session = sessionAt('basics/first-steps', 300);
  const open = arrowsOf(viewModelOf(session)).filter(({ received }) => received === 0);
  expect(open.length).toBeGreaterThan(0);
  moveTo(session, { event: 900 });
  const later = arrowsOf(viewModelOf(session));
  for (const { sent } of open) expect(later.find((arrow) => arrow.sent === sent)!.received).toBeGreaterThan(300);
});

test('a window contains exactly the arrows that cross it, including those that start earlier', () => {
  const session = sessionAt('basics/first-steps', 800);
  const all = arrowsOf(viewModelOf(session));
  const crossing = all.filter(({ sent, received }) => sent <= 420 && Math.max(sent, received) >= 400);
  expect(arrowsOf(viewModelOf(session, { from: 400, to: 420 }))).toEqual(crossing);
  expect(crossing.some(({ sent }) => sent < 400)).toBe(true);
  expect(viewModelOf(session, { from: 400, to: 420 }).total).toBe(all.length);
});

test('the same window by time holds the same arrows as by events', () => {
  const session = sessionAt('basics/first-steps', 800);
  const events = eventsBetween(checkpointsOf(branchOf(session).simulation), 400, 420);
  const byTime = arrowsOf(viewModelOf(session, { axis: 'time', from: events[0]!.at, to: events.at(-1)!.at }));
  for (const arrow of arrowsOf(viewModelOf(session, { from: 400, to: 420 }))) expect(byTime).toContainEqual(arrow);
});

test('overlapping arrows are merged unless they are of different kinds', () => {
  const session = sessionAt('basics/first-steps', 900);
  const fine = viewModelOf(session);
  const rough = viewModelOf(session, { step: 100 });
  expect(rough.count).toBeLessThan(fine.count);
  expect(rough.crossing).toBe(fine.count);
  const kindsOf = (viewModel: SpaceTimeViewModel): Set<string> =>
    new Set(arrowsOf(viewModel).map(({ name, from, to }) => `${from} ${name} ${to}`));
  expect(kindsOf(rough)).toEqual(kindsOf(fine));
});

test("a server's line shows it looking, leading an epoch, and down from a kill until its restart", () => {
  const session = sessionAt('failures/leader-crash', 900);
  const { changes, marks } = viewModelOf(session);
  const lives = changes.filter(({ node }) => node === 2).map(({ role, epoch }) => `${role} ${epoch}`);
  expect(lives.slice(0, 3)).toEqual(['looking 0', 'elected 0', 'leader 1']);
  expect(lives).toContain('down 0');
  expect(marks.filter(({ kind }) => kind === 'crash')).toHaveLength(1);
  expect(marks.some(({ kind, node }) => kind === 'fsync' && node === 2)).toBe(true);
});

test('a leader that loses its quorum, or a follower that receives nothing, has a timeout on its line', () => {
  const session = sessionAt('failures/leader-in-minority', 0);
  for (let i = 0; i < 4; i++) moveTo(session, { time: 60_000_000 });
  expect(viewModelOf(session).marks.some(({ kind }) => kind === 'timeout')).toBe(true);
});

test("a window in the middle of a run knows each line's starting state", () => {
  const session = sessionAt('basics/first-steps', 800);
  const { changes } = viewModelOf(session, { from: 790, to: 800 });
  expect(changes.filter(({ node }) => node < 3).map(({ node, role }) => `${node} ${role}`)).toEqual([
    '0 follower',
    '1 follower',
    '2 leader',
  ]);
});

test("a branch shares its trunk's history, but packets in flight get their own arrivals", () => {
  const session = sessionAt('failures/leader-crash', 600);
  const trunk = arrowsOf(viewModelOf(session));
  moveTo(session, { event: 420 });
  performClick(session, '{"kill":"s1"}', 0);
  moveTo(session, { event: 600 });
  const own = arrowsOf(viewModelOf(session));
  const past = (arrows: readonly Arrow[]): Arrow[] => arrows.filter(({ received }) => received > 0 && received <= 420);
  expect(past(own)).toEqual(past(trunk));
  expect(own).not.toEqual(trunk);
  const again = sessionAt('failures/leader-crash', 420);
  performClick(again, '{"kill":"s1"}', 0);
  moveTo(again, { event: 600 });
  expect(arrowsOf(viewModelOf(again))).toEqual(own);
});

test("an event's causal cone is everything reachable along messages and lines, backward and forward", () => {
  const session = sessionAt('failures/leader-crash', 700);
  const events = eventsBetween(checkpointsOf(branchOf(session).simulation), 1, 700);
  const nodes = 4;
  const before = new Map<number, Set<number>>();
  const lastOf: number[] = [];
  for (const { id, node, cause } of events) {
    const direct = [cause, node === -1 ? 0 : (lastOf[node] ?? 0)].filter(
      (each) => each > 0 && events[each - 1]!.node !== -1,
    );
    before.set(id, new Set(direct.flatMap((each) => [each, ...before.get(each)!])));
    if (node !== -1) lastOf[node] = id;
  }

  for (const event of [200, 431, 555]) {
    const cone = causalCone(checkpointsOf(branchOf(session).simulation).trace, event, nodes)!;
    for (const { id, node } of events) {
      if (node === -1) continue;
      expect([id, id <= cone.past[node]!]).toEqual([id, id === event || before.get(event)!.has(id)]);
      expect([id, cone.future[node]! > 0 && id >= cone.future[node]!]).toEqual([
        id,
        id === event || before.get(id)!.has(event),
      ]);
    }
  }
});

test('the chain of an event is its cause, that one’s cause, and so on', () => {
  const session = sessionAt('basics/first-steps', 700);
  const past = checkpointsOf(branchOf(session).simulation);
  const events = eventsBetween(past, 1, 700);
  const cone = causalCone(past.trace, 650, 4)!;
  expect(cone.chain[0]!.event).toBe(650);
  for (const [i, { event }] of cone.chain.entries()) {
    expect(events[event - 1]!.cause).toBe(cone.chain[i + 1]?.event ?? 0);
  }
});

test('packets that a dead process never read are lost, but those still in flight are not', () => {
  const session = sessionAt('failures/leader-crash', 900);
  const { count, arrows, lost } = viewModelOf(session);
  const rows = Array.from({ length: count }, (_, i) => i);
  const crash = viewModelOf(session).marks.find(({ kind }) => kind === 'crash')!;
  const lostOnes = rows.filter((i) => lost[i] === 1);
  expect(lostOnes.length).toBeGreaterThan(0);
  for (const i of lostOnes) expect(arrows.received[i]).toBe(0);
  expect(lostOnes.some((i) => arrows.to[i] === crash.node)).toBe(true);
  const young = sessionAt('basics/first-steps', 300);
  const early = viewModelOf(young);
  expect(early.arrows.received.some((received) => received === 0)).toBe(true);
  expect(early.lost.every((isLost) => isLost === 0)).toBe(true);
});
