/** Records what the time without a working quorum is divided by: faults, elections, and timeouts. */

import { notesOf } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { electionStep, isElectionOpen } from '../../view/live/election-steps.ts';
import { describeAction, isFaultOrRepair, type FaultAction } from '../../view/live/fault-actions.ts';
import { recordQuorumChange, type QuorumChange } from '../../view/live/quorum-changes.ts';
import type { Step } from '../../view/live/steps.ts';
import { recordFaultSnapshot, type FaultSnapshot } from '../../view/record/fault-spans.ts';
import { cover, track, type Piece } from './pieces.ts';

export interface OutageLog {
  readonly faultSnapshots: FaultSnapshot[];
  readonly actions: FaultAction[];
  readonly steps: Step[];
  readonly quorumChanges: QuorumChange[];
  /** Each syncLimit that ran out on a follower or a leader. They may overlap. */
  readonly timeouts: Piece[];
  /** When no quorum was possible, or else an election was open. */
  readonly states: Piece[];
}

export function makeOutageLog(): OutageLog {
  return { faultSnapshots: [], actions: [], steps: [], quorumChanges: [], timeouts: [], states: [] };
}

export function recordOutageEvent(log: OutageLog, ensemble: Ensemble): void {
  const { faultSnapshots, actions, steps, timeouts, quorumChanges, states } = log;
  const { record } = ensemble.world;
  const { id: event, at } = record;
  recordFaultSnapshot(faultSnapshots, ensemble);
  recordQuorumChange(quorumChanges, ensemble);

  for (const note of notesOf(record)) {
    if (note.type === 'acted' && isFaultOrRepair(ensemble, note)) {
      actions.push(describeAction({ faultSnapshots, live: { isUserActing: false, isChaosOn: false } }, ensemble, note));
    }

    const isByFollower = note.type === 'left-role' && note.role === 'FOLLOWING';
    if ((isByFollower || note.type === 'handler-closed') && note.limit?.name === 'syncLimit') {
      timeouts.push({
        from: at - note.limit.ms * 1000,
        to: at,
        use: isByFollower ? 'timeout' : 'leader-timeout',
        place: '',
      });
    }

    const step = steps.at(-1)?.event === event ? null : electionStep(steps, ensemble, note, false);
    if (step !== null) steps.push({ event, at, ...step });
  }

  if (quorumChanges.at(-1)?.isPossible === false) track(states, at, { use: 'no-quorum', place: '' });
  else track(states, at, isElectionOpen(steps) ? { use: 'election', place: '' } : null);
}

/** Returns the known parts of a time without a working quorum, in order. */
export function divideLeaderless(leaderless: Piece, { states, timeouts }: OutageLog): Piece[] {
  let pieces = cover(leaderless, states);
  for (const timeout of timeouts.filter(({ from, to }) => from < leaderless.to && to > leaderless.from)) {
    pieces = pieces.flatMap((piece) => (piece.use === 'leaderless' ? cover(piece, [timeout]) : piece));
  }
  return pieces.filter(({ use }) => use !== 'leaderless');
}

/** Returns the waits for TCP after each repair that gave a leader its quorum back. An action or an election ends one. */
export function listBackoffs({ actions, steps }: OutageLog): Piece[] {
  return actions.flatMap(({ event, at, hasQuorum, backoffUs = 0 }, i): Piece[] => {
    if (backoffUs === 0 || !hasQuorum || actions[i - 1]?.hasQuorum !== false) return [];

    const election = steps.find((step) => step.event > event);
    const to = Math.min(at + backoffUs, actions[i + 1]?.at ?? Infinity, election?.at ?? Infinity);
    return [{ from: at, to, use: 'backoff', place: '' }];
  });
}
