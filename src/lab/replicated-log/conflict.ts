/** Follows the two entries that servers applied at the same index back to the disks. */
import { canonicalJson } from './protocol.ts';
import type { RunOutcome } from './state.ts';

/** A shorter text, such as a no-op's `null`, occurs in unrelated values too. */
const SIGNATURE_LENGTH_MIN = 5;

/** Returns a text that identifies, in a stored value, the conflicting entry that the run's entry `id` applies. */
export function conflictSignature({ entries, violation }: RunOutcome, id: number): string {
  const appliedIn = (at: number) => entries[at]?.actions.filter((action) => action.do === 'apply') ?? [];
  // The run stops when the second conflicting entry is applied, so the last applied index is the conflict's.
  const index = appliedIn(violation?.entries.at(-1) ?? id).at(-1)?.index;
  const text = appliedIn(id).find((action) => action.index === index)?.entry ?? '';
  // A program may store an entry in another shape than it applies it, but every write has a unique value.
  return /"[abc]\d+ "/.exec(text)?.[0] ?? text;
}

/** Returns the run's entries that store or replace either conflicting entry, on any server. */
export function conflictWrites(outcome: RunOutcome): number[] {
  const { entries, violation } = outcome;
  if (violation?.rule !== 'state machine safety') return [];
  const signatures = violation.entries.map((id) => conflictSignature(outcome, id)).filter(({ length }) => length >= SIGNATURE_LENGTH_MIN);
  const held = new Map<string, string>();
  const ids = new Set<number>();
  for (const [id, { server, actions }] of entries.entries()) {
    for (const [key, value] of actions.flatMap((action) => (action.do === 'persist' ? Object.entries(action.values) : []))) {
      const stored = canonicalJson(value);
      const found = signatures.filter((signature) => stored.includes(signature)).join();
      if (found !== (held.get(`${server} ${key}`) ?? '')) ids.add(id);
      held.set(`${server} ${key}`, found);
    }
  }
  return [...ids];
}
