/**
 * The only file that can blame a fault. An event is blamed on the fault that its recorded causes lead to, and a state
 * on the faults that are in effect. Without a proof, a sentence says what happened, and no more.
 */

import type { Action } from '../../actions/action.ts';
import type { ClientName } from '../../actions/fields.ts';
import { traceRowAt } from '../../ensemble/trace.ts';
import type { CaughtNote } from '../../kernel/network-note.ts';
import type { FaultKind } from '../../text/narration/network.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { faultActionAt, findRuleOnset, type FaultSnapshot } from '../record/fault-spans.ts';
import { timeoutAt, type CauseEvidence, type RecordedRun } from './evidence.ts';
import { findObstacle, type Obstacle, type Silence } from './obstacles.ts';

declare const proven: unique symbol;

/** The event of a fault that a sentence may blame. */
type ProvenFault = number & { readonly [proven]: true };

/** The faults behind an effect, oldest first. It's empty if the record proves none. */
export type Proof = readonly ProvenFault[];

interface Recorded {
  readonly evidence: { readonly faultSnapshots: readonly FaultSnapshot[] };
}

/** The ways in which an action can name one client. */
interface ClientIdentity {
  readonly client: number;
  readonly session: string;
  /** Null for a simulated client. */
  readonly connection: number | null;
}

/** `since` is the event that opened it. */
interface Connection extends ClientIdentity {
  readonly server: number;
  readonly since: number;
}

export const ENDS_PROCESS: readonly Action['type'][] = ['kill', 'stop', 'power-loss', 'restart'];

/** Follows the causes of an event. A chain that the trace has dropped, or that begins outside the run, proves nothing. */
export function proveCause(run: RecordedRun, effect: number): Proof {
  for (let row = traceRowAt(run.trace, effect); row !== null; row = traceRowAt(run.trace, row.cause)) {
    if (faultActionAt(run.evidence.faultSnapshots, row.id) !== null) return toProof([row.id]);

    const proof = proveTimeout(run.evidence, row.id);
    if (proof !== null) return proof;

    // What a thread did before a timer fired isn't why it fired.
    if (row.kind.startsWith('timeout')) break;
  }

  return [];
}

/** Returns null unless the event is a timeout. */
export function proveTimeout(evidence: CauseEvidence, event: number): Proof | null {
  const timeout = timeoutAt(evidence, event);
  return timeout === undefined ? null : toProof(timeout.holders.map((holder) => holder.event));
}

/** The fault that let nothing through while a packet was due. */
export function proveBlocked({ evidence }: Recorded, silence: Silence): Proof {
  const blocker = findObstacle(evidence.faultSnapshots, silence, ({ severity }) => severity === 'total');
  return toProof(blocker === undefined ? [] : [blocker.event]);
}

/** The fault of this kind that slowed or stopped a message, or its receiver, for most of its wait. */
export function proveDelay({ evidence }: Recorded, silence: Silence, kind: FaultKind): Proof {
  // A message that has left doesn't depend on its sender.
  const isSuspect = (each: Obstacle): boolean =>
    each.kind === kind && (each.nodes.length !== 1 || each.nodes[0] === silence.listener);
  const obstacle = findObstacle(evidence.faultSnapshots, silence, isSuspect);
  return toProof(obstacle === undefined ? [] : [obstacle.event]);
}

/** The fault that added the message rule that a packet's note names. */
export function proveRule({ evidence }: Recorded, rule: number): Proof {
  const onset = findRuleOnset(evidence.faultSnapshots, rule);
  return toProof(onset === undefined ? [] : [onset]);
}

/** The fault that caught a packet. */
export function proveCatch(run: Recorded, { event, note }: { event: number; note: CaughtNote }): Proof {
  if (note.rule === null) return toProof([event]);
  if (note.action !== 'duplicate') return proveRule(run, note.rule);

  // A duplicate is no obstacle, so the snapshots don't list its rule. That rule shares its pattern with its action.
  return proveActions(run, 0, (action) => action.type === 'message-rule' && action.match === note.match).slice(0, 1);
}

/** The faults that told a server to stop, after an event. */
export function proveStop(run: Recorded, node: number, after: number): Proof {
  return proveActions(run, after, (action) => action.type === 'stop' && action.node === node);
}

/** The fault that destroyed a server. */
export function proveRemoval(run: Recorded, node: number): Proof {
  return proveActions(run, 0, (action) => action.type === 'remove' && action.node === node);
}

/** The last fault that told the leader to expire a session, up to the event in which it did. */
export function proveForcedExpiry(run: Recorded, owner: ClientIdentity, expiry: number): Proof {
  const orders = proveActions(run, 0, (action) => action.type === 'expire' && isNameOf(action.client, owner));
  return orders.filter((event) => event <= expiry).slice(-1);
}

/** The faults that closed or reset a connection, or ended its server's process. */
export function proveConnectionEnd(run: Recorded, connection: Connection): Proof {
  const { client, server, since } = connection;
  return proveActions(run, since, (action) => {
    if (action.type === 'close') return isNameOf(action.client, connection);
    if (action.type === 'break') return [client, server].every((end) => end === action.a || end === action.b);
    return ENDS_PROCESS.includes(action.type) && 'node' in action && action.node === server;
  });
}

/** The faults that cut this single connection, as a partition between the programs of `zablab/node` does. */
export function proveConnectionCut(run: Recorded, connection: Connection): Proof {
  const cutsIt = (action: Action): boolean =>
    action.type === 'cut-off' && 'connection' in action.client && isNameOf(action.client, connection);
  return proveActions(run, connection.since, cutsIt);
}

/** The faults of these kinds that are in effect on a node. */
export function faultsOn({ evidence }: Recorded, node: number, kinds: readonly FaultKind[]): Proof {
  const active = evidence.faultSnapshots.at(-1)?.active ?? [];
  return toProof(
    active.flatMap(({ kind, nodes, event }) => (kinds.includes(kind) && nodes.includes(node) ? event : [])),
  );
}

/** The faults that block messages between any two of these nodes. */
export function cutsAmong({ evidence }: Recorded, among: readonly number[]): Proof {
  const obstacles = evidence.faultSnapshots.at(-1)?.obstacles ?? [];
  const cuts = obstacles.filter(({ source, nodes }) => source === 'cut' && nodes.every((node) => among.includes(node)));
  return toProof(cuts.map(({ event }) => event));
}

/** The actions after an event that have an effect by definition. It's private, because a predicate can prove anything. */
function proveActions({ evidence }: Recorded, after: number, hasEffect: (action: Action) => boolean): Proof {
  const later = evidence.faultSnapshots.slice(countUpToEvent(evidence.faultSnapshots, after));
  return toProof(later.flatMap(({ event, action }) => (action !== null && hasEffect(action) ? event : [])));
}

function isNameOf(name: ClientName, { client, session, connection }: ClientIdentity): boolean {
  if ('node' in name) return name.node === client;
  return 'session' in name ? name.session === session : 'connection' in name && name.connection === connection;
}

/** Events are numbered from 1. */
function toProof(faults: readonly number[]): Proof {
  return faults.filter((event): event is ProvenFault => event > 0);
}
