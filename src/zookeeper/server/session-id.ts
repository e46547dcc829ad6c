/** Session ids and passwords. Both are computed, and passwords are never stored (SESS-01, SESS-02). */

import { hexText } from './config/java-text.ts';
import { NO_SESSION } from './protocol.ts';

const counterLimit = 0x10000;
const millisecondsLimit = 0x100_0000_0000;

/**
 * Makes a session id from the server's id (8 bits, ID-28), the time in milliseconds (40 bits) and a counter (16 bits).
 * Java reads the time once, when it creates the session tracker, and counts up from there. Here the time is that of the
 * new session, and the counter belongs to the process. Two roles of one process in the same millisecond therefore
 * cannot create equal ids.
 */
export function makeSessionId(sid: number, nowUs: number, counter: number): string {
  const milliseconds = Math.floor(nowUs / 1000) % millisecondsLimit;
  return hex(((sid % 256) + 256) % 256, 2) + hex(milliseconds, 10) + hex(counter % counterLimit, 4);
}

/** Id of the server that created the session: the top byte (ID-28). */
export function sidOfSession(session: string): number {
  return parseInt(session.slice(0, 2), 16);
}

/** Session id in hexadecimal with the prefix 0x, as in ZooKeeper's logs. */
export function sessionHex(session: string): string {
  return `0x${hexText(session)}`;
}

/** ZooKeeperServer.checkPasswd. Session 0 has no valid password. */
export function checkPassword(session: string, password: string): boolean {
  return session !== NO_SESSION && password === makePassword(session);
}

/** Password in the answer to a refused client (SESS-10). */
export const NO_PASSWORD = '0'.repeat(32);

/**
 * Low 48 bits of ZooKeeperServer.superSecret in two halves. The upper 16 bits of a session id do not affect its
 * password.
 */
const secretHi = 0x0000_b3;
const secretLo = 0x41_5c00;
const multiplierHi = 0x5de;
const multiplierLo = 0xec_e66d;
const lane = 0x100_0000;

/**
 * Password of a session: 16 bytes from java.util.Random, seeded with the id, as hex. The 48-bit generator is computed
 * in two halves of 24 bits.
 */
export function makePassword(session: string): string {
  let hi = parseInt(session.slice(4, 10), 16) ^ secretHi ^ multiplierHi;
  let lo = parseInt(session.slice(10, 16), 16) ^ secretLo ^ multiplierLo;
  let password = '';
  for (let word = 0; word < 4; word++) {
    const low = lo * multiplierLo + 0xb;
    hi = (Math.floor(low / lane) + hi * multiplierLo + lo * multiplierHi) % lane;
    lo = low % lane;
    password += littleEndian(hi * 0x100 + Math.floor(lo / 0x1_0000)); // the upper 32 of 48 bits
  }

  return password;
}

function littleEndian(word: number): string {
  return (
    hex(word % 256, 2) +
    hex(Math.floor(word / 256) % 256, 2) +
    hex(Math.floor(word / 65536) % 256, 2) +
    hex(Math.floor(word / 16777216), 2)
  );
}

function hex(n: number, digits: number): string {
  return n.toString(16).padStart(digits, '0');
}
