/** Error for invalid user input. The message says where the problem is, what's wrong, and what to do. */

import { formatPlace, type Place } from '../base/place.ts';
import { closestMatch, nearestVersion, escapeControlChars } from '../base/text.ts';

export type SourceLocation = Place;

/** Valid YAML that corrects an error. */
export interface FixExample {
  readonly text: string;
  /** The edit that pastes it: `insert` replaces the scenario's text between the offsets `from` and `to`. */
  readonly insert: string;
  readonly from: number;
  readonly to: number;
}

export class InputError extends Error {
  override readonly name = 'InputError';
  readonly place: SourceLocation;
  /** Message without the position, the example, and the choices. */
  readonly what: string;
  readonly choices: readonly string[];
  readonly example: FixExample | null;

  /** The example and the `choices` follow the message, each on its own line. */
  constructor(
    place: SourceLocation,
    message: string,
    choices: readonly string[] = [],
    example: FixExample | null = null,
  ) {
    const at = formatPlace(place);
    const what = example === null || /[.?]$/.test(message) ? message : `${message}.`;
    super(
      [
        escapeControlChars(at === '' ? what : `${at}: ${what}`),
        ...(example === null ? [] : [escapeControlChars(`For example: ${example.text}`)]),
        ...choices,
      ].join('\n  '),
    );

    this.place = place;
    this.what = what;
    this.choices = choices;
    this.example = example;
  }
}

/** Several mistakes in one file. Its message lists them all, and its other fields are the first one's. */
export class InputErrorList extends InputError {
  constructor(first: InputError, others: readonly InputError[]) {
    super(first.place, first.what, first.choices, first.example);
    this.message = [first, ...others].map(({ message }) => message).join('\n');
    // Node prints the stack of an uncaught error, which has the message from the time of construction.
    if (this.stack?.includes(this.message) === false) {
      this.stack = this.stack.replace(first.message, () => this.message);
    }
  }
}

const NAMES_MAX = 40;

/**
 * The known name that the author probably meant; null if none is close. Another number is a slip only in an ID such as
 * ELEC-07: s9 doesn't mean s1.
 */
export function nearestName(found: string, known: readonly string[]): string | null {
  const stem = /^(.*[a-z][_-]?)\d{1,2}$/.exec(found)?.[1];
  if (stem !== undefined && known.some((name) => name.replace(/\d{1,2}$/, '') === stem)) return null;
  return known.find((name) => name.endsWith(`-${found}`)) ?? nearestVersion(found, known) ?? closestMatch(found, known);
}

/** Message for an unknown name, such as `unknown server "S1": did you mean s1? Expected one of s1, s2, s3`. */
export function unknownNameMessage(what: string, found: string, known: readonly string[]): string {
  const near = nearestName(found, known);
  if (near !== null && known.length > 2 * NAMES_MAX) return `unknown ${what} "${found}": did you mean ${near}?`;

  const more = known.length > NAMES_MAX ? ` and ${known.length - NAMES_MAX} more` : '';
  const list = `one of ${known.slice(0, NAMES_MAX).join(', ')}${more}`;
  const expected = near === null ? `expected ${list}` : `did you mean ${near}? Expected ${list}`;
  return `unknown ${what} "${found}": ${known.length === 0 ? 'there are none' : expected}`;
}

export function describeFoundValue(value: unknown): string {
  if (typeof value === 'string') {
    return value === '' ? 'nothing' : JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}...` : value);
  }
  if (!Array.isArray(value)) return 'a mapping';
  return value.length === 0 ? 'an empty list' : `a list of ${value.length}`;
}
