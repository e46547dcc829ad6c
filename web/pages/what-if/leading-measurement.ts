/** Which measurement a page plots first. */

/**
 * By the experiment's title, which survives a change of settings. Their `show` lists the gain before the cost that the
 * title asks about.
 */
export const LEADING_MEASUREMENTS: ReadonlyMap<string, string> = new Map([
  ['What do more servers cost?', 'writes throughput'],
]);
