/** Text of the Now tab. */
import type { StepRow } from '../../src/view/live/progress.ts';
import type { Step } from '../../src/view/live/steps.ts';
import type { LogReport } from '../../src/view/live/syncs.ts';
import type { RunInfo } from '../protocol/protocol.ts';
import { expiryText } from './application.ts';
import { stepText } from './steps.ts';
import { fateText, missedWriteText } from './client-steps.ts';
import { leadsEpochText, wonElectionText } from './election.ts';

export const NOW_TEXT = {
  soFar: 'So far',
  learners: 'Synchronization of each follower',
  promises: 'Epoch that each server has accepted',
  accepted: (epoch: number): string => `Accepted epoch ${epoch}`,
  noLeader: 'No leader has a quorum',
  overlap: 'Writes and elections both need a quorum. Quorums overlap, so the winner has every confirmed write.',
  demonstrations: 'Demonstrations',
  repairs: 'Log repair',
  offer: 'Follow a demonstration, one step at a time',
  pressNext: 'Press Next, or N, for each step.',
  stale: 'stale',
  steps: (time: string): string => `Steps from ${time}`,
  stopTraffic: (client: string): string => `Stop ${client}’s traffic`,
} as const;

/** The built-in scenarios that the Now tab offers, with their labels. */
export const DEMONSTRATIONS: ReadonlyMap<string, string> = new Map([
  ['basics/one-write', 'A write'],
  ['basics/stale-read', 'A stale read'],
  ['basics/one-watch', 'A watch'],
  ['basics/ephemeral-znode', 'A session expiry'],
  ['basics/best-log-wins', 'An election'],
  ['basics/add-a-server', 'Adding a server'],
]);

/** These share one entry in that list. */
export const REPAIR_DEMONSTRATIONS: ReadonlyMap<string, string> = new Map([
  ['sync/old-leader-diff', 'Missed writes (DIFF)'],
  ['sync/old-leader-trunc', 'One write too many (TRUNC)'],
  ['sync/old-leader-snap', 'Both at once (SNAP)'],
]);

const joinText = ({ learner, leader }: LogReport): string => `${leader} synchronizes ${learner}`;

export function stepTitle({ facts, sequence }: Step): string {
  if (facts.kind === 'report') return joinText(facts.report);
  if ('sync' in facts && sequence.topic === 'sync') return joinText(facts.sync);
  if (facts.kind === 'winner') return wonElectionText(facts.server);
  if (facts.kind === 'epoch') return `${facts.server} proposes epoch ${facts.epoch}`;
  if (facts.kind === 'established') return leadsEpochText(facts.server, facts.epoch);
  return 'sync' in facts ? `${facts.sync.leader} synchronizes its followers` : 'The servers are voting';
}

export interface RequestSummary {
  readonly client: string;
  readonly command: string;
  /** Null until there is one. */
  readonly result: string | null;
  readonly isStale: boolean;
  /** What a folded row still has to say; '' for nothing. */
  readonly remark: string;
}

/** Returns null if the row isn't a request's. */
export function summarizeRequest({ steps }: StepRow): RequestSummary | null {
  const { facts } = steps.findLast((step) => step.facts.kind !== 'drop' && step.facts.kind !== 'fate') ?? steps[0];
  if (!('command' in facts)) return null;
  const fate = steps.map((step) => step.facts).find((each) => each.kind === 'fate');
  const ending = fate === undefined ? null : `It ${fateText(fate)}.`;
  const summary = { client: facts.client, command: facts.command, result: null, isStale: false, remark: '' };
  if (facts.kind === 'abandoned') return { ...summary, result: 'no answer', remark: ending ?? '' };
  if (facts.kind !== 'reply') return summary;
  const { answer, result, outcome, isRead, blocker, watch } = facts;
  if (answer?.to === 'read' && answer.missed !== null)
    return { ...summary, result, isStale: true, remark: `It missed ${missedWriteText(answer.missed)}.` };
  if (answer?.to === 'reconfig' && answer.needed !== null)
    return { ...summary, result, remark: `A quorum is now ${answer.needed} of ${answer.voters.length}.` };
  if (answer?.to === 'read' && watch !== null) return { ...summary, result, remark: 'It set a watch.' };
  if (outcome === 'unknown' && !isRead) return { ...summary, result, remark: ending ?? 'Its outcome is unknown.' };
  return { ...summary, result, remark: answer === null && blocker !== null ? `It waited behind “${blocker.command}”.` : '' };
}

/** What the server discarded or got wrong, or else what it was sent. */
function isGistOfSync({ facts }: Step): boolean {
  return facts.kind === 'sync' || (facts.kind === 'synced' && (facts.end.discarded.length > 0 || facts.end.outcome === 'differs'));
}

/** A row's result in one sentence: who won its election, or else its latest step. */
export function rowText({ steps }: StepRow, run: RunInfo | null): string {
  const last = steps.at(-1) ?? steps[0];
  if (last.facts.kind === 'session-end') return `${expiryText(last.facts.client, last.facts.deleted, last.facts.old)}.`;
  if (last.facts.kind === 'up-to-date') return stepText((steps.findLast(isGistOfSync) ?? last).facts, false, run);
  if (last.sequence.topic === 'connection') return steps.map((step) => stepText(step.facts, false, run)).join(' ');
  const { facts } = steps.findLast((step) => step.facts.kind === 'winner') ?? last;
  if (facts.kind !== 'winner' || last.facts.kind === 'called-off') return stepText(last.facts, false, run);
  if (facts.vote === null || facts.vote.by === null) return stepText(facts, false, run);
  const { rival, by } = facts.vote;
  const reasons = {
    epoch: `It has a later epoch than ${rival}.`,
    zxid: `Its log is more recent than ${rival}’s.`,
    id: `Its log matches ${rival}’s, and its ID is higher.`,
  };
  return `${facts.server} wins the election. ${reasons[by]}`;
}

/** The heading of an open row, above its steps. */
export function rowTitle({ steps }: StepRow, run: RunInfo | null): string {
  const { facts } = steps.findLast((step) => step.facts.kind === 'winner') ?? steps[0];
  if (facts.kind === 'winner') return `${facts.server} wins the election.`;
  if (facts.kind === 'report') return `${joinText(facts.report)}.`;
  if ('sync' in facts) return `${joinText(facts.sync)}.`;
  if (facts.kind === 'expiry') return `${expiryText(facts.client, [], facts.old)}.`;
  const [{ sequence }] = steps;
  if (sequence.topic !== 'connection') return 'The servers hold an election.';
  return `${run?.nodes.find(({ node }) => node === sequence.node)?.name ?? 'A client'} loses the connection.`;
}
