/** Notices when a run with simple timing does something that realistic timing would judge differently. */

import { restoresLinks, type EventNote } from '../actions/note.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { isServer } from '../ensemble/views.ts';
import { hasLossyLink } from '../kernel/link-path.ts';
import { openLinks } from '../kernel/network-faults.ts';
import type { LinkPart } from '../kernel/network-state.ts';
import { nextLinuxRetransmission } from '../kernel/tcp/backoff.ts';
import { grantedTimeoutMs } from '../properties/causes/mixed-settings.ts';
import { QUORUM_PORT } from '../zookeeper/zab/packet.ts';

/** What the run has done so far. */
export interface TimingGaps {
  /** Whether it healed a cut in time, although TCP's backoff could have outlasted a timeout. */
  readonly hasNarrowHeal: boolean;
  /** Whether a request or a script line met a network that loses packets. */
  readonly hasWaitUnderLoss: boolean;
  /** When a server last lost power; null if none has. */
  readonly powerLostAt: number | null;
  /** Whether a server then refused to start because it had no snapshot. */
  readonly hasLostSnapshot: boolean;
}

/** A timeout on a connection, and how long its sender may have been silent before it sent the packet that waits. */
interface Deadline {
  readonly timeoutUs: number;
  readonly heartbeatUs: number;
}

export const NO_TIMING_GAPS: TimingGaps = {
  hasNarrowHeal: false,
  hasWaitUnderLoss: false,
  powerLostAt: null,
  hasLostSnapshot: false,
};

export function followTimingGaps(gaps: TimingGaps, ensemble: Ensemble, note: EventNote): TimingGaps {
  const { world } = ensemble;
  if (note.type === 'node-down' && note.how === 'power-loss' && isServer(ensemble, world.record.node)) {
    return { ...gaps, powerLostAt: world.now };
  }

  if (note.type === 'refused-to-start' && note.why === 'log-without-snapshot' && gaps.powerLostAt !== null) {
    return { ...gaps, hasLostSnapshot: true };
  }

  const mayBeTimed = note.type === 'client-invoked' || note.type === 'script';
  if (mayBeTimed && !gaps.hasWaitUnderLoss && hasLossyLink(world)) return { ...gaps, hasWaitUnderLoss: true };

  const heals = note.type === 'acted' && note.applied && restoresLinks(note.action);
  if (!heals || gaps.hasNarrowHeal) return gaps;
  return openLinks(world).some((link) => couldTimeOut(ensemble, link)) ? { ...gaps, hasNarrowHeal: true } : gaps;
}

function couldTimeOut(ensemble: Ensemble, link: Readonly<LinkPart>): boolean {
  const { world } = ensemble;
  if (link.ends.some(({ state }) => state !== 'open')) return false;

  return link.flows.some(({ queue }) => {
    const oldest = queue.items.slice(queue.head).find(({ isResent, at }) => isResent === true && at > world.now);
    if (oldest === undefined) return false;

    const waitUs = oldest.at - oldest.sentAt;
    const linuxWaitUs = nextLinuxRetransmission(world, link, oldest.sentAt).at - oldest.sentAt;
    return listDeadlines(ensemble, link).some(
      ({ timeoutUs, heartbeatUs }) => waitUs < timeoutUs && timeoutUs < linuxWaitUs + heartbeatUs,
    );
  });
}

function listDeadlines({ spec, clients }: Ensemble, { port, ends }: Readonly<LinkPart>): Deadline[] {
  const sessionUs = (i: number): number => 1000 * grantedTimeoutMs(spec, spec.clients[i]?.sessionTimeoutMs ?? 0);

  // A follower's pings also keep its clients' sessions alive.
  if (port === QUORUM_PORT) {
    const tickUs = 1000 * spec.zoo.tickTimeMs;
    const sessions = clients.map((_, i) => ({ timeoutUs: sessionUs(i), heartbeatUs: sessionUs(i) / 3 }));
    return [{ timeoutUs: spec.zoo.syncLimit * tickUs, heartbeatUs: tickUs / 2 }, ...sessions];
  }

  // A client leaves a server that has been silent for two thirds of the session timeout (CLI-03).
  const client = clients.findIndex(({ node }) => node === ends[0].node);
  return client === -1 ? [] : [{ timeoutUs: (2 * sessionUs(client)) / 3, heartbeatUs: sessionUs(client) / 3 }];
}
