/** The sentence above the timeline. Each one is a claim about the run, so it's built only from the view model's facts. */
import { capitalize, joinWithAnd, pluralize, withPeriod } from '../../src/base/english.ts';
import { describeLeftRole } from '../../src/text/narration/left-role.ts';
import { timeSpanText, tenthsText } from '../../src/text/time.ts';
import type { Cursor } from '../../src/view/frame.ts';
import { describeStuckServer } from '../../src/view/holdup-text.ts';
import type { InvariantSummary } from '../../src/view/invariants/summary.ts';
import type { Backoff } from '../../src/view/live/backoff.ts';
import type { Wait } from '../../src/view/live/countdowns.ts';
import { describeStandstill } from '../../src/view/facts/standstill-text.ts';
import type { Holdup } from '../../src/view/live/holdup.ts';
import type { AbsentServer, Condition, Favorite } from '../../src/view/live/status.ts';
import type { VoteSwitch } from '../../src/view/live/steps.ts';
import type { LiveViewModel } from '../../src/view/live/view-model.ts';
import type { Narration } from '../../src/view/timeline/event-list.ts';
import type { RunInfo } from '../protocol/protocol.ts';
import { applicationStateText, staleText } from './application.ts';
import type { Departure } from '../../src/view/live/loops.ts';
import { resendWaitText } from './link-labels.ts';
import { listText } from './lists.ts';

export interface Caption {
  /** Stays the same while only a figure in the text changes. */
  readonly key: string;
  readonly text: string;
  /** Whether that figure must be kept current, like a countdown or the list of reconnecting clients. */
  readonly isCounting: boolean;
  /** A caption about the state becomes false when the state changes. One about an event stays true. */
  readonly isAboutState: boolean;
}

interface CaptionSource {
  readonly cursor: Cursor;
  readonly live: LiveViewModel;
  readonly narration: Narration | null;
  readonly invariants: InvariantSummary;
  readonly run: RunInfo | null;
}

export const CAPTION_TEXT = {
  start: 'Press Play to start the run.',
  paused: 'The run is paused, so press Next or Play.',
  leads: (leader: string): string => `${leader} leads.`,
  lossy: 'The network is losing packets, so messages can be late while they’re sent again.',
  scriptEnded: 'The run has played out. Click a server to break something, or press Play.',
  quiet: (us: number): string => `Nothing new for ${Math.round(us / 1e6)} s.`,
  nothingLeft: 'Nothing more can happen until you start a server or a client.',
  full: 'This run has reached its limit. You can still go back in it, or start over.',
} as const;

/** A shorter wait would read "0.0 s", which can last a while in slow motion. */
const MOMENT_US = 50_000;

const LED_CONDITIONS: readonly Condition['kind'][] = ['working', 'countdown', 'reconnecting'];

/**
 * Returns the sentences that are true of the state, the most informative first. A caption that's already showing may
 * stay while it's among them.
 */
export function statusCaptions({
  cursor,
  live,
  invariants,
}: Pick<CaptionSource, 'cursor' | 'live' | 'invariants'>): [Caption, ...Caption[]] {
  const { condition } = live;
  const prefix = invariants.first === null ? '' : 'An invariant was violated. ';
  const captionOf = (sentence: string): Caption => ({
    // Figures don't count, except for those in names.
    key: prefix + sentence.replaceAll(/\b[\d.]+ [mµ]?s\b|a moment/g, ''),
    text: prefix + sentence,
    isCounting: condition.kind === 'countdown' || (condition.kind === 'electing' && condition.holdup !== null),
    // The start is an event, although it has no step.
    isAboutState: condition.kind !== 'not-started',
  });

  const aboutClients = (sentence: string): Caption => ({
    ...captionOf(sentence),
    key: `${prefix}reconnecting`,
    isCounting: true,
  });

  if (condition.kind === 'standstill') return [captionOf(conditionText(condition, cursor.time))];
  if (live.loop !== null) {
    return [captionOf(`${live.flow === 'stuck' ? 'Writes are stuck. ' : ''}${withLeader(live, loopText(live.loop))}`)];
  }

  const plain = conditionText(condition, cursor.time);
  if (live.backoff !== null) {
    return [{ ...captionOf(backoffText(live.backoff, condition, cursor.time)), isCounting: true }];
  }

  // Under loss, timeouts keep starting and ending, and none of them is the story.
  if (live.isLossy && live.application === null && LED_CONDITIONS.includes(condition.kind)) {
    return [captionOf(withLeader(live, CAPTION_TEXT.lossy))];
  }

  const stale = live.application === null ? null : staleText(live.application);
  if (stale !== null && (condition.kind === 'working' || condition.kind === 'reconnecting')) {
    return [captionOf(stale), captionOf(plain)];
  }

  if (condition.kind === 'reconnecting') return [aboutClients(plain)];
  if (live.rejected !== null && condition.kind === 'working') {
    const { clients, error } = live.rejected;
    return [captionOf(`${plain} Writes by ${listText(clients, 'client')} are failing with ${error}.`)];
  }

  const isRecovered = condition.kind === 'working' && condition.areClientsConnected;
  return [
    captionOf(stateText(live, plain)),
    captionOf(plain),
    ...(isRecovered ? [aboutClients(`${condition.leader} leads, and every client is connected again.`)] : []),
  ];
}

