/** The steps behind a measured wait, or behind a workload's errors. */

import type { CausalStep } from '../../view/causes/evidence.ts';
import type { Span } from '../measurement/critical-path.ts';
import { decisive, faultsAmong, stepOf } from './account.ts';
import type { Cause } from './cause.ts';
import { accountForConnection, connectionHistory } from './connection.ts';
import { findNotes, type Scene } from './record.ts';
import { explainNoQuorum, quorumHistory } from './servers.ts';

/** The faults that lasted when the wait began, and what happened to its client and to the quorum until it ended. */
export function stepsDuring(scene: Scene, { client, from, to }: Pick<Span, 'client' | 'from' | 'to'>): CausalStep[] {
  const { ensemble, evidence, failedConnects } = scene;
  const since = evidence.entries.findLast(({ at }) => at < from)?.event ?? 0;
  const nodes = [...ensemble.servers.map(({ node }) => node), ...(client === null ? [] : [client])];
  const attempt = failedConnects.findLast(({ node, at }) => node === client && at >= from && at <= to);
  const events = [
    ...(client === null ? [] : connectionHistory(scene, client, since)),
    ...quorumHistory(scene, nodes, since),
    ...(attempt === undefined ? [] : [stepOf(scene, attempt)]),
  ];

  // What was already wrong when the wait began must survive a long history, and so must the first fault after that.
  const faults = faultsAmong(scene, nodes, since + 1).map((step, i, all) =>
    (all[i - 1]?.at ?? from) <= from ? decisive(step) : step,
  );
  return [...faults, ...events.filter(({ at }) => at >= from)].filter(({ at }) => at <= to);
}

/**
 * For each client and time, the steps since that client's last success, or else since its request was due. Without any,
 * all faults.
 */
export function stepsAround(
  scene: Scene,
  moments: readonly { readonly client: number; readonly at: number; readonly dueAt?: number }[],
): CausalStep[] {
  const { servers, clients } = scene.ensemble;
  if (moments.length === 0) {
    return faultsAmong(
      scene,
      [...servers, ...clients].map(({ node }) => node),
    );
  }
  return moments.flatMap(({ client, at, dueAt = 0 }) => {
    const replies = findNotes(scene, 'client-returned', client).filter((reply) => reply.at <= at);
    const from = replies.findLast(({ note }) => note.error === 'OK')?.at ?? dueAt;
    const error = replies.find((reply) => reply.at === at && reply.note.error !== 'OK');
    return [
      ...stepsDuring(scene, { client, from, to: at }),
      ...(error === undefined ? [] : [decisive(stepOf(scene, error))]),
    ];
  });
}

/** What still holds up a wait at the end of the run; null if nothing evident does. */
export function explainObstacle(scene: Scene, { client, to, endEvent }: Span): Cause | null {
  if (endEvent !== null || to < scene.ensemble.world.now) return null;
  return client === null ? explainNoQuorum(scene) : accountForConnection(scene, client).cause;
}
