/** Writes a scenario's values for messages. It's apart from the parser, which the page loads after its first frame. */

/** Formats a value on a single line. */
export function formatInlineValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatInlineValue).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  return `{ ${Object.entries(value)
    .map(([key, each]) => `${key}: ${formatInlineValue(each)}`)
    .join(', ')} }`;
}
