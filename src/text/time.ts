/** Formats virtual times and speeds. Times are in virtual microseconds. */

/**
 * Formats a time to the microsecond, such as `5.091736 s`. The fixed number of decimals keeps the text steady while
 * time runs.
 */
export function timeText(us: number): string {
  const whole = Math.max(0, Math.floor(us));
  const fraction = String(whole % 1_000_000).padStart(6, '0');
  return `${Math.floor(whole / 1_000_000)}.${fraction} s`;
}

/** Formats a time to the millisecond, such as `5.091 s`. */
export function shortTimeText(us: number): string {
  const ms = Math.max(0, Math.floor(us / 1000));
  return `${Math.floor(ms / 1000)}.${String(ms % 1000).padStart(3, '0')} s`;
}

/** Formats seconds with one decimal, such as `5.0 s`, which stays steady as it counts down. */
export function tenthsText(us: number): string {
  return `${(Math.max(0, us) / 1_000_000).toFixed(1)} s`;
}

/** Formats a duration, such as `420 µs`, `1.5 ms` or `2 s`. */
export function timeSpanText(us: number): string {
  if (us < 1000) return `${Math.round(us)} µs`;
  if (us < 1_000_000) return `${trim(us / 1000)} ms`;
  return `${trim(us / 1_000_000)} s`;
}

/** Formats a duration as `timeSpanText` does, but rounds it up, so that waiting that long is enough. */
export function sufficientSpanText(us: number): string {
  const unitUs = us < 1_000_000 ? 1000 : 1_000_000;
  const stepUs = us < 100 * unitUs ? unitUs / 10 : unitUs;
  return timeSpanText(us < 1000 ? Math.max(1, Math.ceil(us)) : Math.ceil(us / stepUs) * stepUs);
}

/** Formats a session timeout without rounding it, such as `10 s` or `4500 ms`. */
export function timeoutText(ms: number): string {
  return ms % 1000 === 0 ? `${ms / 1000} s` : `${ms} ms`;
}

function trim(n: number): string {
  return n >= 100 ? String(Math.round(n)) : String(Math.round(n * 10) / 10);
}

/** Formats a playback speed, such as `2 ms/s`: virtual time per real second. */
export function speedText(usPerSecond: number): string {
  return `${timeSpanText(usPerSecond)}/s`;
}
