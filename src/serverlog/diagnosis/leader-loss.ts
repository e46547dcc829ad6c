/** Works out why a leader was lost by comparing its log with those of its followers. */
import { joinWithAnd } from '../../base/english.ts';
import { formatTimeOfDay } from '../read/timestamp.ts';
import type { LogEvent } from '../source.ts';
import { syncLimitMs } from '../states.ts';
import { lastIndexAtOrBefore, periodAt, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { inTimeOrder, roughDurationText, stopAdvice, toQuote, type Evidence, type Finding } from './finding.ts';
import { downEvidence } from './stops.ts';

interface LeaderLoss {
  readonly leader: LoggedServer;
  readonly atMs: number;
  /** The first entry in which each follower reports the loss. */
  readonly reports: readonly LogEvent[];
  /** The events from the first report on. */
  readonly after: readonly LogEvent[];
  /** The entry in which the next leader takes over. */
  readonly takeover: LogEvent | undefined;
}

const LOSS_REPORT_RULE_IDS = ['leader-silent', 'leader-closed', 'leader-reset'];
const CONSEQUENCE_RULE_IDS = [
  ...LOSS_REPORT_RULE_IDS,
  'quorum-lost',
  'follower-lost',
  'follower-silent',
  'election-link-lost',
  'leader-port-unreachable',
  'forwarding-failed',
  'client-closed',
];
/** Followers that lose the same leader report it within this time. */
const SAME_LOSS_WINDOW_MS = 3000;
const EVENTS_AFTER = 2000;
/** Only the latest losses are examined, which keeps the work linear. */
const LOSSES_MAX = 200;

export interface DiagnosedLoss extends Pick<LeaderLoss, 'leader' | 'atMs'> {
  /** When the logs next show a leader, or this server's restart; Infinity if they don't. */
  readonly untilMs: number;
  readonly finding: Finding;
}

/** Returns the losses for which the logs show what happened to the leader, in order. */
export function findLeaderLosses({ events: all, servers }: LogTimeline): DiagnosedLoss[] {
  const events = all.filter(isAboutServers);
  const losses: DiagnosedLoss[] = [];
  let untilMs = -Infinity;
  const starts = events.flatMap((event, i) => (LOSS_REPORT_RULE_IDS.includes(event.match?.rule.id ?? '') ? [{ event, i }] : []));
  for (const { event, i } of starts.slice(-LOSSES_MAX)) {
    if (event.atMs < untilMs) continue;
    const leader = leaderAt(servers, event);
    if (leader === undefined) continue;
    const after = events.slice(i, i + EVENTS_AFTER);
    const near = after.filter(
      ({ atMs, match, server }) =>
        server !== leader.name && atMs < event.atMs + SAME_LOSS_WINDOW_MS && LOSS_REPORT_RULE_IDS.includes(match?.rule.id ?? ''),
    );
    const reports = near.filter((each, j) => near.findIndex(({ server }) => server === each.server) === j);
    const loss = { leader, atMs: event.atMs, reports, after, takeover: after.find(({ pattern }) => pattern?.shows === 'established') };
    const finding = stoppedLeaderFinding(loss, servers) ?? pausedLeaderFinding(loss, servers) ?? partitionedLeaderFinding(loss);
    if (finding === null) continue;
    losses.push({ leader, atMs: event.atMs, untilMs: loss.takeover?.atMs ?? Infinity, finding });
    untilMs = Math.max(event.atMs + SAME_LOSS_WINDOW_MS, loss.takeover?.atMs ?? 0);
  }
  return losses;
}

/** One finding for each way in which a leader was lost, about the latest time that it happened. */
export function leaderLossFindings(losses: readonly DiagnosedLoss[]): Finding[] {
  const found = new Map<string, Finding>();
  for (const { finding } of losses) found.set(finding.id, { ...finding, count: (found.get(finding.id)?.count ?? 0) + 1 });
  return [...found.values()];
}

/** Busy clients would otherwise push the evidence out of the events that are examined. */
function isAboutServers({ match, pattern }: LogEvent): boolean {
  if (match !== null) return match.reach === 'server' || match.rule.id === 'session-timed-out';
  return pattern !== null && pattern.isRoutine !== true && pattern.isClient !== true;
}

/** The server that most recently became the leader, among those that were still leading shortly before the report. */
function leaderAt(servers: readonly LoggedServer[], { server, atMs }: LogEvent): LoggedServer | undefined {
  const since = (each: LoggedServer): number => periodAt(each, atMs - 200)?.fromMs ?? 0;
  const leaders = servers.filter((each) => each.name !== server && periodAt(each, atMs - 200)?.state === 'leading');
  return leaders.sort((a, b) => since(b) - since(a))[0];
}

function takeoverEvidence({ takeover, atMs }: LeaderLoss): Evidence[] {
  if (takeover === undefined) return [];
  return [
    {
      server: takeover.server,
      text: `${takeover.server} takes over ${roughDurationText(takeover.atMs - atMs)} later.`,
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
  const { takeover, atMs } = loss;
  const outcome =
    takeover === undefined
      ? 'These logs show no new leader afterward.'
      : `${takeover.server} took over ${roughDurationText(takeover.atMs - atMs)} later.`;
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

function stoppedLeaderFinding(loss: LeaderLoss, servers: readonly LoggedServer[]): Finding | null {
  const { leader, atMs, after, reports } = loss;
  const { name } = leader;
  const down = downEvidence(name, atMs, { servers, events: after });
  if (down === null) return null;

  const what =
    reports[0]?.match?.rule.id === 'leader-silent' ? 'that the leader stopped responding' : 'that the connection to the leader closed';
  return {
    ...commonFindingFields(loss, 'Its process ended, and the followers lost their connections.'),
    explains: [...CONSEQUENCE_RULE_IDS, 'peer-refuses'],
    id: 'leader-stopped',
    title: `The leader, ${name}, stopped or was killed`,
    evidence: inTimeOrder([reportEvidence(loss, what), ...down, ...takeoverEvidence(loss)]),
    steps: [stopAdvice(name, `at ${formatTimeOfDay(atMs).slice(0, 8)}`)],
    scenario: 'failures/leader-crash',
  };
}

/** A leader that's running steps down within a tick of its followers' timeouts. One that stays silent beyond that wasn't running. */
function pausedLeaderFinding(loss: LeaderLoss, servers: readonly LoggedServer[]): Finding | null {
  const { leader, atMs, reports, after } = loss;
  const { name, silences } = leader;
  const silence = silences[lastIndexAtOrBefore(silences, ({ before }) => before.atMs, atMs)];
  const timeouts = reports.filter(({ match }) => match?.rule.id === 'leader-silent');
  const settings = [leader, ...servers]
    .flatMap(({ sources }) => sources.map((source) => source.settings))
    .find((each) => syncLimitMs(each) !== null);
  const limitMs = settings === undefined ? null : syncLimitMs(settings);
  const tickMs = settings?.get('tickTime') ?? 2000;
  if (silence === undefined || timeouts.length === 0 || silence.after.atMs < atMs + tickMs) return null;
  // A leader that still has a quorum has no reason to log anything.
  const stepsDown = after.find(({ server, pattern }) => server === name && (pattern?.shows === 'resigns' || pattern?.state === 'looking'));
  if (
    stepsDown === undefined ||
    stepsDown.atMs > silence.after.atMs + (limitMs ?? 10_000) ||
    (loss.takeover?.atMs ?? Infinity) > silence.after.atMs
  )
    return null;
  const fromMs = silence.before.atMs;
  const toMs = silence.after.atMs;
  const seconds = Math.floor((toMs - Math.max(fromMs, atMs - (limitMs ?? 0))) / 1000);
  const limits = `Review the failover timeout. Followers give up after ${roughDurationText(limitMs ?? 0)} (tickTime=${settings?.get('tickTime')}, syncLimit=${settings?.get('syncLimit')}).`;
  return {
    ...commonFindingFields(loss, 'Its followers timed out and started an election.'),
    explains: [...CONSEQUENCE_RULE_IDS, ...(sessionsExpiredOnWaking(after, name, toMs) ? ['session-timed-out'] : [])],
    id: 'leader-frozen',
    title: `The leader, ${name}, froze for at least ${seconds} seconds`,
    evidence: [
      { server: name, text: `${name} logs nothing for ${roughDurationText(toMs - fromMs)}.`, quotes: [silence.before, silence.after] },
      reportEvidence({ ...loss, reports: timeouts }, 'a timeout while reading from it'),
      ...takeoverEvidence(loss),
      { server: name, text: `${name} resumes and steps down.`, quotes: [toQuote(stepsDown)] },
    ],
    steps: [
      `Find out why ${name} froze. Check its GC log, swap activity, and VM pauses from ${formatTimeOfDay(fromMs).slice(0, 8)} to ${formatTimeOfDay(toMs).slice(0, 8)}.`,
      ...(limitMs === null ? [] : [limits]),
    ],
    scenario: 'failures/deposed-leader',
    silence: { server: name, fromMs, toMs },
  };
}

/** A leader that resumes after a pause finds all sessions overdue, but it no longer has the quorum to close them. */
function sessionsExpiredOnWaking(events: readonly LogEvent[], name: string, wokeMs: number): boolean {
  const expirations = events.filter(({ match }) => match?.rule.id === 'session-timed-out');
  return expirations.length > 0 && expirations.every(({ server, atMs }) => server === name && atMs - wokeMs < SAME_LOSS_WINDOW_MS);
}

/** Both ends see the connection fail in the same way at the same time, so neither of them closed it. */
function partitionedLeaderFinding(loss: LeaderLoss): Finding | null {
  const { leader, atMs, reports, after } = loss;
  const { name } = leader;
  if (reports.some(({ match }) => match?.rule.id === 'leader-closed')) return null;
  const near = after.filter((event) => event.server === name && event.atMs < atMs + SAME_LOSS_WINDOW_MS);
  const failure = reports.some(({ match }) => match?.rule.id === 'leader-reset') ? /timed out|reset|abort/ : /timed out/;
  const own = near.find(({ match, exception }) => match?.rule.id.startsWith('follower-') === true && failure.test(exception ?? ''));
  const stepsDown = after.find(({ server, match }) => server === name && match?.rule.id === 'quorum-lost');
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
      `Check ${name}'s network. Look at its interface, firewall rules, and any proxy or service mesh at ${formatTimeOfDay(atMs).slice(0, 8)}.`,
    ],
    scenario: 'failures/leader-in-minority',
  };
}
