/** Recognizes what was stored before the defaults and meanings of 0.17.0. Reading this file loads no parser. */

import { predates } from '../../base/version.ts';

/** The first version with realistic timing, today's waits, and nothing for meanings.ts to convert. */
export const MEANINGS_SINCE = '0.17.0';

interface TraceKeys {
  readonly traceHash?: unknown;
  readonly traceVersion?: unknown;
}

/** The oldest counterexamples have a hash, but no version. */
export function isEarlierCounterexample({ traceHash, traceVersion }: TraceKeys): boolean {
  return typeof traceVersion === 'string' ? predates(traceVersion, MEANINGS_SINCE) : traceHash !== undefined;
}
