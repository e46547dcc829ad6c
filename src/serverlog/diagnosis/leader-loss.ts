/** Works out why a leader was lost by comparing its log with those of its followers. */

import { joinWithAnd } from '../../base/english.ts';
import type { LogEvent } from '../source.ts';
import { syncLimitMs } from '../states.ts';
import {
  between,
  correctClockSkew,
  formatLogSecond,
  lastIndexAtOrBefore,
  periodAt,
  serverWithoutLog,
  type LoggedServer,
  type LogTimeline,
} from '../timeline.ts';
import {
  adviseOnDropouts,
  costsQuorum,
  describeState,
  isEarlier,
  limitSettings,
  listDropouts,
  listLateFollowers,
  LOSS_REPORT_RULE_IDS,
  type DiagnosedLogs,
  type Dropout,
  type EarlierDropouts,
} from './dropouts.ts';
import { DEFAULT_TIMEOUT_MS, TRANSIENT_MS_MAX } from './episodes.ts';
import {
  freezeText,
  inTimeOrder,
  roughDurationText,
  stopAdvice,
  toQuote,
  type Evidence,
  type Finding,
} from './finding.ts';
import { downEvidence, ELECTION_START_MS, findFatalError } from './stops.ts';

interface LeaderLoss {
  readonly leader: LoggedServer;
  readonly atMs: number;
  /** The first entry in which each follower reports the loss. */
  readonly reports: readonly LogEvent[];
  /** The events from the first report on. */
  readonly after: readonly LogEvent[];
  /** The entry in which the next leader takes over. */
  readonly takeover: LogEvent | undefined;
  /** When the logs next show a leader, even if its own log is missing; Infinity if they don't. */
  readonly untilMs: number;
  /** The other servers that were out by then, without those that report the loss. */
  readonly dropouts: readonly Dropout[];
}

const CONSEQUENCE_RULE_IDS = [
  ...LOSS_REPORT_RULE_IDS,
  'quorum-lost',
  'follower-lost',
  'follower-silent',
  'election-link-lost',
  'leader-port-unreachable',
  'leader-port-timeout',
  'forwarding-failed',
  'client-closed',
];
/** Followers that lose the same leader report it within this time. */
const SAME_LOSS_WINDOW_MS = 3000;
const EVENTS_AFTER = 2000;

/**
 * If the logs don't give a timeout's length, an outage may have begun `later` than its stated start, or did begin
 * `earlier`. It's `unknown` if too few servers' logs show it.
 */
export type Onset = 'earlier' | 'later' | 'unknown';

export interface DiagnosedLoss extends Pick<LeaderLoss, 'leader' | 'atMs'> {
  /** The server that reports it first. */
  readonly witness: LoggedServer;
  /** When the leader stopped working. A frozen one is missed only after a timeout. */
  readonly sinceMs: number;
  readonly began?: Onset;
  /** When the logs next show a leader, or this server's restart; Infinity if they don't. */
  readonly untilMs: number;
  readonly finding: Finding;
  readonly earlier: EarlierDropouts;
}

