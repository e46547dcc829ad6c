/** The first version whose stored runs need no conversion by meanings.ts. Reading it loads no parser. */
export const MEANINGS_SINCE = '0.17.0';
