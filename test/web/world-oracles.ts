// Compares what the panes say about processes, sessions, and outages with the world and its trace.

import { sessionRecordOf } from '../../src/actions/script-memory.ts';
import { findWorkingQuorum } from '../../src/ensemble/health.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { clientView, serverView } from '../../src/ensemble/views.ts';
import { makeExpiryLookup } from '../../src/view/facts/session-deadline.ts';
import type { Frame } from '../../src/view/frame.ts';
import { lessonClient } from '../../src/view/lesson/client-activity.ts';
import { buildActivityLanes } from '../../src/view/record/lanes.ts';
import { hasSession } from '../../src/zookeeper/server/session-table.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';

const STATES = {
  looking: 'LOOKING',
  follower: 'FOLLOWING',
  observer: 'OBSERVING',
  elected: 'LEADING',
  leader: 'LEADING',
};

const isDown = ({ power }: { power: string }): boolean => power === 'down' || power === 'off';

function metricsOf(session: Session) {
  return buildActivityLanes(activeBranch(session).eventLog, makeNameLookup(session.cursor.ensemble), Infinity);
}

function lessonClientsOf(session: Session) {
  const { ensemble } = session.cursor;
  const { eventLog } = activeBranch(session);
  const highlights = eventLog.highlights.filter(({ note }) => note.type === 'client-session');
  return ensemble.clients.map((client) =>
    lessonClient(ensemble, highlights, client, makeExpiryLookup(ensemble, eventLog)),
  );
}

function notesOfType(session: Session, type: string) {
  return activeBranch(session).eventLog.entries.flatMap((entry) =>
    entry.notes.flatMap((note) => (note.type === type ? { ...entry, note } : [])),
  );
}

export function* compareProcesses(session: Session): Generator<string> {
  const { ensemble } = session.cursor;
  const lineOf = (node: number) =>
    activeBranch(session).eventLog.diagram.changes.findLast((each) => each.node === node)?.role ?? 'down';
  const { clients, leaders } = metricsOf(session);

  for (const { node, name } of ensemble.servers) {
    const view = serverView(ensemble, node);
    const state = isDown(view) ? undefined : view.power === 'starting' ? 'LOOKING' : view.state;
    if (STATES[lineOf(node) as keyof typeof STATES] !== state) {
      yield `${name} is ${state ?? 'down'}, but ${lineOf(node)} in Messages`;
    }

    const leadsInMetrics = leaders.some((term) => term.name === name && term.to === Infinity);
    if (leadsInMetrics && state !== 'LEADING') yield `${name} is ${state ?? 'down'}, but leads in Metrics`;
    if (!leadsInMetrics && findWorkingQuorum(ensemble)?.leader.node === node) yield `${name} leads, but not in Metrics`;
  }

  for (const { node, name } of ensemble.clients) {
    const view = clientView(ensemble, node);
    if (isDown(view) !== (lineOf(node) === 'down')) yield `${name} is ${view.power}, but ${lineOf(node)} in Messages`;

    const server =
      view.power === 'up' && view.state === 'CONNECTED' ? ensemble.world.nodes[view.server]!.name : undefined;
    const inMetrics = clients.find((lane) => lane.name === name)?.spans.find(({ to }) => to === Infinity)?.name;
    if (inMetrics !== server) yield `${name} is connected to ${server}, but to ${inMetrics} in Metrics`;
  }
}

export function* compareSessionEnds(session: Session, { live }: Frame): Generator<string> {
  const { ensemble } = session.cursor;
  const { known } = sessionRecordOf(ensemble.world);
  const leader = findWorkingQuorum(ensemble)?.leader;
  const isServing = leader !== undefined && serverView(ensemble, leader.node).serving;
  const { clients, locks } = metricsOf(session);

  for (const { node, name, sessions } of lessonClientsOf(session)) {
    const own = known.filter(({ client }) => client === node);
    for (const { number, end } of sessions) {
      if (end !== own[number - 1]!.end) yield `${name}'s session ${number} is ${end} in a lesson`;
    }

    const expired = own.filter(({ end }) => end === 'expired');
    const marks = clients.find((lane) => lane.name === name)?.expired ?? [];
    if (isServing && marks.length !== expired.length) {
      yield `${name} lost ${expired.length} sessions, but ${marks.length} in Metrics`;
    }

    if (marks.some(({ lock }) => lock !== null && !locks.some(({ path }) => path === lock))) {
      yield `${name} lost a lock that has no lane`;
    }

    if (isDown(clientView(ensemble, node)) && marks.some(({ news }) => news.kind === 'unaware')) {
      yield `${name} is dead, but doesn't know yet`;
    }

    const isLongGone = marks.every(({ at }) => session.time - at > 3e6);
    if (
      isServing &&
      isLongGone &&
      expired.some((each) => hasSession(ensemble.world.parts, leader.refs.sessions, each.session))
    ) {
      yield `the leader has ${name}'s expired session`;
    }

    for (const { faults, at, expired: onCard } of live.results) {
      const during = marks.filter((mark) => faults[0].at <= mark.at && mark.at <= at);
      if (onCard.filter((each) => each === name).length !== during.length) {
        yield `the card and Metrics differ on ${name}'s expiries`;
      }
    }
  }
}

