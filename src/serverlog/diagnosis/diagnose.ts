/** Splits the logs into incidents, finds the cause of each, and puts the worst first. */

import { joinBursts } from '../rule-matches.ts';
import { RULE_WEIGHTS } from '../rules/rule.ts';
import { between, serversEndMs, type LogTimeline } from '../timeline.ts';
import { findCauses, takesServerOut } from './causes.ts';
import { ABSENCE_MS_MIN } from './departures.ts';
import { NO_DROPOUTS, withEarlierDropouts, type EarlierDropouts } from './dropouts.ts';
import { findEpisodes, recoveryMs, type Episode, type Fault } from './episodes.ts';
import { excuseExpiries, listExpiries, type Expiries } from './expiries.ts';
import type { Evidence, Finding } from './finding.ts';
import { findHarmfulStall } from './harm.ts';
import { compareOutages, groupOutages, type OutageGroup } from './incidents.ts';
import type { DiagnosedLoss } from './leader-loss.ts';
import { findSharedExpiry, findUnexplainedRejections } from './lost-sessions.ts';
import { duplicateIdFindings, standaloneFindings } from './membership.ts';
import { findOutages } from './outages.ts';
import { ruleFindings } from './rule-findings.ts';

export interface LogIncident extends Pick<OutageGroup, 'outages' | 'lines'> {
  /** What caused it, or else what shows it. Null if the logs show only that servers changed their roles. */
  readonly cause: Finding | null;
}

export interface Diagnosis {
  /**
   * The cause of the worst incident. Without one, the most serious fault that did harm. Null if nothing in the logs
   * explains a failure.
   */
  readonly rootCause: Finding | null;
  /** Worst first. */
  readonly incidents: readonly LogIncident[];
  /** What isn't the cause of any incident, most important first. */
  readonly others: readonly Finding[];
}

/** What all incidents are diagnosed from. */
interface Clues {
  readonly timeline: LogTimeline;
  /** In the order of their quotes. */
  readonly faults: readonly Fault[];
  /** The errors that took a server out, which may outlast other incidents. */
  readonly fatal: readonly Fault[];
  readonly longestStallMs: number;
  readonly sharedIds: readonly Finding[];
  readonly standalones: readonly Finding[];
  readonly expiries: Expiries;
}

interface Explanation {
  readonly group: OutageGroup;
  /** The findings that combine several entries. */
  readonly combined: readonly Finding[];
  readonly involved: ReadonlySet<Fault>;
  /** Whether a fault may be behind it, or it hit several sessions at once. Then no expiry is excused. */
  readonly isSuspicious: boolean;
  /** The rules whose entries only follow from another finding. */
  readonly explained: ReadonlySet<string>;
  /** The cause, followed by the other findings about this incident. */
  readonly findings: readonly Finding[];
  readonly earlier: EarlierDropouts;
}

/** Servers log these when their peers are stopped, whether on purpose or not. */
const STOP_IDS = [
  'leader-stopped',
  'majority-stopped',
  'majority-disconnected',
  'leader-closed',
  'quorum-lost',
  'peer-refuses',
];
const CLOSING_IDS = ['leader-closed', 'leader-reset'];

