/**
 * Guarantees of disks and connections, by name. A mutation can withdraw one for a whole run. The values here are those
 * of the preset `fixed`.
 */
export interface KernelDecisions {
  /** Whether an fsync that has returned made everything durable (mutation fsync-lies). */
  readonly fsyncIsDurable: boolean;
  /**
   * Whether a program syncs the directory with its new files, so that their names survive a power loss
   * (ZOOKEEPER-2003).
   *
   * @safe An extra fsync only makes data durable sooner.
   */
  readonly fsyncKeepsNames: boolean;
  /**
   * Whether packet `n` of one direction of a connection is lost without breaking the connection (mutation
   * lossy-channel).
   */
  readonly losesPacket: (port: string, n: number) => boolean;
}

export const FIXED_KERNEL: KernelDecisions = {
  fsyncIsDurable: true,
  fsyncKeepsNames: true,
  losesPacket: () => false,
};
