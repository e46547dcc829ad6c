/**
 * Explains what keeps a session's heartbeats from the leader. They travel from the client to its server, which relays
 * them in its pings.
 */

import { findWorkingQuorum, isClientCutOff } from '../../ensemble/health.ts';
import { clientView, currentServers } from '../../ensemble/views.ts';
import { cutsAmong, proveBlocked } from '../../view/causes/proofs.ts';
import { findSessionTimeout } from '../../view/causes/session-timeout.ts';
import { faultActionAt } from '../../view/record/fault-spans.ts';
import { lastHeard } from '../../view/record/session-contacts.ts';
import { isCut } from './account.ts';
import { causeOf, type Cause } from './cause.ts';
import { findNotes, listKnownServers, ownerName, rewindScene, type Scene } from './record.ts';
import { explainNoQuorum, explainOutage, explainStopped } from './servers.ts';

/** What stands between a session's client and the leader now; null if nothing does. */
export function explainHindrance(scene: Scene, session: string): Cause | null {
  return explainClientTrouble(scene, session) ?? explainBlockedRoute(scene, session);
}

/** Why `leader`, which has just timed a session out, hadn't heard from it. */
export function explainSilence(scene: Scene, session: string, leader: number): Cause | null {
  const cause =
    explainClientTrouble(scene, session) ??
    explainUnrelayed(scene, session, leader) ??
    explainBlockedRoute(scene, session);
  return cause === null || cause.kind === 'disconnected' ? (explainLongPause(scene, session, leader) ?? cause) : cause;
}

/**
 * Null unless the leader has just resumed from a pause that outlasted the session's timeout. No client could have
 * prevented that expiry.
 */
function explainLongPause(scene: Scene, session: string, leader: number): Cause | null {
  const { now } = scene.ensemble.world;
  const owner = scene.owners.get(session);
  const pause = findNotes(scene, 'node-paused', leader).at(-1);
  const hasJustResumed = findNotes(scene, 'node-resumed', leader).at(-1)?.at === now;
  if (owner === undefined || pause === undefined || !hasJustResumed) return null;

  const pausedUs = now - pause.at;
  if (pausedUs <= owner.timeoutMs * 1000) return null;
  const blames = proveBlocked(scene, { listener: leader, peer: leader, sinceUs: pause.at, untilUs: now });
  return causeOf('unrelayed', { leader: scene.names.node(leader), pausedUs }, { blames });
}

/** Why none of the servers that a client knows would take it; null if there's no single reason. */
export function explainNoServer(scene: Scene, client: number): Cause | null {
  const { ensemble, names } = scene;
  if (isClientCutOff(ensemble, client)) return explainCutOff(scene, client);

  const [server, ...others] = listKnownServers(ensemble, client);
  if (server === undefined || others.length > 0 || currentServers(ensemble).length === 1) return explainNoQuorum(scene);

  const because = explainOutage(scene, server);
  return because && causeOf('knows-only', { client: names.node(client), servers: [names.node(server)] }, { because });
}

/** Why a client gave up on its session at `event`. It continues a sentence about that session. */
export function explainGivingUp(scene: Scene, session: string, event: number): Cause {
  const then = rewindScene(scene, event);
  const node = scene.owners.get(session)?.node;
  const because = then === null || node === undefined ? null : explainNoServer(then, node);
  return causeOf('session-abandoned', { client: ownerName(scene, session), event }, { because });
}

/** What keeps the client itself from sending heartbeats. */
function explainClientTrouble(scene: Scene, session: string): Cause | null {
  const { ensemble, names } = scene;
  const node = scene.owners.get(session)?.node;
  if (node === undefined) return null;

  const { givenUp } = findSessionTimeout(ensemble, scene.evidence, session);
  if (givenUp !== null) return explainGivingUp(scene, session, givenUp);

  const stopped = explainStopped(scene, [node]);
  if (stopped !== null) return stopped;
  if (isClientCutOff(ensemble, node)) return explainCutOff(scene, node);

  const { name: client, state, session: current } = clientView(ensemble, node);
  if (current !== session || state === 'CLOSED') return causeOf('session-abandoned', { client, event: null });
  if (state !== 'CONNECTING') return null;

  const known = listKnownServers(ensemble, node);
  return causeOf('disconnected', {
    client,
    known: known.length < currentServers(ensemble).length ? known.map(names.node) : [],
  });
}

/** What blocks a connected client's heartbeats on their way to a working leader. */
function explainBlockedRoute(scene: Scene, session: string): Cause | null {
  const { ensemble, names } = scene;
  const node = scene.owners.get(session)?.node;
  if (node === undefined) return null;

  const { name: client, state, server } = clientView(ensemble, node);
  if (state !== 'CONNECTED') return null;

  if (isCut(scene, node, server)) {
    return causeOf('cut-off', { client, servers: [names.node(server)] }, { blames: cutsAmong(scene, [node, server]) });
  }

  const leader = findWorkingQuorum(ensemble)?.leader.node;
  if (leader === undefined || leader === server || !isCut(scene, server, leader)) return null;

  const facts = { client, server: names.node(server), leader: names.node(leader) };
  return causeOf('stranded', facts, { blames: cutsAmong(scene, [server, leader]) });
}

/**
 * Why the leader missed heartbeats that the client's server got. The fault may be over, since a paused leader expires
 * sessions as it resumes.
 */
function explainUnrelayed(scene: Scene, session: string, leader: number): Cause | null {
  const { ensemble, evidence, names } = scene;
  const { events, now } = ensemble.world;
  const owner = scene.owners.get(session);
  if (owner === undefined) return null;

  const { name: client, state, server } = clientView(ensemble, owner.node);
  const sent = lastHeard(evidence.hearings, events, server, session);
  const isHealthy = state === 'CONNECTED' && sent !== null && now - sent.at < owner.timeoutMs * 1000;
  if (!isHealthy || server === leader) return null;

  // A leader that has just resumed may read a waiting ping, but too late.
  const earlier = evidence.hearings.findLast(({ at }) => at < now)?.event ?? 0;
  const heard = lastHeard(evidence.hearings, earlier, leader, session);
  if (heard !== null && heard.event > sent.event) return null;

  // Only a fault that stood in the way of the latest heartbeat is blamed. The replays name any other that was needed.
  const blames = proveBlocked(scene, { listener: leader, peer: server, sinceUs: sent.at, untilUs: sent.at });
  const [action] = blames.flatMap((event) => faultActionAt(evidence.faultSnapshots, event) ?? []);
  const wasPaused = action?.type === 'pause' && action.node === leader;
  const wasCut = action?.type === 'cut' || action?.type === 'partition';

  const facts = { client, server: names.node(server), leader: names.node(leader), wasPaused, wasCut };
  return causeOf('unrelayed', facts, { blames: wasPaused || wasCut ? blames : [] });
}

function explainCutOff(scene: Scene, client: number): Cause {
  const blames = scene.ensemble.servers.flatMap(({ node }) => cutsAmong(scene, [client, node]));
  return causeOf('cut-off', { client: scene.names.node(client), servers: [] }, { blames });
}