/** Returns the losses for which the logs show what happened to the leader, in order. */
export function findLeaderLosses(logs: DiagnosedLogs): DiagnosedLoss[] {
  const { timeline } = logs;
  const { servers } = timeline;
  const events = timeline.events.filter(isAboutServers);
  const losses: DiagnosedLoss[] = [];
  let untilMs = -Infinity;
  const starts = events.flatMap((event, i) =>
    LOSS_REPORT_RULE_IDS.includes(event.match?.rule.id ?? '') ? [{ event, i }] : [],
  );
  for (const { event, i } of starts) {
    if (event.atMs < untilMs) continue;
    const witness = servers.find(({ name }) => name === event.server);
    if (witness === undefined) continue;

    const leader =
      leaderWithoutLog(servers, witness, event) ??
      leaderAt(servers, event) ??
      onlyPossibleLeader(timeline, events, event.atMs);
    if (leader === undefined) continue;

    const loss = describeLoss(leader, event.atMs, events.slice(i, i + EVENTS_AFTER), logs);
    const finding =
      stoppedLeaderFinding(loss, logs) ??
      pausedLeaderFinding(loss, timeline) ??
      silentLeaderFinding(loss, timeline) ??
      partitionedLeaderFinding(loss, timeline);
    if (finding === null) continue;

    const onset = onsetOf(loss, finding, syncLimitMs(limitSettings(leader, servers)));
    const missing = listMissingVoters(loss, finding, timeline);
    const alongside = missing.filter((each) => !isEarlier(each, loss.atMs));
    losses.push({
      leader,
      witness,
      ...onset,
      atMs: loss.atMs,
      untilMs: loss.untilMs,
      finding: withDropoutsAlongside(finding, leader, alongside),
      earlier: {
        dropouts: loss.dropouts.filter((each) => isEarlier(each, loss.atMs)),
        usedUpSpares: missing.length > 0 && !costsQuorum(alongside.length + 1, timeline),
      },
    });

    untilMs = Math.max(event.atMs + SAME_LOSS_WINDOW_MS, loss.untilMs < Infinity ? loss.untilMs : 0);
  }

  return losses;
}

function onsetOf(
  { atMs, reports }: LeaderLoss,
  { silence }: Finding,
  limitMs: number | null,
): Pick<DiagnosedLoss, 'sinceMs' | 'began'> {
  if (reports[0]?.match?.rule.id !== 'leader-silent' && silence === undefined) return { sinceMs: atMs };
  if (limitMs !== null) return { sinceMs: Math.max(silence?.fromMs ?? -Infinity, atMs - limitMs) };

  // The leader's last entry is a useful bound only if it's recent, because an idle leader logs nothing.
  const isRecent = silence !== undefined && atMs - silence.fromMs <= DEFAULT_TIMEOUT_MS;
  return isRecent ? { sinceMs: silence.fromMs, began: 'later' } : { sinceMs: atMs, began: 'earlier' };
}

function describeLoss(leader: LoggedServer, atMs: number, after: readonly LogEvent[], logs: DiagnosedLogs): LeaderLoss {
  const near = between(after, (event) => event.atMs, atMs, atMs + SAME_LOSS_WINDOW_MS).filter(
    ({ match, server }) => server !== leader.name && LOSS_REPORT_RULE_IDS.includes(match?.rule.id ?? ''),
  );
  const reports = near.filter((each, i) => near.findIndex(({ server }) => server === each.server) === i);

  // If the next leader's log is missing, a later takeover belongs to another incident.
  const backMs =
    after.find(({ pattern }) => pattern?.shows === 'established' || pattern?.shows === 'syncs')?.atMs ?? Infinity;
  const takeover = between(after, (event) => event.atMs, backMs, backMs + SAME_LOSS_WINDOW_MS).find(
    ({ pattern }) => pattern?.shows === 'established',
  );

  const dropouts = listDropouts(leader, atMs, logs).filter(
    ({ name }) => !reports.some(({ server }) => server === name),
  );
  return { leader, atMs, reports, after, takeover, untilMs: takeover?.atMs ?? backMs, dropouts };
}

/** Returns the other servers that were out, if that's why no election could replace the leader. */
function listMissingVoters(loss: LeaderLoss, finding: Finding, timeline: LogTimeline): readonly Dropout[] {
  const { atMs, untilMs, dropouts, reports } = loss;
  const known = dropouts.filter((each) => each.kind === 'stopped' || isEarlier(each, atMs));

  // A process that ends closes its connections, which every running follower notices at once.
  const hasClosed = finding.id === 'leader-stopped' && reports[0]?.match?.rule.id !== 'leader-silent';
  const late = hasClosed ? listLateFollowers(atMs, timeline) : [];
  const missing = [...known, ...late.filter(({ name }) => !known.some((each) => each.name === name))];
  return untilMs - atMs > ELECTION_START_MS && costsQuorum(missing.length + 1, timeline) ? missing : [];
}

