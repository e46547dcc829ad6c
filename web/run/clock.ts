/** The page's clock: maps real time to virtual time. Animations between two frames from the worker follow it. */

type Listener = (time: number) => void;

/** Listeners, each with the virtual time it received last. */
const listeners = new Map<Listener, number>();

/**
 * Calls the listener with the shown virtual time at the next animation frame, and at every later frame where that time
 * has changed.
 */
export function onTick(listener: Listener): () => void {
  listeners.set(listener, NaN);
  wake();
  return () => listeners.delete(listener);
}

/** Advances the time at each animation frame, until it returns false. */
type Player = (now: number) => boolean;

let player: Player | null = null;
let isAwake = false;

export function startPlaybackLoop(advance: Player): void {
  player = advance;
  wake();
}

/** Requests an animation frame. Frames are requested only while time moves, so an idle page costs nothing. */
function wake(): void {
  if (isAwake) return;
  isAwake = true;
  requestAnimationFrame(tick);
}

const TWEEN_MS = 220;
/** Longest jump that is animated, in virtual microseconds. Longer ones are shown at once. */
const TWEEN_MAX_US = 20_000;

let shown = 0;
let tween: { readonly from: number; readonly to: number; readonly begun: number } | null = null;

/** Virtual time shown now. */
export function shownTime(): number {
  return shown;
}

/** Shows a time immediately and ends the running animation. */
export function showTime(time: number): void {
  shown = time;
  tween = null;
  wake();
}

/** Animates a short step forward. Any other jump is shown at once. */
export function animateTo(time: number, now: number): void {
  const isShort = time > shown && time - shown <= TWEEN_MAX_US && !prefersReducedMotion();
  tween = isShort ? { from: shown, to: time, begun: now } : null;
  if (!isShort) shown = time;
  wake();
}

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** Handles one animation frame: advances the shown time and notifies the listeners. */
function tick(now: number): void {
  isAwake = false;
  if (player?.(now) === false) player = null;
  if (tween !== null) {
    const part = Math.min(1, Math.max(0, (now - tween.begun) / TWEEN_MS));
    const eased = 1 - (1 - part) * (1 - part);
    shown = tween.from + (tween.to - tween.from) * eased;
    if (part === 1) tween = null;
  }

  for (const [listener, lastSeen] of listeners) {
    if (lastSeen === shown) continue;
    listeners.set(listener, shown);
    listener(shown);
  }

  if (player !== null || tween !== null) wake();
}
