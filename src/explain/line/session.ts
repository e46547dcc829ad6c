/** Explains why a session ended, or why it didn't. */

import { sessionRecordOf } from '../../actions/script-memory.ts';
import { findSession, type Expiry, type ExpiryDecision } from '../../actions/session-record.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import { proveForcedExpiry } from '../../view/causes/proofs.ts';
import { explainExpiry } from '../../view/causes/session-expiry.ts';
import { findSessionTimeout, takeoverStep, type SessionTimeout } from '../../view/causes/session-timeout.ts';
import { isAbout } from '../../view/record/session-contacts.ts';
import { decisive, faultsAmong, stepsWhere, type Account } from './account.ts';
import { causeOf, type Cause } from './cause.ts';
import { explainGivingUp, explainHindrance, explainNoServer, explainSilence } from './heartbeats.ts';
import { findNotes, isExpiryNote, ownerName, rewindScene, type Scene } from './record.ts';
import { explainNoQuorum, quorumHistory } from './servers.ts';
import type { Session } from './wordings/clients.ts';

/**
 * The timeout in force may be another than the client asked for. A client that gives up goes by the one that it was
 * last granted.
 */
export function sessionFacts(scene: Scene, session: string, grantedMs = timeoutOf(scene, session).timeoutMs): Session {
  const client = ownerName(scene, session);
  if (grantedMs === null || !scene.owners.has(session)) return { client, session, timeout: null };
  const askedMs = scene.ensemble.spec.clients.find(({ name }) => name === client)?.sessionTimeoutMs ?? grantedMs;
  return { client, session, timeout: { grantedMs, askedMs } };
}

function timeoutOf({ ensemble, evidence }: Scene, session: string, decision?: ExpiryDecision): SessionTimeout {
  return findSessionTimeout(ensemble, evidence, session, decision?.event, decision?.node);
}

/** For a line that expects the session to have ended. */
export function explainSurvival(scene: Scene, session: string): Cause {
  const node = scene.owners.get(session)?.node;
  const isRenewed = findNotes(scene, 'client-session').some(
    (each) => each.node === node && each.note.session !== session,
  );
  return causeOf('session-survived', { ...sessionFacts(scene, session), isRenewed });
}

/** Whether the servers have ended the session, for any reason. */
export function hasSessionEnded({ sessions }: Pick<Scene, 'sessions'>, session: string): boolean {
  return (findSession(sessions, session)?.end ?? null) !== null;
}

/** Whether the servers have expired the session, and decided to before event `before`. */
export function wasExpiredByServers({ sessions }: Scene, session: string, before = Infinity): boolean {
  const known = findSession(sessions, session);
  return known?.end === 'expired' && known.decision !== null && known.decision.event < before;
}

/** Why a session counts as expired. Its client may have given it up before the servers ended it. */
export function accountForExpiry(scene: Scene, { session }: Pick<Expiry, 'session'>): Account {
  const expiry = scene.sessions.expiries.find((each) => each.session === session);
  const isGivenUp = expiry !== undefined && findSession(scene.sessions, session)?.givenUp?.event === expiry.event;

  return isGivenUp ? accountForGivingUp(scene, session) : accountForSessionEnd(scene, session);
}

/** Why a client concluded that its session had expired, although the servers hadn't expired it. */
function accountForGivingUp(scene: Scene, session: string): Account {
  const { client: node = null, givenUp = null } = findSession(scene.sessions, session) ?? {};
  if (node === null || givenUp === null) return { cause: null, steps: [] };

  if (givenUp.by === 'client') return accountForClientTimeout(scene, node, session, givenUp.event);

  const then = rewindScene(scene, givenUp.event);
  // A leader refuses a session from the moment when it proposes its expiry.
  if (hasSessionEnded(then ?? scene, session) || wasExpiredByServers(scene, session, givenUp.event)) {
    return accountForSessionEnd(scene, session);
  }

  const asked = scene.evidence.hearings.findLast((each) => each.learner === -1 && isAbout(each, session))?.node;
  if (asked === undefined) return { cause: null, steps: [] };

  const cause = causeOf('told-expired', { client: scene.names.node(node), session, server: scene.names.node(asked) });
  return { cause, steps: quorumHistory(scene, [asked]) };
}

/** Why a client went a whole timeout without a server, and gave up at `event`. */
export function accountForClientTimeout(scene: Scene, client: number, session: string, event: number): Account {
  const then = rewindScene(scene, event);
  const facts = {
    ...sessionFacts(scene, session, scene.owners.get(session)?.timeoutMs),
    client: scene.names.node(client),
    event,
  };

  const cause = causeOf('session-given-up', facts, { because: then && explainNoServer(then, client) });
  return { cause, steps: [...faultsAround(then ?? scene, client), ...expirySteps(scene, event)] };
}

/** Why the servers ended a session. It's enough that they have committed its end, even if none has applied it. */
export function accountForSessionEnd(scene: Scene, session: string): Account {
  const { end = null, decision = null, closeZxid = null, home = null } = findSession(scene.sessions, session) ?? {};
  const facts = sessionFacts(scene, session);

  const isClosed = end === 'closed' || (decision === null && closeZxid !== null);
  if (isClosed) return { cause: causeOf('session-closed', facts), steps: [] };

  if (end === 'dropped' && home !== null) {
    return {
      cause: causeOf('session-dropped', { ...facts, server: scene.names.node(home) }),
      steps: quorumHistory(scene, [home]),
    };
  }

  if (decision === null) return { cause: null, steps: [] };
  if (!decision.isForced) return accountForTimeout(scene, session, decision);

  const owner = { client: scene.owners.get(session)?.node ?? -1, session, connection: null };
  const blames = proveForcedExpiry(scene, owner, decision.event);
  return { cause: causeOf('session-killed', facts, { blames }), steps: expirySteps(scene, decision.event) };
}

