/** What the guest remembers between the host's events. */

export type Callback = (...args: unknown[]) => unknown;

/** What the host says about the client with each event. */
export interface View {
  readonly nowMs?: number;
  readonly state?: string;
  readonly session?: string;
}

/** An `await` in the program. */
export interface Wait {
  readonly marker: number;
  readonly order: number;
  isForClient?: boolean;
}

/** The handling of one event. */
export interface Turn {
  lastWait?: Wait;
  lastPromise?: Promise<unknown> | null;
  hasWatched?: boolean;
}

export interface PendingCall {
  readonly resolve: (value?: unknown) => void;
  readonly reject?: (error: unknown) => void;
  readonly stack?: string | undefined;
  readonly watcher?: Callback | undefined;
  readonly path?: unknown;
  readonly askedIn?: Turn;
}

export interface Watch extends Pick<PendingCall, 'watcher' | 'path'> {
  readonly askedIn: Turn | undefined;
  readonly answeredIn: Turn;
}

interface GuestState {
  view: View;
  turn: Turn;
  handler: Callback | null;
  /** Resolves when the session ends. */
  ending: { readonly promise: Promise<void>; readonly resolve: () => void; session: string | undefined } | null;
  isClosing: boolean;
}

export const guest: GuestState = { view: {}, turn: {}, handler: null, ending: null, isClosing: false };
export const pending = new Map<unknown, PendingCall>();
export const watchers = new Map<unknown, Watch>();
export const listeners: Callback[] = [];
