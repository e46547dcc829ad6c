/** Explains what the packets that a `hold` or a `delay` caught have to do with a failed line. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isBlocking, listBlockedPackets, type CaughtNote } from '../../kernel/network-note.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { adviseOnBlockedRequest, causesClientTimeout } from '../../simulation/warnings/blocked-requests.ts';
import { CATCHES_TOLD, describeCaughtPacket, describePartialReach } from '../../text/narration/caught-packets.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import { findRuleOnset } from '../../view/record/fault-spans.ts';
import { QUORUM_PORT } from '../../zookeeper/zab/packet.ts';
import type { RecordedNote } from '../steps/history.ts';
import { decisive, stepOf } from './account.ts';
import { causeOf, type Cause } from './cause.ts';
import type { Scene } from './record.ts';

type Catch = RecordedNote<CaughtNote>;

/** It isn't rewound, so an earlier scene must ignore the later entries. */
export interface CatchRecord {
  readonly all: Catch[];
  /** Those that are still late, as of the latest event. */
  blocking: readonly Catch[];
  /** The timeouts between a learner and its leader that ran out while a caught packet blocked their connection. */
  readonly timeouts: { readonly event: number; readonly learner: number; readonly blocker: Catch }[];
  /** The packets that made a client time out, by the event of that timeout. */
  readonly clientBlockers: Map<number, Catch>;
}

export function recordCatches(catches: CatchRecord, ensemble: Ensemble): void {
  const { all, timeouts, clientBlockers } = catches;
  const { world } = ensemble;
  const { id: event, at, node } = world.record;
  const culprit = catches.blocking.find(({ note }) => causesClientTimeout(world, note));
  if (culprit !== undefined) clientBlockers.set(event, culprit);

  const caught = notesOf(world.record).flatMap((note) =>
    note.type === 'packet-caught' ? { event, at, node, note } : [],
  );
  all.push(...caught);

  // One catch a connection is enough, since the others wait behind it.
  const blocking = catches.blocking.filter(({ note }) => isBlocking(world, note));
  catches.blocking = [
    ...blocking,
    ...caught.filter(
      ({ note }) => !blocking.some((each) => each.note.link === note.link && each.note.side === note.side),
    ),
  ];

  for (const note of notesOf(world.record)) {
    const learner = all.length === 0 ? undefined : findTimedOutLearner(ensemble, note);
    if (learner === undefined) continue;

    // A leader also misses the answers to pings that never arrived.
    const isInTheWay = ({ port, sender, receiver }: CaughtNote): boolean =>
      port === QUORUM_PORT && (receiver === learner || (sender === learner && receiver === node));
    const blocker = all.find((each) => isInTheWay(each.note) && isBlocking(world, each.note));
    if (blocker !== undefined) timeouts.push({ event, learner, blocker });
  }
}

function findTimedOutLearner({ world, servers }: Ensemble, note: EventNote): number | undefined {
  if (note.type === 'left-role') return note.why === 'leader-silent' ? world.record.node : undefined;
  if (note.type !== 'handler-closed' || !note.why.endsWith('timeout')) return undefined;

  return servers.findLast(({ sid }) => sid === note.sid)?.node;
}

/** Why a server hasn't received a commit; null unless it's a caught packet, or waits behind one. */
export function explainBlockedCommit(scene: Scene, server: number, zxid: Zxid): Cause | null {
  const blocksCommit = ({ note }: Catch): boolean =>
    note.receiver === server &&
    listBlockedPackets(scene.ensemble.world, note).some(
      ({ packet }) => packet.zxid === zxid && /^(COMMIT|INFORM)/.test(packet.type),
    );
  const blocker = listCatches(scene).find(blocksCommit);
  return blocker === undefined ? null : blame(scene, blocker, blocker.note.zxid !== zxid);
}

/**
 * Why a learner left its leader in the second of these events; null unless a caught packet made one of them time out
 * after the first.
 */
export function explainStarvation(
  scene: Scene,
  learner: number,
  [after, until]: readonly [number, number],
): Cause | null {
  const timeout = scene.catches.timeouts.find(
    (each) => each.learner === learner && each.event > after && each.event <= until,
  );
  if (timeout === undefined) return null;

  return causeOf('starved', { server: scene.names.node(learner) }, { because: blame(scene, timeout.blocker, true) });
}

/** Why a client timed out in this event; null unless a caught packet kept its server from answering. */
export function explainClientTimeout(scene: Scene, event: number): Cause | null {
  const blocker = scene.catches.clientBlockers.get(event);
  return blocker === undefined ? null : blame(scene, blocker, blocker.note.port !== QUORUM_PORT);
}

/** Says what to write if the failed line was waiting for a reply that a caught packet kept back. */
export function adviseOnBlockedLine({ catches, ensemble, names }: Scene, line: ScriptLine | undefined): string[] {
  const blocker = catches.clientBlockers.get(ensemble.world.events);
  if (blocker === undefined || line?.verb !== 'operation' || line.async === true) return [];

  return [`${adviseOnBlockedRequest(blocker.note, names.node(ensemble.world.record.node), names)}.`];
}

/** A fault's announcement adds nothing to the step of the packet that used it up. */
export function withoutAnnouncements(scene: Scene, steps: readonly CausalStep[]): CausalStep[] {
  const onsets = listToldCatches(scene).map(
    ({ note }) => note.isLast && note.rule !== null && findRuleOnset(scene.evidence.faultSnapshots, note.rule),
  );
  return steps.filter(({ event }) => !onsets.includes(event));
}

function blame({ names, evidence }: Scene, { event, note }: Catch, blockedOthers: boolean): Cause {
  const facts = { packet: describeCaughtPacket(note, names), isHeld: note.delayUs === null, blockedOthers };
  const onset = note.rule === null ? event : findRuleOnset(evidence.faultSnapshots, note.rule);
  return causeOf('caught', facts, { blames: onset === undefined ? [] : [onset] });
}

/** What a script's faults caught is often not what its author meant, so every history has the latest catches. */
export function catchSteps(scene: Scene): CausalStep[] {
  return listToldCatches(scene).map((each) => decisive(stepOf(scene, each)));
}

function listToldCatches(scene: Scene): Catch[] {
  const counts = new Map(listCatches(scene).map(({ event, note }) => [note.rule ?? -event, note.nth]));
  const told = listCatches(scene).filter(
    ({ event, note }) => note.nth === 1 || (counts.get(note.rule ?? -event) ?? 0) <= CATCHES_TOLD,
  );
  return told.slice(-CATCHES_TOLD);
}

export function describePartialFaults(scene: Scene): string[] {
  return [...new Set(listCatches(scene).flatMap(({ note }) => describePartialReach(note) ?? []))];
}

function listCatches({ catches, ensemble }: Scene): Catch[] {
  return catches.all.filter(({ event }) => event <= ensemble.world.events);
}
