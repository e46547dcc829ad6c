/** The step for a server that comes back from a crash with less than it had acked. */

import type { Zxid } from '../../base/zxid.ts';
import { nodeOfSid } from '../../ensemble/views.ts';
import { stepPosition, STEP_WEIGHTS, subjectAndVerb, type StepCandidate } from './candidate.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType, type RecordedNoteOf } from './history.ts';

interface ShortRecovery {
  readonly load: RecordedNoteOf<'recovered'>;
  /** What the server had acked, and lacks since this recovery. */
  readonly missing: readonly Zxid[];
}

/** Adds the step if the recovery lacks the violation's transaction, or else if it's by a server at fault. */
export function withShortRecovery(
  evidence: ViolationEvidence,
  steps: readonly StepCandidate[],
): readonly StepCandidate[] {
  const { history, names, servers, zxids, violation } = evidence;
  const recoveries = notesOfType(history, 'recovered')
    .filter(({ event }) => event < violation.event)
    .map((load): ShortRecovery => ({ load, missing: listMissingAcked(evidence, load) }))
    .filter(({ missing }) => missing.length > 0);

  const direct = recoveries.filter(({ missing }) => zxids.some((zxid) => missing.includes(zxid)));
  const isAtFault = ({ load }: ShortRecovery): boolean => servers.includes(load.node);
  const chosen = direct.findLast(isAtFault) ?? direct.at(-1) ?? recoveries.findLast(isAtFault);
  const acked = zxids.find((zxid) => chosen?.missing.includes(zxid)) ?? chosen?.missing.at(-1);
  if (chosen === undefined || acked === undefined) return steps;

  const { node, event, note } = chosen.load;
  const extent = note.lastProcessedZxid <= 0 ? 'no transactions' : `only through ${names.zxid(note.lastProcessedZxid)}`;
  const others = unique(
    recoveries.flatMap(({ load, missing }) => (load.node !== node && missing.includes(acked) ? load.node : [])),
  );
  const ordinary = steps.find((each) => each.kind === 'recovery' && each.event === event);
  const alike =
    others.length === 0
      ? []
      : [`${subjectAndVerb(others, names, 'comes', 'come')} back without ${names.zxid(acked)} too.`];

  const step: StepCandidate = {
    ...stepPosition(chosen.load),
    kind: 'recovery',
    weight: STEP_WEIGHTS.direct,
    title: `${names.node(node)} recovers ${extent}, although it had acked ${names.zxid(acked)}`,
    sentences: [...(ordinary?.sentences ?? []), ...alike],
    servers: [node],
    zxids: [acked],
  };

  return [...steps.filter((each) => each !== ordinary), step].sort((a, b) => a.event - b.event);
}

function listMissingAcked(
  { history, ensemble }: ViolationEvidence,
  { node, event, note }: RecordedNoteOf<'recovered'>,
): Zxid[] {
  // A running server reloads its data too, as after a truncation, which has a step of its own.
  const previous = latestNote(history, 'recovered', node, event - 1)?.event ?? 0;
  const down = latestNote(history, 'node-down', node, event);
  if (down === undefined || down.event < previous) return [];

  const truncated = notesOfType(history, 'truncated').flatMap((each) =>
    each.node === node && each.event < event ? (each.log?.lost ?? []) : [],
  );
  const hadBefore = latestNote(history, 'recovered', node, previous)?.note.lastProcessedZxid ?? 0;
  return notesOfType(history, 'committed')
    .filter((commit) => commit.event < event && commit.note.zxid > note.lastProcessedZxid)
    .filter((commit) => commit.event > previous || commit.note.zxid <= hadBefore)
    .filter((commit) => commit.note.acks.some((sid) => nodeOfSid(ensemble, sid) === node))
    .map((commit) => commit.note.zxid)
    .filter((zxid) => !truncated.includes(zxid));
}
