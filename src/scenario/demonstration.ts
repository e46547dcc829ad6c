/** Recognizes a demonstration by its form, so that it stays one when it's edited or resized. */

/**
 * It opens after its setup, and its last line says what was shown. A scenario with a guide or a lesson is told in
 * another way.
 */
export function isDemonstration(document: unknown): boolean {
  const has = (map: unknown, key: string): boolean => valueAt(map, key) !== undefined;
  const script = valueAt(document, 'script');
  return (
    has(document, 'begin') &&
    !has(document, 'watch') &&
    !has(document, 'beats') &&
    Array.isArray(script) &&
    has(script.at(-1), 'say')
  );
}

/** One that opens as a server starts to follow is about the repair of its log. */
export function isRepairDemonstration(document: unknown): boolean {
  const begin = valueAt(document, 'begin');
  return isDemonstration(document) && typeof begin === 'string' && /\bis FOLLOWING\b/.test(begin);
}

function valueAt(map: unknown, key: string): unknown {
  return typeof map === 'object' && map !== null ? Reflect.get(map, key) : undefined;
}
