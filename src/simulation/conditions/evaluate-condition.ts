/**
 * Evaluates a script's conditions on the world. Waits evaluate them after every event, so each reads as little state as possible. Only the
 * explanation of a failure reads more.
 */
import { assert, unreachable } from '../../base/assert.ts';
import { utf8OfBytes } from '../../base/bytes.ts';
import { compareChildren, isChildOfRef, isLowestChildRef, lowestChild } from '../../actions/lowest-child.ts';
import { peek } from '../../base/parts.ts';
import { kindOf } from '../../base/step.ts';
import { zxidText } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { notesOf, type EventNote } from '../../actions/note.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';
import { forEachZnodeChange } from '../../ensemble/txn-view.ts';
import { endpointOfApp } from '../../ensemble/applications.ts';
import { isSideOf, linkOf, otherSide } from '../../kernel/link-index.ts';
import { isServer, logView, serverAt, serverContextOf, serverView } from '../../ensemble/views.ts';
import { describe, effectLabel } from '../../kernel/enabled-events.ts';
import { packetsInFlight } from '../../kernel/network-faults.ts';
import type { EventRecord } from '../../kernel/world.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { monitorNumber } from '../../zookeeper/server/admin/four-letter-mntr.ts';
import { servingChain } from '../../zookeeper/server/admin/server-view.ts';
import { hasSession } from '../../zookeeper/server/session-table.ts';
import { SEPARATOR_ADVICE, type Condition, type ServerRefList } from '../../scenario/condition.ts';
import { clientFacts, countReceived, describeClientState, describeReceivedEvents, isClientInState } from './client-state.ts';
import { leaderEpoch } from './new-leader.ts';
import { matchesNote } from '../note-match.ts';
import { establishedLeader, formatServerRefs, isUp, resolveServerRefs, type NameBindings } from '../../actions/server-ref.ts';
import { describeReports, reportHolds } from './reports.ts';

/** What earlier lines have left for a condition. */
export interface ConditionScope {
  readonly bindings: NameBindings;
  /** The epoch that a `new leader` must exceed: the leader's at the last fault, or else when the wait began. With null, every leader but the first is new. */
  readonly oldEpoch: number | null;
}

/**
 * Whether the condition holds now. A condition on several servers must hold on all of them. If the reference matches no server, the condition is
 * false.
 */
export function conditionHolds(ensemble: Ensemble, condition: Condition, { bindings, oldEpoch }: ConditionScope): boolean {
  switch (condition.is) {
    case 'leader-elected':
      return (establishedLeader(ensemble) === null) === condition.not;
    case 'new-leader':
      return leaderEpoch(ensemble) > (oldEpoch ?? 1);
    case 'client':
      return isClientInState(clientFacts(ensemble, condition.client), condition.state);
    case 'received':
      return countReceived(clientFacts(ensemble, condition.client), condition.event, condition.path) >= condition.times;
    case 'reports':
      return reportHolds(ensemble, condition, bindings);
    case 'in-flight': {
      const from = resolveServerRefs(ensemble, condition.from, bindings);
      const to = resolveServerRefs(ensemble, condition.to, bindings);
      return isInFlight(ensemble, condition.packet, from, to);
    }
    case 'did': {
      const { node, thread } = ensemble.world.record;
      if (thread === -1 || threadNameOf(kindOf(thread)) !== condition.thread || labelOf(ensemble.world.record) !== condition.label)
        return false;
      return serversOf(ensemble, condition.servers, bindings).includes(node);
    }
    case 'noted': {
      const { record } = ensemble.world;
      const notes = notesOf(record).filter((note) => matchesNote(condition.match, note, ensemble, bindings));
      const nodes = notes.length === 0 ? [] : resolveServerRefs(ensemble, condition.nodes, bindings);
      return nodes.includes(record.node) || notes.some((note) => isAboutApp(ensemble, note, nodes));
    }
    case 'new-owner':
      return notesOf(ensemble.world.record).some((note) => hasNewOwner(ensemble, note, condition.path));
    case 'same': {
      const nodes = resolveServerRefs(ensemble, condition.servers, bindings);
      const others = resolveServerRefs(ensemble, condition.others, bindings);
      if (nodes.length === 0 || others.length === 0) return false;
      return (nodes.length === others.length && nodes.every((node) => others.includes(node))) !== condition.not;
    }
    case 'connected-to': {
      const { servers } = clientFacts(ensemble, condition.client);
      return servers.some((node) => serversOf(ensemble, condition.servers, bindings).includes(node));
    }
    case 'same-tree': {
      const nodes = serversOf(ensemble, condition.servers, bindings);
      if (nodes.length === 0 || !nodes.every((node) => isUp(ensemble, node))) return false;
      return new Set(nodes.map((node) => digestAt(ensemble, node))).size > 1 === condition.not;
    }
    case 'at-least': {
      const servers = serversOf(ensemble, condition.servers, bindings).map((node) => serverAt(ensemble, node));
      return servers.filter((server) => statesOf(ensemble, server).includes(condition.state)).length >= condition.count;
    }
    default: {
      const nodes = serversOf(ensemble, condition.servers, bindings);
      return nodes.length > 0 && nodes.every((node) => holdsAt(ensemble, condition, serverAt(ensemble, node)));
    }
  }
}

