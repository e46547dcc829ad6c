/** How much the picture shows of an ensemble, by its number of servers. */

/** Up to this many, each server shows its copy of a znode. */
export const DETAILED_SERVERS_MAX = 6;
/** Up to this many, each server has a card, and links and messages are drawn. More are grouped by role. */
export const RING_SERVERS_MAX = 15;

export function isGrouped({ servers }: { readonly servers: readonly unknown[] }): boolean {
  return servers.length > RING_SERVERS_MAX;
}

/** The stage knows this many of each log's last records. */
export const TAIL_RECORDS = 8;
