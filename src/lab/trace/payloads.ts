/** Names the entries and messages of a student's program, whose formats are the student's own. */

import { escapeControlChars, shortenMiddle, truncateText } from '../../base/text.ts';
import { isRecord } from '../../scenario/yaml-text.ts';

/** Every write has a unique value, such as "b7 ". */
const WRITE_VALUE = /\b[abc]\d+(?= )/g;
const OPERATION = /^(?:put|append|get)$/i;
const STORE_KEY = /^[xyz]$/;
const REQUEST_FIELD = /^(?:event|now|client|n|op|key|value)$/i;
const EPOCH_FIELD = /^(?:term|epoch|zxid|ballot|view)$/i;
const ITEMS_MAX = 4;
const FIELDS_MAX = 20;
const DEPTH_MAX = 5;
const STRING_LENGTH_MAX = 44;

export const jsonText = (value: unknown): string => JSON.stringify(value ?? null);

/** The values of the clients' writes that occur anywhere in a program's data. */
export const writesIn = (value: unknown): string[] => jsonText(value).match(WRITE_VALUE) ?? [];

/** Whether data includes the state machine itself: a client's key with its value. */
export const hasStoreValues = (value: unknown): boolean => /"[xyz]":"[abc]\d+ /.test(jsonText(value));

/** Names a log entry after its request, whatever the student's format: a write's value, or `get`. */
export function entryCommand(entry: unknown): string | null {
  // In a text such as "c1 3 put x a3 ", the client's name looks like a value too.
  return /\bget\b/i.test(jsonText(entry)) ? 'get' : (writesIn(entry).at(-1) ?? null);
}

/** The term or epoch that an entry names, or null. */
export function entryEpoch(entry: unknown): number | null {
  if (Array.isArray(entry)) return typeof entry[0] === 'number' ? entry[0] : null;
  if (!isRecord(entry)) return null;
  const named = entry['term'] ?? entry['Term'] ?? entry['epoch'] ?? entry['Epoch'];
  return typeof named === 'number' ? named : entryEpoch(entry['zxid']);
}

/** Names an entry in full, such as `append x b1` or `no-op`. One that isn't a single request is shown as it is. */
export function entryName(entry: unknown): string {
  return requestName(entry) ?? (isNoOp(entry, entryEpoch(entry)) ? 'no-op' : truncateText(compactValue(entry), 80));
}

/** What a named entry holds beside its request, in the program's own words, such as `term 2`; null for nothing. */
export function entryStamp(entry: unknown): string | null {
  if (requestName(entry) === null && !isNoOp(entry, entryEpoch(entry))) return null;
  if (typeof entry === 'string') return compactValue(entry);

  if (Array.isArray(entry)) {
    const end = entry.findIndex((item) => typeof [item].flat()[0] !== 'number');
    const numbers = entry.slice(0, end === -1 ? 1 : end).map((item) => compactValue(item));
    return numbers.length === 0 ? null : `${numbers.length === 1 ? 'epoch ' : ''}${numbers.join(', ')}`;
  }

  const fields = Object.entries(isRecord(entry) ? entry : {});
  const isFlat = isRecord(entry) && isRequest(entry);
  const named = fields.filter(([key]) => EPOCH_FIELD.test(key));
  const numeric = fields.filter(
    ([key, value]) => typeof [value].flat()[0] === 'number' && !(isFlat && REQUEST_FIELD.test(key)),
  );
  const texts = (named.length > 0 ? named : numeric)
    .slice(0, ITEMS_MAX)
    .map(([key, value]) => `${fieldName(key)} ${compactValue(value)}`);
  return texts.length === 0 ? null : texts.join(', ');
}

