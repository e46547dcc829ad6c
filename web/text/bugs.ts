/** Text of the Bugs index and of a bug's page. */
import { joinWithAnd } from '../../src/base/english.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import type { BugEvidence } from '../../src/text/bugs/evidence.ts';
import { invariantLabel } from '../../src/properties/names.ts';

interface BugSummary {
  readonly id: string;
  readonly versions: string;
  readonly breaks: readonly string[];
  readonly evidence: BugEvidence;
  readonly fixes: readonly string[];
  readonly isInMaster: boolean;
}

const isClientError = ({ breaks }: BugSummary): boolean => breaks.includes('I-MUTEX') || breaks.includes('I-RECIPE');
const isPullRequest = ({ id }: BugSummary): boolean => id.startsWith('pr-');

/** For a bug that master doesn't have, so that no release after its last fix has it. */
function describeUpgrade(fixes: readonly string[]): string {
  const [last, earlier] = [fixes.at(-1), fixes.slice(0, -1)];
  const onTheirLines = `${earlier.join(' or ')}, or to a later release on ${earlier.length === 1 ? 'that line' : 'those lines'}`;
  if (last === 'master') return `Upgrade to ${onTheirLines}. The fix is also on master.`;

  const newest =
    last === NEWEST_RELEASE ? `Upgrade to ${last}.` : `Upgrade to any release from ${last} to ${NEWEST_RELEASE}.`;
  return earlier.length === 0 ? newest : `${newest} You can also upgrade to ${onTheirLines}.`;
}

export const FEATURED_BUGS: Readonly<Record<string, { readonly title: string; readonly text: string }>> = {
  'ZOOKEEPER-4643': { title: 'A committed write disappears', text: 'No disk fails. Badly timed crashes are enough.' },
  'lock-without-fencing': {
    title: 'A client writes without its lock',
    text: 'Alice resumes after a long pause and finishes her write.',
  },
  'ZOOKEEPER-3231': {
    title: 'Cleanup deletes the only backup',
    text: "No complete snapshot is left, so s1 can't start.",
  },
};

export const BUGS_PAGE_TEXT = {
  title: 'Bugs',
  lede: (all: number, reported: number): string =>
    `${all} ways to break ZooKeeper, ${reported} of them from its own issue tracker.`,
  outage: 'Have an outage? Analyze your server logs',
  featured: 'Good bugs to start with',
  all: 'All',
  harm: 'Kind of harm',
  release: 'Affected release',
  anyRelease: 'Any release',
  affects: (release: string): string => `Affects ${release}`,
  unfixed: 'Not fixed',
  unreleased: 'Never released',
  search: 'Search the bugs',
  searchHint: 'Symptom, ticket, or log line',
  count: (bugs: number): string => (bugs === 1 ? '1 bug' : `${bugs} bugs`),
  notInProduction: (bugs: number): string =>
    `This list includes ${bugs === 1 ? "1 bug that isn't" : `${bugs} bugs that aren't`} expected in production, which the releases command doesn't count.`,
  none: 'No bug matches.',
  clear: 'Clear the filters',
  columns: {
    ticket: 'Ticket',
    what: 'What goes wrong',
    evidence: 'Evidence',
    releases: 'Affected releases',
    fixed: 'Fixed in',
  },
  evidence: { reproduced: 'Reproduced', upstream: 'Known upstream', model: 'Model only' },
  affected: (versions: string): string => `Affects ${versions.replaceAll('-', ' to ')}.`,
  /** Shown in place of an issue ID, for a bug that has none. */
  origin: (bug: BugSummary): string => {
    if (bug.versions !== '') return 'No known ticket';
    return isClientError(bug) ? 'Client mistake' : isPullRequest(bug) ? 'Proposed patch' : 'Teaching example';
  },
} as const;

export const BUG_PAGE_TEXT = {
  breadcrumb: 'Breadcrumb',
  notFound: 'Bug not found',
  unknown: (id: string): string => `There's no bug named "${id}".`,
  browse: 'Browse all bugs',
  hunt: 'Hunt for it',
  watch: 'Watch it happen',
  try: 'Try it in the workbench',
  steps: 'How it happens',
  running: "Running the bug's scenario…",
  failed: (reason: string): string => `Zablab couldn't run this bug's scenario: ${reason}`,
  fix: 'The fix',
  compare: 'Compare the runs side by side',
  evidence: 'Evidence',
  tickets: 'Related tickets',
  releases: 'Affected releases',
  command: (scenario: string): string => `npx zablab run ${scenario}`,
  related: (invariant: string): string => `Other bugs that violate ${invariantLabel(invariant)}`,
  evidenceText: ({ evidence: { kind, reproducedOn, tickets, isInSource, note }, versions }: BugSummary): string => {
    const main = {
      reproduced: `This bug was reproduced on ${reproducedOn.length === 1 ? 'a real server' : 'real servers'} running ${joinWithAnd(reproducedOn)}.`,
      upstream: "This bug is known upstream. We haven't recorded a reproduction on a specific release.",
      model: 'This bug has been seen only in the model.',
    }[kind];
    const source = isInSource ? "The same logic is in the source of ZooKeeper's master branch." : null;
    const ticket = tickets.length === 0 && versions !== '' ? "We don't know of a ticket for it." : null;
    return [main, note, source, ticket].filter((sentence) => sentence !== null).join(' ');
  },
  releasesText: (bug: BugSummary): string => {
    const { versions, fixes, isInMaster } = bug;
    if (versions === '') {
      if (isClientError(bug)) return 'This is a mistake in application code, so it can happen with any release.';
      if (isPullRequest(bug)) return 'None. This code was proposed in a pull request, but no release contains it.';
      return bug.evidence.tickets.length > 0
        ? 'No release is known to have this bug.'
        : 'None. We injected this bug to show why ZooKeeper needs the rule that it breaks.';
    }

    if (isInMaster) return "ZooKeeper's master branch still has this bug. The highlighted releases are affected.";
    if (fixes.join() === 'master') {
      return 'The fix is on master, but in no release that Zablab knows. The highlighted releases are affected.';
    }

    return `${describeUpgrade(fixes)} The highlighted releases are affected.`;
  },
} as const;
