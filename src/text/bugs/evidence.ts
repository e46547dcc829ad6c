/**
 * What's known about each bug outside the model, for `zablab releases`, the Bugs pages, the reports, and the manual.
 * The observations are generated from the verdicts that `npm run evidence` saves in scenarios/real/verdicts.json.
 */

import { joinWithAnd } from '../../base/english.ts';
import type { Mutation } from '../../mutations/mutation.ts';
import observations from './evidence.generated.json' with { type: 'json' };

export interface BugObservation {
  /** Releases on which a real server has shown the bug, oldest first. */
  readonly on?: readonly string[];
  readonly confirmedAs?: string;
  /** Whether the faulty logic was found in the source of ZooKeeper's master branch. */
  readonly isInSource?: boolean;
  readonly note?: string;
}

const OBSERVATIONS: Readonly<Record<string, BugObservation>> = observations;

/** Apache's advisories for the bugs that let a client get around an ACL, but have no issue. */
const ADVISORIES: Readonly<Record<string, string>> = {
  'delete-container-unchecked': 'CVE-2026-79993',
  'pending-acl-ignored': 'CVE-2026-100235',
  'set-watches-unchecked': 'CVE-2026-59739',
};
/** These let a client get around an ACL. */
const SECURITY_BUGS: readonly string[] = ['ZOOKEEPER-2590', 'ZOOKEEPER-4799', ...Object.keys(ADVISORIES)];
/** Their mutations' issue numbers are related to them, but aren't reports of them. */
const UNREPORTED_BUGS: readonly string[] = ['child-lost-on-replay'];

export interface BugEvidence {
  /**
   * The strongest evidence: a real server showed the bug, it has a ticket upstream, or it has been seen only in the
   * model.
   */
  readonly kind: 'reproduced' | 'upstream' | 'model';
  readonly reproducedOn: readonly string[];
  /** Tickets that report the bug, such as `ZOOKEEPER-4643`, or Apache's advisory, such as `CVE-2026-79993`. */
  readonly tickets: readonly string[];
  readonly isInSource: boolean;
  readonly isSecurity: boolean;
  /**
   * Which of the scenario's servers was a real ZooKeeper process when `zablab confirm` reproduced the bug; null if it
   * hasn't.
   */
  readonly confirmedAs: string | null;
  /** Full sentences that qualify the evidence; null if there are none. */
  readonly note: string | null;
}

export function bugEvidenceOf({ id, issues }: Pick<Mutation, 'id' | 'issues'>): BugEvidence {
  const { on: reproducedOn = [], confirmedAs = null, isInSource = false, note = null } = OBSERVATIONS[id] ?? {};
  const isSecurity = SECURITY_BUGS.includes(id);
  const isUnreported = UNREPORTED_BUGS.includes(id);

  const issueIds = [...(id.startsWith('ZOOKEEPER-') ? [id] : []), ...issues.map((issue) => `ZOOKEEPER-${issue}`)];
  const advisory = ADVISORIES[id];
  const tickets = isUnreported ? [] : [...issueIds, ...(advisory === undefined ? [] : [advisory])];
  const kind = reproducedOn.length > 0 ? 'reproduced' : tickets.length > 0 ? 'upstream' : 'model';
  return { kind, reproducedOn, tickets, isInSource, isSecurity, confirmedAs, note };
}

/** Returns the address of an issue, or of an advisory on Apache's page about security. */
export function ticketUrl(ticket: string): string {
  return ticket.startsWith('CVE-')
    ? `https://zookeeper.apache.org/security/#${ticket.toLowerCase()}`
    : `https://issues.apache.org/jira/browse/${ticket}`;
}

/** States the evidence in a few words. */
export function evidenceText({ kind, reproducedOn }: Pick<BugEvidence, 'kind' | 'reproducedOn'>): string {
  if (kind === 'reproduced') return `Reproduced on ${joinWithAnd(reproducedOn)}`;
  return kind === 'upstream' ? 'Known upstream' : 'Seen only in the model';
}
