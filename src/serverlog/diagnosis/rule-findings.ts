/** Turns the entries that rules matched into findings, one for each rule. */
import { fillTemplate } from '../rules/match.ts';
import { joinBursts, type RuleMatches } from '../rule-matches.ts';
import { correctClockSkew, lastIndexAtOrBefore, type LoggedServer } from '../timeline.ts';
import { knownBugInRelease, occurrencesText, type Finding } from './finding.ts';

interface ServerRuleMatches extends Readonly<RuleMatches> {
  readonly server: LoggedServer;
  readonly isOver: boolean;
}

const EVIDENCE_MAX = 4;
/** A problem that clears up within this time is part of a normal start or election. */
const TRANSIENT_MS_MAX = 60_000;

export function ruleFindings(servers: readonly LoggedServer[]): Finding[] {
  const byRule = new Map<string, ServerRuleMatches[]>();
  const recoveries = recoveryTimes(servers);
  for (const server of servers) {
    const sightings = server.sources.flatMap((source) =>
      [...source.sightings.values()].map((bursts) => listEpisodes(bursts, server, recoveries)),
    );
    const all = sightings.flat();
    const causes = all.filter(({ match }) => match.rule.explains !== undefined);
    const sessionEnds = all.filter(({ match }) => match.rule.endsSession === true);
    const matters = (episode: ServerRuleMatches): boolean =>
      !causes.some((other) => explains(other, episode)) && (!isTransient(episode) || sessionEnds.some((end) => costsSession(episode, end)));
    for (const episodes of sightings) {
      const candidates = episodes.filter(matters);
      const worst = candidates.findLast(({ isOver }) => !isOver) ?? candidates.toSorted((a, b) => lengthMs(b) - lengthMs(a))[0];
      if (worst === undefined) continue;
      const { id } = worst.match.rule;
      byRule.set(id, [...(byRule.get(id) ?? []), { ...worst, quote: correctClockSkew(worst.quote, server.aheadMs) }]);
    }
  }
  return [...byRule.values()].flatMap((all) =>
    findingOf(all.sort((a, b) => Number(a.isOver) - Number(b.isOver) || a.quote.atMs - b.quote.atMs)),
  );
}

/** A recovery ends an episode of a problem that keeps a process from working. Other problems, such as a slow fsync, go on while it works. */
function listEpisodes(
  bursts: readonly RuleMatches[],
  server: LoggedServer,
  recoveries: ReadonlyMap<string, number[]>,
): ServerRuleMatches[] {
  const [first] = bursts;
  if (first === undefined) return [];
  const { rule, groups } = first.match;
  const peer = rule.canPass === true ? groups['sid'] : undefined;
  const recoveryBefore = (key: string, atMs: number): number => {
    const times = recoveries.get(key) ?? [];
    return (times[lastIndexAtOrBefore(times, (time) => time, atMs - server.aheadMs)] ?? -Infinity) + server.aheadMs;
  };
  // A server can recover without its peer. That ends an episode too, but only contact with the peer shows that the problem is over.
  const proof = peer === undefined ? server.name : `${server.name} s${peer}`;
  const isBreak = (fromMs: number, toMs: number): boolean =>
    [server.name, proof].some((key) => {
      const recoveryMs = recoveryBefore(key, toMs);
      // A problem that keeps coming back at once hasn't passed.
      return recoveryMs > fromMs && (toMs - fromMs >= TRANSIENT_MS_MAX || recoveryMs === recoveryBefore(key, Infinity));
    });
  const episodes = joinBursts(bursts, rule.canPass === true || rule.weight === 'fatal' ? isBreak : () => false);
  return episodes.map((episode) => ({ ...episode, server, isOver: recoveryBefore(proof, Infinity) > episode.lastMs }));
}

function lengthMs({ firstMs, lastMs }: RuleMatches): number {
  return lastMs - firstMs;
}

