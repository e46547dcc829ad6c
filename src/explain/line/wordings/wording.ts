/**
 * A wording turns one kind of cause into a clause. Its first parameter declares the facts of that kind. It returns null
 * if they explain nothing.
 */

export interface Context {
  /** The clause for the cause's own cause; null if it has none. */
  readonly because: string | null;
  /** How long the state lasts if the run just continues; null unless it ends. */
  readonly leftUs: number | null;
  /** ` yet` only if waiting helps. */
  readonly yet: string;
}

export type NoFacts = Readonly<Record<string, never>>;

/** The clause with the words that lead to it, or nothing. */
export function joined(lead: string, clause: string | null): string {
  return clause === null ? '' : lead + clause;
}
