/** An ensemble's size, and how much the picture shows of it. */

import type { StageViewModel } from './stage.ts';

export interface EnsembleSize {
  readonly voters: number;
  readonly observers: number;
}

/** A destroyed voter still counts, because it's in the configuration. */
export function ensembleSize({ quorum, servers }: StageViewModel): EnsembleSize {
  const count = (kind: string): number => servers.filter(({ membership }) => membership === kind).length;
  return { voters: quorum.of === 'servers' ? quorum.voters : count('voter'), observers: count('observer') };
}

/** Up to this many, each server shows its copy of a znode. */
export const DETAILED_SERVERS_MAX = 6;
/** Up to this many, each server has a card, and links and messages are drawn. More are grouped by role. */
export const RING_SERVERS_MAX = 15;

export function isGrouped({ servers }: { readonly servers: readonly unknown[] }): boolean {
  return servers.length > RING_SERVERS_MAX;
}

/** The stage knows this many of each log's last records. */
export const TAIL_RECORDS = 8;