function isTransient(episode: ServerRuleMatches): boolean {
  return episode.isOver && episode.match.rule.canPass === true && lengthMs(episode) < TRANSIENT_MS_MAX;
}

/** A client retries within this time, so an entry that follows a problem so closely is part of it. */
const RETRY_MS = 5000;

function explains({ match, firstMs, lastMs }: RuleMatches, other: RuleMatches): boolean {
  const isNear = other.firstMs >= firstMs - TRANSIENT_MS_MAX && other.lastMs <= lastMs + TRANSIENT_MS_MAX;
  return isNear && match.rule.explains?.includes(other.match.rule.id) === true;
}

/** However short a problem is, it matters if a session ends during it. */
function costsSession(problem: RuleMatches, { firstMs, lastMs }: RuleMatches): boolean {
  return [firstMs, lastMs].some((atMs) => atMs >= problem.firstMs && atMs <= problem.lastMs + RETRY_MS);
}

/**
 * Maps each server or client to the times when it started working, in order. A key such as "s1 s2" holds the times when s1 had contact
 * with s2.
 */
function recoveryTimes(servers: readonly LoggedServer[]): Map<string, number[]> {
  const times = new Map<string, number[]>();
  const note = (key: string, atMs: number): void => void (times.get(key)?.push(atMs) ?? times.set(key, [atMs]));
  for (const { name, facts, sources, aheadMs } of servers) {
    for (const atMs of sources.flatMap(({ connections }) => connections)) note(name, atMs - aheadMs);
    // A server can be FOLLOWING without ever reaching its leader, so only an entry about being in sync counts.
    for (const { atMs, pattern } of sources.flatMap(({ events }) => events))
      if (pattern?.message.includes('UPTODATE') === true) note(name, atMs);
    for (const { shows, about, atMs } of facts) {
      if (shows === 'established' || shows === 'serves' || shows === 'opens') note(name, atMs);
      if (shows === 'hears' || shows === 'follower') for (const key of [`${name} ${about}`, `${about} ${name}`]) note(key, atMs);
    }
  }
  for (const each of times.values()) each.sort((a, b) => a - b);
  return times;
}

function findingOf(all: readonly ServerRuleMatches[]): Finding[] {
  const [first] = all;
  if (first === undefined) return [];
  const { match, server, quote, isOver } = first;
  const { rule } = match;
  const text = (template: string, seen = first): string => fillTemplate(template, seen.match.groups, seen.server.subject);
  const repeats = all.reduce((sum, seen) => sum + (text(rule.title, seen) === text(rule.title) ? repeatsOf(seen) : 0), 0);
  // Harmless entries about other servers or files would only make this one look worse.
  const count = rule.weight === 'harmless' ? repeats : all.reduce((sum, seen) => sum + seen.count, 0);
  return [
    {
      id: rule.id,
      weight: rule.weight,
      title: text(rule.title),
      summary: text(rule.why ?? ''),
      evidence: all
        .slice(0, EVIDENCE_MAX)
        .map((seen) => ({ server: seen.server.name, text: evidenceText(text(rule.title, seen), seen, all.length), quotes: [seen.quote] })),
      steps: (rule.steps ?? []).map((step) => text(step)),
      scenario: rule.scenario ?? null,
      bug: knownBugInRelease(rule, server.release),
      release: server.release,
      count,
      similar: count - repeats,
      atMs: quote.atMs,
      isOver,
    },
  ];
}

function repeatsOf({ countsByText, text }: RuleMatches): number {
  return countsByText.get(text) ?? 1;
}

function evidenceText(title: string, seen: ServerRuleMatches, sightings: number): string {
  const repeats = repeatsOf(seen);
  const count = seen.match.rule.weight === 'harmless' ? repeats : seen.count;
  const occurrences = occurrencesText({ count, similar: count - repeats });
  if (sightings === 1) return count === 1 ? '' : `The log shows this ${occurrences}.`;
  return `${title}${count === 1 ? '' : ` (${occurrences})`}.`;
}
