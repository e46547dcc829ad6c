/** How a record is filled, on a server's card and in its log alike. Its outline says how it's stored. */

/** on-all: every server has it, and those that are running have applied it. */
export type RecordFill = 'none' | 'applied' | 'on-all';

/** A server that leaves its role also applies what was never committed, but yellow there would read as a success. */
export function recordFill(
  { committed, applied }: { readonly committed: boolean; readonly applied: boolean },
  isOnAll: boolean,
): RecordFill {
  if (isOnAll) return 'on-all';
  return committed && applied ? 'applied' : 'none';
}
