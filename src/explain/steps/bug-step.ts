/**
 * Builds the explanation step at which an injected bug decides the outcome, including what the fixed code would have
 * done.
 */

import type { TraceEvent } from '../../actions/trace-event.ts';
import { isServer } from '../../ensemble/views.ts';
import type { Mutation } from '../../mutations/mutation.ts';
import { describeMistake } from '../../text/bugs/mistakes.ts';
import { decisionQuestion, type DifferingDecision } from '../../text/decisions/questions.ts';
import { describeDeed } from '../../text/decisive-step.ts';
import { nameStudentCode } from '../../text/student-code.ts';
import { describeDecisionContext } from '../../view/compare/headline.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { callStep } from './client-steps.ts';
import { findStaleWrite, traceData } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import type { BugFixContrast } from './explanation.ts';
import { endOfLeaving, latestNote } from './history.ts';
import { txnText } from './write-steps.ts';

/**
 * The event that causes the violation, and the decisions in it that the fix answers differently. `mine` is the bug's
 * answer.
 */
export interface DecisiveEvent {
  readonly event: TraceEvent;
  readonly decisions: readonly DifferingDecision[];
  /** The bugs that the fix removes. */
  readonly bugs: readonly Mutation[];
}

/** Display labels for the steps of every plan. A plan is a decision whose value is an ordered list of steps. */
const PLAN_STEP_LABELS: Readonly<Record<string, string>> = {
  snapshot: 'snapshot',
  'start-processors': 'start processors',
  'append-synced': 'log writes',
  'enqueue-to-sync': 'queue writes',
  'write-current-epoch': 'write epoch',
  publish: 'serve clients',
  'log-pending': 'log pending writes',
  'commit-pending': 'commit pending writes',
  unpublish: 'stop serving',
  'join-commit': 'finish commits',
  'drain-sync': 'finish logging',
  'fast-forward': 'apply log',
  'queue-sync': 'plan sync',
  'queue-newleader': 'queue NEWLEADER',
  load: 'load data',
  'pass-on': 'ack',
};

export function bugStep(evidence: ViolationEvidence, { event, decisions, bugs }: DecisiveEvent): StepCandidate {
  const { ensemble, names } = evidence;
  const moment = describeDecisionContext([event], ensemble, names);
  const requested = decisions.flatMap((decision) => {
    const question = decisionQuestion(decision, moment);
    return question === null ? [] : [{ decision, ...question }];
  });

  const [first] = requested;
  const decision = first?.decision ?? decisions[0];
  const answers = first === undefined ? null : { bug: [first.mine], fix: [first.theirs] };
  const plans = decision === undefined ? null : planContrast(decision);
  const mistake = decision === undefined || event.node < 0 ? null : describeMistake(bugs, decision.name);
  const callout = mistake === null ? 'Made the decision that causes the violation' : `Bug: ${mistake}`;
  const ids = bugs.map(({ id }) => id);
  const isOwnChange = bugs.length > 0 && bugs.every(({ file, isSealed }) => file !== undefined && isSealed !== true);
  const studentCode = nameStudentCode(ids, decision?.name) ?? (isOwnChange ? 'your change' : null);

  const deed = describeDeed({ node: event.node, mistake, studentCode });

  return {
    kind: 'bug',
    weight: STEP_WEIGHTS.bug,
    event: event.id,
    at: event.at,
    until: endOfLeaving(evidence.history, { node: event.node, event: event.id }),
    node: event.node,
    title: event.node < 0 ? deed : `${moment.who} ${deed}`,
    ...(mistake !== null && { mistake }),
    ...(studentCode !== null && { studentCode }),
    sentences: first === undefined ? replySentences(evidence, event) : [first.question],
    contrast: answers === null || (plans !== null && !['Yes', 'No'].includes(first?.mine ?? '')) ? plans : answers,
    [isServer(ensemble, event.node) ? 'servers' : 'clients']: event.node < 0 ? [] : [event.node],
    callouts: event.node < 0 ? [] : [{ node: event.node, text: callout }],
  };
}

/** A recipe is a whole function, so there's no question to ask. What it acted on is the last reply. */
function replySentences(evidence: ViolationEvidence, { id, node }: TraceEvent): string[] {
  const { history, names } = evidence;
  const reply = latestNote(history, 'client-returned', node, id);
  const began = latestNote(history, 'client-sequence', node, id)?.event ?? Infinity;
  if (reply === undefined || reply.event < began) return [];

  const { title, sentences } = callStep(evidence, reply, STEP_WEIGHTS.bug);
  const told = [`${title}.`, ...sentences];
  const missed = findStaleWrite(traceData(evidence), reply);
  if (missed === undefined || reply.note.server === null) return told;

  const write = `${names.zxid(missed.zxid)}, ${txnText(missed.proposal.note.txn, names)}`;
  return [...told, `That's a stale read, because ${names.node(reply.note.server)} hadn't applied ${write}.`];
}

/**
 * Shows the part of two plans that differs. Returns null if the decision isn't a plan, or if both have the same steps
 * in the same order.
 */
function planContrast({ mine, theirs }: DifferingDecision): BugFixContrast | null {
  if (!Array.isArray(mine) || !Array.isArray(theirs)) return null;
  const bug = labelsOf(mine);
  const fix = labelsOf(theirs);
  if (bug.join() === fix.join()) return null;

  while (bug.length > 1 && fix.length > 1 && bug[0] === fix[0]) for (const plan of [bug, fix]) plan.shift();
  while (bug.length > 1 && fix.length > 1 && bug.at(-1) === fix.at(-1)) for (const plan of [bug, fix]) plan.pop();
  return { bug, fix };
}

function labelsOf(plan: readonly unknown[]): string[] {
  return plan.flat().map((step) => PLAN_STEP_LABELS[String(step)] ?? String(step).replaceAll('-', ' '));
}