/** Returns a check that remembers each dead client's deadline. Only a fault, a repair, or another quorum may move it. */
export function makeDeadlineCheck(): (session: Session, frame: Frame) => Generator<string> {
  const promised = new Map<string, number>();
  let circumstances = '';

  return function* (session, { stage, live }) {
    const { ensemble } = session.cursor;
    const { eventLog } = activeBranch(session);
    const quorum = findWorkingQuorum(ensemble);
    const now = JSON.stringify([
      eventLog.live.faults.actions.length,
      quorum?.members.map(({ node }) => serverView(ensemble, node).currentEpoch),
    ]);

    // Nobody can tell when a lost or held heartbeat will get through.
    const isLossy = stage.faults.some(
      ({ kind, detail }) => kind === 'stalled' || kind === 'held' || /loss/.test(detail),
    );
    if (now !== circumstances || isLossy) promised.clear();
    circumstances = now;

    const lessonClients = lessonClientsOf(session);
    for (const { node, name, expiresAt, isUp } of stage.clients) {
      const { session: id } = clientView(ensemble, node);
      const record = sessionRecordOf(ensemble.world).known.find((each) => each.session === id);
      if (record === undefined) continue;

      const bars = [...live.countdowns, ...(stage.subject?.sessions ?? [])].filter(
        (each) => each.kind === 'session' && each.node === node,
      );
      const inLesson = lessonClients.find((each) => each.node === node)!.sessions.at(-1)!.expiresAt;
      if ([inLesson, ...bars.map(({ endsAt }) => endsAt)].some((each) => each !== expiresAt)) {
        yield `${name} has two deadlines`;
      }

      if (expiresAt !== null && record.end !== null) yield `${name}'s session has ended, but counts down`;
      if (expiresAt !== null && record.home === null && quorum === null) {
        yield `${name}'s session counts down without a quorum`;
      }

      if (isUp) continue;

      const deadline = promised.get(id);
      if (expiresAt !== null) promised.set(id, expiresAt);
      if (deadline === undefined) continue;

      const actual = expiresAt ?? record.decision?.at ?? session.time;
      // The scheduler wakes a sleeping thread up to 2 ms late.
      if (Math.abs(actual - deadline) > 5000) yield `${name}'s deadline moved from ${deadline} to ${actual}`;
    }
  };
}

export function* compareOutages(session: Session, { live }: Frame): Generator<string> {
  const established = notesOfType(session, 'established');
  const confirmed = activeBranch(session).eventLog.live.requests.requests.filter(
    ({ isWrite, end }) => isWrite && end?.outcome === 'confirmed',
  );
  if (live.flow === 'flowing' && confirmed.every(({ end }) => end!.event < established.at(-1)!.event)) {
    yield 'writes are flowing, but this leader has confirmed none';
  }

  for (const { downtime, parts, faults, event, impact } of live.results) {
    const winners = established.filter((each) => each.event > faults[0].event && each.event <= event);
    const isSingleOutage = impact.kind !== 'still-stopped' && (impact.kind !== 'stopped' || impact.count === 1);
    if (faults.length === 1 && winners.length === 1 && isSingleOutage && downtime === null) {
      yield 'the card leaves out the election';
    }

    if (downtime === null) continue;

    if (confirmed.some(({ at, end }) => at > downtime.from && end!.at < downtime.to)) {
      yield 'a write succeeded while none was possible';
    }

    if (parts.length === 0) continue;

    const totalUs = parts.reduce((sum, { durationUs }) => sum + durationUs, 0);
    if (totalUs !== downtime.to - downtime.from) yield "the card's rows don't add up to its headline";

    let at = downtime.from;
    for (const { until, name, durationUs } of parts) {
      at += durationUs;
      const type = ({ election: 'election-started', leader: 'established', client: 'client-state' } as const)[until];
      const isIt = (each: { at: number; node: number }): boolean =>
        each.at === at && session.cursor.ensemble.world.nodes[each.node]!.name === name;
      if (!notesOfType(session, type).some(isIt)) yield `a row of the card ends where ${name} has no ${type}`;
    }
  }
}
