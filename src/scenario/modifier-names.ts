/** The modifiers' names alone, for code that the page loads without the verbs. */

import type { LineModifier } from './modifiers.ts';

export const ALL_MODIFIERS = [
  'at',
  'within',
  'as',
  'for',
  'size',
  'expect',
  'async',
  'measure',
  'off',
  'after',
] as const satisfies readonly LineModifier[];
