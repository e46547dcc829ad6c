/** Explains why a session ended, or why it didn't. */
import { notesOf } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isClientCutOff } from '../../ensemble/health.ts';
import { clientView, currentServers } from '../../ensemble/views.ts';
import { explainExpiry } from '../../view/causes/session-expiry.ts';
import { findRollback } from '../../view/record/commits.ts';
import { cutsAmong, decisive, faultsAmong, lastFault, stepOf, stepsWhere, type Account } from './account.ts';
import { asConcession, causeOf, type Cause } from './cause.ts';
import { findNotes, listKnownServers, ownerName, rewindScene, type Scene } from './record.ts';
import { explainNoQuorum, explainStopped, quorumHistory } from './servers.ts';
import type { Session } from './wordings/clients.ts';

/** The servers may have granted another timeout than the client asked for. */
export function sessionFacts(scene: Scene, session: string): Session {
  const client = ownerName(scene, session);
  const grantedMs = scene.owners.get(session)?.timeoutMs;
  if (grantedMs === undefined) return { client, session, timeout: null };
  const askedMs = scene.ensemble.spec.clients.find(({ name }) => name === client)?.sessionTimeoutMs ?? grantedMs;
  return { client, session, timeout: { grantedMs, askedMs } };
}

/** For a line that expects the session to have ended. */
export function explainSurvival(scene: Scene, session: string): Cause {
  const node = scene.owners.get(session)?.node;
  const isRenewed = findNotes(scene, 'client-session').some((each) => each.node === node && each.note.session !== session);
  return causeOf('session-survived', { ...sessionFacts(scene, session), isRenewed });
}

export function hasSessionEnded({ commits }: Scene, session: string): boolean {
  return commits.txns.some(
    (each) => each.txn.session === session && each.txn.body.type === 'closeSession' && findRollback(commits, each) === undefined,
  );
}

/** What keeps a session's client from sending heartbeats. */
function explainHindrance(scene: Scene, session: string): Cause | null {
  const { ensemble, names } = scene;
  const node = scene.owners.get(session)?.node;
  if (node === undefined) return null;
  const { name: client, state, session: current } = clientView(ensemble, node);
  const stopped = explainStopped(scene, [node]);
  if (stopped !== null) return stopped;
  if (isClientCutOff(ensemble, node))
    return causeOf('cut-off', { client, servers: [] }, { blames: ensemble.servers.flatMap((each) => cutsAmong(scene, [node, each.node])) });
  if (current !== session || state === 'CLOSED') return causeOf('session-abandoned', { client });
  if (state !== 'CONNECTING') return null;
  const known = listKnownServers(ensemble, node);
  return causeOf('disconnected', { client, known: known.length < currentServers(ensemble).length ? known.map(names.node) : [] });
}

/** Why the servers ended a session. */
export function accountForSessionEnd(scene: Scene, session: string): Account {
  const { ensemble, evidence, names, expiries, owners, commits } = scene;
  const facts = sessionFacts(scene, session);
  const expiry = expiries.findLast((each) => each.session === session);
  // A client's own request to close has a cxid.
  const isClosed = commits.txns.find(({ txn }) => txn.session === session && txn.body.type === 'closeSession')?.txn.cxid !== 0;
  if (isClosed) return { cause: causeOf('session-closed', facts), steps: [] };
  if (expiry === undefined) return { cause: null, steps: [] };
  const proposal = stepsWhere(
    scene,
    (note, { event }) => event === expiry.event && note.type === 'session-expired' && note.session === session,
  );
  if (expiry.isForced)
    return {
      cause: causeOf('session-killed', facts, { blames: lastFault(scene, ['expire'], expiry.event) }),
      steps: proposal.map(decisive),
    };
  const began = findNotes(scene, 'client-session').find(({ note }) => note.session === session)?.event ?? 0;
  const reasons = explainExpiry(ensemble, expiry, evidence, names).steps.filter(({ event }) => event >= began);
  const node = owners.get(session)?.node ?? -1;
  const own = faultsAmong(scene, [node], reasons[0]?.event ?? expiry.event).filter(({ event }) => event < expiry.event);
  const then = rewindScene(scene, expiry.event);
  return {
    cause: causeOf('session-expired', { ...facts, event: expiry.event }, { because: then && explainHindrance(then, session) }),
    steps: [...reasons, ...own, ...proposal.map(decisive)],
  };
}

/** Why a session still exists. The cause continues a sentence that ends with the session, as in "it belonged to alice's session". */
export function accountForLiveSession(scene: Scene, session: string): Account {
  const { ensemble, owners, evidence } = scene;
  const facts = sessionFacts(scene, session);
  const owner = owners.get(session);
  // A delayed reply may describe a session that has ended since.
  const hindrance = hasSessionEnded(scene, session) ? null : explainHindrance(scene, session);
  if (owner === undefined || hindrance === null) return { cause: causeOf('session-alive', { ...facts, hinderedUs: null }), steps: [] };
  const faults = faultsAmong(scene, [owner.node, ...ensemble.servers.map((each) => each.node)]);
  const states = findNotes(scene, 'client-state', owner.node);
  const lost = states[states.findLastIndex(({ note }) => note.state === 'CONNECTED' && note.session === session) + 1];
  const isAdrift = hindrance.kind === 'disconnected' || hindrance.kind === 'session-abandoned';
  const onset = (isAdrift ? lost : evidence.faultSnapshots.findLast(({ event }) => hindrance.blames.includes(event)))?.at;
  const hinderedUs = onset === undefined ? null : ensemble.world.now - onset;
  // Before its timeout, it wouldn't have expired with a quorum either.
  const noQuorum = (hinderedUs ?? 0) > owner.timeoutMs * 1000 ? explainNoQuorum(scene) : null;
  if (noQuorum !== null)
    return {
      // Without the faults that took the quorum, such a client would have kept its connection, and so its session.
      cause: causeOf('session-stuck', facts, { because: isAdrift ? asConcession(noQuorum) : noQuorum, despite: hindrance.blames }),
      steps: [...faults, ...quorumHistory(scene)],
    };
  // A new leader gives every session a full timeout.
  const election = findNotes(scene, 'established')
    .slice(1)
    .findLast(({ at }) => at >= (onset ?? 0));
  const step = election && stepOf(scene, election);
  const restarts = step === undefined ? [] : [{ ...step, text: `${step.text}, and restarts every session's timeout` }];
  const prospect = { from: ensemble, isOver: (later: Ensemble) => commitsClose(later, session) };
  const stated = { ...facts, hinderedUs: hindrance.kind === 'session-abandoned' ? null : hinderedUs };
  return { cause: causeOf('session-alive', stated, { because: asConcession(hindrance), prospect }), steps: [...faults, ...restarts] };
}

function commitsClose({ world }: Ensemble, session: string): boolean {
  return notesOf(world.record).some(
    (note) => note.type === 'delivered' && note.txn.session === session && note.txn.body.type === 'closeSession',
  );
}