function accountForTimeout(scene: Scene, session: string, decision: ExpiryDecision): Account {
  const { evidence, names, owners } = scene;
  const then = rewindScene(scene, decision.event);
  const { timeoutMs, givenUp } = timeoutOf(scene, session, decision);
  const because =
    givenUp === null ? then && explainSilence(then, session, decision.node) : explainGivingUp(scene, session, givenUp);

  const began = findNotes(scene, 'client-session').find(({ note }) => note.session === session)?.event ?? 0;
  const { steps } = explainExpiry((then ?? scene).ensemble, { ...decision, session }, evidence, names);
  const reasons = steps.filter(({ event }) => event >= began);
  const faults = faultsAmong(scene, [owners.get(session)?.node ?? -1], reasons[0]?.event ?? decision.event);
  const facts = { ...sessionFacts(scene, session, timeoutMs), event: decision.event, wasGivenUp: givenUp !== null };

  return {
    cause: causeOf('session-expired', facts, { because }),
    steps: [
      ...reasons,
      ...faults.filter(({ event }) => event < decision.event),
      ...expirySteps(scene, givenUp, decision.event),
    ],
  };
}

/**
 * Why a session still exists. The cause continues a sentence that ends with the session, as in "it belonged to alice's
 * session".
 */
export function accountForLiveSession(scene: Scene, session: string): Account {
  const { ensemble, owners } = scene;
  const facts = sessionFacts(scene, session);
  const owner = owners.get(session);
  const { timeoutMs, takeover, givenUp } = timeoutOf(scene, session);
  const restarts = takeover === null ? [] : [takeoverStep(takeover, scene.names)];

  // A delayed reply may describe a session that has ended since.
  const hindrance = hasSessionEnded(scene, session) ? null : explainHindrance(scene, session);
  if (owner === undefined || hindrance === null) {
    const steps = owner === undefined ? [] : listThreats(scene, owner.node);
    return { cause: causeOf('session-alive', { ...facts, hinderedUs: null, reset: null }), steps };
  }

  const faults = [...faultsAround(scene, owner.node), ...expirySteps(scene, givenUp)];
  const onset = findOnset(scene, session, owner.node, hindrance);
  const hinderedUs = onset === undefined ? null : ensemble.world.now - onset;
  const isOverdue = hinderedUs !== null && hinderedUs > (timeoutMs ?? owner.timeoutMs) * 1000;

  // Before its timeout, it wouldn't have expired with a quorum either.
  const noQuorum = isOverdue ? explainNoQuorum(scene) : null;
  if (noQuorum !== null) {
    return {
      cause: causeOf('session-stuck', facts, { because: noQuorum }),
      steps: [...faults, ...quorumHistory(scene)],
    };
  }

  const stated = {
    ...facts,
    hinderedUs: hindrance.kind === 'session-abandoned' ? null : hinderedUs,
    reset: isOverdue && takeover !== null ? { at: takeover.at, isStandalone: takeover.epoch === 0 } : null,
  };

  const isOver = ({ world }: Ensemble): boolean => hasSessionEnded({ sessions: sessionRecordOf(world) }, session);
  const cause = causeOf('session-alive', stated, { because: hindrance, prospect: { from: ensemble, isOver } });
  return { cause, steps: [...faults, ...restarts] };
}

/** Whether the client lacks a connection for its session, with no fault of its own. */
function isAdrift({ kind }: Cause): boolean {
  return kind === 'disconnected' || kind === 'session-abandoned';
}

/** The time at which a hindrance began. */
function findOnset(scene: Scene, session: string, client: number, hindrance: Cause): number | undefined {
  if (!isAdrift(hindrance)) {
    return scene.evidence.faultSnapshots.findLast(({ event }) => hindrance.blames.some((fault) => fault === event))?.at;
  }

  const states = findNotes(scene, 'client-state', client);
  const connected = states.findLastIndex(({ note }) => note.state === 'CONNECTED' && note.session === session);
  return states[connected + 1]?.at;
}

/** The faults on the way from a client to the leader, which could have ended its session. */
export function listThreats(scene: Scene, client: number): CausalStep[] {
  const server = findNotes(scene, 'client-state', client).findLast(({ note }) => note.state === 'CONNECTED')?.note
    .server;
  const leader = findNotes(scene, 'established').at(-1)?.node;
  return faultsAmong(scene, [client, server ?? client, leader ?? client]);
}

function faultsAround(scene: Scene, client: number): CausalStep[] {
  return faultsAmong(scene, [client, ...scene.ensemble.servers.map(({ node }) => node)]);
}

function expirySteps(scene: Scene, ...events: readonly (number | null)[]): CausalStep[] {
  const steps = stepsWhere(scene, (note, { event }) => events.includes(event) && isExpiryNote(note)).map(decisive);

  // Curator gives up by its own rule, with any release.
  const dependsOnRelease = ({ event, subject }: CausalStep): boolean =>
    scene.sessions.known.some(({ givenUp }) => givenUp?.event === event && givenUp.by === 'client') &&
    scene.ensemble.spec.clients.some(({ name, followsCurator }) => name === subject && followsCurator !== true);
  return steps.map((step) =>
    dependsOnRelease(step) ? { ...step, text: `${step.text} (clients before 3.9.3 keep trying)` } : step,
  );
}