function isInFlight({ world }: Ensemble, type: string, from: readonly number[], to: readonly number[]): boolean {
  return packetsInFlight(world).some(({ link: id, direction, packet }) => {
    const link = packet.type === type ? linkOf(world, id) : null;
    return (
      link !== null && from.some((end) => isSideOf(link, direction, end)) && to.some((end) => isSideOf(link, otherSide(direction), end))
    );
  });
}

/**
 * Whether a committed transaction has just created the ephemeral node, or for `PARENT/*` has made another child the lowest. Only the commit
 * on the leader or a standalone server counts, so each creation counts once.
 */
function hasNewOwner(ensemble: Ensemble, note: EventNote, path: string): boolean {
  if (note.type !== 'delivered' || note.via !== 'commit') return false;
  const { servers, world } = ensemble;
  if (servers.length > 1 && establishedLeader(ensemble)?.node !== world.record.node) return false;
  const created: string[] = [];
  const deleted = notesOf(world.record).flatMap((each) => (each.type === 'session-closed' ? each.deleted : []));
  forEachZnodeChange(note.txn, null, (_, change, changed) => {
    if (change === 'create-ephemeral') created.push(changed);
    if (change === 'delete') deleted.push(changed);
  });
  if (created.includes(path)) return true;
  const lowest = isLowestChildRef(path) ? lowestChild(world.parts, serverAt(ensemble, world.record.node).refs, path) : null;
  return (
    lowest !== null && (created.includes(lowest) || deleted.some((gone) => isChildOfRef(path, gone) && compareChildren(gone, lowest) < 0))
  );
}

/** Whether this event can make a false condition true. Searches use it to skip expensive evaluations. */
export function mayHoldAfter({ actor, effect, notes }: EventRecord, condition: Condition): boolean {
  if (actor === 'driver' || actor === 'input') return true;
  if (condition.is === 'received') return notes.length > 0;
  if (condition.is === 'in-flight') return effect?.type === 'send';
  return condition.is !== 'in-log' || (effect !== null && LOG_EFFECTS.includes(effect.type));
}

/** Whether the condition says that servers are ready for clients. */
export function isServingCondition(condition: Condition | null): boolean {
  return (condition?.is === 'serving' || condition?.is === 'leader-elected') && !condition.not;
}

/** Types of effects that change the content of a log. */
const LOG_EFFECTS: readonly string[] = ['append', 'create', 'truncate', 'delete', 'rename'];

/** Returns the last part of the event's name in a schedule, which describes its effect or input. */
function labelOf({ effect, input }: EventRecord): string {
  if (effect !== null) return effectLabel(effect);
  return input === null ? '' : describe(input);
}

