/** The sentence for each step, which the caption and Story share. */
import { describeLeftRole } from '../../src/text/narration/left-role.ts';
import { chosenFaults } from '../../src/view/live/clicks.ts';
import type { FaultAction } from '../../src/view/live/fault-actions.ts';
import type { Step, StepFacts } from '../../src/view/live/steps.ts';
import type { RunInfo } from '../protocol/protocol.ts';
import { roleStepText, shortPath } from './application.ts';
import { asSentence, voteText, type Caption } from './captions.ts';
import { clientStepText } from './client-steps.ts';
import { clauseText, faultsText } from './injected-faults.ts';
import { listText } from './lists.ts';
import { pathsText, processStepText } from './process-steps.ts';
import { logReportText, syncChoiceText, syncEndText, upToDateText } from './sync.ts';

/** `isSlow` is set when the earlier steps of a brief sequence have been shown. */
export function stepCaption(
  { event, facts, sequence }: Step,
  { run }: { readonly run: RunInfo | null },
  isSlow: boolean,
): Caption {
  return {
    key: `step ${event}`,
    text: stepText(facts, sequence.isBrief && !isSlow, run),
    isCounting: false,
    isAboutState: false,
  };
}

/** `isAlone` is set if the earlier steps of its sequence weren't shown. */
export function stepText(facts: StepFacts, isAlone: boolean, run: RunInfo | null = null): string {
  switch (facts.kind) {
    case 'event':
      return asSentence(facts.sentence, run);
    case 'fault':
      return facts.sentence ?? actionsText(facts.actions, run) + ownedText(facts);
    case 'added':
      return `A new server, ${facts.server}, starts.${facts.isOutsider ? ' It isn’t a voter yet, so its acks won’t count.' : ''}`;
    case 'called-off':
      return `${facts.leader} has a quorum again, so it stays the leader.`;
    case 'registration':
      return registrationText(facts);
    case 'process':
      return processStepText(facts);
    case 'role':
      return roleStepText(facts);
    case 'off-course':
      return `The script has gone off course: “${facts.line}” ${facts.hasTimedOut ? 'timed out' : 'was skipped'}.`;
    case 'trigger':
      return triggerText(facts);
    case 'latecomer':
      return `${facts.server} joins the election, and first votes for itself.`;
    case 'vote':
      return voteText(facts);
    case 'winner':
      return `${facts.server} wins the election with a quorum of votes.`;
    case 'epoch':
      return `${facts.server} proposes epoch ${facts.epoch}. Servers that accept it will refuse any older leader.`;
    case 'report':
      return logReportText(facts.report);
    case 'up-to-date':
      return upToDateText(facts.sync);
    case 'sync':
      return syncChoiceText(facts.sync);
    case 'synced':
      return syncEndText(listText(facts.learners, 'server'), facts.learners.length, facts.sync, facts.end);
    case 'established':
      if (facts.epoch === 0) return `${facts.server} is running standalone.`;
      return isAlone || facts.followers.length === 0
        ? `${facts.server} has won an election and now leads epoch ${facts.epoch}.`
        : `${facts.server} brings ${listText(facts.followers, 'follower')} in sync and now leads epoch ${facts.epoch}.`;
    default:
      return clientStepText(facts, isAlone);
  }
}

/** Describes the actions of one click or script line. */
export function actionsText(actions: readonly [FaultAction, ...FaultAction[]], run: RunInfo | null): string {
  const [{ isByUser, text }] = actions;
  const [first, ...others] = chosenFaults(actions);
  if (first !== undefined) return faultsText({ faults: [first, ...others], faultCount: 1 + others.length }, 'present');

  const clause = clauseText(actions, isByUser ? 'active' : 'present');
  return asSentence(clause === null ? text : `${isByUser ? 'you ' : ''}${clause}`, run);
}

function ownedText({ actions, owned }: Extract<StepFacts, { readonly kind: 'fault' }>): string {
  if (owned.length === 0) return '';

  const isOne = new Set(actions.flatMap(({ targets }) => targets)).size === 1;
  return ` ${isOne ? 'Its session still owns' : 'Their sessions still own'} ${pathsText(owned)}.`;
}

function registrationText({ client, path, outcome }: Extract<StepFacts, { readonly kind: 'registration' }>): string {
  const znode = shortPath(path);
  if (outcome.is === 'failed') return `${client} can’t create ${znode} (${outcome.error}).`;
  if (outcome.is === 'held') {
    return `${znode} already exists, and doesn’t belong to ${client}’s session, so ${client} waits for its deletion.`;
  }
  return `${client} registers as ${znode}, an ephemeral znode that lasts as long as its session.`;
}

function triggerText({ server, leader, why }: Extract<StepFacts, { readonly kind: 'trigger' }>): string {
  if (why === null) return `${server} starts an election by voting for itself.`;
  if (why === 'leader-silent') return `${server} gives up on ${leader} and starts an election.`;
  if (why === 'leader-lost') return `${server} loses its connection to ${leader} and starts an election.`;
  return `${server} ${describeLeftRole({ type: 'left-role', role: leader === server ? 'LEADING' : 'FOLLOWING', why, operands: [] })}.`;
}