/** Adds the servers that were first missed together with the leader. */
function withDropoutsAlongside(finding: Finding, leader: LoggedServer, down: readonly Dropout[]): Finding {
  if (down.length === 0) return finding;

  const names = down.map(({ name }) => name);
  const state = describeState(down);
  const subject = `${joinWithAnd(names)} ${down.length === 1 ? 'was' : 'were'}`;
  return {
    ...finding,
    title: `${finding.title}, and ${subject} ${state} too`,
    summary: `Without ${joinWithAnd([leader.name, ...names])}, there was no quorum. ${finding.summary}`,
    evidence: inTimeOrder([...finding.evidence, ...down.flatMap(({ evidence }) => evidence)]),
    steps: [...finding.steps, adviseOnDropouts(down)],
  };
}

/** Whether too few followers were left for the leader to go on. */
function hasLostQuorum({ reports, dropouts }: LeaderLoss, timeline: LogTimeline): boolean {
  return costsQuorum(reports.length + dropouts.length, timeline);
}

/** Busy clients would otherwise push the evidence out of the events that are examined. */
function isAboutServers({ match, pattern }: LogEvent): boolean {
  if (match !== null) return match.reach === 'server' || match.rule.id === 'session-timed-out';
  return pattern !== null && pattern.isRoutine !== true && pattern.isClient !== true;
}

/**
 * The leader that the witness had elected, if its log is missing. Only a closed connection counts, because after a
 * timeout, a port that refuses connections may be a firewall's.
 */
function leaderWithoutLog(
  servers: readonly LoggedServer[],
  witness: LoggedServer,
  { match, atMs }: LogEvent,
): LoggedServer | undefined {
  const name = periodAt(witness, atMs - 1)?.leader;
  if (name === undefined || match?.rule.id === 'leader-silent') return undefined;
  return servers.some((each) => each.name === name) ? undefined : serverWithoutLog(name);
}

/** The server that most recently became the leader, among those that were still leading shortly before the report. */
function leaderAt(servers: readonly LoggedServer[], { server, atMs }: LogEvent): LoggedServer | undefined {
  const since = (each: LoggedServer): number => periodAt(each, atMs - 200)?.fromMs ?? 0;
  const leaders = servers.filter((each) => each.name !== server && periodAt(each, atMs - 200)?.state === 'leading');
  return leaders.sort((a, b) => since(b) - since(a))[0];
}

/** A log that begins just before a failure may show no role. It's the leader's if all the other servers were following. */
function onlyPossibleLeader(
  { servers, members }: LogTimeline,
  events: readonly LogEvent[],
  atMs: number,
): LoggedServer | undefined {
  const reports = between(events, (event) => event.atMs, atMs, atMs + SAME_LOSS_WINDOW_MS).filter(({ match }) =>
    LOSS_REPORT_RULE_IDS.includes(match?.rule.id ?? ''),
  );
  const candidates = members.filter((name) => !reports.some(({ server }) => server === name));
  if (members.length < 3 || candidates.length !== 1) return undefined;
  return servers.find((each) => each.name === candidates[0] && periodAt(each, atMs) === undefined);
}

function takeoverEvidence({ leader, takeover, atMs }: LeaderLoss): Evidence[] {
  if (takeover === undefined) return [];

  const action = takeover.server === leader.name ? 'leads again' : 'takes over';
  return [
    {
      server: takeover.server,
      text: `${takeover.server} ${action} ${roughDurationText(takeover.atMs - atMs)} later.`,
      quotes: [toQuote(takeover)],
    },
  ];
}

function reportEvidence({ reports }: LeaderLoss, what: string): Evidence {
  const names = reports.map(({ server }) => server);
  return {
    server: names[0] ?? '',
    text: `${joinWithAnd(names)} ${names.length === 1 ? 'reports' : 'report'} ${what}.`,
    quotes: reports.map(toQuote),
  };
}

