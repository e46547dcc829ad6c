/** Explains what the packets that a fault caught have to do with a failed line. */

import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Item } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { cargoOf, findCargo, opensSession } from '../../ensemble/packet-cargo.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { isBlocking, listBlockedPackets, makesLate } from '../../kernel/network-note.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { adviseOnBlockedRequest, causesClientTimeout } from '../../simulation/warnings/blocked-requests.ts';
import { CATCHES_TOLD, describePartialReach, describePastCatch } from '../../text/narration/caught-packets.ts';
import type { Catch, CausalStep, CauseEvidence } from '../../view/causes/evidence.ts';
import { proveCatch } from '../../view/causes/proofs.ts';
import { countUpToEvent } from '../../view/record/binary-search.ts';
import { QUORUM_PORT } from '../../zookeeper/zab/packet.ts';
import { findCatchOnset } from '../steps/drop-steps.ts';
import { decisive, stepOf } from './account.ts';
import { causeOf, type Cause } from './cause.ts';
import type { Scene } from './record.ts';

/** It isn't rewound, so an earlier scene must ignore the later entries. */
export interface CatchRecord {
  /** The caught packets that are still late, as of the latest event. */
  blocking: readonly Catch[];
  /** The packets that made a client time out, by the event of that timeout. */
  readonly clientBlockers: Map<number, Catch>;
  /** By client, the packet that has held up the new session of its latest attempt to connect. */
  readonly heldSessions: Map<number, Catch>;
  /** The same packets, by the event in which one of that client's requests ended. */
  readonly sessionBlockers: Map<number, Catch>;
}

/** The evidence must already include the latest event. */
export function recordCatches(catches: CatchRecord, evidence: CauseEvidence, ensemble: Ensemble): void {
  const { world } = ensemble;
  const event = world.record.id;
  const culprit = catches.blocking.find(({ note }) => causesClientTimeout(world, note));
  if (culprit !== undefined) catches.clientBlockers.set(event, culprit);

  const caught = evidence.catches.slice(countUpToEvent(evidence.catches, event - 1));

  // One catch a connection is enough, since the others wait behind it.
  const blocking = catches.blocking.filter(({ note }) => isBlocking(world, note));
  catches.blocking = [
    ...blocking,
    ...caught.filter(
      ({ note }) =>
        makesLate(note) && !blocking.some((each) => each.note.link === note.link && each.note.side === note.side),
    ),
  ];
  recordHeldSessions(catches, ensemble);
}

function recordHeldSessions(
  { blocking, heldSessions, sessionBlockers }: CatchRecord,
  { world, clients }: Ensemble,
): void {
  const { id, node, effect } = world.record;
  const held = heldSessions.get(node);
  for (const { type } of notesOf(world.record)) {
    if (type === 'client-returned' && held !== undefined) sessionBlockers.set(id, held);
    if (type === 'client-dials' || type === 'client-session') heldSessions.delete(node);
  }
  if (effect?.type !== 'send') return;

  const blocker = blocking.find(({ note }) => note.link === effect.link && note.sender === node && note.blocks);
  const link = blocker && linkOf(world, effect.link);
  if (blocker === undefined || !link) return;

  const cargo = findCargo(world, link, effect.packet);
  const handle = clients.find((client) => client.node === cargo.client);
  if (handle === undefined || !opensSession(effect.packet, cargo)) return;

  // A session needs no particular learner, except for the client's own server.
  const learner = link.ends[0].node;
  const isNeeded = link.port !== QUORUM_PORT || peek(world.parts, handle.client).server === learner;
  if (isNeeded) heldSessions.set(handle.node, blocker);
}

/**
 * Returns why a packet hasn't reached `receiver`; null unless a fault has caught it, or it waits behind a caught one.
 * That needs no replay, which couldn't tell such a fault from a race that the line may lose anyway.
 */
export function explainBlockedPacket(
  scene: Scene,
  receiver: number,
  isWanted: (packet: Item) => boolean,
  sender?: number,
): Cause | null {
  const isOnPath = ({ note }: Catch): boolean =>
    note.receiver === receiver && (sender === undefined || note.sender === sender);
  for (const caught of scene.evidence.catches.filter(isOnPath)) {
    const position = listBlockedPackets(scene.ensemble.world, caught.note).findIndex(({ packet }) => isWanted(packet));
    if (position !== -1) return blame(scene, caught, position > 0);
  }

  return null;
}

/** Why a client timed out in this event; null unless a caught packet kept its server from answering. */
export function explainClientTimeout(scene: Scene, event: number): Cause | null {
  const blocker = scene.catches.clientBlockers.get(event);
  return blocker === undefined ? null : blame(scene, blocker, blocker.note.port !== QUORUM_PORT);
}

/** Why a client had no session for a request that failed in this event; null unless a caught packet held it up. */
export function explainBlockedSession(scene: Scene, client: number, event: number): Cause | null {
  const blocker = scene.catches.sessionBlockers.get(event);
  if (blocker === undefined) return null;

  const because = blame(scene, blocker, cargoOf(blocker.note).client !== client);
  return causeOf('session-held', { client: scene.names.node(client) }, { because });
}

function blame(scene: Scene, caught: Catch, blockedOthers: boolean): Cause {
  const facts = { deed: describePastCatch(caught.note, scene.names), blockedOthers };
  return causeOf('caught', facts, { blames: proveCatch(scene, caught) });
}

/** Returns advice on what to write if the failed line was waiting for a reply that a caught packet kept back. */
export function adviseOnBlockedLine({ catches, ensemble, names }: Scene, line: ScriptLine | undefined): string[] {
  const blocker = catches.clientBlockers.get(ensemble.world.events);
  if (blocker === undefined || line?.verb !== 'operation' || line.async === true) return [];

  return [`${adviseOnBlockedRequest(blocker.note, names.node(ensemble.world.record.node), names)}.`];
}

/** Returns the steps without a fault's announcement, which adds nothing to the step of the packet that used it up. */
export function withoutAnnouncements(scene: Scene, steps: readonly CausalStep[]): CausalStep[] {
  const onsets = listToldCatches(scene)
    .filter(({ note }) => note.isLast && note.rule !== null)
    .map((each) => findCatchOnset(scene.evidence.faultSnapshots, each));
  return steps.filter(({ event }) => !onsets.includes(event));
}

/** Returns the steps of the latest catches. What a script's faults caught is often not what its author meant. */
export function catchSteps(scene: Scene): CausalStep[] {
  return listToldCatches(scene).map((each) => decisive(stepOf(scene, each)));
}

function listToldCatches(scene: Scene): Catch[] {
  const counts = new Map(scene.evidence.catches.map(({ event, note }) => [note.rule ?? -event, note.nth]));
  const told = scene.evidence.catches.filter(
    ({ event, note }) => note.nth === 1 || (counts.get(note.rule ?? -event) ?? 0) <= CATCHES_TOLD,
  );
  return told.slice(-CATCHES_TOLD);
}

export function describePartialFaults(scene: Scene): string[] {
  return [...new Set(scene.evidence.catches.flatMap(({ note }) => describePartialReach(note) ?? []))];
}
