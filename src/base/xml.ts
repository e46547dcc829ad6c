/** Escapes text for XML, SVG, and HTML. */

import { escapeControlChars } from './text.ts';

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/**
 * Escapes an element's text or an attribute in double quotes, and makes control characters visible, except those in
 * `exempt`. Lone surrogates and characters that XML 1.0 does not allow become U+FFFD.
 */
export function escapeXml(text: string, exempt = ''): string {
  return escapeControlChars(text, exempt)
    .replace(/[^\t\n\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '\uFFFD')
    .replace(/[&<>"]/g, (found) => ENTITIES[found] ?? found);
}

/** Returns an SVG text element. `kind` is its CSS class. */
export function svgText(x: number, y: number, kind: string, words: string): string {
  return `<text class="${kind}" x="${x}" y="${y}">${escapeXml(words)}</text>`;
}
