/** The page's clock: maps real time to virtual time. Animations between two frames from the worker follow it. */

type Listener = (time: number) => void;

interface Subscription {
  readonly resolutionUs: number;
  /** The virtual time that the listener received last. */
  seen: number;
}

const listeners = new Map<Listener, Subscription>();

/**
 * Calls the listener with the shown virtual time at the next animation frame, and at every later frame where that time
 * has changed. Playback may skip the frames in which less than `resolutionUs` would pass.
 */
export function onTick(listener: Listener, resolutionUs = 0): () => void {
  listeners.set(listener, { resolutionUs, seen: NaN });
  wake();
  return () => listeners.delete(listener);
}

/** The resolution of a time that's shown in tenths of a second. */
export const TENTH_US = 100_000;

/** Returns the shortest virtual time in which something on the page moves. */
export function finestResolutionUs(): number {
  return Math.min(...listeners.values().map(({ resolutionUs }) => resolutionUs));
}

/** Advances the time. Returns for how many milliseconds it has nothing more to do, or null once playback has ended. */
type Player = (now: number) => number | null;

/** A shorter rest wouldn't skip an animation frame. */
const REST_MIN_MS = 17;

let player: Player | null = null;
let isAwake = false;
let restTimer: ReturnType<typeof setTimeout> | undefined;

export function startPlaybackLoop(advance: Player): void {
  player = advance;
  wake();
}

/** Requests an animation frame. Even one in which nothing changes costs the browser a pass through all its threads. */
function wake(): void {
  if (isAwake) return;
  isAwake = true;
  clearTimeout(restTimer);
  requestAnimationFrame(tick);
}

function runPlayer(now: number): number | null {
  const restMs = player?.(now) ?? null;
  if (restMs === null) player = null;
  return restMs;
}

/** A timer never follows an animation frame that's still pending, so playback pauses in a hidden tab. */
function rest(ms: number | null): void {
  if (ms === null || isAwake) return;
  if (ms < REST_MIN_MS) wake();
  else restTimer = setTimeout(() => rest(runPlayer(performance.now())), Math.ceil(ms));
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
  // The page is still awake here, because this frame already draws whatever time the player shows.
  let restMs;
  try {
    restMs = runPlayer(now);
  } finally {
    isAwake = false;
  }

  if (tween !== null) {
    const part = Math.min(1, Math.max(0, (now - tween.begun) / TWEEN_MS));
    const eased = 1 - (1 - part) * (1 - part);
    shown = tween.from + (tween.to - tween.from) * eased;
    if (part === 1) tween = null;
  }

  for (const [listener, subscription] of listeners) {
    if (subscription.seen === shown) continue;
    subscription.seen = shown;
    listener(shown);
  }

  rest(tween === null ? restMs : 0);
}
