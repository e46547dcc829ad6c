/** User-facing text for the authentication of real clients. */

import type { SaslFailure, SaslOutcome, TlsHandshake } from '../../zookeeper/server/protocol.ts';

const SASL_FAILURE_WORDS: Readonly<Record<SaslFailure, string>> = {
  'wrong-password': 'the password is wrong',
  'unknown-user': 'the JAAS file has no such user',
  'invalid-token': "the token isn't a valid DIGEST-MD5 response for this server",
  'exchange-over': 'this connection has already finished its SASL exchange',
  kerberos: "the JAAS file asks for Kerberos, which Zablab doesn't support",
  'fips-mode': 'FIPS mode rules out DIGEST-MD5',
};

/** Names a step of a SASL exchange. */
export function saslStepText(outcome: SaslOutcome | undefined): string {
  return outcome === undefined || outcome.step === 'challenged' || outcome.user === null
    ? 'SASL login'
    : `SASL login as ${outcome.user}`;
}

/** Returns a client's SASL request as a clause without its subject. */
export function describeSaslRequest(outcome: SaslOutcome | undefined): string {
  if (outcome === undefined || outcome.step === 'challenged') return 'starts SASL authentication';
  return outcome.user === null ? 'sends a SASL token' : `answers the SASL challenge as ${outcome.user}`;
}

/** Describes the reply to a SASL request in a form that can follow "is". */
export function describeSaslResult(error: string, outcome: SaslOutcome | undefined): string {
  if (outcome === undefined) return 'not authenticated because the server has no JAAS file';
  if (outcome.step === 'challenged') return 'challenged to prove its password (DIGEST-MD5)';
  if (outcome.step === 'accepted') return `authenticated as sasl:${outcome.user}`;
  return `not authenticated because ${SASL_FAILURE_WORDS[outcome.why]}${error === 'OK' ? '' : ` (${error})`}`;
}

/** Returns the outcome of a TLS handshake as a clause without its subject, which is the client. */
export function describeHandshake({ subject, failure }: TlsHandshake): string {
  if (failure !== null) return `fails the TLS handshake because ${failure}`;
  return `completes the TLS handshake ${subject === null ? 'without a client certificate' : `as x509:${subject}`}`;
}