function requestName(entry: unknown): string | null {
  const text = jsonText(entry);
  const [operation, second] = text.match(/\b(?:put|append|get)\b/gi) ?? [];
  const command = entryCommand(entry);
  if (operation === undefined || second !== undefined || command === null) return null;

  const key = /\b[xyz]\b(?!\\?":)/.exec(text) ?? [];
  return [operation.toLowerCase(), ...key, ...(command === 'get' ? [] : [command])].join(' ');
}

/** Whether this is a client's request itself, as opposed to something that contains one. */
export function isRequest(value: object): boolean {
  const texts = Object.values(value).filter((each) => typeof each === 'string');
  return texts.some((text) => OPERATION.test(text)) && texts.some((text) => STORE_KEY.test(text));
}

const fieldName = (key: string): string => escapeControlChars(truncateText(key, STRING_LENGTH_MAX));

/** Formats a value for a sentence: requests by their names, and long lists and strings by their ends. */
export function compactValue(value: unknown, depth = 0): string {
  if (typeof value === 'string') {
    return /^[\w-]{1,20}$/.test(value) ? value : formatJsonValue(shortenMiddle(value, STRING_LENGTH_MAX));
  }

  if (typeof value !== 'object' || value === null) return jsonText(value);
  if (depth > DEPTH_MAX) return '…';

  const format = (each: unknown): string => compactValue(each, depth + 1);
  const request = isRequest(value) ? requestName(value) : null;
  if (Array.isArray(value)) {
    if (request !== null && typeof value[0] === 'string') return request;
    const isTuple = value.length <= FIELDS_MAX && value.some((each) => typeof each !== typeof value[0]);
    if (isTuple || value.length <= ITEMS_MAX) return `[${value.map(format).join(', ')}]`;
    return `[${format(value[0])}, … ${value.length - 2} more, ${format(value.at(-1))}]`;
  }

  const fields = Object.entries(value).filter(([key]) => request === null || !REQUEST_FIELD.test(key));
  const texts = fields.map(([key, each]) => `${fieldName(key)}: ${format(each)}`);
  if (fields.length > FIELDS_MAX) texts.splice(FIELDS_MAX / 2, fields.length - FIELDS_MAX, '…');
  if (request === null) return `{${texts.join(', ')}}`;
  return texts.length === 0 ? request : `{${texts.join(', ')}, ${request}}`;
}

/** A message's name and fields, such as `ack {term: 1, match: 3}`. */
export function messageText(message: unknown): string {
  const name = messageName(message);
  const fields = Object.entries(isRecord(message) ? message : {});
  const typeField = fields.find(([key, value]) => value === name && isTypeField(key));
  if (typeField === undefined) return compactValue(message);

  const others = fields.filter((field) => field !== typeField);
  return others.length === 0 ? name : `${name} ${compactValue(Object.fromEntries(others))}`;
}

/** An entry with a term but no client's command is what a new leader appends. */
function isNoOp(entry: unknown, epoch: number | null): boolean {
  return entry === null || (epoch !== null && !/put|append|get|\b[abc]\d/i.test(jsonText(entry)));
}

/** Formats a JSON value on one line, without quotes around simple keys. */
export function formatJsonValue(value: unknown): string {
  const spaced = JSON.stringify(value ?? null).replace(/"[^"\\]*(?:\\.[^"\\]*)*":?|,/g, (token) =>
    token === ',' ? ', ' : token.endsWith(':') ? `${token.replace(/^"([\w/.-]+)":$/, '$1:')} ` : token,
  );
  return escapeControlChars(spaced);
}

/** Fields that usually say what kind of message this is. */
const TYPE_FIELDS = ['type', 'kind', 'msg_type', 'msgType', 'rpc', 'tag', 'method', 't', 'k', 'op'];
const isTypeField = (key: string): boolean => TYPE_FIELDS.some((field) => field.toLowerCase() === key.toLowerCase());

/** Guesses a message's name, because each student invents their own format. */
export function messageName(message: unknown): string {
  const fields: [string, unknown][] =
    typeof message === 'object' && message !== null ? Object.entries(message) : [['', message]];
  const strings = fields.flatMap(([key, value]) => (typeof value === 'string' && value !== '' ? [{ key, value }] : []));
  const typed = TYPE_FIELDS.flatMap((field) => strings.filter(({ key }) => key.toLowerCase() === field.toLowerCase()));
  const wrapper = fields.length === 1 && !Array.isArray(message) ? fields[0]?.[0] : '';

  // Go and Java programs often number their kinds of messages.
  const numbered = fields.find(([key, value]) => typeof value === 'number' && /^(?:type|kind|tag)$/i.test(key));
  const name = typed[0]?.value ?? numbered?.join(' ') ?? strings[0]?.value ?? wrapper ?? '';
  return name === '' ? 'message' : escapeControlChars(truncateText(name, 22));
}
