/** The former names of a trace record's fields, which stored scenarios may expect. */

const RENAMED = new Map([
  ['bit', 'applied'],
  ['told', 'output'],
]);

/** A key may be a path into a field, such as `told.0.path`. */
export function renameNoteFields(pattern: Record<string, string>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(pattern).map(([key, value]) => [key.replace(/^[^.]+/, (name) => RENAMED.get(name) ?? name), value]),
  );
}
