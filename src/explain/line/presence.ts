/**
 * Explains why a server has too many or too few of some znodes. Conditions on paths, patterns, children, and locks all
 * come down to that.
 */

import { epochOf } from '../../base/zxid.ts';
import { findWorkingQuorum, isClientCutOff, isRunning } from '../../ensemble/health.ts';
import { isEphemeralCreation, kindOfChange } from '../../ensemble/txn-view.ts';
import { clientView, logView, serverView } from '../../ensemble/views.ts';
import { decisive, faultsAmong, isCut, type Account } from './account.ts';
import { causeOf, type CauseKind } from './cause.ts';
import { changeFacts, changeStep, listChanges, listFailedAttempts, type Change, type PathTest } from './changes.ts';
import { listKnownServers, type Scene } from './record.ts';
import { explainOutage } from './servers.ts';
import { accountForExisting, accountForLag, accountForMissing, listLiving, type Viewpoint } from './znode.ts';

export interface ServerViewpoint extends Viewpoint {
  readonly server: number;
}

/** Only the latest absent znodes are examined, since a workload deletes thousands. */
const ABSENCES_MAX = 20;
const NO_EVIDENCE: readonly (CauseKind | undefined)[] = ['never-created', undefined];

export function viewpointOf(scene: Scene, server: number): ServerViewpoint {
  return { ...scene, server, zxid: serverView(scene.ensemble, server).lastProcessedZxid, call: -1 };
}

export function isCreation({ kind }: Change): boolean {
  return kind === 'create';
}

export function isDeletion({ kind }: Change): boolean {
  return kind === 'delete';
}

/**
 * Returns why the server's tree isn't the committed one: it lacks a change that `helps`, or has an uncommitted one that
 * `hurts`. Else null.
 */
export function accountForDeviation(
  view: ServerViewpoint,
  isWanted: PathTest,
  { helps, hurts }: Readonly<Record<'helps' | 'hurts', (change: Change) => boolean>>,
): Account | null {
  return (
    accountForLag(view, { server: view.server, isWanted, matters: helps }) ??
    accountForUncommitted(view, isWanted, hurts)
  );
}

/** A server that restarts or leaves its role replays its whole log, including what no quorum has acked. */
function accountForUncommitted(
  view: ServerViewpoint,
  isWanted: PathTest,
  hurts: (change: Change) => boolean,
): Account | null {
  const { ensemble, names, server } = view;
  const logged = new Set(logView(ensemble, server).map(({ zxid }) => zxid));
  const isApplied = ({ isCommitted, txn: { zxid } }: Change): boolean =>
    zxid <= view.zxid && (isCommitted || logged.has(zxid) || epochOf(zxid) === epochOf(view.zxid));

  const change = listChanges(view, isWanted).findLast((each) => isApplied(each) && hurts(each));
  if (change === undefined || change.isCommitted) return null;

  // A learner may have received it from a leader that isn't established yet.
  const { state } = serverView(ensemble, server);
  const isReplayed = logged.has(change.txn.zxid) && (state === 'LOOKING' || state === 'LEADING');
  const facts = {
    ...changeFacts(view, change),
    server: names.node(server),
    zxid: names.zxid(change.txn.zxid),
    isReplayed,
  };

  const servers = ensemble.servers.map(({ node }) => node);

  return {
    cause: causeOf('applied-uncommitted', facts),
    steps: [decisive(changeStep(view, change)), ...faultsAmong(view, servers, change.event)],
  };
}

/** Returns why the server has a znode that should be gone. */
export function accountForUnwanted(view: ServerViewpoint, path: string): Account {
  return (
    accountForDeviation(view, (each) => each === path, { helps: isDeletion, hurts: isCreation }) ??
    accountForExisting(view, path)
  );
}

/** Returns why the server has none of these znodes; null if nobody has tried to create one. */
export function accountForNone(view: ServerViewpoint, isWanted: PathTest): Account | null {
  return (
    accountForDeviation(view, isWanted, { helps: isCreation, hurts: isDeletion }) ??
    listAbsences(view, isWanted).at(-1) ??
    null
  );
}

/** Returns an account of each such znode that's gone, or that a client failed to create. The latest comes last. */
export function listAbsences(view: Viewpoint, isWanted: PathTest): Account[] {
  const living = new Set(listLiving(view, isWanted).map(({ path }) => path));
  const isAbsent: PathTest = (path) => isWanted(path) && !living.has(path);

  const attempts = listFailedAttempts(view, isAbsent)
    .filter(({ operation }) => kindOfChange(operation.op) === 'create')
    .map(({ call, operation }) => ({ event: call.event, path: operation.path }));
  const latestFirst = [...listChanges(view, isAbsent), ...attempts].sort((a, b) => a.event - b.event).reverse();
  const paths = [...new Set(latestFirst.map(({ path }) => path))].slice(0, ABSENCES_MAX).reverse();

  return paths.map((path) => accountForMissing(view, path)).filter(({ cause }) => !NO_EVIDENCE.includes(cause?.kind));
}

/**
 * Returns the znodes that a script could expect to be gone, because a client tried to delete them or their owner is in
 * trouble.
 */
export function listLingering(view: Viewpoint, isWanted: PathTest): string[] {
  const living = listLiving(view, isWanted);
  const deletes = listFailedAttempts(view, isWanted).filter(({ operation }) => kindOfChange(operation.op) === 'delete');
  const undeleted = living.filter(({ path, event }) =>
    deletes.some(({ call, operation }) => operation.path === path && call.event > event),
  );

  const ephemerals = living.filter(isEphemeralCreation);
  const sessions = [...new Set(ephemerals.map(({ txn }) => txn.session))];
  const troubled = new Set(sessions.filter((session) => isInTrouble(view, session)));
  const orphans = ephemerals.filter(({ txn }) => troubled.has(txn.session));

  return [...new Set([...undeleted, ...orphans].map(({ path }) => path))];
}

/**
 * Whether something has struck the session's own client. An election disconnects every client, so that singles out
 * none.
 */
function isInTrouble(scene: Scene, session: string): boolean {
  const { ensemble, owners } = scene;
  const node = owners.get(session)?.node;
  if (node === undefined) return false;

  const { state, session: current } = clientView(ensemble, node);
  const hasLeftSession = current !== session || state === 'CLOSED';
  const isStranded =
    findWorkingQuorum(ensemble) !== null &&
    listKnownServers(ensemble, node).every((each) => isCut(scene, node, each) || explainOutage(scene, each) !== null);

  return hasLeftSession || isStranded || !isRunning(ensemble.world, node) || isClientCutOff(ensemble, node);
}