/** Nodes of the servers that the references match. A name from `as` may also stand for a client, which no condition on servers applies to. */
function serversOf(ensemble: Ensemble, refs: ServerRefList, bindings: NameBindings): number[] {
  return resolveServerRefs(ensemble, refs, bindings).filter((node) => isServer(ensemble, node));
}

/** Whether the note is about a connection of one of these applications. */
function isAboutApp(ensemble: Ensemble, note: EventNote, endpoints: readonly number[]): boolean {
  const { world, outside } = ensemble;
  if (outside === null || (note.type !== 'outside-heard' && note.type !== 'outside-lost')) return false;
  return endpoints.includes(endpointOfApp(ensemble, peek(world.parts, outside.outside).callers.get(note.connection)?.app ?? ''));
}

function digestAt(ensemble: Ensemble, node: number): number {
  return peek(ensemble.world.parts, serverAt(ensemble, node).refs.tree).digest;
}

type ServerCondition = Extract<
  Condition,
  { readonly is: 'state' | 'serving' | 'zxid' | 'in-log' | 'epoch' | 'metric' | 'node' | 'session' }
>;

/**
 * Evaluates a condition on one server. While its process is down, conditions on its tree, sessions, epochs, metrics and applied zxid are false, even
 * negated ones.
 */
function holdsAt(ensemble: Ensemble, condition: ServerCondition, server: ServerHandle): boolean {
  const { parts } = ensemble.world;
  const up = isUp(ensemble, server.node);
  switch (condition.is) {
    case 'state':
      return statesOf(ensemble, server).includes(condition.state) !== condition.not;
    case 'serving':
      return (up && peek(parts, server.refs.peer).serving) !== condition.not;
    case 'zxid': {
      if (condition.which === 'applied') return up && peek(parts, server.refs.database).lastProcessedZxid >= condition.zxid;
      const view = serverView(ensemble, server.node);
      return (condition.which === 'logged' ? view.lastLoggedZxid : view.lastSyncedZxid) >= condition.zxid;
    }
    case 'in-log':
      return logView(ensemble, server.node).some(({ zxid }) => zxid === condition.zxid) !== condition.not;
    case 'epoch':
      return up && peek(parts, server.refs.peer)[condition.which] === condition.epoch;
    case 'metric': {
      const number = up ? metricAt(ensemble, server, condition.metric) : null;
      return number !== null && (condition.than === 'above' ? number > condition.value : number < condition.value);
    }
    case 'node': {
      if (!up) return false;
      const found = nodeAt(parts, server.refs, condition.path);
      if (found === null || !condition.exists) return (found !== null) === condition.exists;
      return condition.data === null || condition.data === (found.data === null ? 'null' : utf8OfBytes(found.data));
    }
    case 'session': {
      const { sessions } = clientFacts(ensemble, condition.client);
      return up && sessions.some((session) => hasSession(parts, server.refs.sessions, session)) === condition.known;
    }
    default:
      return unreachable(condition);
  }
}

/** Returns the value of a metric; null while the server does not serve. */
export function metricAt(ensemble: Ensemble, { node }: ServerHandle, metric: string): number | null {
  const ctx = serverContextOf(ensemble, node);
  const chain = servingChain(ctx);
  return chain === null ? null : monitorNumber(ctx, chain, metric);
}

function statesOf(ensemble: Ensemble, { node, refs }: ServerHandle): string[] {
  const { world } = ensemble;
  const handle = world.nodes[node];
  assert(handle !== undefined, 'a node for each server');
  const { power, paused } = peek(world.parts, handle.part);
  if (power !== 'up') return [power, 'down'];
  if (!isUp(ensemble, node)) return [];
  const { state, zabState } = peek(world.parts, refs.peer);
  return paused ? ['paused', state, zabState] : [state, zabState];
}

