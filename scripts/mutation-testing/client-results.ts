/** Notes that report what a client's application gets to see. */
export const CLIENT_RESULTS: ReadonlySet<string> = new Set(['client-returned', 'client-sequence-done', 'client-event', 'client-state']);
