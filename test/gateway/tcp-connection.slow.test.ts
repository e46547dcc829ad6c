// The socket of a real client that reads its replies slowly.

import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TcpConnection, type ByteSocket } from '../../src/gateway/tcp-connection.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A socket whose client reads nothing. */
class FullSocket extends EventEmitter implements ByteSocket {
  readonly writable = true;
  writableLength = 0;
  isDestroyed = false;
  write(bytes: Uint8Array): void {
    this.writableLength += bytes.length;
  }
  destroy(): void {
    this.isDestroyed = true;
  }
  setNoDelay(): void {}
  pause(): void {}
  resume(): void {}
  isPaused(): boolean {
    return false;
  }
  destroySoon(): void {}
  resetAndDestroy(): void {}
}

test.each([
  [2_000_000, 50],
  [15_000_000, 180],
])('a client gets a limited time to read a reply of %i bytes', (bytes, seconds) => {
  const lines: string[] = [];
  const socket = new FullSocket();
  const log = (_: string, line: string): void => void lines.push(line);
  const connection = new TcpConnection(1, 0, socket, 1000, {
    rules: { logins: null, digestHash: undefined },
    onInput: () => undefined,
    onGone: () => undefined,
    log,
  });

  const result = { op: 'create', path: 'x'.repeat(bytes), stat: null } as const;
  connection.receive({ type: 'REPLY', xid: 1, zxid: 1, error: 'OK', result });
  connection.flush();
  vi.advanceTimersByTime((seconds - 1) * 1000);
  expect(socket.isDestroyed).toBe(false);
  vi.advanceTimersByTime(2000);
  expect(socket.isDestroyed).toBe(true);
  expect(lines).toEqual([expect.stringMatching(new RegExp(` was closed with \\d+ bytes unsent after ${seconds} s$`))]);
});
