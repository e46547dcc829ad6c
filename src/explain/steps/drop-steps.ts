/**
 * ZooKeeper relies on TCP, so a packet that a script drops can break an invariant without any bug. The explanation has
 * to say so.
 */

import { markImpossibleOnTcp } from '../../text/narration/ensemble.ts';
import { packetName } from '../../text/narration/network.ts';
import { findRuleOnset } from '../../view/record/fault-spans.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { isCleared } from './cleared-faults.ts';
import type { ViolationEvidence } from './evidence.ts';
import { notesOfType } from './history.ts';

/** Returns a step for the last packet that a `drop` took, preferably one to or from a node in `concerned`. */
export function dropSteps(evidence: ViolationEvidence, concerned: readonly number[]): StepCandidate[] {
  const { history, violation, names } = evidence;
  const drops = notesOfType(history, 'packet-dropped').filter(({ event, note }) => {
    const onset =
      note.why === 'rule' && note.rule !== undefined ? findRuleOnset(history.faultSnapshots, note.rule) : undefined;
    return onset !== undefined && event < violation.event && !isCleared(evidence, { events: [onset] });
  });

  const drop =
    drops.findLast(({ note }) => concerned.includes(note.receiver)) ??
    drops.findLast(({ note }) => concerned.includes(note.sender)) ??
    drops.at(-1);
  if (drop === undefined) return [];

  const { note } = drop;
  const receiver = names.node(note.receiver);
  return [
    {
      ...stepPosition(drop),
      kind: 'fault',
      weight: STEP_WEIGHTS.subject + 1,
      title: `the network drops ${packetName(note, names)} from ${names.node(note.sender)} to ${receiver}`,
      sentences: [`${markImpossibleOnTcp(`${receiver} never gets it, but the connection stays open`)}.`],
      servers: evidence.ensemble.servers
        .map(({ node }) => node)
        .filter((node) => node === note.sender || node === note.receiver),
    },
  ];
}
