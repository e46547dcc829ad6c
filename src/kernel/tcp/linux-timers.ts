/**
 * The timers of Linux's TCP, with the defaults of Documentation/networking/ip-sysctl.rst. A sender that hears nothing
 * sends one tail loss probe (tcp_early_retrans, RFC 8985). Then its timeout starts at tcp_rto_min_us plus a round trip,
 * and doubles up to tcp_rto_max_ms (RFC 6298).
 */

const TIMEOUT_MAX_US = 120_000_000;
/** What a probe allows for scheduling, beyond two round trips (TCP_TIMEOUT_MIN_US). */
const PROBE_SLACK_US = 2000;
/**
 * A SYN has no measured round trip, so its first timeout is RFC 6298's initial one. tcp_syn_linear_timeouts isn't
 * modeled.
 */
export const SYN_TIMEOUT_US = 1_000_000;

/** Returns the retransmission timeout after this many have expired in a row. */
export function timeoutUs(firstTimeoutUs: number, expired: number): number {
  let waitUs = Math.max(1, firstTimeoutUs);
  for (let i = 0; i < expired && waitUs < TIMEOUT_MAX_US; i++) waitUs *= 2;
  return Math.min(waitUs, Math.max(TIMEOUT_MAX_US, firstTimeoutUs));
}

/** Returns the time that the first `count` timeouts take together. */
export function timeoutsUs(firstTimeoutUs: number, count: number): number {
  let totalUs = 0;
  for (let expired = 0; expired < count; expired++) totalUs += timeoutUs(firstTimeoutUs, expired);
  return totalUs;
}

/**
 * Returns how long a sender waits before its probe. A lone segment's ack may be delayed, so that one gets a whole
 * timeout.
 */
export function probeTimeoutUs(firstTimeoutUs: number, roundTripUs: number, segmentsInFlight: number): number {
  const wholeUs = timeoutUs(firstTimeoutUs, 0);
  return segmentsInFlight > 1 ? Math.min(wholeUs, 2 * roundTripUs + PROBE_SLACK_US) : wholeUs;
}

/** Returns the time from sending a lone segment to its nth retransmission, if none is answered. The first is the probe. */
export function unansweredRetryUs(firstTimeoutUs: number, nth: number): number {
  return nth === 0 ? 0 : timeoutUs(firstTimeoutUs, 0) + timeoutsUs(firstTimeoutUs, nth - 1);
}
