/**
 * The open run's queue of operations. They run one at a time, and each reads the state when its turn comes, so the
 * result doesn't depend on how fast the user clicks or the worker answers.
 */

/**
 * - command: anything that the user asks for, except the next two.
 * - press: a step, which a held key repeats.
 * - drag: a position that the next one replaces.
 * - frame: the page's own request, which no operation gives way to.
 */
export type OperationKind = 'command' | 'press' | 'drag' | 'frame';

/**
 * The right to change the run. A function that takes one is part of an operation, so it must never wait for another
 * operation.
 */
export interface Turn {
  /** Aborts when another run replaces this one. */
  readonly signal: AbortSignal;
  /** Whether the user has paused since they asked for the operation. It then neither travels far nor starts playback. */
  isPaused: boolean;
  /** Called when the user pauses or asks for something else. */
  onInterrupt?: () => void;
}

export type Operation<T = unknown> = (turn: Turn) => Promise<T> | T;

interface Entry {
  readonly kind: OperationKind;
  readonly turn: Turn;
  readonly start: () => Promise<void>;
  readonly drop: () => void;
}

interface Queue {
  /** The first one is running. */
  readonly entries: Entry[];
  readonly lifetime: AbortController;
}

/** A key that's held down mustn't keep the run moving for long after it's released. */
const PRESSES_MAX = 30;

let queue: Queue = { entries: [], lifetime: new AbortController() };

/**
 * Resolves to the operation's result, or to undefined if it was dropped or aborted. On an idle queue, it starts at
 * once.
 */
export function enqueue<T>(operation: Operation<T>, kind: OperationKind = 'command'): Promise<T | undefined> {
  const { entries, lifetime } = queue;
  if (kind === 'press' && countWaiting('press') >= PRESSES_MAX) return Promise.resolve(undefined);
  if (kind === 'drag' && entries.slice(1).findLast((entry) => entry.kind !== 'frame')?.kind === 'drag') {
    dropLast('drag');
  }

  return new Promise((resolve, reject) => {
    const turn = { signal: lifetime.signal, isPaused: false };
    const start = async (): Promise<void> => {
      try {
        resolve(await operation(turn));
      } catch (error) {
        if (error === turn.signal.reason) resolve(undefined);
        else reject(error instanceof Error ? error : new Error(String(error)));
      }
      entries.shift();
      void entries[0]?.start();
    };

    entries.push({ kind, turn, start, drop: () => resolve(undefined) });
    if (entries.length === 1) void start();
    else if (kind !== 'frame') entries[0]?.turn.onInterrupt?.();
  });
}

/** Aborts the running operation, drops the others, and begins the next run's queue. */
export function replaceQueue(): void {
  for (const { drop } of queue.entries.splice(1)) drop();
  queue.lifetime.abort();
  queue = { entries: [], lifetime: new AbortController() };
}

/** Drops the last waiting operation of a kind, and returns whether there was one. */
export function dropLast(kind: OperationKind): boolean {
  const index = queue.entries.findLastIndex((entry) => entry.kind === kind);
  if (index > 0) queue.entries.splice(index, 1)[0]?.drop();
  return index > 0;
}

export function markPaused(): void {
  for (const { turn } of queue.entries) turn.isPaused = true;
  queue.entries[0]?.turn.onInterrupt?.();
}

export const countWaiting = (...kinds: OperationKind[]): number =>
  queue.entries.slice(1).filter(({ kind }) => kinds.includes(kind)).length;
export const isUserWaiting = (): boolean => countWaiting('command', 'press', 'drag') > 0;
export const isBusy = (): boolean => queue.entries.length > 0;

/** Aborts when another run replaces the open one. */
export const runSignal = (): AbortSignal => queue.lifetime.signal;
