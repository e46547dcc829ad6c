/** The key that shortcuts are named after. Apple's keyboards use Command where others use Control. */
export const MOD = typeof document !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘' : 'Ctrl';
