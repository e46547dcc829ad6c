/** Names the entries and messages of a student's program, whose formats are the student's own. */
import { escapeControlChars, truncateText } from '../../base/text.ts';

/** Names a log entry after its request, whatever the student's format. Every write has a unique value. */
export function entryCommand(entry: unknown): string | null {
  const [, value, read] = /\b([abc]\d+) "|"(get)"/.exec(JSON.stringify(entry ?? null)) ?? [];
  return value ?? read ?? null;
}

/** An entry with a term but no client's command is what a new leader appends. */
export function entryLabel(entry: unknown, epoch: number | null): string {
  const isEmpty = entry === null || (epoch !== null && !/put|append|get|c\d/i.test(JSON.stringify(entry)));
  const label = entryCommand(entry) ?? (isEmpty ? 'no-op' : truncateText(formatJsonValue(entry), 12));
  return epoch === null ? label : `${epoch}: ${label}`;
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

/** Guesses a message's name, because each student invents their own format. */
export function messageName(message: unknown): string {
  const fields: [string, unknown][] = typeof message === 'object' && message !== null ? Object.entries(message) : [['', message]];
  const strings = fields.flatMap(([key, value]) => (typeof value === 'string' && value !== '' ? [{ key, value }] : []));
  const typed = TYPE_FIELDS.flatMap((field) => strings.filter(({ key }) => key.toLowerCase() === field.toLowerCase()));
  const wrapper = fields.length === 1 && !Array.isArray(message) ? fields[0]?.[0] : '';
  const name = (typed[0] ?? strings[0])?.value ?? wrapper ?? '';
  return name === '' ? 'message' : escapeControlChars(truncateText(name, 22));
}
