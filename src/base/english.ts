/** Numbers and lists in English, the same in every locale. */

/** Formats a count with groups of three digits: `12,345,678`. */
export function formatCount(n: number): string {
  return String(Math.round(n)).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** A count and its noun, such as `1 write` or `2,000 writes`. */
export function pluralize(n: number, one: string, many = `${one}s`): string {
  return `${Number.isInteger(n) ? formatCount(n) : n} ${n === 1 ? one : many}`;
}

/** Joins names with "and" and a serial comma. */
export function joinWithAnd(names: readonly string[]): string {
  return names.length < 3 ? names.join(' and ') : `${names.slice(0, -1).join(', ')}, and ${names.at(-1)}`;
}

export function joinWithOr(names: readonly string[]): string {
  return names.length < 3 ? names.join(' or ') : `${names.slice(0, -1).join(', ')}, or ${names.at(-1)}`;
}

/** Like `joinWithAnd`, but only counts the names after the first three. */
export function joinFirstFew(names: readonly string[]): string {
  return joinWithAnd(names.length > 3 ? [...names.slice(0, 3), `${formatCount(names.length - 3)} more`] : names);
}

/** For example, `there is no leader` or `there are no followers`. */
export function thereIsNo(noun: string): string {
  return `there ${/^[a-z]+s\b/.test(noun) ? 'are' : 'is'} no ${noun}`;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Ends a sentence, unless it already ends with a mark, as a user's own words may. */
export function withPeriod(text: string): string {
  return /[.!?…]$/.test(text) ? text : `${text}.`;
}
