/** Finds timestamps in a line, whatever their format. */

export interface Timestamp {
  /** Days since 1970; null if the line has no date with a year. */
  readonly day: number | null;
  /** Milliseconds since midnight UTC. A time without a zone counts as UTC. */
  readonly ms: number;
  readonly isPrecise: boolean;
  readonly start: number;
  readonly end: number;
}

export const DAY_MS = 86_400_000;

const TIME =
  /(?<![\d.])(?<!(?<!\d{4}):)(\d\d?):(\d\d):(\d\d)(?:[.,:](\d{1,9}))?(?!\d)(?!:\d\d?\b)(?: ?([AP]M)\b)?(Z| ?[+-](?:0\d|1[0-4]):?[034][05]\b| (?:UTC|GMT)\b)?/g;
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
/** Date formats. Each must end exactly where the time of day begins. */
const DATES = [
  /(?<y>\d{4})[-/.](?<m>\d\d?)[-/.](?<d>\d\d?)[ T_,|-]{1,3}$/,
  /(?<d>\d\d?)[ /-](?<m>[A-Za-z]{3})[ /-](?<y>\d{4})[ :]$/,
  /(?<m>[A-Z][a-z]{2}) (?<d>\d\d?),? (?<y>\d{4}),? (?:@ )?$/,
  /(?<d>\d\d)[.-](?<m>\d\d)[.-](?<y>\d{4}) $/,
  /(?<m>\d\d?)\/(?<d>\d\d?)\/(?<y>\d{4}),? $/,
  /(?<!\d)(?<y>\d\d)[/-](?<m>\d\d)[/-](?<d>\d\d) $/,
  /(?<y>20\d\d)(?<m>\d\d)(?<d>\d\d)[ T-]$/,
];
const DATE_MAX = 20;

/**
 * The server's own timestamp. Log collectors put theirs in front, so this is the last one, unless only an earlier one
 * has milliseconds.
 */
export function findTimestamp(text: string): Timestamp | null {
  let best: Timestamp | null = null;
  TIME.lastIndex = 0;
  for (let found = TIME.exec(text); found !== null; found = TIME.exec(text)) {
    const stamp = parseTimestamp(text, found);
    if (best === null || stamp.isPrecise || !best.isPrecise) {
      best = stamp.day === null && best !== null ? { ...stamp, day: best.day } : stamp;
    }
  }
  return best;
}

/** Caches the last date parsed, because consecutive lines nearly always have the same one. */
let lastDate = { text: '', ...dateAtEndOf('') };

function parseTimestamp(text: string, found: RegExpExecArray): Timestamp {
  const [all, hours, minutes, seconds, fraction, half, zone] = found;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'PM' ? 12 : 0);
  const minute = hour * 60 + Number(minutes) - (zone === undefined ? 0 : zoneOffsetMinutes(zone));
  const ms = (minute * 60 + Number(seconds)) * 1000 + Number((fraction ?? '').padEnd(3, '0').slice(0, 3));
  const before = text.slice(Math.max(0, found.index - DATE_MAX), found.index);
  if (before !== lastDate.text) lastDate = { text: before, ...dateAtEndOf(before) };
  const { day, length } = lastDate;
  return { day, ms, isPrecise: fraction !== undefined, start: found.index - length, end: found.index + all.length };
}

function dateAtEndOf(text: string): { readonly day: number | null; readonly length: number } {
  for (const format of DATES) {
    const found = format.exec(text);
    if (found === null) continue;

    const { y = '', m = '', d = '' } = found.groups ?? {};
    const month = Number(m) || MONTHS.indexOf(m.toLowerCase()) + 1;
    const year = Number(y) + (y.length === 2 ? 2000 : 0);

    // A date such as 25/12/2024 must have the day first.
    return {
      day: month > 12 ? daysSinceEpoch(year, Number(d), month) : daysSinceEpoch(year, month, Number(d)),
      length: found[0].length,
    };
  }
  return { day: null, length: 0 };
}

/** Days from 1970-01-01 to this date. Years start in March here, so that a leap day is the last day of its year. */
function daysSinceEpoch(year: number, month: number, day: number): number {
  const years = month > 2 ? year : year - 1;
  const days = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  return 365 * years + Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400) + days - 719_468;
}

function zoneOffsetMinutes(zone: string): number {
  const [, sign, hours, minutes] = /([+-])(\d\d):?(\d\d)$/.exec(zone) ?? [];
  return (sign === '-' ? -1 : 1) * (Number(hours ?? 0) * 60 + Number(minutes ?? 0));
}

/** Time of day, such as 18:49:32.565. */
export function formatTimeOfDay(atMs: number): string {
  const ms = ((Math.round(atMs) % DAY_MS) + DAY_MS) % DAY_MS;
  const part = (unit: number, range: number): string => String(Math.floor(ms / unit) % range).padStart(2, '0');
  return `${part(3_600_000, 24)}:${part(60_000, 60)}:${part(1000, 60)}.${String(ms % 1000).padStart(3, '0')}`;
}

/** Such as 2026-03-06. */
export function formatDate(atMs: number): string {
  const days = Math.floor(atMs / DAY_MS);
  let year = 1970 + Math.floor(days / 366);
  while (daysSinceEpoch(year + 1, 1, 1) <= days) year += 1;
  let month = 12;
  while (daysSinceEpoch(year, month, 1) > days) month -= 1;

  const day = days - daysSinceEpoch(year, month, 1) + 1;
  return [year, month, day].map((part) => String(part).padStart(2, '0')).join('-');
}

/** Logs without dates are placed in January 1970. */
export function hasDate(atMs: number): boolean {
  return atMs > 365 * DAY_MS;
}
