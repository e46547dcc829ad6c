/**
 * Warns where a client gets something from `fixed` that a recent release wouldn't give it. These differences need no
 * race or crash, so a script that relies on one fails on real servers every time.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { BUG_FREE_DECISIONS } from '../../ensemble/spec.ts';
import { findServer, serverContextOf, serverView } from '../../ensemble/views.ts';
import { decisionNameOf, type DecisionTable } from '../../mutations/mutation.ts';
import { presetMutations } from '../../mutations/presets.ts';
import { releasesSince } from '../../mutations/releases.ts';
import { isLocalRead, NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { ephemeralTypeOf } from '../../zookeeper/server/tree/ephemeral-type.ts';
import { bodyOf, type TxnBody } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { NO_PLACE, type RunWarning } from './warning.ts';

/** What the release does instead, by the decision in which it differs. */
const RELEASE_BEHAVIORS = {
  readOnlySessions: 'a read-only server opens no session without localSessionsEnabled',
  readOnlyHidesUncommitted: 'a read-only server answers the read that got NOTREADONLY',
  readsLongCloseSession: "servers can't read the close of a session with this many ephemeral znodes",
  containerMaxNeverUsedIntervalMs: "a container that never had a child isn't deleted",
  skipsVersionMinusOne: 'the version after -2 is -1, not 0',
  sequenceWraps: 'a sequence number sticks at 2147483647',
} satisfies Partial<Record<keyof DecisionTable['server'] | keyof DecisionTable['zab'], string>>;

type Decision = keyof typeof RELEASE_BEHAVIORS;

const WRAPPED_SEQUENCE = -2_147_483_648;

export function releaseDifferenceWarning(ensemble: Ensemble, note: EventNote): RunWarning | null {
  if (note.type === 'logged') {
    const { node } = ensemble.world.record;
    return describeDifference(ensemble, node, findDecisionBehind(ensemble, node, note.txn));
  }

  if (
    note.type === 'client-returned' &&
    note.error === 'NOTREADONLY' &&
    note.server !== null &&
    isLocalRead(note.operation)
  ) {
    return describeDifference(ensemble, note.server, 'readOnlyHidesUncommitted');
  }

  if (note.type === 'client-state' && note.why === 'established-read-only' && note.server !== null) {
    const { localSessionsEnabled } = serverContextOf(ensemble, note.server).config;
    return localSessionsEnabled ? null : describeDifference(ensemble, note.server, 'readOnlySessions');
  }
  return null;
}

/**
 * Returns null unless the server has `fixed`'s answer to the decision, and a release has another. It names the newest
 * such release.
 */
function describeDifference(ensemble: Ensemble, node: number, decision: Decision | null): RunWarning | null {
  if (decision === null || findServer(ensemble, node)?.preset !== 'fixed') return null;

  const { decide } = serverContextOf(ensemble, node);
  // Hunts and explanations observe which decisions a run reads, so this must read no other.
  const layer = decision in decide.zab ? 'zab' : 'server';
  const isFixed = Reflect.get(decide[layer], decision) === Reflect.get(BUG_FREE_DECISIONS[layer], decision);
  if (!isFixed) return null;

  const findBugOf = (release: string) =>
    presetMutations(release)?.find(({ edits }) => edits.some((edit) => decisionNameOf(edit) === decision));
  const release = releasesSince('3.9.0').find((each) => findBugOf(each) !== undefined);
  const bug = release === undefined ? undefined : findBugOf(release);
  if (bug === undefined) return null;

  const text = `releases differ from the preset "fixed" in this run. In ${release}, ${RELEASE_BEHAVIORS[decision]} (${bug.id})`;
  return { kind: 'releases-differ', text, place: NO_PLACE };
}

/** Returns the decision without which a release wouldn't have made this transaction, or couldn't read it. */
function findDecisionBehind(ensemble: Ensemble, node: number, txn: Txn): Decision | null {
  const body = bodyOf(txn);
  if (body.type === 'closeSession') {
    // Only a learner reads a transaction as it arrives.
    const isLong = txn.bytes > serverContextOf(ensemble, node).config.recordBytesMax;
    return isLong && isLearner(ensemble, node) ? 'readsLongCloseSession' : null;
  }

  if (body.type === 'deleteContainer' && txn.session === NO_SESSION) {
    const { parts, refs, config } = serverContextOf(ensemble, node);
    const znode = nodeAt(parts, refs, body.path);
    const isUnused = znode?.cversion === 0 && ephemeralTypeOf(znode.ephemeralOwner) === 'CONTAINER';

    // A learner's tree may be behind.
    const isByDefault = isUnused && config.containerMaxNeverUsedIntervalMs === null && !isLearner(ensemble, node);
    return isByDefault ? 'containerMaxNeverUsedIntervalMs' : null;
  }
  return findOverflow(ensemble, node, body);
}

function findOverflow(ensemble: Ensemble, node: number, body: TxnBody): Decision | null {
  if (body.type === 'multi') return body.txns.flatMap((each) => findOverflow(ensemble, node, each) ?? [])[0] ?? null;

  if ((body.type === 'setData' || body.type === 'setACL') && body.version === 0) {
    const { parts, refs } = serverContextOf(ensemble, node);
    const znode = nodeAt(parts, refs, body.path);
    const before = body.type === 'setData' ? znode?.version : znode?.aversion;
    return before !== undefined && before < -1 ? 'skipsVersionMinusOne' : null;
  }

  const hasWrapped = 'parentCVersion' in body && body.parentCVersion === WRAPPED_SEQUENCE + 1;
  return hasWrapped && body.path.endsWith(String(WRAPPED_SEQUENCE)) ? 'sequenceWraps' : null;
}

function isLearner(ensemble: Ensemble, node: number): boolean {
  const { state } = serverView(ensemble, node);
  return state === 'FOLLOWING' || state === 'OBSERVING';
}
