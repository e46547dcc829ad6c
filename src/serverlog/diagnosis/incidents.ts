/** Groups outages into incidents, and says which is worse. */

import type { TimeSpan } from '../source.ts';
import { ABSENCE_MS_MIN } from './departures.ts';
import { DEFAULT_TIMEOUT_MS, TRANSIENT_MS_MAX } from './episodes.ts';
import { outageMs, type Outage, type Sign } from './outages.ts';
import { ELECTION_START_MS } from './stops.ts';

/** Outages that began together, or while there was no leader. */
export interface OutageGroup {
  readonly signs: readonly Sign[];
  /** Worst first. */
  readonly outages: readonly [Outage, ...Outage[]];
  /** From the end of the previous incident to the start of the next. Only these entries may explain it. */
  readonly lines: TimeSpan;
}

interface OpenGroup {
  readonly signs: Sign[];
  readonly outages: Map<string, Outage>;
  readonly fromMs: number;
  /** When it had a leader again, or else when its last outage began. */
  settledMs: number;
}

/** Outages that begin within this time of an incident are part of it. */
const AFTERMATH_MS = 5000;
/** An election normally takes less than this. */
const FAILOVER_MS_MAX = 3000;

/**
 * Returns the incidents in the order in which they begin. A server that stays out doesn't make later incidents part of
 * its own.
 */
export function groupOutages(signs: readonly Sign[], endMs: number): OutageGroup[] {
  const groups: OpenGroup[] = [];
  const latest = new Map<string, OpenGroup>();
  let current: OpenGroup | undefined;

  for (const sign of signs) {
    const key = keyOf(sign);
    const owner = latest.get(key);
    const earlier = owner?.outages.get(key);
    const continues =
      earlier !== undefined && (sign.kind === 'data' || earlier.end === 'open' || sign.fromMs < earlier.toMs);
    let group = continues ? owner : current;
    if (group === undefined || (!continues && (!belongsTo(sign, group) || mayBeginShutdown(sign, group, endMs)))) {
      group = { signs: [], outages: new Map(), fromMs: sign.fromMs, settledMs: sign.fromMs };
      groups.push(group);
      if (sign.kind !== 'data') current = group;
    }

    group.signs.push(sign);
    group.outages.set(key, joinOutages(group.outages.get(key), sign));

    // Sessions may end every few seconds all day, which mustn't chain incidents together.
    const prolongs = sign.kind === 'session' ? group.outages.size === 1 : !continues || sign.kind === 'leader';
    if (prolongs) group.settledMs = Math.max(group.settledMs, settledMsOf(sign));
    latest.set(key, group);
  }

  const inTurn = groups.filter(({ outages }) => !outages.has('data'));
  const places = new Map(inTurn.map((group, i) => [group, i]));
  return groups.flatMap((group): OutageGroup[] => {
    const [worst, ...rest] = [...group.outages.values()].sort(compareOutages);
    const i = places.get(group) ?? NaN;
    const lines = {
      fromMs: Math.min(inTurn[i - 1]?.settledMs ?? -Infinity, group.fromMs),
      toMs: inTurn[i + 1]?.fromMs ?? Infinity,
    };
    return worst === undefined ? [] : [{ signs: group.signs, outages: [worst, ...rest], lines }];
  });
}

/** Negative if `a` is worse. Among outages of one severity, an open one is the worst, and then the longest. */
export function compareOutages(a: Outage, b: Outage): number {
  return (
    SEVERITIES.indexOf(severityOf(a)) - SEVERITIES.indexOf(severityOf(b)) ||
    Number(b.end === 'open') - Number(a.end === 'open') ||
    rankedLengthMs(b) - rankedLengthMs(a)
  );
}

/** A timeout of unknown length counts as the usual one. That's a guess, so it only ranks outages and is never reported. */
function rankedLengthMs(outage: Outage): number {
  return outageMs(outage) + (outage.began === 'earlier' ? DEFAULT_TIMEOUT_MS : 0);
}

