/**
 * Before ZOOKEEPER-3756, WorkerSender opened election connections itself, so a silent host held up the votes for every
 * other server.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findServer, serverContextOf } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { isInReleases, isRelease } from '../../mutations/releases.ts';
import { SILENT_HOST_BUG } from '../../text/bugs/warned-bugs.ts';
import { entryOf } from '../../zookeeper/zab/by-sid.ts';
import { nodeOfServer } from '../../zookeeper/zab/quorum-config.ts';
import { NO_PLACE, type RunWarning } from './warning.ts';

/**
 * Call this when a server has waited for votes. A simulated attempt to connect can be over before a real one would have
 * begun.
 */
export function silentHostWarning(ensemble: Ensemble): RunWarning | null {
  const { node } = ensemble.world.record;
  const { issue, versions } = SILENT_HOST_BUG;
  const preset = findServer(ensemble, node)?.preset;
  if (preset === undefined || !isRelease(preset) || !isInReleases(versions, preset)) return null;
  if (!hasVoteForSilentHost(ensemble, node)) return null;

  const text = `a real ${preset} election can take much longer, because a server sends no votes while it connects to a silent host (ZOOKEEPER-${issue}), which isn't modeled`;
  return { kind: 'not-modeled', text, place: NO_PLACE };
}

function hasVoteForSilentHost(ensemble: Ensemble, node: number): boolean {
  const ctx = serverContextOf(ensemble, node);
  const { queues, senders } = peek(ctx.parts, ctx.refs.cnx);
  const unconnected = queues.filter(({ sid }) => entryOf(senders, sid) === undefined);

  return unconnected.some(({ sid }) => {
    const peer = nodeOfServer(ctx, sid) ?? -1;
    return peer !== -1 && !canRoundTrip(ensemble.world, node, peer);
  });
}
