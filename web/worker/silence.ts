/** Notices a worker that has stopped responding. */
const TICK_MS = 1000;

/**
 * Calls `onSilence` after this many seconds, unless the returned function cancels it first. It counts ticks, because a
 * single timer would fire as soon as a suspended computer wakes up, before the worker can answer.
 */
export function watchSilence(seconds: number, onSilence: () => void): () => void {
  let ticks = 0;
  const timer = setInterval(() => {
    ticks += 1;
    if (ticks < seconds) return;
    clearInterval(timer);
    onSilence();
  }, TICK_MS);
  return () => clearInterval(timer);
}