/** Returns a sentence about something else, after saying who leads, if anyone does. */
function withLeader({ leader }: LiveViewModel, sentence: string): string {
  return leader === null ? sentence : `${CAPTION_TEXT.leads(leader)} ${sentence}`;
}

/** Returns the wait for TCP. A timeout that may run out first is the other half of the race. */
function backoffText({ names, endsAt }: Backoff, condition: Condition, time: number): string {
  const left = resendWaitText(Math.max(0, endsAt - time));
  if (condition.kind === 'countdown' && condition.timer === 'follower') {
    return `TCP backed off during the cut, and resends within ${left}. ${conditionText(condition, time)}`;
  }

  return `${listText(names, 'server')} ${isOrAre(names)} waiting for TCP, which backed off during the cut. It resends within ${left}.`;
}

export function loopText({ name, note }: Departure): string {
  return `${name} is in a loop: it ${describeLeftRole(note)}, and then tries again.`;
}

/** Returns `plain`, which describes the condition, with what the writes are doing. */
function stateText(live: LiveViewModel, plain: string): string {
  const { condition, flow, latencyUs, isLeaderNew, application } = live;
  if (application?.hasPrograms === true) {
    return condition.kind === 'working' ? applicationStateText(application) : plain;
  }

  // A countdown is the only condition with a leader that doesn't name it.
  const present = condition.kind === 'countdown' ? withLeader(live, plain) : plain;
  if (flow === 'stuck') return `Writes are stuck. ${present}`;
  if (condition.kind !== 'working') return present;

  const hasTakenOver = isLeaderNew && flow === 'flowing';
  const state = hasTakenOver ? `${condition.leader} is the new leader, and writes are flowing.` : plain;
  if (condition.isFragile) return `${state} One more failure would stop ${hasTakenOver ? 'them' : 'all writes'}.`;
  return latencyUs === null
    ? state
    : `${state} ${hasTakenOver ? 'They' : 'Writes'} take about ${latencyText(live, latencyUs)}.`;
}

function latencyText({ latencyExtremes, clients }: LiveViewModel, medianUs: number): string {
  if (latencyExtremes === null) return timeSpanText(medianUs);
  const nameOf = (node: number): string => clients.find((client) => client.node === node)?.name ?? 'a client';
  return latencyExtremes.map(({ node, latencyUs }) => `${timeSpanText(latencyUs)} for ${nameOf(node)}`).join(', but ');
}

const ABSENCES: Readonly<Record<AbsentServer['why'], string>> = {
  down: 'down',
  paused: 'paused',
  'cut-off': 'cut off',
  looking: 'looking for a leader',
  joining: 'not in sync yet',
  behind: 'behind',
  diverged: 'out of sync',
  destroyed: 'gone for good',
};

const LEADER_LOSSES = {
  stopping: 'is shutting down',
  down: 'is down',
  destroyed: 'is gone for good',
  paused: 'is paused',
  'stepped-down': 'no longer leads',
  'no-quorum': 'has lost its quorum',
} as const;

const FAVORITE_WAITS: Readonly<Record<Favorite['awaits'], string>> = {
  votes: 'is ahead, and the deciding vote is on its way',
  'better-vote': 'has enough votes, and will win in a moment unless a better one arrives',
  followers: 'has won, and is waiting for a quorum to synchronize with it',
};

const NUMBERS = ['three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export function conditionText(condition: Condition, time: number): string {
  switch (condition.kind) {
    case 'countdown':
      return countdownText(condition, time);
    case 'not-started':
      return 'The servers start.';
    case 'no-quorum':
      return 'Too few servers can reach each other to form a quorum.';
    case 'standstill':
      return describeStandstill(condition.cause).replaceAll("'", '’');
    case 'unnoticed':
      return `${condition.leader} ${LEADER_LOSSES[condition.why]}.`;
    case 'electing':
      if (condition.holdup !== null) return holdupText(condition.holdup, time);
      if (condition.favorite === null) return 'The servers are waiting for a leader with a quorum.';
      return `${condition.favorite.name} ${FAVORITE_WAITS[condition.favorite.awaits]}.`;
    case 'reconnecting': {
      if (condition.haveClosed) {
        const sessions = condition.clients.length === 1 ? 'its session' : 'their sessions';
        return `${condition.leader} leads, and ${listText(condition.clients, 'client')} closed ${sessions}.`;
      }

      // A client whose session has ended isn't trying until its next request.
      const verb = condition.clients.length === 1 ? 'has' : 'have';
      return `${condition.leader} leads, and ${listText(condition.clients, 'client')} ${verb} yet to reconnect.`;
    }
    default:
      return workingText(condition);
  }
}