/** Describes the actual state, to explain why a condition does not hold. */
export function describeActualState(ensemble: Ensemble, condition: Condition, bindings: NameBindings): string {
  switch (condition.is) {
    case 'leader-elected':
      return condition.not ? `${establishedLeader(ensemble)?.name ?? 'nobody'} is the leader` : 'there is no established leader';
    case 'new-leader': {
      const leader = establishedLeader(ensemble);
      return leader === null ? 'there is no established leader' : `${leader.name} is still the leader`;
    }
    case 'client':
    case 'connected-to':
      return describeClientState(ensemble, condition.client);
    case 'received':
      return describeReceivedEvents(ensemble, condition.client);
    case 'reports':
      return describeReports(ensemble, condition, bindings);
    case 'in-flight':
      return 'no such packet is in flight';
    case 'new-owner':
      return isLowestChildRef(condition.path) ? 'no other child has become the lowest' : 'no client has created it';
    case 'did':
    case 'noted':
      return "the latest event doesn't match";
    case 'same-tree':
      return each(ensemble, condition.servers, bindings, (server) =>
        isUp(ensemble, server.node) ? `digest ${serverView(ensemble, server.node).digest}` : 'is down',
      );
    case 'at-least':
      return each(ensemble, condition.servers, bindings, (server) => statesOf(ensemble, server).join(', '));
    case 'same': {
      const names = (nodes: readonly number[]): string => nodes.map((node) => serverAt(ensemble, node).name).join(', ') || 'nobody';
      return `${formatServerRefs(condition.servers)} is ${names(serversOf(ensemble, condition.servers, bindings))}`;
    }
    default:
      return each(ensemble, condition.servers, bindings, (server) => serverText(ensemble, condition, server)) + separatorHint(condition);
  }
}

/** Data may contain `&&`, so such a condition can't be refused before the run. */
function separatorHint(condition: Condition): string {
  if (condition.is !== 'node' || condition.data?.includes('&&') !== true) return '';
  return `, but the expected data is "${condition.data}". ${SEPARATOR_ADVICE}`;
}

function each(ensemble: Ensemble, refs: ServerRefList, bindings: NameBindings, report: (server: ServerHandle) => string): string {
  const nodes = serversOf(ensemble, refs, bindings);
  if (nodes.length === 0) return `there is no ${formatServerRefs(refs)}`;
  return nodes.map((node) => `${serverAt(ensemble, node).name}: ${report(serverAt(ensemble, node))}`).join('; ');
}

function serverText(ensemble: Ensemble, condition: ServerCondition, server: ServerHandle): string {
  const view = serverView(ensemble, server.node);
  if (view.power !== 'up' && condition.is !== 'zxid' && condition.is !== 'in-log') return view.power;
  switch (condition.is) {
    case 'state':
    case 'serving':
      return `${view.paused ? 'paused, ' : ''}${view.state}, ${view.zabState}, ${view.serving ? 'serving' : 'not serving'}`;
    case 'zxid':
      return zxidText(
        condition.which === 'applied' ? view.lastProcessedZxid : condition.which === 'logged' ? view.lastLoggedZxid : view.lastSyncedZxid,
      );
    case 'in-log':
      return `its log contains ${logText(logView(ensemble, server.node).map(({ zxid }) => zxidText(zxid)))}`;
    case 'epoch':
      return String(view[condition.which]);
    case 'metric':
      return `${condition.metric} ${metricAt(ensemble, server, condition.metric) ?? 'unknown'}`;
    case 'node': {
      const found = nodeAt(ensemble.world.parts, server.refs, condition.path);
      return found === null ? 'missing' : found.data === null ? 'null' : utf8OfBytes(found.data);
    }
    case 'session':
      return condition.known ? 'unknown' : 'known';
    default:
      return unreachable(condition);
  }
}

function logText(zxids: readonly string[]): string {
  return zxids.length === 0 ? 'nothing' : zxids.length > 20 ? `... ${zxids.slice(-20).join(' ')}` : zxids.join(' ');
}
