/** A finding is one problem in the logs, with its evidence. */

import { pluralize } from '../../base/english.ts';
import { MUTATIONS } from '../../mutations/catalog.ts';
import { isInReleases, isRelease, modeledRelease } from '../../mutations/releases.ts';
import type { LogRule, RuleWeight } from '../rules/rule.ts';
import type { LogEvent, LogQuote, TimeSpan } from '../source.ts';

export interface Evidence {
  readonly server: string;
  /** What the quotes show; empty if the title already says it. */
  readonly text: string;
  readonly quotes: readonly LogQuote[];
}

export interface Finding {
  /** ID of the rule. */
  readonly id: string;
  readonly weight: RuleWeight;
  readonly title: string;
  readonly summary: string;
  readonly evidence: readonly Evidence[];
  readonly steps: readonly string[];
  readonly scenario: string | null;
  readonly bug: string | null;
  /** The release that the log names, if it has a `bug`. */
  readonly release?: string | null;
  /** Number of log entries that show the problem. */
  readonly count: number;
  /** How many of those differ from the title, because they name another server, file, or value. */
  readonly similar?: number;
  readonly atMs: number;
  /** Whether the logs show that the affected servers or clients worked again afterward. */
  readonly isOver: boolean;
  /** Set if its entries show no harm by themselves, such as a slow fsync. */
  readonly lacksHarm?: boolean;
  /** Rules whose entries are only consequences of this problem. */
  readonly explains?: readonly string[];
  /** The time span in which a server logged nothing, if that's part of the evidence. */
  readonly silence?: TimeSpan & { readonly server: string };
}

/** The rule's known bug, provided that the log names a release that has it. */
export function knownBugInRelease({ bug }: LogRule, release: string | null): string | null {
  if (bug === undefined || release === null || !isRelease(release)) return null;
  return MUTATIONS.some(({ id, versions }) => id === bug && isInReleases(versions, release)) ? bug : null;
}

/** Nobody has checked whether a later patch release still has the bug. */
export function knownBugText(bug: string, release: string | null = null): string {
  if (release === null || modeledRelease(release) === release) return `This release has ${bug}, which can cause this`;
  return `${modeledRelease(release)} has ${bug}, which can cause this, and ${release} may have it too`;
}

/** Such as "3 times", or "once, and 5 similar entries". */
export function occurrencesText({ count, similar = 0 }: Pick<Finding, 'count' | 'similar'>): string {
  const exact = count - similar === 1 ? 'once' : pluralize(count - similar, 'time');
  return similar === 0 ? exact : `${exact}, and ${pluralize(similar, 'similar entry', 'similar entries')}`;
}

export function toQuote({ file, line, atMs, message, exception }: LogEvent): LogQuote {
  return { file, line, atMs, message, exception };
}

export function inTimeOrder(evidence: readonly Evidence[]): Evidence[] {
  return evidence.toSorted((a, b) => (a.quotes[0]?.atMs ?? 0) - (b.quotes[0]?.atMs ?? 0));
}

export function stopAdvice(names: string, when: string): string {
  return `Find out what stopped ${names}. Check for a restart or deployment, the kernel's OOM killer, and failed liveness probes ${when}.`;
}

export function freezeText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `froze for at least ${seconds < 120 ? pluralize(seconds, 'second') : roughDurationText(seconds * 1000)}`;
}

const HOUR_MS = 3_600_000;

export function roughDurationText(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${Math.round(ms / 100) / 10} s`;
  if (ms < 2 * HOUR_MS) return `${Math.round(ms / 60_000)} minutes`;
  return ms < 48 * HOUR_MS
    ? `${Math.round((10 * ms) / HOUR_MS) / 10} hours`
    : `${Math.round((10 * ms) / (24 * HOUR_MS)) / 10} days`;
}
