/** Text of the Practice page. A problem's own words come from src/practice. */

export const PRACTICE_TEXT = {
  title: 'Practice',
  lede: 'A run shows what did happen. These problems ask what can happen, and there’s always another one.',
  offer: 'Practice what can happen',
  number: (number: number) => `Problem ${number}`,
  unknown: (name: string) => `There’s no problem at “${name}”. Choose a kind below.`,
  instruction: 'Tick all that can.',
  check: 'Check',
  reveal: 'Just show me',
  another: 'Another problem',
  more: 'More problems',
  right: 'That’s right.',
  severalMistakes: 'More than one mistake gives that answer.',
  wrong: 'Not quite.',
  rule: 'The rule',
  marks: { can: 'Can.', cannot: 'Can’t.', missed: 'Missed.', extra: 'Ticked, but can’t.' },
  watch: 'Watch',
  watchLabel: (label: string) => `Watch ${label}`,
  order: 'Show order',
  orderLabel: (label: string) => `Show order for ${label}`,
  review: 'Review the lesson',
} as const;
