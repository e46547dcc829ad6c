/**
 * Keeps one connection's secrets out of the simulation. Passwords and SASL tokens are checked here and only the outcome
 * is passed on, so no recording, trace, or link can contain them. SASL tokens for the client are added on the way out.
 */

import { arrayOfBytes, bytesOfUtf8, noBytes, utf8OfBytes } from '../../base/bytes.ts';
import { describeSaslRequest, describeSaslResult } from '../../text/narration/authentication.ts';
import type { ClientPacket, Operation, ServerPacket } from '../../zookeeper/server/protocol.ts';
import { digestId, type Hash } from '../../zookeeper/server/tree/auth-provider.ts';
import { DigestMd5Exchange } from './digest-md5.ts';
import type { SaslLogins } from './logins.ts';

export interface CredentialRules {
  /** Null if the servers have no JAAS file. */
  readonly logins: SaslLogins | null;
  /** Hash of digest IDs; SHA-1 if it's undefined. */
  readonly digestHash: Hash | undefined;
}

const originals = new WeakMap<ClientPacket, ClientPacket>();

/** Returns the packet as its client sent it, for a real server that checks the credentials itself. */
export function restoreCredentials(packet: ClientPacket): ClientPacket {
  return originals.get(packet) ?? packet;
}

export class CredentialFilter {
  readonly #digestHash: Hash | undefined;
  readonly #exchange: DigestMd5Exchange | null;
  readonly #log: (line: string) => void;

  constructor({ logins, digestHash }: CredentialRules, log: (line: string) => void) {
    this.#digestHash = digestHash;
    this.#exchange = logins === null ? null : new DigestMd5Exchange(logins);
    this.#log = log;
  }

  /** Replaces the credentials in a client's packet with their outcome. */
  conceal(packet: ClientPacket): ClientPacket {
    if (packet.type !== 'OP') return packet;
    const operation = this.#outcomeOf(packet.operation);
    if (operation === packet.operation) return packet;

    const concealed = { ...packet, operation };
    originals.set(concealed, packet);
    return concealed;
  }

  #outcomeOf(operation: Operation): Operation {
    if (operation.op === 'auth' && operation.auth !== null) {
      const { op, scheme, auth } = operation;
      return {
        op,
        scheme,
        auth: null,
        ...(scheme === 'digest' ? { digestId: digestId(utf8OfBytes(auth), this.#digestHash) } : {}),
      };
    }

    if (operation.op !== 'sasl' || operation.token === null) return operation;
    const outcome = this.#exchange?.evaluate(Buffer.from(arrayOfBytes(operation.token)));
    if (outcome === undefined || outcome.step === 'rejected') {
      this.#log(`${describeSaslRequest(outcome)}, but is ${describeSaslResult('OK', outcome)}`);
    }

    return { op: 'sasl', token: noBytes, ...(outcome === undefined ? {} : { outcome }) };
  }

  /** Adds the token to a server's SASL reply. */
  complete(packet: ServerPacket): ServerPacket {
    if (packet.type !== 'REPLY' || packet.result?.op !== 'sasl' || this.#exchange === null) return packet;
    const { outcome } = packet.result;
    if (outcome === undefined || outcome.step === 'rejected') return packet;
    return { ...packet, result: { op: 'sasl', token: bytesOfUtf8(this.#exchange.replies[outcome.step]) } };
  }
}

/** Hides the passwords in the text of a zoo.cfg, even those in comments and on continued lines. */
export function withoutPasswords(text: string): string {
  return text.replace(/((?:password|passwd)[ \t]*[=:][ \t]*|\.\w*password[ \t]+)(?:\\\r?\n|\\.|.)+/gi, '$1***');
}
