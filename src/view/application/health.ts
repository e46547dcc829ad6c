/**
 * Whether an application works at each moment of a live run, which has no end at which to check `eventually`. A problem
 * counts as the application's only once it has outlasted the faults, the sessions that they ended, and the programs'
 * own sleeps.
 */

import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isRunning } from '../../ensemble/health.ts';
import { programStateAt } from '../../ensemble/with-program.ts';
import { isUp } from '../../kernel/node.ts';
import { TIMER_MAX_US } from '../../properties/causes/recovery.ts';
import type { Checker } from '../../properties/checker.ts';
import { findEndState } from '../end-state.ts';
import { isMeasured } from '../live/requests.ts';
import type { EventLog } from '../record/event-log.ts';
import { hasPrograms } from './history.ts';

/** An `eventually` rule, or a measured workload. */
export interface HealthItem {
  /** The rule's text, or the workload's name. */
  readonly subject: string;
  /**
   * unmet: the rule has never held. lapsed: it no longer does. stalled: a request is waiting, and none succeeds. idle:
   * none is sent.
   */
  readonly state: 'holding' | 'unmet' | 'lapsed' | 'succeeding' | 'failing' | 'stalled' | 'idle';
  readonly since: number;
  /** What a rule that doesn't hold finds instead. */
  readonly found: string;
  /** Whether the problem has outlasted everything that could explain it. */
  readonly isBroken: boolean;
}

export interface ApplicationHealth {
  readonly event: number;
  readonly at: number;
  readonly items: readonly HealthItem[];
  /**
   * fault: one is in effect that the application needn't withstand. settling: connections and sessions are still
   * changing.
   */
  readonly excuse: 'fault' | 'settling' | null;
  readonly excusedUntil: number;
  readonly longestTimerUs: number;
}

/** Reports are checked at once, and everything else this often. */
const CHECK_US = 250_000;
const GRACE_US = 5_000_000;
/** Until a request has ended, nothing says how long one should take. */
const FIRST_REQUEST_US = 60_000_000;
const HALTS: readonly string[] = ['down', 'off', 'paused'];

/** Call this once the requests and scores include the latest event. */
export function recordHealth(eventLog: EventLog, ensemble: Ensemble, checker: Checker): void {
  if (!hasPrograms(ensemble)) return;
  const { world, clients } = ensemble;
  const { id: event, at } = world.record;
  const { health } = eventLog.live.application;
  const last = health.at(-1);
  const isFault = eventLog.faultSnapshots.at(-1)?.event === event;
  const isReport =
    checker.state.rules.length > 0 && notesOf(world.record).some(({ type }) => type === 'program-reported');
  if (last !== undefined && at - last.at < CHECK_US && !isFault && !isReport) return;

  const excuse = findExcuse(eventLog, ensemble);
  const excusedUntil = last === undefined || isFault || excuse !== null ? at : last.excusedUntil;
  const timers = clients.map(
    ({ node }) => programStateAt(world, node)?.timers.findLast((timer) => timer.at - at <= TIMER_MAX_US)?.at ?? at,
  );
  const longestTimerUs = Math.max(last?.longestTimerUs ?? 0, Math.max(...timers) - at);
  const graceUs = GRACE_US + 2 * longestTimerUs;
  const earlier = last?.items ?? [];
  const items = [...observeRules(ensemble, checker, earlier), ...observeWorkloads(eventLog, ensemble, graceUs)].map(
    ({ seenAt, ...item }) => {
      const since =
        earlier.find(({ subject, state }) => subject === item.subject && state === item.state)?.since ?? item.since;
      return { ...item, since, isBroken: seenAt !== null && seenAt - Math.max(since, excusedUntil) >= graceUs };
    },
  );

  health.push({ event, at, items, excuse, excusedUntil, longestTimerUs });
}

/** `seenAt` is the latest moment at which there was a problem; null for none. */
type Observation = Omit<HealthItem, 'isBroken'> & { readonly seenAt: number | null };

