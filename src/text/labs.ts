/** Texts of course labs, which compare a student's answers with the correct ones. */

import { pluralize } from '../base/english.ts';
import { truncateText } from '../base/text.ts';
import { epochOf, zxidText } from '../base/zxid.ts';
import type { NameLookup } from '../ensemble/names.ts';
import type { SourceLine } from '../programs/program.ts';
import type { SyncPlan } from '../zookeeper/zab/sync-plan.ts';
import type { Vote } from '../zookeeper/zab/vote.ts';
import { formatCallInline } from './lab-calls.ts';
import { atLine, sourceLineText } from './narration/programs.ts';
import { shortTimeText } from './time.ts';

function voteText({ leader, peerEpoch, zxid }: Vote, name = `s${leader}`): string {
  return `${name} (epoch ${peerEpoch}, zxid ${zxidText(zxid)})`;
}

/** Formats a percentage as a factor: 120 becomes 1.2. */
const percentAsFactor = (percent: number): string => `${Math.floor(percent / 100)}.${Math.floor((percent % 100) / 10)}`;

export const LAB_TEXT = {
  messages: 'messages between servers',
  fixFirst: 'Fix this first',
  stillFails: 'The run that failed last time still fails',
  /** An edit can shift a run's timing, so one that passes doesn't show that the mistake is gone. */
  passesNow: 'The run that failed last time passes now.',
  partial: ({ runs, runsNeeded }: { readonly runs: number; readonly runsNeeded: number }): string =>
    `partial grade: only ${runs} of the ${runsNeeded} runs that a whole grade needs`,
  notRetried: (why: string): string => `The run that failed last time can't be retried. ${why}`,
  withheld: 'Your points count once your code does better than the starter on any test.',
  allTests: (passed: number, tests: number): string => `All tests: ${passed} of ${tests} passed`,
  otherVote: (candidate: Vote, mine: Vote, answer: boolean, { server }: NameLookup): string => {
    const theirs = voteText(candidate, server(candidate.leader));
    const own = voteText(mine, server(mine.leader));
    if (theirs === own) return `your \`voteBeats\` said that ${own} beats an identical vote`;
    return answer
      ? `your \`voteBeats\` preferred ${theirs} to ${own}, which is the better vote`
      : `your \`voteBeats\` kept ${own} although ${theirs} is the better vote`;
  },
  otherQuorum: (sids: readonly number[], voters: readonly number[], answer: boolean, { servers }: NameLookup): string =>
    `your \`containsQuorum\` said that {${sids.length === 0 ? '' : servers(sids)}} ${answer ? 'is' : "isn't"} a quorum of {${servers(voters)}}`,
  beatsItself: (vote: Vote): string => `a vote for ${voteText(vote)} beats an identical vote`,
  noOrder: (one: Vote, other: Vote, isBoth: boolean): string =>
    isBoth
      ? `${voteText(one)} and ${voteText(other)} beat each other`
      : `neither ${voteText(one)} nor ${voteText(other)} beats the other`,
  circle: (one: Vote, other: Vote, third: Vote): string =>
    `the order has a cycle: ${[one, other, third, one].map((vote) => voteText(vote)).join(' beats ')}`,
  twoDigitEpoch: (candidate: Vote, mine: Vote, answer: boolean): string =>
    `it said that ${voteText(candidate)} ${answer ? 'beats' : "doesn't beat"} ${voteText(mine)}, although it gets such votes right in epochs 1 to 3`,
  otherGroup: (sids: readonly number[], voters: readonly number[], answer: boolean): string =>
    `it returned ${answer} for sids [${sids.join(', ')}] and voters [${voters.join(', ')}]`,
  otherSync: (peerLastZxid: number, answer: SyncPlan, right: SyncPlan): string =>
    `your \`planSync\` returned ${syncPlanText(answer)} for a follower whose last zxid is ${zxidText(peerLastZxid)}, but it needed ${syncPlanText(right)}${crossedEpochText(peerLastZxid, answer, right)}`,
  wrongSync: (peerLastZxid: number, answer: SyncPlan, right: SyncPlan): string =>
    `it returned ${syncPlanText(answer)} for a follower whose last zxid is ${zxidText(peerLastZxid)}, but it needed ${syncPlanText(right)}`,
  needlessSnapshot: (peerLastZxid: number, right: SyncPlan): string =>
    `your \`planSync\` returned SNAP for a follower whose last zxid is ${zxidText(peerLastZxid)}, but ${syncPlanText(right)} is enough`,
  costlySync: (percent: number): string => `it sends ${percentAsFactor(percent)} times as many bytes as necessary`,
  hidden: (held: number, runs: number, messages: number | null, isPractice: boolean): string =>
    `${held} of ${runs} ${isPractice ? 'practice' : 'hidden'} runs passed${messages === null ? '' : `, using ${percentAsFactor(messages)} times as many messages as ZooKeeper`}`,
  worstFailure: (isUnsafe: boolean, handled: number, situations: number, example: string | null): string =>
    `The worst failure decides: your code ${isUnsafe ? 'is unsafe' : 'gets stuck or throws an error'} in ${example === null ? 'a run with random faults' : `the run "${example}"`}. It handles ${handled} of ${pluralize(situations, 'scripted situation')}.`,
  hunt: (runs: number, isPractice: boolean): string =>
    `a hunt with ${pluralize(runs, `${isPractice ? 'practice' : 'hidden'} run`)}`,
  lastAnswer: (client: string, message: string): string =>
    `${client}'s last answer to a call was an error: ${truncateText(message, 200)}`,
  oneFile: (file: string): string => `Only the lab's own files can be imported, so keep all your code in ${file}.`,
  scenariosFirst: 'The hunt starts once every public scenario passes.',
  unrepeatable: (property: string): string => `a run violated ${property}, but it couldn't be saved as a scenario`,
  tooBusy:
    'a run reached its limit of events before it could be checked. Look for a loop that sends requests without waiting',
  notCounted: (title: string): string => `no better than the starter yet (${title})`,
  unknownField: (caller: string, field: string, meant: string | null, known: readonly string[]): string =>
    `Your \`${caller}\` reads \`${truncateText(field, 40)}\`, but there's no such field. ${meant === null ? `The fields are ${known.join(', ')}.` : `Did you mean \`${meant}\`?`}`,
  warningAt: (place: SourceLine, warning: string): string => `Warning for ${sourceLineText(place)}: ${warning}`,
  print: (atUs: number, client: string, place: SourceLine | null, text: string): string =>
    `${shortTimeText(atUs)}, ${client}${atLine(place)}: ${text}`,
  sameError: 'The same error as above.',
  nobodyServes:
    "the ensemble doesn't recover after the faults end, because servers have exited. With ZooKeeper's own code, it does recover",
  longer: (lines: number, least: number): string => `your script has ${lines} lines, but it can be done in ${least}`,
  broken: (property: string): string => `${property} is violated, but your script must not violate any invariant`,
  otherAnswer: (name: string, args: readonly unknown[], answer: unknown, right: unknown): string =>
    `your \`${formatCallInline({ name, args })}\` returned ${JSON.stringify(answer)}, but ZooKeeper's returns ${JSON.stringify(right)}`,
  likeStarter: (points: number, of: number): string =>
    `The starter earns this much too. You'll get ${points} of ${of} here once your code does better than the starter on any item.`,
  notTriggered: (bug: string, isSometimes: boolean): string =>
    `${bug} isn't triggered ${isSometimes ? 'reliably ' : ''}yet`,
  invalidAnswer: (bug: string): string => `${bug}'s answer can't run`,
  needsShorterScript: (bug: string): string => `${bug} needs a shorter script`,
  needsNearMiss: (bug: string): string => `${bug} needs a near miss`,
  otherBugs: "the bugs in this file aren't the ones assigned to this student",
  brokenWithout: (property: string): string => `${property} is violated even without the bug`,
  breaksSeldom: (times: number, seeds: number, least: number): string =>
    `the script violates an invariant with ${times} of ${seeds} seeds, but it needs at least ${least}`,
  failedLine: (line: number, problem: string, times: number, seeds: number): string =>
    `with ${times} of ${seeds} seeds, line ${line} of the script didn't work: ${problem}`,
  firstTheScript: 'the near miss is graded only after the script triggers the bug',
  noNearMiss: (lines: number): string =>
    `"near-miss" must give exactly one line number (1 to ${lines}) and a different line to replace it with`,
  brokenToo: (property: string): string => `${property} is still violated in the near miss`,
  otherOrder: (first: string, second: string): string => `your plan has \`${first}\` before \`${second}\``,
  /**
   * Explains whether the order of two steps matters. `truth` is the step that must come first; null if either order is
   * safe.
   */
  pair: (first: string, second: string, truth: string | null): string => {
    if (truth === null) {
      return `\`${first}\` before \`${second}\`: the order doesn't matter, because swapping them is safe`;
    }
    const loses = truth === first ? 'swapping them can lose a write' : 'this order can lose a write';
    return `\`${first}\` before \`${second}\`: the order matters, because ${loses}`;
  },
} as const;

/** Says why a TRUNC into an earlier epoch needed to be a SNAP. Empty for any other mistake. */
function crossedEpochText(peerLastZxid: number, answer: SyncPlan, right: SyncPlan): string {
  const crossesEpoch = answer.mode === 'TRUNC' && right.mode === 'SNAP' && epochOf(answer.zxid) < epochOf(peerLastZxid);
  return crossesEpoch
    ? '. A TRUNC across epochs is unsafe, because the follower may have the older transactions only in a snapshot'
    : '';
}

function syncPlanText({ mode, zxid, proposals }: SyncPlan): string {
  if (mode === 'TRUNC') return `TRUNC to ${zxidText(zxid)}`;
  if (mode === 'SNAP') return 'SNAP';

  const first = proposals[0];
  const last = proposals.at(-1);
  if (first === undefined || last === undefined) return 'an empty DIFF';
  return first === last
    ? `DIFF with ${zxidText(first.zxid)}`
    : `DIFF with ${zxidText(first.zxid)} to ${zxidText(last.zxid)}`;
}