/** Worst first. Every client feels even a brief failover, but only its own clients feel a missing server. */
const SEVERITIES = ['data', 'leader', 'failover', 'server', 'unmeasured absence', 'brief absence', 'session'] as const;

export function severityOf(outage: Outage): (typeof SEVERITIES)[number] {
  const { kind, end, mayBeBrief } = outage;
  const lengthMs = rankedLengthMs(outage);
  if (kind === 'leader' && (end === 'recovered' || mayBeBrief === true) && lengthMs < FAILOVER_MS_MAX) {
    return 'failover';
  }

  if (kind === 'server' && end === 'unknown') return 'unmeasured absence';
  if (kind === 'server' && end === 'recovered' && lengthMs < ABSENCE_MS_MIN) return 'brief absence';
  return kind;
}

function keyOf({ kind, server }: Outage): string {
  return kind === 'server' ? `server ${server}` : kind;
}

function belongsTo({ kind, fromMs, fault }: Sign, { settledMs, outages }: OpenGroup): boolean {
  // A session outlives the loss of its server by its timeout.
  const graceMs =
    kind === 'session' && outages.has('leader') ? Number(fault?.match.groups['ms'] ?? TRANSIENT_MS_MAX) : 0;
  return kind !== 'data' && fromMs <= settledMs + graceMs + AFTERMATH_MS;
}

/** Servers that stop just before the logs end are no part of a failover that was over by then. */
function mayBeginShutdown({ kind, end, fromMs }: Sign, { outages }: OpenGroup, endMs: number): boolean {
  const failover = outages.get('leader');
  const isAfterFailover = failover?.end === 'recovered' && fromMs > failover.toMs;
  return isAfterFailover && kind !== 'session' && end !== 'recovered' && endMs - fromMs < ELECTION_START_MS;
}

function settledMsOf({ kind, end, fromMs, toMs, resumesMs = fromMs }: Sign): number {
  if (kind === 'leader') {
    return end === 'open' ? Infinity : Math.max(toMs, Math.min(resumesMs, toMs + TRANSIENT_MS_MAX));
  }
  return Math.min(resumesMs, fromMs + TRANSIENT_MS_MAX);
}

/**
 * Several signs may show one outage, and then a measured one replaces one of unknown length. Outages that don't overlap
 * add up.
 */
function joinOutages(
  earlier: Outage | undefined,
  { kind, server, end, fromMs, toMs, began, mayBeBrief }: Outage,
): Outage {
  const later = { kind, server, end, fromMs, toMs, began, mayBeBrief };
  if (earlier === undefined) return later;
  if (isRepeat(earlier, later)) return addRepeat(earlier, later);

  if (end === 'unknown' && earlier.end !== 'unknown') return earlier;
  if (earlier.end === 'unknown' && earlier.repeats === undefined) {
    return end !== 'unknown' || compareOutages(later, earlier) < 0 ? later : earlier;
  }

  return toMs > earlier.toMs ? { ...earlier, toMs, end } : earlier;
}

/** A lost leader of unknown length shows in each server's log within moments, so only a later sign is another loss. */
function isRepeat(earlier: Outage, later: Outage): boolean {
  if (earlier.end === 'recovered') return later.end !== 'unknown' && later.fromMs > earlier.toMs;
  const areElections = earlier.mayBeBrief === true && later.mayBeBrief === true;
  return areElections && later.fromMs > earlier.toMs + ELECTION_START_MS;
}

function addRepeat(earlier: Outage, later: Outage): Outage {
  const { times, betweenMs } = earlier.repeats ?? { times: 1, betweenMs: 0 };
  return {
    ...earlier,
    toMs: later.toMs,
    end: later.end,
    began: joinOnsets(earlier.began, later.began),
    repeats: { times: times + 1, betweenMs: betweenMs + later.fromMs - earlier.toMs },
  };
}

/** One length that's only a bound makes the sum one too. */
function joinOnsets(one: Outage['began'], other: Outage['began']): Outage['began'] {
  if (one === undefined || other === undefined || one === other) return one ?? other;
  return 'unknown';
}
