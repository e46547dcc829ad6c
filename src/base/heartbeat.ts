/**
 * Tells the host that this thread is still simulating, so that it can tell slow work from a hang. Nothing flows back
 * into a run.
 */
let listener: (() => void) | null = null;

export function onHeartbeat(listen: (() => void) | null): void {
  listener = listen;
}

/** Called at each event of any run. An event that never ends therefore silences the thread. */
export function beat(): void {
  listener?.();
}