function commonFindingFields(loss: LeaderLoss, summary: string) {
  const { leader, takeover, atMs, untilMs } = loss;
  const successor =
    takeover?.server === leader.name ? 'It was elected again' : `${takeover?.server ?? 'Another server'} took over`;
  const outcome =
    untilMs === Infinity
      ? 'These logs show no new leader afterward.'
      : `${successor} ${roughDurationText(untilMs - atMs)} later.`;
  return {
    weight: 'likely',
    summary: `${summary} ${outcome}`,
    bug: null,
    count: 1,
    atMs,
    isOver: false,
    explains: CONSEQUENCE_RULE_IDS,
  } as const;
}

function stoppedLeaderFinding(loss: LeaderLoss, { timeline, faults }: DiagnosedLogs): Finding | null {
  const { leader, atMs, reports } = loss;
  const { name } = leader;
  const down = downEvidence(name, atMs, timeline);
  if (down === null) return null;

  const what =
    reports[0]?.match?.rule.id === 'leader-silent'
      ? 'that the leader stopped responding'
      : 'that the connection to the leader closed';
  const isExplained = findFatalError(name, atMs, faults) !== undefined;

  return {
    ...commonFindingFields(loss, `${name}'s process ended, and the followers lost their connections.`),
    explains: [...CONSEQUENCE_RULE_IDS, 'peer-refuses'],
    id: 'leader-stopped',
    title: `The leader, ${name}, stopped or was killed`,
    evidence: inTimeOrder([reportEvidence(loss, what), ...down, ...takeoverEvidence(loss)]),
    steps: isExplained ? [] : [stopAdvice(name, `at ${formatLogSecond(atMs, timeline)}`)],
    scenario: 'failures/leader-crash',
  };
}

/**
 * A leader that's running steps down within a tick of its followers' timeouts. One that stays silent beyond that wasn't
 * running.
 */
function pausedLeaderFinding(loss: LeaderLoss, timeline: LogTimeline): Finding | null {
  const { leader, atMs, reports, after } = loss;
  const { name, silences } = leader;
  const silence = silences[lastIndexAtOrBefore(silences, ({ before }) => before.atMs, atMs)];
  const timeouts = reports.filter(({ match }) => match?.rule.id === 'leader-silent');
  const settings = limitSettings(leader, timeline.servers);
  const limitMs = syncLimitMs(settings);
  const tickMs = settings.get('tickTime') ?? 2000;
  if (silence === undefined || timeouts.length === 0 || silence.after.atMs < atMs + tickMs) return null;

  // A leader that still has a quorum has no reason to log anything.
  const stepsDown = after.find(
    ({ server, pattern }) => server === name && (pattern?.shows === 'resigns' || pattern?.state === 'looking'),
  );
  const hadNoQuorum = loss.untilMs <= silence.after.atMs || hasLostQuorum(loss, timeline);
  if (!hadNoQuorum || stepsDown === undefined) return null;
  if (stepsDown.atMs > silence.after.atMs + (limitMs ?? DEFAULT_TIMEOUT_MS)) return null;

  const fromMs = silence.before.atMs;
  const toMs = silence.after.atMs;
  const frozenMs = toMs - Math.max(fromMs, atMs - (limitMs ?? 0));
  const limits = `Review the failover timeout. Followers give up after ${roughDurationText(limitMs ?? 0)} (tickTime=${settings.get('tickTime')}, syncLimit=${settings.get('syncLimit')}).`;
  return {
    ...commonFindingFields(loss, 'Its followers timed out and started an election.'),
    explains: [...CONSEQUENCE_RULE_IDS, ...(sessionsExpiredOnWaking(after, name, toMs) ? ['session-timed-out'] : [])],
    id: 'leader-frozen',
    title: `The leader, ${name}, ${freezeText(frozenMs)}`,
    evidence: [
      {
        server: name,
        text: `${name} logs nothing for ${roughDurationText(toMs - fromMs)}.`,
        quotes: [silence.before, silence.after],
      },
      reportEvidence({ ...loss, reports: timeouts }, 'a timeout while reading from it'),
      ...inTimeOrder([
        ...takeoverEvidence(loss),
        { server: name, text: `${name} resumes and steps down.`, quotes: [toQuote(stepsDown)] },
      ]),
    ],
    steps: [
      `Find out why ${name} froze. Check its GC log, swap activity, and VM pauses from ${formatLogSecond(fromMs, timeline)} to ${formatLogSecond(toMs, timeline)}.`,
      ...(limitMs === null ? [] : [limits]),
    ],
    scenario: 'failures/deposed-leader',
    silence: { server: name, fromMs, toMs },
  };
}

