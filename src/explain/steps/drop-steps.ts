/**
 * ZooKeeper relies on TCP, so a packet that a script drops or duplicates can break an invariant without any bug. The
 * explanation has to say so.
 */

import { makesLate, type CaughtNote } from '../../kernel/network-note.ts';
import { markImpossibleOnTcp } from '../../text/narration/ensemble.ts';
import { packetName } from '../../text/narration/network.ts';
import { proveCatch } from '../../view/causes/proofs.ts';
import { type FaultSnapshot } from '../../view/record/fault-spans.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { isCleared } from './cleared-faults.ts';
import type { ViolationEvidence } from './evidence.ts';
import { notesOfType, type RecordedNote } from './history.ts';

/**
 * Returns a step for the last packet that a `drop` or a `duplicate` took, preferably one to or from a node in
 * `concerned`.
 */
export function dropSteps(evidence: ViolationEvidence, concerned: readonly number[]): StepCandidate[] {
  const { history, violation, names } = evidence;
  const hits = notesOfType(history, 'packet-caught').filter((each) => {
    const onset = makesLate(each.note) ? undefined : findCatchOnset(history.faultSnapshots, each);
    return onset !== undefined && each.event < violation.event && !isCleared(evidence, { events: [onset] });
  });

  const hit =
    hits.findLast(({ note }) => concerned.includes(note.receiver)) ??
    hits.findLast(({ note }) => concerned.includes(note.sender)) ??
    hits.at(-1);
  if (hit === undefined) return [];

  const { note } = hit;
  const receiver = names.node(note.receiver);
  const [verb, outcome] =
    note.action === 'drop'
      ? ['drops', 'never gets it, but the connection stays open']
      : ['duplicates', 'gets it twice'];
  return [
    {
      ...stepPosition(hit),
      kind: 'fault',
      weight: STEP_WEIGHTS.subject + 1,
      title: `the network ${verb} ${packetName(note, names)} from ${names.node(note.sender)} to ${receiver}`,
      sentences: [`${markImpossibleOnTcp(`${receiver} ${outcome}`)}.`],
      servers: evidence.ensemble.servers
        .map(({ node }) => node)
        .filter((node) => node === note.sender || node === note.receiver),
    },
  ];
}

/** Returns the event of the fault that caught a packet; undefined if that was before the record began. */
export function findCatchOnset(
  faultSnapshots: readonly FaultSnapshot[],
  caught: RecordedNote<CaughtNote>,
): number | undefined {
  return proveCatch({ evidence: { faultSnapshots } }, caught)[0];
}
