/** Predicts when a silent session will end. The leader's own deadline isn't enough, because a last heartbeat may still be on its way there. */
import { peek } from '../../../base/parts.ts';
import type { ServerHandle } from '../../../ensemble/ensemble.ts';
import { clientRefAt } from '../../../ensemble/memory.ts';
import { serverContextOf } from '../../../ensemble/views.ts';
import { localTimeAt, worldTimeOf, type Clock } from '../../../kernel/clock.ts';
import { nodeOf } from '../../../kernel/node-index.ts';
import { connectionOfSession } from '../../../zookeeper/server/connections.ts';
import { bucketOf, trackerInCharge } from '../../../zookeeper/server/session-tracker.ts';
import type { Countdown } from '../../live/countdowns.ts';
import { countUpToEvent } from '../../record/binary-search.ts';
import { isAbout, type SessionContact } from '../../record/session-contacts.ts';
import { messageViews } from '../../stage/network.ts';
import { hasApplication } from '../history.ts';
import type { PictureMoment } from './moment.ts';

export interface SessionCountdown {
  readonly endsAt: number;
  readonly lengthUs: number;
  /** Whether a new leader has started the timeout over (SESS-32). */
  readonly isRestarted: boolean;
}

type RunMoment = Pick<PictureMoment, 'ensemble' | 'eventLog' | 'quorum'>;

/** Leaves out each session's countdown that a heartbeat on its way will still extend, so that the caption agrees with the picture. */
export function withoutEarlyDeadlines(moment: RunMoment, countdowns: readonly Countdown[]): readonly Countdown[] {
  const { ensemble, eventLog } = moment;
  if (!hasApplication(ensemble, eventLog.live.application)) return countdowns;

  const sessionOf = (node: number): string => peek(ensemble.world.parts, clientRefAt(ensemble.world, node)).session;
  return countdowns.filter(({ kind, node, endsAt }) => kind !== 'session' || predictExpiry(moment, sessionOf(node))?.endsAt === endsAt);
}

/** Returns null while no leader can expire the session. */
export function predictExpiry(moment: RunMoment, session: string): SessionCountdown | null {
  const { ensemble, quorum } = moment;
  if (quorum === null) return null;
  const { leader, members } = quorum;
  const tracked = trackerInCharge(ensemble.world.parts, leader.refs, session)?.sessions.get(session);
  if (tracked === undefined || tracked.closing || tracked.isForced) return null;

  const clock = clockOf(moment, leader);
  const { tickUs, tickPhaseUs } = serverContextOf(ensemble, leader.node).config;
  const lengthUs = tracked.timeoutMs * 1000;
  const contacts = latestContacts(moment, session);
  const renewals = members.flatMap((server) => predictRenewal(moment, leader, server, session, contacts) ?? []);
  const deadlines = renewals.map((at) => bucketOf(localTimeAt(clock, at) + lengthUs + tickPhaseUs, tickUs) - tickPhaseUs);
  const endsAt = worldTimeOf(clock, Math.max(tracked.expiresAt, ...deadlines));

  const { phases } = moment.eventLog.lanes;
  const election = phases.findLast(({ role, event }) => role === 'leader' && event <= ensemble.world.events);
  const isRestarted = (election?.event ?? 0) > (contacts.at(-1)?.event ?? Infinity);
  return endsAt < ensemble.world.now ? null : { endsAt, lengthUs, isRestarted };
}

/** Returns when the leader will last hear of the session through this server; null if it has heard everything. */
function predictRenewal(
  moment: RunMoment,
  leader: ServerHandle,
  server: ServerHandle,
  session: string,
  contacts: readonly SessionContact[],
): number | null {
  const { ensemble } = moment;
  const { parts, now } = ensemble.world;
  const context = serverContextOf(ensemble, server.node);
  const link = connectionOfSession(context, session)?.link;
  const inFlight = link === undefined ? [] : messageViews(ensemble).filter((each) => each.link === link && each.to === server.node);
  const arrival = inFlight.findLast(({ arriveAt }) => arriveAt !== null)?.arriveAt ?? null;
  if (server === leader) return arrival;

  // A learner reports its active sessions when the leader pings it, which is twice per tick (SESS-18).
  const intervalUs = Math.floor(context.config.tickUs / 2);
  const nextPing = worldTimeOf(clockOf(moment, leader), peek(parts, leader.refs.leader).waitDeadline);
  if (arrival !== null) return nextPing + Math.max(0, Math.ceil((arrival - nextPing) / intervalUs)) * intervalUs;

  const heard = contacts.find(({ node }) => node === server.node);
  const isReported = contacts.some(({ learner }) => learner === server.node);
  const isInTable = peek(parts, server.refs.trackers).trackers.some(({ running, touchTable }) => running && touchTable.has(session));
  const lastPing = nextPing - intervalUs;
  if (isInTable) return heard !== undefined && heard.at < lastPing ? now : nextPing;
  return heard !== undefined && !isReported && heard.at >= lastPing - intervalUs ? lastPing : null;
}

/** Returns the contacts since the client's own last one, newest first. */
function latestContacts({ eventLog: { hearings }, ensemble }: RunMoment, session: string): SessionContact[] {
  const contacts: SessionContact[] = [];
  for (let i = countUpToEvent(hearings, ensemble.world.events) - 1; i >= 0 && contacts.at(-1)?.learner !== -1; i--) {
    const contact = hearings[i];
    if (contact !== undefined && isAbout(contact, session)) contacts.push(contact);
  }
  return contacts;
}

function clockOf({ ensemble: { world } }: RunMoment, { node }: ServerHandle): Clock | null {
  return peek(world.parts, nodeOf(world, node).part).clock;
}
