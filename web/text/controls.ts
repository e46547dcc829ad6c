/** Text of the shared controls. */
export const CONTROLS_TEXT = {
  close: 'Close',
  current: '(current)',
  more: 'More',
  moreTabs: 'More tabs',
  stop: 'Stop',
} as const;

export const POPUP_FAILURE_TEXT = {
  title: 'Zablab couldn’t open this',
  text: 'Part of the page may have failed to load. Everything else still works, and a reload tries again.',
} as const;
