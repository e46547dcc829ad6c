/** Details of real servers' timing. Simple timing leaves them out, so that hunts and grades keep their seeds. */

export type TimingName = 'simple' | 'realistic';

export interface Timing {
  /** ClientCnxnSocketNIO.cleanup sleeps this long after each lost connection or failed attempt. */
  readonly cleanupPauseMs: number;
  /**
   * Whether the ticks at which a server expires sessions and connections have their own origin, as System.nanoTime
   * does.
   */
  readonly hasTickPhase: boolean;
  /** Age at which the page cache writes a dirty file back; null for never. */
  readonly writeBackUs: number | null;
  /** Whether each part of a multi costs as much CPU time as a transaction. */
  readonly chargesMultiParts: boolean;
}

export const TIMINGS: Readonly<Record<TimingName, Timing>> = {
  simple: { cleanupPauseMs: 0, hasTickPhase: false, writeBackUs: null, chargesMultiParts: false },
  // Linux's default vm.dirty_expire_centisecs is 30 s.
  realistic: { cleanupPauseMs: 100, hasTickPhase: true, writeBackUs: 30_000_000, chargesMultiParts: true },
};