export function diagnose(timeline: LogTimeline): Diagnosis {
  const { servers } = timeline;
  const sightings = findEpisodes(servers);
  const clues = gatherClues(timeline, sightings);
  const endMs = serversEndMs(servers);
  const explanations = groupOutages(findOutages(clues), endMs).map((group) => explain(group, clues));
  const excuses = new Map(explanations.flatMap((each) => listExcusedExpiries(each, clues)));
  const isExcused = ({ group }: Explanation): boolean =>
    group.signs.every(({ fault }) => fault !== undefined && excuses.has(fault));
  const all = explanations.filter((each) => !isExcused(each)).sort(compareIncidents);
  const failures = all.filter((each) => !isShutdown(each, endMs));

  // Logs that were copied right after a failure look like a shutdown, so that's still the incident if nothing else
  // happened.
  const incidents = failures.length > 0 ? failures : all.slice(0, 1);
  const [worst] = incidents;
  const stall = worst === undefined ? findHarmfulStall(clues.faults, timeline) : null;
  const combined = [...clues.sharedIds, ...clues.standalones, ...all.flatMap((each) => each.combined)];
  const explained = new Set([
    ...combined.flatMap(({ explains }) => explains ?? []),
    ...all.flatMap((each) => [...each.explained]),
  ]);

  const involved = worst?.involved ?? new Set(stall === null ? [] : [stall.fault]);
  const single = ruleFindings(withExcuses(sightings, excuses), involved, timeline).map((finding) =>
    finding.id === stall?.fault.match.rule.id ? withHarm(finding, stall.evidence) : finding,
  );

  // These quote the same entries, but count those in the whole log.
  const own = (worst?.findings ?? []).map((finding) => single.find(({ id }) => id === finding.id) ?? finding);
  const rest = [...combined, ...single, ...findUnexplainedRejections(clues.expiries, timeline)]
    .filter(({ id }) => !explained.has(id))
    .sort((a, b) => rankOf(a) - rankOf(b) || a.atMs - b.atMs);
  const fallback =
    incidents.length > 1 ? undefined : rest.find(({ weight, lacksHarm }) => weight !== 'symptom' && lacksHarm !== true);
  const mainCause = own[0] ?? fallback;

  const diagnosed = incidents.map(({ group: { outages, lines }, findings, earlier }, i) => {
    const cause = i === 0 ? mainCause : findings[0];
    return { outages, lines, cause: cause === undefined ? null : withEarlierDropouts(cause, earlier, timeline) };
  });
  const rootCause = diagnosed[0]?.cause ?? mainCause ?? null;

  const told = new Set([rootCause?.id, ...diagnosed.map(({ cause }) => cause?.id)]);
  const others = [...own, ...rest].filter(({ id }) => !told.has(id) && told.add(id).has(id));
  return { rootCause, incidents: diagnosed, others };
}

/** Returns a stall's finding with the evidence of its harm. In a numbered list, every item needs a text. */
function withHarm(stall: Finding, harm: Evidence): Finding {
  const own = stall.evidence.map((each) => ({ ...each, text: each.text || `${stall.title}.` }));
  return { ...stall, lacksHarm: false, evidence: [...own, harm] };
}

/**
 * Returns each expiry that hurt nobody, with its harmless version. After a stall or another outage, clients may have
 * left for that reason.
 */
function listExcusedExpiries({ group, isSuspicious }: Explanation, { expiries }: Clues): [Fault, Fault][] {
  if (isSuspicious || !endsOnlySessions(group)) return [];

  return group.signs.flatMap(({ fault }): [Fault, Fault][] => {
    const excused = fault === undefined ? null : excuseExpiries(fault, expiries);
    return fault === undefined || excused === null ? [] : [[fault, excused]];
  });
}

function endsOnlySessions({ outages }: OutageGroup): boolean {
  return outages.every(({ kind }) => kind === 'session');
}

/** Returns the sightings, with harmless versions in place of the excused entries. */
function withExcuses(
  sightings: readonly (readonly Episode[])[],
  excuses: ReadonlyMap<Fault, Fault>,
): (readonly Episode[])[] {
  return sightings.flatMap((episodes) => {
    const bursts = episodes.flatMap((episode) => episode.bursts);
    return bursts.some((burst) => excuses.has(burst))
      ? asSightings(new Set(bursts.map((burst) => excuses.get(burst) ?? burst)))
      : [episodes];
  });
}

function gatherClues(timeline: LogTimeline, sightings: readonly (readonly Episode[])[]): Clues {
  const { servers } = timeline;
  const faults = sightings
    .flat()
    .flatMap(({ bursts }) => bursts)
    .sort((a, b) => a.quote.atMs - b.quote.atMs);
  return {
    timeline,
    faults,
    fatal: faults.filter((fault) => fault.match.rule.weight === 'fatal' && takesServerOut(fault)),
    longestStallMs: faults.reduce((ms, { stall }) => Math.max(ms, stall === null ? 0 : stall.toMs - stall.fromMs), 0),
    sharedIds: duplicateIdFindings(servers),
    standalones: standaloneFindings(servers, faults),
    expiries: listExpiries(servers),
  };
}

