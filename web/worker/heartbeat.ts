/**
 * Tells the page that a worker is still simulating. A timer can't do that, because it doesn't fire while a request
 * runs.
 */
import { onHeartbeat } from '../../src/base/heartbeat.ts';

const INTERVAL_MS = 1000;

export function sendHeartbeats(send: () => void): void {
  let lastAt = 0;
  onHeartbeat(() => {
    // The system's clock can also be set back.
    if (Math.abs(Date.now() - lastAt) < INTERVAL_MS) return;
    lastAt = Date.now();
    send();
  });
}