function observeRules(ensemble: Ensemble, checker: Checker, earlier: readonly HealthItem[]): Observation[] {
  const { now } = ensemble.world;
  const { brokenRules } = findEndState(ensemble, checker);
  return checker.state.rules
    .filter(({ kind }) => kind === 'eventually')
    .map(({ text: subject, holds }) => {
      const broken = brokenRules.find(({ text }) => text === subject);
      // Before any server is serving, a rule about data is excused without ever having held.
      const hasHeld = earlier.some((each) => each.subject === subject && each.state !== 'unmet') || holds(ensemble);

      // An excuse doesn't make a lapsed rule hold again.
      const lapsed = earlier.find((each) => each.subject === subject && each.state === 'lapsed' && !holds(ensemble));
      const state = !hasHeld ? 'unmet' : (broken ?? lapsed) === undefined ? 'holding' : 'lapsed';
      return {
        subject,
        state,
        since: now,
        found: (broken ?? lapsed)?.found ?? '',
        seenAt: state === 'lapsed' ? now : null,
      };
    });
}

function observeWorkloads({ live }: EventLog, { world }: Ensemble, graceUs: number): Observation[] {
  const { scores } = live.application;
  const waiting = [...live.requests.open.values()].filter(
    (request) => isMeasured(request) && isRunning(world, request.node),
  );
  return [...new Set([...scores.keys(), ...waiting.map(({ workload }) => workload)])].flatMap((subject) => {
    const observe = (state: HealthItem['state'], since: number, seenAt: number | null): Observation => ({
      subject,
      state,
      since,
      seenAt,
      found: '',
    });

    const score = scores.get(subject)?.at(-1);
    const failedAt = score?.lastFailedAt ?? -Infinity;
    if (world.now - failedAt < graceUs) return observe('failing', failedAt, failedAt);

    const oldest = waiting.find(({ workload }) => workload === subject);
    const quietSince = Math.max(score?.at ?? 0, oldest?.at ?? 0);
    const usualUs = score === undefined ? FIRST_REQUEST_US : 2 * score.longestUs;
    if (world.now - quietSince >= Math.max(graceUs, usualUs)) {
      return oldest === undefined ? observe('idle', quietSince, null) : observe('stalled', quietSince, world.now);
    }

    if (score === undefined) return [];
    return score.at === failedAt
      ? observe('failing', failedAt, failedAt)
      : observe('succeeding', Math.max(0, failedAt), null);
  });
}

function findExcuse({ faultSnapshots }: EventLog, ensemble: Ensemble): ApplicationHealth['excuse'] {
  const { world, clients, spec } = ensemble;
  const halted = spec.clients.filter(
    ({ name, program }) =>
      program !== undefined && clients.some((each) => each.name === name && !isRunning(world, each.node)),
  );

  const isShortHanded = halted.some(
    ({ program, spare = 0 }) => halted.filter((each) => each.program?.entry === program?.entry).length > spare,
  );

  // Even a paused spare keeps its last report.
  const isPaused = clients.some(({ node }) => isUp(world, node) && !isRunning(world, node));
  if (isShortHanded || isPaused || faultSnapshots.at(-1)?.active.some(({ kind }) => !HALTS.includes(kind)) === true) {
    return 'fault';
  }

  const quorum = findWorkingQuorum(ensemble);
  if (quorum === null) return 'fault';

  const running = clients.filter(({ node }) => isRunning(world, node)).map(({ client }) => peek(world.parts, client));
  const isServed = (server: number): boolean => quorum.members.some(({ node }) => node === server);
  if (running.some(({ state, server }) => state === 'CONNECTING' || (state === 'CONNECTED' && !isServed(server)))) {
    return 'settling';
  }

  const inUse = new Set(running.flatMap(({ state, session }) => (state === 'CONNECTED' ? session : [])));
  return [...peek(world.parts, quorum.leader.refs.sessions).keys()].every((session) => inUse.has(session))
    ? null
    : 'settling';
}