function explain(group: OutageGroup, clues: Clues): Explanation {
  const { signs, lines } = group;
  const { timeline, sharedIds, standalones } = clues;
  const isData = group.outages[0].kind === 'data';
  const nearby = isData ? [] : suspectsOf(group, clues);

  // A server that stays out is missed again in later incidents.
  const shown = signs
    .flatMap(({ fault }) => fault ?? [])
    .filter(({ quote }) => quote.atMs <= lines.toMs)
    .sort((a, b) => a.quote.atMs - b.quote.atMs);

  const { losses, absences } = lossesAndAbsences(group);
  const lost = signs.find((sign) => sign.majority !== undefined);

  // What happened to the leader says more, unless it stepped down itself because the others were down.
  const hasSteppedDown = lost?.fault !== undefined && lost.majority?.finding.id === 'majority-stopped';
  const lostMajority = losses.length === 0 || hasSteppedDown ? lost?.majority : undefined;
  const majority = lostMajority?.finding ?? null;
  const [longestLoss] = losses.toSorted((a, b) => lostMs(b) - lostMs(a));
  const earlier = (longestLoss ?? lostMajority)?.earlier ?? NO_DROPOUTS;
  const combined = [...losses.map(({ finding }) => finding), ...(majority === null ? [] : [majority]), ...absences];

  // Servers that share an ID can cause any outage, but a standalone server can't bring down the others' leader.
  const misconfigurations = losses.length > 0 ? sharedIds : [...sharedIds, ...standalones];
  const explained = new Set([
    ...[...misconfigurations, ...combined].flatMap(({ explains }) => explains ?? []),
    ...echoesOf(shown),
  ]);

  const isUnexplained = ({ match }: Fault): boolean => !explained.has(match.rule.id);
  const suspects = nearby.filter((fault) => isUnexplained(fault) && !isAbout(fault, earlier));
  const signals = { losses, majority, absences, faults: shown.filter(isUnexplained), untilMs: lines.toMs };
  const { findings, reports, causes } = findCauses(signals, suspects);

  const involved = new Set([...reports, ...causes]);
  const causeIds = new Set([...misconfigurations.map(({ id }) => id), ...causes.map(({ match }) => match.rule.id)]);
  const shared =
    causes.length === 0 && endsOnlySessions(group) ? findSharedExpiry(shown, clues.expiries, timeline) : [];
  for (const id of shared.flatMap(({ explains }) => explains ?? [])) explained.add(id);

  // Of several lost leaders, clients felt most the one that took longest to replace.
  const priorityOf = (finding: Finding): number =>
    causeIds.has(finding.id) ? 2 : Number(finding === longestLoss?.finding);
  const ranked = [
    ...misconfigurations,
    ...findings,
    ...shared,
    ...ruleFindings(asSightings(involved), involved, timeline),
  ]
    .filter(({ id }) => !explained.has(id))
    .sort((a, b) => rankOf(a) - rankOf(b) || priorityOf(b) - priorityOf(a) || a.atMs - b.atMs);

  const isSuspicious = causeIds.size > 0 || shared.length > 0;
  return { group, combined, involved, isSuspicious, explained, findings: ranked, earlier };
}

function lostMs({ sinceMs, untilMs }: DiagnosedLoss): number {
  return Math.min(untilMs, Number.MAX_SAFE_INTEGER) - sinceMs;
}

/** Whether one of these servers logged the entry, or is the peer that it names. */
function isAbout({ server, match }: Fault, { dropouts }: EarlierDropouts): boolean {
  return dropouts.some(({ name }) => name === server.name || name === `s${match.groups['sid']}`);
}

/** Returns the rules by which a follower that its leader has dropped reports the closed connection when it resumes. */
function echoesOf(faults: readonly Fault[]): string[] {
  const dropped = new Set(faults.map(({ match }) => match.groups['follower']));
  return faults.flatMap(({ server, match: { rule } }) =>
    dropped.has(server.name) && CLOSING_IDS.includes(rule.id) ? rule.id : [],
  );
}

