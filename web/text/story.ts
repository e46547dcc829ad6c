/** Text of the Story tab. */
import { pluralize } from '../../src/base/english.ts';
import { chosenFaults } from '../../src/view/live/clicks.ts';
import type { StepRow } from '../../src/view/live/progress.ts';
import type { Step } from '../../src/view/live/steps.ts';
import type { StoryRow } from '../../src/view/live/story-rows.ts';
import type { RunInfo } from '../protocol/protocol.ts';
import { asSentence } from './captions.ts';
import { listText } from './lists.ts';
import { clauseText, joinRules } from './injected-faults.ts';
import { expiryText } from './application.ts';
import { stepText } from './steps.ts';
import { deletionText, fateText, missedWriteText } from './client-steps.ts';
import type { PassedOver } from '../../src/view/live/passed-over.ts';
import { groupByKey } from '../../src/view/logs/collapse.ts';

export const STORY_TEXT = {
  rows: 'Steps',
  detail: 'Level of detail',
  details: { violation: 'Steps to the violation', steps: 'Main steps', key: 'Key events', all: 'All events' },
  searchHint: 'with a search',
  more: 'More',
  less: 'Less',
  play: 'Play the scenario',
  earlier: 'Go to the earlier steps',
  later: 'More steps follow.',
  laterSteps: (count: number): string => pluralize(count, 'later step'),
  upcoming: 'Still to come:',
  answeredAt: (time: string): string => `at ${time}`,
  watchFor: 'Watch for',
  notSeen: 'This didn’t happen in this run.',
  tries: 'Try it yourself',
  next: 'Up next',
  place: (step: number, of: number): string =>
    step === 0 ? `${pluralize(of, 'step')} ahead` : `step ${step} of ${of}`,
  demonstrations: 'Demonstrations',
  repairs: 'Log repair',
  offer: 'Follow a demonstration, one step at a time',
  pressNext: 'Press Next, or N, for each step.',
  stale: 'stale',
  stopTraffic: (client: string): string => `Stop ${client}’s traffic`,
} as const;

export const END_TEXT = {
  title: 'The end',
  pending: (expectations: number): string =>
    expectations === 0 ? '' : `: ${pluralize(expectations, 'expectation')} to check`,
  changed: 'Your actions have played out. They changed the run, so its expectations aren’t checked.',
  replay: 'Replay',
  keepRunning: 'Keep running',
} as const;

/** `met` and `total` count the expectations, and `violated` the invariants. */
export function verdictText(met: number, total: number, violated: number): string {
  const invariants =
    violated === 0 ? 'No invariant was' : `${pluralize(violated, 'invariant')} ${violated === 1 ? 'was' : 'were'}`;
  if (total === 0) return `${invariants} violated.`;
  return `${met} of ${pluralize(total, 'expectation')} ${total === 1 ? 'was' : 'were'} met. ${invariants} violated.`;
}

/** A fault that's still to come, without what the run makes of it. */
export function upcomingFaultText(
  { actions }: Extract<Step['facts'], { readonly kind: 'fault' }>,
  run: RunInfo | null,
): string {
  const rules = joinRules(actions);
  const named = actions[0].isRepair ? actions : chosenFaults(actions);
  return asSentence(
    clauseText(named, 'present') ?? (rules === null ? actions[0].text : `the network will ${rules}`),
    run,
  );
}

/** The built-in scenarios that Story offers, with their labels. */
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
  if (answer?.to === 'read' && answer.missed !== null) {
    return { ...summary, result, isStale: true, remark: `It missed ${missedWriteText(answer.missed)}.` };
  }

  if (answer?.to === 'reconfig' && answer.needed !== null) {
    return { ...summary, result, remark: `A quorum is now ${answer.needed} of ${answer.voters.length}.` };
  }

  if (answer?.to === 'close') {
    return { ...summary, result, remark: `That ends the session${deletionText(answer.deleted)}.` };
  }

  if (answer?.to === 'read' && watch !== null) return { ...summary, result, remark: 'It set a watch.' };
  if (outcome === 'unknown' && !isRead) return { ...summary, result, remark: ending ?? 'Its outcome is unknown.' };
  return {
    ...summary,
    result,
    remark: answer === null && blocker !== null ? `It waited behind “${blocker.command}”.` : '',
  };
}

/** A folded row's sentence. */
export function rowText({ quoted: { facts } }: StoryRow, run: RunInfo | null): string {
  if (facts.kind === 'session-end') return `${expiryText(facts.client, facts.deleted, facts.old)}.`;
  if (facts.kind !== 'winner') return stepText(facts, false, run);

  if (facts.vote === null || facts.vote.by === null) {
    return stepText(facts, false, run) + passedOverText(facts.passedOver);
  }

  const { rival, by } = facts.vote;
  const reasons = {
    epoch: `It has a later epoch than ${rival}.`,
    zxid: `Its log is more recent than ${rival}’s.`,
    id: `Its log matches ${rival}’s, and its ID is higher.`,
  };

  const others = facts.passedOver.filter(({ name }) => name !== rival);
  return `${facts.server} wins the election. ${reasons[by]}${passedOverText(others)}`;
}

/** Whether a takeover's votes are reason enough. They aren't if a server with a higher ID lost. */
export function isToldByVotes({ quoted: { facts } }: StoryRow): boolean {
  return facts.kind === 'winner' && facts.passedOver.length === 0;
}

const PASSED_OVER_REASONS: Readonly<Record<PassedOver['why'], readonly [one: string, several: string]>> = {
  'cut-off': ['it’s cut off', 'they’re cut off'],
  epoch: ['its epoch is older', 'their epochs are older'],
  zxid: ['its log is older', 'their logs are older'],
  unheard: ['its vote hasn’t arrived', 'their votes haven’t arrived'],
};

/** Each sentence starts with a space. */
function passedOverText(servers: readonly PassedOver[]): string {
  const sentences = groupByKey(servers, ({ why }) => why).map((group) => {
    const names = group.map(({ name }) => name);
    const [one, several] = PASSED_OVER_REASONS[group[0].why];
    return ` ${listText(names, 'server')} ${names.length === 1 ? `has a higher ID, but ${one}` : `have higher IDs, but ${several}`}.`;
  });
  return sentences.join('');
}