const isOrAre = (names: readonly unknown[]): string => (names.length === 1 ? 'is' : 'are');

function workingText({ leader, servers, absent }: Extract<Condition, { readonly kind: 'working' }>): string {
  if (absent.length === 0) {
    if (servers === 1) return `${leader} is the only server.`;
    return `${leader} leads, and ${servers === 2 ? 'both' : `all ${NUMBERS[servers - 3] ?? servers}`} servers are in sync.`;
  }

  const clauses = [...new Set(absent.map(({ why }) => why))].map((reason) => {
    const names = absent.flatMap(({ name, why }) => (why === reason ? name : []));
    return `${listText(names, 'server')} ${isOrAre(names)} ${ABSENCES[reason]}`;
  });
  return `${leader} leads, but ${clauses.length === 2 ? clauses.join(', and ') : joinWithAnd(clauses)}.`;
}

function holdupText({ wait, failing, stuck }: Holdup, time: number): string {
  const sentences = [
    failing && 'The attempts to form a quorum keep failing.',
    stuck && `${capitalize(describeStuckServer(stuck, 'present'))}.`,
    wait && countdownText(wait, time),
  ];
  return sentences.filter((sentence) => sentence !== null).join(' ');
}

function countdownText({ timer, names, peer, endsAt }: Wait, time: number): string {
  const left = endsAt - time < MOMENT_US ? 'a moment' : tenthsText(endsAt - time);
  const servers = listText(names, 'server');
  const isOne = names.length === 1;
  const hears = isOne ? `it hears from ${peer}` : 'they hear from it';

  switch (timer) {
    case 'follower':
      return `${servers} will give up on ${peer} in ${left} unless ${hears}.`;
    case 'leader':
      return `${servers} will step down in ${left} unless a quorum answers.`;
    case 'joining':
      return `${servers} will give up on joining ${peer} in ${left} unless ${hears} (initLimit).`;
    case 'quorum-connect':
      return `${servers} will give up in ${left} unless a quorum connects to it (initLimit).`;
    case 'quorum-epoch':
      return `${servers} will give up in ${left} unless a quorum accepts its epoch (initLimit).`;
    case 'quorum-sync':
      return `${servers} will give up in ${left} unless a quorum synchronizes with it (initLimit).`;
    case 'vote':
      return `${peer} hasn’t heard ${servers}’s vote. ${servers} will send it again in ${left}, unless a vote arrives first.`;
    case 'vote-connect':
      return `${peer} hasn’t heard ${servers}’s vote. ${servers} will try to connect in ${left}, unless a vote arrives first.`;
    case 'connection':
      return `${listText(names, 'client')} will give up on ${peer} in ${left} unless it answers.`;
    default:
      return isOne
        ? `${joinWithAnd(names)}’s session will expire in ${left} without a heartbeat.`
        : `${pluralize(names.length, 'session')} will expire in ${left} without a heartbeat.`;
  }
}

/** Returns the latest narrated event as a sentence; null before the first. */
export function eventCaption({ narration, run }: CaptionSource): Caption | null {
  if (narration === null) return null;
  return {
    key: `event ${narration.event}`,
    text: asSentence(narration.sentence, run),
    isCounting: false,
    isAboutState: false,
  };
}

/** Returns the narration with a period, and a capital unless the narration starts with a node's name. */
export function asSentence(narration: string, run: RunInfo | null): string {
  const startsWithName =
    run?.nodes.some(({ name }) => narration.startsWith(name) && !/\w/.test(narration.charAt(name.length))) === true;
  const text =
    startsWithName || !/^[a-z]+ /.test(narration) ? narration : narration.charAt(0).toUpperCase() + narration.slice(1);
  return withPeriod(text);
}

const VOTE_REASONS = {
  epoch: ', which has a later epoch.',
  zxid: ', whose log is more recent.',
  id: '. Their logs match, so the higher ID wins.',
} as const;

export function voteText({ voter, candidate, rival, by }: VoteSwitch): string {
  const from = rival === voter || by === null ? '' : ` from ${rival}`;
  return `${voter} switches its vote${from} to ${candidate}${by === null ? '.' : VOTE_REASONS[by]}`;
}