/** The incident's own entries, and the faults that were still in effect when it began. */
function suspectsOf({ signs, lines }: OutageGroup, { faults, fatal, longestStallMs }: Clues): Fault[] {
  const fromMs = signs[0]?.fromMs ?? lines.fromMs;
  const earlier = fatal.filter((fault) => fault.quote.atMs < lines.fromMs && recoveryMs(fault) > fromMs);

  // A stall is logged when it ends, which may be after the next incident has begun.
  const logged = between(faults, ({ quote }) => quote.atMs, lines.fromMs, lines.toMs + longestStallMs);
  return [...earlier, ...logged.filter(({ quote, stall }) => (stall?.fromMs ?? quote.atMs) <= lines.toMs)];
}

/** Returns the lost leaders and the absent followers. A restart shows a loss even if no follower reports it. */
function lossesAndAbsences({ signs }: OutageGroup): { readonly losses: DiagnosedLoss[]; readonly absences: Finding[] } {
  const losses = signs.flatMap(({ loss }) => loss ?? []);
  const departures = signs.flatMap(({ departure }) => departure ?? []);
  if (losses.length > 0) return { losses, absences: departures };

  const restarts = signs.flatMap(({ restart }) => restart ?? []);
  const ofLeader = restarts.find(({ wasLeader }) => wasLeader);
  if (ofLeader === undefined) return { losses, absences: [...departures, ...restarts.map(({ finding }) => finding)] };

  const { server, fromMs, toMs, finding } = ofLeader;
  return {
    losses: [
      { leader: server, witness: server, sinceMs: fromMs, atMs: fromMs, untilMs: toMs, finding, earlier: NO_DROPOUTS },
    ],
    absences: departures,
  };
}

/** Returns one episode of the faults of each server and rule. */
function asSightings(faults: ReadonlySet<Fault>): Episode[][] {
  const byRule = new Map<string, Fault[]>();
  for (const fault of faults) {
    const key = `${fault.server.name} ${fault.match.rule.id} ${fault.match.groups['sid']}`;
    if (byRule.get(key)?.push(fault) === undefined) byRule.set(key, [fault]);
  }
  return [...byRule.values()].map((bursts) =>
    bursts.slice(0, 1).map(({ server, recoveries, ...first }) => ({
      ...first,
      ...joinBursts(bursts, () => false)[0],
      server,
      recoveries,
      bursts,
    })),
  );
}

/** Negative if `a` is worse. Of two equal outages, the one with the more definite cause comes first. */
function compareIncidents(a: Explanation, b: Explanation): number {
  const rank = ({ findings: [cause] }: Explanation): number =>
    cause === undefined ? RULE_WEIGHTS.length : rankOf(cause);
  return compareOutages(a.group.outages[0], b.group.outages[0]) || rank(a) - rank(b);
}

/**
 * Whether the incident may be a shutdown. ZooKeeper logs nothing when it's told to stop, so that shows only as peers
 * that vanish just before all logs end.
 */
function isShutdown({ group: { outages, signs }, findings: [cause] }: Explanation, endMs: number): boolean {
  const isAtEnd = outages.every(({ fromMs }) => endMs - fromMs < ABSENCE_MS_MIN);
  const losesLeader =
    outages.some(({ kind, end }) => kind === 'leader' && end !== 'recovered') ||
    signs.some(({ end, fault }) => end !== 'recovered' && fault?.match.rule.id === 'leader-closed');
  return isAtEnd && losesLeader && (cause === undefined || STOP_IDS.includes(cause.id));
}

/** Returns 0 for the best explanation. A server that failed to start and later ran doesn't explain what's wrong now. */
function rankOf({ weight, isOver }: Finding): number {
  return weight === 'fatal' && isOver ? RULE_WEIGHTS.indexOf('likely') - 0.5 : RULE_WEIGHTS.indexOf(weight);
}
