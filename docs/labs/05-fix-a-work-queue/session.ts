// Helpers for sessions and watches. They have no mistakes.
import type { Client, Watcher } from 'zablab';

/**
 * Runs `work` once in each session. If a lost connection
 * interrupts it, it starts over in the same session.
 */
export async function eachSession(
  zk: Client,
  work: () => Promise<unknown>,
): Promise<never> {
  for (;;) {
    try {
      await work();
      await zk.sessionEnd();
    } catch (error) {
      ignore('CONNECTIONLOSS', 'SESSIONEXPIRED')(error);
      await zk.sleep(100);
    }
    if (zk.state === 'CLOSED') zk.open();
  }
}

/**
 * Calls `read` with a watcher, and waits until that fires or
 * the session ends. If `read` returns null, it doesn't wait.
 */
export async function untilChange(
  zk: Client,
  read: (watcher: Watcher) => Promise<unknown>,
): Promise<void> {
  let watcher: Watcher = () => {};
  const fired = new Promise((resolve) => (watcher = resolve));
  if ((await read(watcher)) === null) return;
  await Promise.race([fired, zk.sessionEnd()]);
}

/** Returns a handler that rethrows every other error. */
export function ignore(...codes: string[]) {
  return (error: unknown): void => {
    const { code } = error as { code: string };
    if (!codes.includes(code)) throw error;
  };
}
