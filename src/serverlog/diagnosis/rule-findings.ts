/** Turns episodes into findings, one for each rule. */

import { joinBursts, type RuleMatches } from '../rule-matches.ts';
import { fillTemplate } from '../rules/match.ts';
import { formatLogSecond, type LogTimeline } from '../timeline.ts';
import { isOver, lengthMs, logsInfo, recoveryMs, type Episode, type Fault } from './episodes.ts';
import { knownBugInRelease, occurrencesText, type Finding } from './finding.ts';
import { showsHarm } from './harm.ts';

const EVIDENCE_MAX = 4;
export const ADD_LOGS_ADVICE =
  "Add the other servers' logs. They show what happened at the other end of the connection.";

/** Returns a finding for each rule. If some of its entries are `involved` in the outage, it quotes only those. */
export function ruleFindings(
  sightings: readonly (readonly Episode[])[],
  involved: ReadonlySet<Fault>,
  timeline: LogTimeline,
): Finding[] {
  const byRule = new Map<string, Episode[]>();
  const isInvolved = ({ bursts }: Episode): boolean => bursts.some((burst) => involved.has(burst));
  const preferInvolved = (all: readonly Episode[]): readonly Episode[] =>
    all.some(isInvolved) ? all.filter(isInvolved) : all;

  for (const episodes of sightings.map(preferInvolved)) {
    const worst =
      episodes.findLast((episode) => !isOver(episode)) ?? episodes.toSorted((a, b) => lengthMs(b) - lengthMs(a))[0];
    if (worst === undefined) continue;

    const bursts = worst.bursts.filter((burst) => involved.has(burst));
    const { match, quote, text } = joinBursts(bursts, () => false)[0] ?? worst;
    byRule.set(match.rule.id, [...(byRule.get(match.rule.id) ?? []), { ...worst, match, quote, text }]);
  }

  return [...byRule.values()].flatMap((all) => {
    all.sort((a, b) => Number(isOver(a)) - Number(isOver(b)) || a.quote.atMs - b.quote.atMs);
    return findingOf(all, preferInvolved(all), timeline);
  });
}

function findingOf(all: readonly Episode[], quoted: readonly Episode[], timeline: LogTimeline): Finding[] {
  const [first] = quoted;
  if (first === undefined) return [];

  const { match, server, quote } = first;
  const { rule } = match;
  const text = (template: string, seen = first): string =>
    fillTemplate(template, seen.match.groups, seen.server.subject);
  const repeats = all.reduce(
    (sum, seen) => sum + (text(rule.title, seen) === text(rule.title) ? repeatsOf(seen) : 0),
    0,
  );

  // Harmless entries about other servers or files would only make this one look worse.
  const count = rule.weight === 'harmless' ? repeats : all.reduce((sum, seen) => sum + seen.count, 0);
  const needsLogs = lacksLogs(timeline) && (rule.ends === 'following' || rule.ends === 'quorum');
  const steps = [...(needsLogs ? [ADD_LOGS_ADVICE] : []), ...(rule.steps ?? []).map((step) => text(step))];
  const hasKnownSpan = hasPassed(first) && rule.followsWait !== true;
  const advice = hasKnownSpan ? adviceAfterward(first, steps, timeline) : { summary: text(rule.why ?? ''), steps };

  return [
    {
      id: rule.id,
      weight: rule.weight,
      title: titleOf(first),
      ...advice,
      evidence: quoted.slice(0, EVIDENCE_MAX).map((seen) => ({
        server: seen.server.name,
        text: evidenceText(titleOf(seen), seen, quoted.length),
        quotes: [seen.quote],
      })),
      scenario: rule.scenario ?? null,
      bug: knownBugInRelease(rule, server.release),
      release: server.release,
      count,
      similar: count - repeats,
      atMs: quote.atMs,
      isOver: isOver(first),
      lacksHarm: !all.some(({ bursts }) => bursts.some(showsHarm)),
    },
  ];
}

export function lacksLogs({ servers, members }: LogTimeline): boolean {
  return servers.filter(({ role }) => role === 'server').length < Math.max(2, members.length);
}

/** Whether the problem has ended, and the log shows when. */
function hasPassed(episode: Episode): boolean {
  return episode.match.rule.pastTitle !== undefined && isOver(episode) && logsInfo(episode.server);
}

function titleOf(episode: Episode): string {
  const { rule, groups } = episode.match;
  const { title, pastTitle = title } = rule;
  return fillTemplate(hasPassed(episode) ? pastTitle : title, groups, episode.server.subject);
}

/** Returns what to say about a problem that has ended. A rule's own texts assume that it hasn't. */
function adviceAfterward(
  episode: Episode,
  steps: readonly string[],
  timeline: LogTimeline,
): Pick<Finding, 'summary' | 'steps'> {
  const began = formatLogSecond(episode.firstMs, timeline);
  const ended = formatLogSecond(recoveryMs(episode), timeline);
  const lowercase = (step: string): string => step.charAt(0).toLowerCase() + step.slice(1);

  return {
    summary: `This began at ${began}, and had ended by ${ended}.`,
    steps: [
      "If that wasn't a planned start or restart, find out what changed at those times.",
      ...steps.map((step, i) => (i === 0 ? `If it happens again, ${lowercase(step)}` : step)),
    ],
  };
}

function repeatsOf({ countsByText, text, count }: RuleMatches): number {
  return countsByText === null ? count : (countsByText.get(text) ?? 1);
}

function evidenceText(title: string, seen: Episode, sightings: number): string {
  const repeats = repeatsOf(seen);
  const count = seen.match.rule.weight === 'harmless' ? repeats : seen.count;
  const occurrences = occurrencesText({ count, similar: count - repeats });
  if (sightings === 1) return count === 1 ? '' : `The log shows this ${occurrences}.`;
  return `${title}${count === 1 ? '' : ` (${occurrences})`}.`;
}
