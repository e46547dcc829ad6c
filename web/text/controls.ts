/** Text of the shared controls. */
export const CONTROLS_TEXT = { close: 'Close', current: '(current)', more: 'More', moreTabs: 'More tabs' } as const;