/** The leader's log ends before its followers time out, so it can't tell a pause from a dead machine or an old copy. */
function silentLeaderFinding(loss: LeaderLoss, timeline: LogTimeline): Finding | null {
  const { leader, atMs, reports, takeover } = loss;
  const { name, lastMs, sources, aheadMs } = leader;
  const last = sources.at(-1)?.last;
  const timeouts = reports.filter(({ match }) => match?.rule.id === 'leader-silent');
  if (last === undefined || lastMs >= atMs || timeouts.length === 0) return null;
  if (takeover === undefined && !hasLostQuorum(loss, timeline)) return null;

  return {
    ...commonFindingFields(loss, "Its followers timed out, and its log ends before that, so it doesn't show why."),
    id: 'leader-unresponsive',
    title: `The leader, ${name}, stopped responding`,
    evidence: [
      { server: name, text: `${name}'s log ends.`, quotes: [correctClockSkew(last, aheadMs)] },
      reportEvidence({ ...loss, reports: timeouts }, 'a timeout while reading from it'),
      ...takeoverEvidence(loss),
    ],
    steps: [
      `Check whether ${name} and its machine are running. If they are, add ${name}'s log from ${formatLogSecond(atMs, timeline)} on, which would tell a pause from a network failure.`,
    ],
    scenario: 'failures/deposed-leader',
  };
}

/** A leader that resumes after a pause finds all sessions overdue, but it no longer has the quorum to close them. */
function sessionsExpiredOnWaking(events: readonly LogEvent[], name: string, wokeMs: number): boolean {
  const expirations = events.filter(
    ({ match, atMs }) => match?.rule.id === 'session-timed-out' && atMs < wokeMs + TRANSIENT_MS_MAX,
  );
  return (
    expirations.length > 0 &&
    expirations.every(({ server, atMs }) => server === name && atMs - wokeMs < SAME_LOSS_WINDOW_MS)
  );
}

/** Both ends see the connection fail in the same way at the same time, so neither of them closed it. */
function partitionedLeaderFinding(loss: LeaderLoss, timeline: LogTimeline): Finding | null {
  const { leader, atMs, reports, after } = loss;
  const { name } = leader;
  if (reports.some(({ match }) => match?.rule.id === 'leader-closed')) return null;

  const near = after.filter((event) => event.server === name && event.atMs < atMs + SAME_LOSS_WINDOW_MS);
  const failure = reports.some(({ match }) => match?.rule.id === 'leader-reset')
    ? /timed out|reset|abort/
    : /timed out/;
  const own = near.find(
    ({ match, exception }) => match?.rule.id.startsWith('follower-') === true && failure.test(exception ?? ''),
  );
  const soon = between(after, (event) => event.atMs, atMs, atMs + TRANSIENT_MS_MAX);
  const stepsDown = soon.find(({ server, match }) => server === name && match?.rule.id === 'quorum-lost');
  if (own === undefined || stepsDown === undefined || reports.length < 2) return null;
  return {
    ...commonFindingFields(loss, 'It kept running, but its connections to the followers failed at both ends.'),
    id: 'leader-cut-off',
    title: `The leader, ${name}, was cut off from its followers`,
    evidence: inTimeOrder([
      reportEvidence(loss, 'that the connection to the leader failed'),
      { server: name, text: `${name} is running and sees the same failure.`, quotes: [toQuote(own)] },
      { server: name, text: `${name} steps down without a quorum.`, quotes: [toQuote(stepsDown)] },
      ...takeoverEvidence(loss),
    ]),
    steps: [
      `Check ${name}'s network. Look at its interface, firewall rules, and any proxy or service mesh at ${formatLogSecond(atMs, timeline)}.`,
    ],
    scenario: 'failures/leader-in-minority',
  };
}
