/** Formats plain data as short text, for note operands, packets and changed fields. */

import { zxidText } from '../../base/zxid.ts';
import { INSPECTOR_TEXT } from '../../text/inspector.ts';
import { VALUE_TEXT } from '../../text/narration/events.ts';

const LIST_MAX = 6;
const DEPTH_MAX = 2;
const TEXT_MAX = 60;

/** Internal fields for scheduling and lookup, which the page never shows. */
export const HIDDEN_FIELDS: ReadonlySet<string> = new Set([
  'lastEvent',
  'readyAt',
  'waitsFor',
  'waitsUntil',
  'reading',
  'steps',
  'draws',
  'cause',
  'dialler',
  'reader',
  'writers',
  'slots',
  'sizes',
  'full',
  'threads',
  'head',
  'lastAt',
  'sent',
  'sentAt',
  'process',
  'syncs',
  'generations',
  'dialled',
  'lastSentAt',
  'lastHeardAt',
  'wakeAt',
  'dueAt',
  'watching',
  'stream',
]);

/** Formats the fields of a record as `name value`, without those in `skip`. */
export function formatFieldsInline(record: object, skip: readonly string[] = ['type']): string {
  return formatFields(record, skip)
    .map(({ name, text }) => `${name} ${text}`)
    .join(', ');
}

export interface FormattedField {
  readonly name: string;
  readonly text: string;
}

export function formatFields(record: object, skip: readonly string[] = ['type']): FormattedField[] {
  return Object.entries(record).flatMap(([name, value]: [string, unknown]) =>
    skip.includes(name) ? [] : [{ name, text: formatFieldValue(value, name) }],
  );
}

/** Formats one value. Numbers in fields named like a zxid appear as epoch and counter. */
export function formatFieldValue(value: unknown, name = '', depth = 0): string {
  if (value === null || value === undefined) return '–';
  if (typeof value === 'number') return numberText(value, name);
  if (typeof value === 'string') return value.length > TEXT_MAX ? `${value.slice(0, TEXT_MAX)}…` : value;
  if (typeof value === 'boolean') return value ? INSPECTOR_TEXT.yes : INSPECTOR_TEXT.no;
  if (value instanceof Map) return VALUE_TEXT.entries(value.size);
  if (ArrayBuffer.isView(value)) return VALUE_TEXT.bytes(value.byteLength);

  const entries = formatListEntries(value, name, depth);
  if (entries !== null) return listText(entries);
  return typeof value === 'object' ? recordText(value, depth) : '';
}

function numberText(value: number, name: string): string {
  if (/zxid|lastProposed|lastCommitted|lastQueued|lastAppended/i.test(name) && Number.isSafeInteger(value)) {
    return value < -1 ? INSPECTOR_TEXT.none : zxidText(value);
  }
  if (value === Infinity) return VALUE_TEXT.never;
  return value === Number.MIN_SAFE_INTEGER ? INSPECTOR_TEXT.none : String(value);
}

/** Formats each entry of a list or queue; returns null for any other value. */
export function formatListEntries(value: unknown, name = '', depth = 0): string[] | null {
  if (Array.isArray(value)) return value.map((entry: unknown) => entryText(entry, name, depth));
  if (
    typeof value !== 'object' ||
    value === null ||
    !('items' in value) ||
    !('head' in value) ||
    !Array.isArray(value.items)
  ) {
    return null;
  }
  return value.items.slice(Number(value.head)).map((entry: unknown) => entryText(entry, name, depth));
}

/** Formats an entry by its type. A wrapper appears as the packet, item or transaction that it carries. */
function entryText(entry: unknown, name: string, depth: number): string {
  if (typeof entry !== 'object' || entry === null) return formatFieldValue(entry, name, depth + 1);
  for (const key of ['packet', 'item', 'txn'] as const) {
    const carried: unknown = key in entry ? Object.entries(entry).find(([field]) => field === key)?.[1] : undefined;
    if (typeof carried === 'object' && carried !== null && 'type' in carried) return typeText(carried);
  }
  return 'type' in entry ? typeText(entry) : formatFieldValue(entry, name, depth + 1);
}

function typeText(item: object): string {
  const type = 'type' in item && typeof item.type === 'string' ? item.type : '';
  return 'zxid' in item && typeof item.zxid === 'number' && item.zxid >= 0 ? `${type} ${zxidText(item.zxid)}` : type;
}

function listText(entries: readonly string[]): string {
  if (entries.length === 0) return INSPECTOR_TEXT.none;
  return `${entries.slice(0, LIST_MAX).join(', ')}${entries.length > LIST_MAX ? `, … (${entries.length})` : ''}`;
}

function recordText(record: object, depth: number): string {
  if (depth >= DEPTH_MAX) return 'type' in record ? typeText(record) : '…';
  const fields = Object.entries(record).flatMap(([key, value]: [string, unknown]) => {
    if (HIDDEN_FIELDS.has(key)) return [];
    return [key === 'type' ? String(value) : `${key} ${formatFieldValue(value, key, depth + 1)}`];
  });
  return fields.join(' · ');
}
