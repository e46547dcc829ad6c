/**
 * Calls between clients. A call and its answer are one datagram each, so they obey the network, and nothing is
 * delivered twice.
 */

import { closestMatch } from '../base/text.ts';
import type { CallFailure, CallOutcome } from './program.ts';

export type CallPacket =
  | { readonly type: 'CALL'; readonly id: number; readonly message: string }
  | { readonly type: 'ANSWER'; readonly id: number; readonly outcome: CallOutcome };

export const DEFAULT_CALL_TIMEOUT_MS = 1000;
/** Time until a call to an unknown name fails, so that a retry loop lets time pass. */
export const LOOKUP_US = 1000;

export function timeoutFailure(peer: string, timeoutUs: number): CallFailure {
  return { code: 'TIMEOUT', message: `${peer} didn't answer within ${timeoutUs / 1000} ms` };
}

export function refusalFailure(peer: string): CallFailure {
  return { code: 'REFUSED', message: `${peer} isn't accepting calls` };
}

export function unknownPeerFailure(peer: string, known: readonly string[]): CallFailure {
  const near = peer === '' ? null : closestMatch(peer, known);
  return {
    code: 'UNKNOWNPEER',
    message: `no client is named "${peer}"${near === null ? '' : ` (did you mean ${near}?)`}`,
  };
}
