/** What people call each invariant. This file loads no checks, so the web UI's first frame can use it. */

import type { PropertyId } from './catalog.ts';

interface InvariantNames {
  /** What `--invariant` takes in place of the ID. Scripts depend on it, so it never changes. */
  readonly name: string;
  /** What must hold, in a few words to show beside the ID. */
  readonly title: string;
}

export const INVARIANT_NAMES: Readonly<Record<PropertyId, InvariantNames>> = {
  'I-LEAD': { name: 'one-leader', title: 'one leader per epoch' },
  'I-INT': { name: 'integrity', title: 'only proposed writes are applied' },
  'I-AGR': { name: 'agreement', title: 'all servers agree on the order' },
  'I-LOSS': { name: 'no-lost-writes', title: 'no committed write is lost' },
  'I-UNC': { name: 'committed-reads', title: 'clients see only committed data' },
  'I-PO': { name: 'primary-order', title: 'writes follow primary order' },
  'I-LOG': { name: 'no-log-gaps', title: 'logs have no gaps' },
  'I-DIG': { name: 'identical-data', title: 'replicas have identical data' },
  'I-REC': { name: 'recovery', title: 'recovery restores committed data' },
  'I-TREE': { name: 'well-formed-tree', title: 'the znode tree is well formed' },
  'I-CODE': { name: 'no-impossible-states', title: 'no impossible states' },
  'I-FIFO': { name: 'fifo-order', title: 'requests run in FIFO order' },
  'I-MONO': { name: 'monotonic-reads', title: 'reads are monotonic' },
  'I-WORD': { name: 'watch-order', title: 'watch events precede new data' },
  'I-WLOST': { name: 'no-lost-watches', title: 'no watch event is lost' },
  'I-EPH': { name: 'ephemerals', title: 'ephemerals end with their session' },
  'I-SESS': { name: 'sessions', title: 'servers agree on sessions' },
  'I-EXP': { name: 'no-early-expiry', title: "live sessions don't expire" },
  'I-CFG': { name: 'membership', title: 'servers agree on membership' },
  'I-BOOT': { name: 'restart', title: 'servers can restart' },
  'I-LIVE': { name: 'liveness', title: 'the ensemble makes progress' },
  'I-MUTEX': { name: 'mutual-exclusion', title: 'at most one lock holder' },
  'I-RECIPE': { name: 'recipes', title: 'recipes keep their guarantees' },
  'I-LIN': { name: 'linearizability', title: 'writes are linearizable' },
  'I-SYNC': { name: 'sync-reads', title: 'no stale read after sync' },
  'I-DUR': { name: 'durability', title: 'commits are durable on a quorum' },
  'I-REF': { name: 'reference-model', title: 'matches the reference model' },
  'I-CAUSE': { name: 'failure-causes', title: 'failures have a cause' },
  'I-RULE': { name: 'protocol-rules', title: "servers follow the protocol's rules" },
  'I-SPEC': { name: 'specification', title: "every step follows Zab's specification" },
  'I-WORK': { name: 'working-ensemble', title: 'a recovered ensemble works' },
  'I-APP': { name: 'application', title: "the scenario's own rules hold" },
  'I-TIME': { name: 'leader-timeouts', title: 'leaders keep their time limits' },
  'I-STUCK': { name: 'intact-quorum', title: 'an intact quorum makes progress' },
  'I-LEASE': { name: 'session-leases', title: 'sessions keep their time limits' },
  'I-PREM': { name: 'fix-premises', title: "the fixes' premises hold" },
};

const isInvariantId = (id: string): id is PropertyId => Object.hasOwn(INVARIANT_NAMES, id);

/** Returns an invariant's title, or '' if the ID names a check in the user's own program. */
export function propertyTitle(id: string): string {
  return isInvariantId(id) ? INVARIANT_NAMES[id].title : '';
}

/**
 * Names an invariant in text for people, as in "I-LOSS (no committed write is lost)". The bare ID is enough only where
 * the same output already has this label, the invariant's statement, or the violation's headline.
 */
export function invariantLabel(id: string): string {
  return isInvariantId(id) ? `${id} (${propertyTitle(id)})` : id;
}

/** Finds an invariant by its ID, name, or title, whatever the case and the punctuation between the words. */
export function findInvariant(text: string): PropertyId | null {
  const toWords = (each: string): string => each.toLowerCase().replaceAll(/[\s_-]+/g, ' ');
  const isNamed = (id: PropertyId): boolean =>
    [id, INVARIANT_NAMES[id].name, propertyTitle(id)].map(toWords).includes(toWords(text));
  return Object.keys(INVARIANT_NAMES).filter(isInvariantId).find(isNamed) ?? null;
}
