/** Some invariants concern only a server's insides. Their last step says what follows in this run. */

import { escapeControlChars, truncateText } from '../../base/text.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { isRejection } from '../../measurements/requests.ts';
import { describeViolation, type PropertyId, type Violation } from '../../properties/catalog.ts';
import { describeExit } from '../../text/narration/exits.ts';
import { operationText } from '../../text/narration/operations.ts';
import { timeSpanText } from '../../text/time.ts';
import type { ReplayedRun } from './evidence.ts';
import type { ExplanationStep } from './explanation.ts';
import { latestNote, notesOfType } from './history.ts';

const INTERNAL_INVARIANTS: readonly PropertyId[] = ['I-CODE', 'I-LOG', 'I-PO'];
const LEFT_ROLES = {
  LEADING: 'steps down',
  FOLLOWING: 'stops following',
  OBSERVING: 'stops observing',
  LOOKING: 'stops voting',
} as const;

export function needsAftermath({ property }: Violation): boolean {
  return INTERNAL_INVARIANTS.includes(property);
}

/** The run and its history must have continued past the violation. `violations` are all that it has had since its start. */
export function withAftermath(
  replayed: ReplayedRun,
  steps: readonly ExplanationStep[],
  violations: readonly Violation[],
): ExplanationStep[] {
  const { violation, ensemble } = replayed;
  const names = makeNameLookup(ensemble);
  const next = violations.find((each) => !needsAftermath(each) && each.event > violation.event);
  const harm =
    next === undefined
      ? describeFailure(replayed, names)
      : `Later, ${describeViolation(next, names)} (${next.property}).`;

  return steps.map((step) => {
    if (step.kind !== 'violation') return step;
    const sentences = [...serverSentences(replayed, step.node, names), harm ?? describeQuiet(replayed)];
    return { ...step, text: `${step.text} ${escapeControlChars(sentences.join(' '))}`.trim() };
  });
}

/** Says if the server gives up before the next fault, which would be a cause of its own, and when it's back. */
function serverSentences({ history, violation }: ReplayedRun, server: number, names: NameLookup): string[] {
  const fault = notesOfType(history, 'acted').find(
    ({ event, note }) => event > violation.event && note.action.type !== 'invoke',
  );
  const follows = ({ node, event }: { node: number; event: number }): boolean =>
    node === server && event >= violation.event && event < (fault?.event ?? Infinity);
  const exit = history.exits.find(follows);
  const end = exit ?? notesOfType(history, 'left-role').find(follows);
  if (end === undefined) return [];

  const verb = end.note.type === 'left-role' ? LEFT_ROLES[end.note.role] : describeExit(end.note.why);
  const back = notesOfType(history, 'serving').find(
    ({ node, event, note }) => node === server && event > end.event && note.serving,
  );
  const comeback =
    back === undefined ? '' : `, and doesn't serve clients until ${timeSpanText(back.at - end.at)} later`;
  return [`Then ${names.node(server)} ${verb}${comeback}.`];
}

function describeFailure({ history, violation }: ReplayedRun, names: NameLookup): string | null {
  const replies = notesOfType(history, 'client-returned');
  const failed = replies.find(
    ({ event, note }) => event >= violation.event && note.error !== 'OK' && !isRejection(note.error),
  );
  if (failed !== undefined) {
    return `Later, ${names.node(failed.node)}'s ${truncateText(operationText(failed.note.operation), 40)} fails with ${failed.note.error}.`;
  }

  const dropped = notesOfType(history, 'client-state').find(({ node, event, note }) => {
    if (event < violation.event || note.state === 'CONNECTED' || ['closed', 'abandoned', 'opened'].includes(note.why)) {
      return false;
    }
    return note.state === 'CLOSED' || latestNote(history, 'client-state', node, event - 1)?.note.state === 'CONNECTED';
  });
  if (dropped === undefined) return null;
  return `Later, ${names.node(dropped.node)} loses its ${dropped.note.state === 'CLOSED' ? 'session' : 'connection'}.`;
}

function describeQuiet({ history, violation, ensemble: { world } }: ReplayedRun): string {
  if (world.now === violation.at) return "The run ends here, so it doesn't show what this costs clients.";

  const isWaiting = history.requests.all.some(({ reply }) => reply === undefined);
  const span = timeSpanText(world.now - violation.at);
  return `No request fails in the next ${span}${isWaiting ? ', but not all have a reply by then' : ''}.`;
}
