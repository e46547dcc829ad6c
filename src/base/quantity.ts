/** Parses amounts with units, in their usual spellings. A spelling that could mean bits or bytes is refused. */

/** `time` is in microseconds, `size` in bytes, `bandwidth` in bytes per microsecond, and `rate` per second. */
export type Dimension = 'time' | 'size' | 'bandwidth' | 'rate';

/** A number, whose thousands may be separated by commas. */
export const NUMBER_PATTERN = '(?:[0-9]{1,15}|[1-9][0-9]{0,2}(?:,[0-9]{3}){1,4})(?:\\.[0-9]{1,24})?';
const QUANTITY = new RegExp(`^(${NUMBER_PATTERN}) *([^0-9.,].*)?$`);

const TIME_SPELLINGS: readonly (readonly [spellings: string, us: number])[] = [
  ['us|µs|μs|usec|microsecond|microseconds', 1],
  ['ms|msec|millis|millisecond|milliseconds', 1000],
  ['s|sec|secs|second|seconds', 1_000_000],
  ['m|min|mins|minute|minutes', 60_000_000],
  ['h|hr|hrs|hour|hours', 3_600_000_000],
  ['d|day|days', 86_400_000_000],
];

export const TIME_UNITS: ReadonlyMap<string, number> = new Map(
  TIME_SPELLINGS.flatMap(([spellings, us]) => spellings.split('|').map((unit) => [unit, us] as const)),
);

const PREFIXES = new Map(
  Object.entries({
    '': 1,
    k: 1e3,
    m: 1e6,
    g: 1e9,
    t: 1e12,
    ki: 0x400,
    mi: 0x10_0000,
    gi: 0x4000_0000,
    ti: 0x100_0000_0000,
  }),
);

/** Returns null if the text isn't an amount of this dimension. */
export function parseQuantity(text: string, dimension: Dimension): number | null {
  const { amount, unit } = splitQuantity(text);
  const value = CONVERSIONS[dimension](amount, unit);
  return Number.isNaN(value) ? null : value;
}

/** `amount` is NaN if the text doesn't start with a number. */
export function splitQuantity(text: string): { readonly amount: number; readonly unit: string } {
  const [, digits, unit = ''] = QUANTITY.exec(text.trim()) ?? [];
  return { amount: Number(digits?.replaceAll(',', '')), unit: unit.replace(/ *(?:\/|\bper )\s*/, '/') };
}

/** Each returns NaN for an unknown unit. */
const CONVERSIONS: Readonly<Record<Dimension, (amount: number, unit: string) => number>> = {
  time: (amount, unit) => (unit === 'ns' ? amount / 1000 : amount * microsecondsIn(unit)),
  size: (amount, unit) => amount * bytesIn(/^[kmgt]i?b$/.test(unit) ? unit.toUpperCase() : unit),
  bandwidth: (amount, unit) => {
    const [, data = '', time = 's'] = /^(\w+?)(?:ps|\/(.+))?$/.exec(unit) ?? [];
    const isBits = /bits?$/i.test(data) || unit.endsWith('bps') || /^[KMGT]i?b\//.test(unit);
    if (!isBits && data === unit) return Number.NaN;
    return amount * ((isBits ? factorOf(data.replace(/b(?:its?)?$/i, '')) / 8 : bytesIn(data)) / microsecondsIn(time));
  },
  rate: (amount, unit) => {
    const match = /^([kK]?) ?(?:rps|qps|Hz|(?:ops?|reqs?|requests?|reads?|writes?)?\/(.+))$/.exec(unit);
    return match === null
      ? Number.NaN
      : (amount * factorOf(match[1] ?? '')) / (microsecondsIn(match[2] ?? 's') / 1_000_000);
  },
};

function microsecondsIn(unit: string): number {
  return TIME_UNITS.get(unit) ?? Number.NaN;
}

function bytesIn(unit: string): number {
  return /(?:B|[bB]ytes?|i)$/.test(unit) ? factorOf(unit.replace(/(?:B|[bB]ytes?)$/, '')) : Number.NaN;
}

function factorOf(prefix: string): number {
  return PREFIXES.get(prefix.toLowerCase()) ?? Number.NaN;
}
