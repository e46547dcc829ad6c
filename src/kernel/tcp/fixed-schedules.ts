/**
 * TCP under simple timing, and in runs that older releases stored. Each packet has its own fixed schedule, whatever
 * else the connection sends, which keeps stories short and stored runs unchanged. It overstates light loss, and
 * understates a partition.
 */

import type { NetworkConfig } from '../network-state.ts';

/** Returns the time from sending a packet to its nth retransmission. The wait doubles each time. */
export function fixedRetryUs({ retransmitUs }: NetworkConfig, nth: number): number {
  let delayUs = 0;
  for (let i = 0; i < nth; i++) delayUs = 2 * delayUs + retransmitUs;
  return delayUs;
}

/** Returns how long a side retransmits the same bytes without an answer before it gives up. */
export function fixedGiveUpUs(network: NetworkConfig): number {
  return fixedRetryUs(network, Math.min(network.retransmissionsMax, 20) + 1);
}

/** Returns how long after a cut has healed the traffic resumes, however long the cut was. */
export function fixedResumeUs({ retransmitUs }: NetworkConfig): number {
  return retransmitUs;
}
