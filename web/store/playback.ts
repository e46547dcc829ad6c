/** What the cursor is doing. */
import type { State } from './state.ts';

export type Playback =
  /** It stopped by itself, and resumes at the user's next action. */
  | { readonly kind: 'stopped' }
  | { readonly kind: 'paused' }
  | { readonly kind: 'playing' }
  /** Next is moving the messages that lead to its step. */
  | { readonly kind: 'stepping' }
  /**
   * It's on its way to a distant time or event. A run that has just opened is `catching-up`. `to` is 0 if that's
   * unknown.
   */
  | { readonly kind: 'jumping' | 'catching-up'; readonly unit: 'time' | 'event'; readonly to: number }
  /** An operation needs the steps to a violation, which the worker is still looking for. */
  | { readonly kind: 'waiting' };

export const STOPPED = { kind: 'stopped' } as const satisfies Playback;
export const PAUSED = { kind: 'paused' } as const satisfies Playback;

export const isRunPlaying = ({ playback }: Pick<State, 'playback'>): boolean => playback.kind === 'playing';

/** Whether the play button pauses. */
export const isRunning = ({ playback }: State): boolean => playback.kind === 'playing' || 'to' in playback;

/** Whether an operation takes so long that the playback bar shows its progress. */
export const isUnderWay = ({ playback }: State): boolean => 'to' in playback || playback.kind === 'waiting';
