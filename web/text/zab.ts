/** Text of the page "Zab on one page". The rules' own text is in src/spec. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';

const HARMS = {
  'two-leaders': 'An epoch starts twice',
  'lost-commit': 'A commit can be lost',
  uncommitted: 'Clients see uncommitted data',
  disorder: 'A history skips or revives a write',
  nothing: 'Nothing',
} as const;

export const ZAB_TEXT = {
  title: 'Zab on one page',
  lede: 'A server may take a step whenever all of its conditions hold. Switch one off, and see what goes wrong.',
  unknown: (id: string): string => `There's no condition named "${id}". Pick one below.`,
  hasRun: 'Has a failing run',
  markLegend: 'marks the switches that have a failing run to watch.',
  messages: 'The latest messages sent',
  ownChange: 'Change a rule yourself',
  tryFirst: 'Try first:',
  suggested: {
    'commit-3': 'Commit without a quorum',
    'ack-3': 'Ack before the fsync',
    'promise-2': 'Promise twice',
    'ack-1': 'Ack an old leader',
    'adoptEpoch-2': 'Save the epoch first',
  },
  names: 'Names of messages and variables',
  namings: { zookeeper: "ZooKeeper's names", paper: "The paper's names" },
  variables: { zookeeper: ['acceptedEpoch', 'currentEpoch', 'Log'], paper: ['f.p', 'f.a', 'h_f'] },
  onlyIf: (title: string): string => `${title} only if:`,
  properties: "The paper's six properties",
  facts: 'What they rest on',
  guarantees: 'Guarantees after this step',
  numbers:
    "Numbers such as f.1.2 are steps in the Zab paper (Junqueira, Reed, and Serafini, 2011): f is a follower, and l is the leader. A rule has no number if we couldn't confirm one.",
  manual: 'How the rules were checked',

  run: 'A run of the rules',
  correctRun: 'A correct run',
  correctEnd:
    'The committed write survived a change of leader, and the uncommitted one was dropped. Now switch off a condition.',
  without: (condition: string): string => `Without “${condition}”`,
  reset: 'Switch it back on',
  predict: 'What will go wrong first?',
  harms: HARMS,
  verdict: (isRight: boolean, harm: keyof typeof HARMS): string =>
    isRight ? 'You predicted it.' : `The answer for this run is “${HARMS[harm]}.”`,
  play: 'Play',
  pause: 'Pause',
  previous: 'Previous step',
  next: 'Next step',
  step: 'Step',
  position: (step: number, steps: number): string => `${step} of ${steps}`,
  folded: (steps: number): string => `Playback skipped ${pluralize(steps, 'ordinary step')}. Go back to see them.`,
  forbidden: 'The rules would have stopped here. Press Play to see what comes of it.',
  violated: (guarantee: string): string => `${guarantee}: violated.`,

  server: 'Server',
  leads: (epoch: number, hasMovedOn: boolean): string => `${hasMovedOn ? 'led' : 'leads'} epoch ${epoch}`,
  serves: (zxid: string): string => `serves ${zxid}`,
  committed: (zxids: readonly string[]): string =>
    zxids.length === 0 ? 'Nothing is committed.' : `Committed: ${zxids.join(', ')}`,

  noRun: 'No failing run is known.',
  searched: (searches: readonly string[]): string =>
    `We searched runs of ${joinWithAnd(searches)}, up to a limit. That doesn't prove that the condition is unnecessary.`,
  notSearched: "We haven't searched for one.",
  real: 'It really happened',
  invented: 'What if ZooKeeper did this?',
  otherBugs: 'These bugs break it too:',
  noBug: 'No bug in the catalog breaks this condition first.',
} as const;

const ANY_EPOCH =
  "Within the model checker's bounds, the rules are safe however a leader picks its epoch. A badly picked one can lock leaders out, but that's an outage.";
const FIXED_VOTERS = 'The model checker never changes the voters.';
const NEEDS_SYNC = "The condition about the leader's history can't hold unless a synchronization has begun.";
const ONLY_COMMITTED = 'A server still may serve only committed transactions.';

/** Why a condition may have no failing run, by its ID. */
export const NO_RUN_NOTES: Readonly<Record<string, string>> = {
  'reportEpoch-1': ANY_EPOCH,
  'proposeEpoch-1': ANY_EPOCH,
  'acceptEpoch-1': ANY_EPOCH,
  'chooseHistory-1': "The leader's history is still compared with a quorum of promises.",
  'sendHistory-1': "In these rules, the step sends the real leader's history, even if another server takes the step.",
  'adoptEpoch-1': NEEDS_SYNC,
  'ackNewLeader-1': NEEDS_SYNC,
  'ackNewLeader-3': "Saving currentEpoch already required the leader's history, which usually implies this.",
  'establish-1': 'A quorum still has to ack NEWLEADER.',
  'establish-3': FIXED_VOTERS,
  'ready-1': 'Only the established leader may propose anyway.',
  'ready-2': "A transaction is only a zxid here, so the rules can't show one that was computed from stale data.",
  'propose-1': 'An early proposal still needs an established leader and a quorum before it commits.',
  'propose-2': 'One zxid names a whole history here, so skipping a number changes nothing.',
  'commit-1': 'The other conditions still require a committed initial history and a quorum.',
  'commit-4': FIXED_VOTERS,
  'admit-1': ONLY_COMMITTED,
  'admit-2': ONLY_COMMITTED,
  'serve-1': ONLY_COMMITTED,
  'serve-2': 'The server would serve stale data, which none of these guarantees forbids.',
  'proposeConfig-1': FIXED_VOTERS,
  'proposeConfig-2': FIXED_VOTERS,
  'commitConfig-1': FIXED_VOTERS,
  'commitConfig-2': FIXED_VOTERS,
  'commitConfig-3': FIXED_VOTERS,
  'activateConfig-1': FIXED_VOTERS,
  'promote-1': FIXED_VOTERS,
  'promote-2': FIXED_VOTERS,
};
