/** Matches a log message against the patterns, in time proportional to its length. */

import { parseZxid, zxidText } from '../base/zxid.ts';
import { LOG_PATTERNS, type LogPattern } from './log-patterns.ts';

export interface PatternMatch {
  readonly pattern: LogPattern;
  readonly values: PatternValues;
}

export type PatternValues = ReadonlyMap<string, string>;

interface CompiledPattern {
  readonly pattern: LogPattern;
  /** Fixed texts between the values, in order. */
  readonly literals: readonly string[];
  readonly names: readonly string[];
}

const INDEX_PREFIX_LENGTH = 4;

/** Patterns by their first letters. */
const index = new Map<string, CompiledPattern[]>();
for (const pattern of LOG_PATTERNS) {
  const parts = pattern.message.split(/\{(\w*)\}/);
  const key = pattern.message.slice(0, INDEX_PREFIX_LENGTH);
  const compiled = {
    pattern,
    literals: parts.filter((_, i) => i % 2 === 0),
    names: parts.filter((_, i) => i % 2 === 1),
  };
  index.set(key, [...(index.get(key) ?? []), compiled]);
}

/** Returns null if no pattern matches. */
export function matchPattern(message: string): PatternMatch | null {
  const candidates = index.get(message.slice(0, INDEX_PREFIX_LENGTH));
  if (candidates === undefined) return null;

  const text = message.trim().replace(/ {2,}/g, ' ');
  for (const compiled of candidates) {
    const values = extractValues(text, compiled);
    if (values !== null) return { pattern: compiled.pattern, values };
  }

  return null;
}

export function describePatternMatch({ pattern, values }: PatternMatch): string {
  return pattern.text.replace(/\{(\w+)\}/g, (_, name: string) => formatLogValue(name, values.get(name) ?? ''));
}

/** Formats a value from a log. Zxids are shown as epoch.counter, as everywhere in Zablab. */
export function formatLogValue(name: string, value: string): string {
  if (name === 'ms') return value.replace(/ ?ms$/i, '');
  if (name === 'address' || name === 'host') return value.replace(/^\/|\/<unresolved>|\.$/g, '');

  // During a reconfiguration, the message lists two quorums: [1, 3],[1, 3].
  if (name === 'sids') return [...new Set(value.match(/\d+/g))].map((sid) => `s${sid}`).join(', ');
  const zxid = name === 'session' || name === 'round' || !/^0x[0-9a-f]+$/i.test(value) ? null : parseZxid(value);
  return zxid === null ? value : zxidText(zxid);
}

/**
 * Values in a text that matches the pattern; null if it does not match. Each value ends at the first occurrence of the
 * next literal. Only values without a name may be empty.
 */
function extractValues(text: string, { literals, names }: CompiledPattern): PatternValues | null {
  const values = new Map<string, string>();
  const [first = ''] = literals;
  if (!text.startsWith(first)) return null;

  let at = first.length;
  for (const [i, name] of names.entries()) {
    const literal = literals[i + 1] ?? '';
    const isLast = i === names.length - 1;
    const from = at + (name === '' ? 0 : 1);
    const end = isLast ? text.length - literal.length : text.indexOf(literal, from);
    if (end < from || (isLast && !text.endsWith(literal))) return null;

    values.set(name, text.slice(at, end));
    at = end + literal.length;
  }

  return at === text.length ? values : null;
}
