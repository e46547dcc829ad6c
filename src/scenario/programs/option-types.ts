/** The types of programs' options. The home page builds an ensemble without the YAML parser, so this imports nothing. */

const BOOLEANS = new Map(Object.entries({ true: true, false: false }));
const NUMBER = /^-?(?:0|[1-9]\d{0,14})(?:\.\d+)?$/;

/** Gives booleans and numbers their types. The rest of a scenario is read as strings. */
export function typeOptions(options: object): Record<string, unknown> {
  return Object.fromEntries(Object.entries(options).map(([name, value]) => [name, typeValue(value)]));
}

export function typeValue(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(typeValue);
  if (typeof value === 'object' && value !== null) return typeOptions(value);
  const text = String(value);
  return BOOLEANS.get(text.toLowerCase()) ?? (NUMBER.test(text) ? Number(text) : text);
}
