/** Text of the figure that draws a history. */

export const HISTORY_TEXT = {
  title: 'History of the requests',
  bars: 'The requests as bars',
  empty: 'No client has sent a request yet.',
  key: 'Each bar runs from a call to its reply. Time flows to the right, and isn’t to scale.',
  excerpt: (drawn: number, all: number): string =>
    `The key starts empty.${drawn < all ? ` It takes only ${drawn} of its ${all} requests to show the mistake.` : ''}`,
} as const;
