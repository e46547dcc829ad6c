/** Explains what happened to a client's connection. */

import { isServing } from '../../actions/server-states.ts';
import { truncateText } from '../../base/text.ts';
import type { ServerHandle } from '../../ensemble/ensemble.ts';
import { clientView, currentServers, serverContextOf, serverView } from '../../ensemble/views.ts';
import { operationText } from '../../text/narration/operations.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import type { ExplainedLoss } from '../../view/causes/lost-connection.ts';
import { cutsAmong, proveCause } from '../../view/causes/proofs.ts';
import { needsLeaderToResume } from '../../zookeeper/server/connect-request.ts';
import { isWrite, NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { faultsAmong, isCut, stepOf, stepsWhere, withSteps, type Account } from './account.ts';
import { explainMissingAcks } from './acks.ts';
import { explainBlockedSession, explainClientTimeout } from './caught-packets.ts';
import { causeOf, type Cause } from './cause.ts';
import type { Reply } from './changes.ts';
import { findNotes, listKnownServers, rewindScene, type Scene } from './record.ts';
import { explainNoQuorum, explainOutage, explainStopped, quorumHistory } from './servers.ts';
import {
  accountForClientTimeout,
  accountForExpiry,
  accountForSessionEnd,
  sessionFacts,
  wasExpiredByServers,
} from './session.ts';

const REFUSALS: readonly string[] = [
  'connect-refused-newer-zxid',
  'too-many-connections',
  'request-too-long',
  'session-moved',
];

/** The client's connections, and the faults between it and the servers that it used, since event `since`. */
export function connectionHistory(scene: Scene, node: number, since = 0): CausalStep[] {
  const states = findNotes(scene, 'client-state', node).filter(({ note }) => note.why !== 'opened');
  const recent = states.filter((_, i) => (states[i + 1]?.event ?? Infinity) > since);
  const servers = recent.flatMap(({ note }) => note.server ?? []);
  const refusals = stepsWhere(scene, ({ type }, { event }) => event >= since && REFUSALS.includes(type));
  return [...recent.map((each) => stepOf(scene, each)), ...refusals, ...faultsAmong(scene, [node, ...servers], since)];
}

/** Why a client has no working connection. The cause is null if it has one. */
export function accountForConnection(scene: Scene, node: number): Account {
  const { name: client, state, server, session } = clientView(scene.ensemble, node);
  const steps = connectionHistory(scene, node);
  const stopped = explainStopped(scene, [node]);
  if (stopped !== null) return { cause: stopped, steps };
  if (state === 'CONNECTING') return withSteps(accountForConnecting(scene, node), steps);
  if (state === 'CONNECTED') return withSteps(accountForUselessConnection(scene, node, server), steps);
  if (state === 'AUTH_FAILED') return { cause: causeOf('auth-failed', { client }), steps };

  const closed = findNotes(scene, 'client-state', node).at(-1)?.note;
  const ended = closed?.session ?? session;
  if (closed?.why === 'closed') return { cause: causeOf('session-closed', sessionFacts(scene, ended)), steps };
  if (ended === NO_SESSION) return withSteps(accountForFailedStart(scene, node), steps);
  return withSteps(accountForExpiry(scene, { session: ended }), steps);
}

/** Why a client stopped trying before it had a session. */
function accountForFailedStart(scene: Scene, node: number): Account {
  const closed = findNotes(scene, 'client-state', node).at(-1);
  if (closed?.note.why !== 'session-timeout') return { cause: null, steps: [] };

  return accountForClientTimeout(scene, node, NO_SESSION, closed.event);
}

/** Why a client's request is still unanswered. A write's missing acks say more than the state of the ensemble does. */
export function accountForWaiting(scene: Scene, node: number): Account {
  const connection = accountForConnection(scene, node);
  const isConnected = clientView(scene.ensemble, node).state === 'CONNECTED';
  const hasOwnTrouble = !isConnected || (connection.cause !== null && connection.cause.kind !== 'unfit-server');
  const unacked = hasOwnTrouble ? null : explainMissingAcks(scene, node);
  return unacked === null ? connection : { cause: unacked, steps: [...connection.steps, ...quorumHistory(scene)] };
}

function accountForUselessConnection(scene: Scene, node: number, server: number): Account {
  const { ensemble, names } = scene;
  const ends = { client: names.node(node), server: names.node(server) };
  if (isCut(scene, node, server)) {
    const isOver = (later: typeof ensemble): boolean => clientView(later, node).state !== 'CONNECTED';
    return {
      cause: causeOf('unaware-client', ends, {
        blames: cutsAmong(scene, [node, server]),
        prospect: { from: ensemble, isOver },
      }),
      steps: [],
    };
  }

  const because = explainOutage(scene, server);
  return because === null
    ? { cause: null, steps: [] }
    : { cause: causeOf('unfit-server', ends, { because }), steps: quorumHistory(scene) };
}

function accountForConnecting(scene: Scene, node: number): Account {
  const { ensemble, names } = scene;
  const known = listKnownServers(ensemble, node);
  const client = names.node(node);
  const steps = faultsAmong(scene, [node, ...known]);
  const reachable = known.filter((server) => !isCut(scene, node, server));
  const running = reachable.filter((server) => explainStopped(scene, [server]) === null);
  const working = ensemble.servers.filter(
    (each) => running.includes(each.node) && isServing(ensemble, each) && explainOutage(scene, each.node) === null,
  );
  if (working.length > 0) return { cause: explainClientAhead(scene, node, working), steps };

  // Such a client doesn't need a quorum.
  const mayRead =
    ensemble.spec.clients.find(({ name }) => name === client)?.canBeReadOnly === true &&
    ensemble.spec.zoo.readOnlyModeEnabled;
  if (mayRead && running.length > 0) {
    return { cause: explainUnresumed(scene, node, running), steps: [...steps, ...quorumHistory(scene)] };
  }

  const isLimited = known.length < currentServers(ensemble).length;
  const cutOff = causeOf(
    'cut-off',
    { client, servers: isLimited ? known.map(names.node) : [] },
    { blames: known.flatMap((each) => cutsAmong(scene, [node, each])) },
  );

  const unusable = reachable.length === 0 ? cutOff : explainUnusable(scene, client, reachable, running);
  const isConfined =
    reachable.length > 0 && reachable.length < known.length && unusable?.kind !== explainNoQuorum(scene)?.kind;
  const because =
    unusable && isConfined
      ? causeOf('reaches-only', { client, servers: reachable.map(names.node) }, { because: unusable })
      : unusable;

  // Without a quorum, knowing more servers wouldn't help.
  const isNarrow = isLimited && because?.kind !== explainNoQuorum(scene)?.kind;
  const cause = isNarrow
    ? causeOf('knows-only', { client, servers: known.map(names.node) }, { because })
    : causeOf('connecting', { client }, { because });
  return { cause: because && cause, steps: [...steps, ...(reachable.length === 0 ? [] : quorumHistory(scene))] };
}

/** Returns a cause if the client has been refused for its zxid, and all of these servers are still behind it. */
function explainClientAhead(scene: Scene, node: number, servers: readonly ServerHandle[]): Cause | null {
  const { ensemble, names } = scene;
  const { name: client, session } = clientView(ensemble, node);
  const refusal = findNotes(scene, 'connect-refused-newer-zxid').findLast(({ note }) => note.session === session);
  const last = Math.max(...servers.map((each) => serverView(ensemble, each.node).lastProcessedZxid));
  if (refusal === undefined || last >= refusal.note.lastZxidSeen) return null;

  const { lastZxidSeen, lastProcessedZxid } = refusal.note;
  const zxids = { seen: names.zxid(lastZxidSeen), last: names.zxid(lastProcessedZxid) };
  return causeOf('client-ahead', { client, server: names.node(refusal.node), ...zxids });
}

/** Why a client that accepts read-only mode can't use it on any of these servers. */
function explainUnresumed(scene: Scene, node: number, servers: readonly number[]): Cause | null {
  const { name: client, session } = clientView(scene.ensemble, node);
  const isRefused = servers.every((server) => needsLeaderToResume(serverContextOf(scene.ensemble, server), session));
  const isLeaderless = servers.every((server) => serverView(scene.ensemble, server).state === 'LOOKING');
  return isRefused && isLeaderless ? causeOf('needs-leader', { client }) : null;
}

/**
 * Why none of the servers that a client can reach takes it. Their own trouble comes first, since a leader wouldn't end
 * it.
 */
function explainUnusable(
  scene: Scene,
  client: string,
  reachable: readonly number[],
  running: readonly number[],
): Cause | null {
  const reasons = reachable.map((server) => explainOutage(scene, server));
  const noQuorum = explainNoQuorum(scene);
  if (reachable.length === 1) return reasons[0] ?? null;
  if (running.length > 0 && noQuorum !== null) return noQuorum;

  const stopped = explainStopped(scene, reachable);
  const isShared = stopped !== null && 'names' in stopped.facts && stopped.facts.names.length === reachable.length;
  if (isShared) return stopped;
  if (reasons.includes(null)) return null;
  return causeOf('none-serving', { client }, { blames: reasons.flatMap((each) => each?.blames ?? []) });
}

/** Why a request couldn't leave its client. `isNamed` is for a request that isn't the failed line's own. */
export function accountForUnsent(scene: Scene, { node, event, note }: Reply, isNamed: boolean): Account {
  const hasConnected = findNotes(scene, 'client-session', node).some((each) => each.event < event);
  const isServed =
    findNotes(scene, 'serving').some((each) => each.event < event && each.note.serving) ||
    findNotes(scene, 'established').some((each) => each.event < event);
  const why = hasConnected ? 'disconnected' : isServed ? 'unconnected' : 'no-server';
  const then = rewindScene(scene, event);
  const { cause, steps } =
    then === null || why === 'no-server'
      ? { cause: null, steps: connectionHistory(scene, node) }
      : accountForConnection(then, node);

  const because = (why === 'unconnected' ? explainBlockedSession(scene, node, event) : null) ?? cause;
  const request = isNamed ? truncateText(operationText(note.operation)) : null;
  return { cause: causeOf('unsent', { client: scene.names.node(node), request, event, why }, { because }), steps };
}

/** Why the connection ended with this reply. It starts from the reason that the client recorded. */
export function accountForDisconnect(now: Scene, { node, event }: Pick<Reply, 'node' | 'event'>): Account {
  const scene = rewindScene(now, event);
  const states = findNotes(scene ?? now, 'client-state', node);
  const lost = states.find((each) => each.event === event && each.note.state !== 'CONNECTED');
  const server = lost?.note.server ?? null;
  if (scene === null) return { cause: null, steps: [] };
  if (lost === undefined || server === null) return accountForConnection(scene, node);

  const since = states.findLast((each) => each.event < event && each.note.state === 'CONNECTED')?.event ?? 0;
  const steps = connectionHistory(scene, node, since);
  const ends = { client: scene.names.node(node), server: scene.names.node(server) };
  const { why, session, reply } = lost.note;
  if (why === 'disconnected' || why === 'moved') {
    const blames = proveCause({ ...scene, trace: scene.activity.trace }, event);
    return { cause: causeOf('told-to-disconnect', ends, { blames }), steps };
  }

  if (why !== 'eof' && why !== 'reset' && why !== 'read-timeout' && why !== 'reply-too-long') {
    return withSteps(accountForConnection(scene, node), steps);
  }

  const loss = why === 'reply-too-long' ? undefined : scene.activity.losses.get(event);
  const lostBecause = (because: Cause | null): Cause =>
    causeOf('connection-lost', { ...ends, event, why, ...(reply !== undefined && { reply }) }, { because });
  if (loss?.reason.why === 'expired' && wasExpiredByServers(scene, session)) {
    const end = accountForSessionEnd(scene, session);
    return { cause: lostBecause(end.cause), steps: [...end.steps, ...steps] };
  }

  if (loss?.reason.why === 'cut-off') {
    return {
      cause: lostBecause(causeOf('cut-off', { client: ends.client, servers: [] }, { blames: loss.faults })),
      steps,
    };
  }

  if (loss !== undefined && loss.reason.why !== 'left-quorum') {
    return { cause: lostBecause(causeOf('loss', { ...ends, loss: loss.reason }, { blames: loss.faults })), steps };
  }

  // A read waits for the leader only behind a write of its session.
  const unanswered = findNotes(scene, 'client-returned', node).filter((each) => each.event === event);
  const needsLeader =
    why === 'read-timeout' &&
    unanswered.some(({ note: { operation } }) => isWrite(operation) || operation.op === 'sync');
  const unacked = needsLeader ? explainMissingAcks(scene, node) : null;

  // Held packets are the whole cause only if nothing else kept an ack away.
  const isOnlyHeld = (unacked?.facts.missing ?? []).every((each) => each.why === 'caught');
  const blocked = loss === undefined ? explainClientTimeout(scene, event) : null;
  if (blocked !== null && isOnlyHeld) return { cause: lostBecause(blocked), steps };

  const outage = explainOutage(scene, server);
  const context = [...steps, ...quorumHistory(scene, [server], since)];
  if (loss !== undefined) return { cause: lostBecause(explainLeaving(ends, loss, outage)), steps: context };

  const because = needsLeader ? (unacked ?? outage) : null;
  return { cause: lostBecause(because && causeOf('timed-out', ends, { because })), steps: context };
}

/** Why a client's server left the quorum. Its present trouble tells that only if it has the same faults behind it. */
function explainLeaving(
  ends: { client: string; server: string },
  { reason, faults, departure }: ExplainedLoss,
  outage: Cause | null,
): Cause {
  const left = { why: 'left-quorum', server: ends.server, fault: null } as const;
  const isSameTrouble =
    outage !== null &&
    outage.blames.some((fault) => faults.includes(fault)) &&
    outage.blames.every((fault) => fault < (departure?.event ?? 0));
  if (isSameTrouble && outage.kind !== 'silent-leader') {
    return causeOf('loss', { ...ends, loss: left }, { because: outage });
  }
  return causeOf('loss', { ...ends, loss: reason }, { blames: faults.slice(-1) });
}
