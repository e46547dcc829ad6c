/** XML 1.0 forbids most control characters and lone surrogates, even as references, but a znode can hold them. */

const FORBIDDEN = /[^\t\n\r -\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

export function replaceForbiddenInXml(xml: string): string {
  return xml.replaceAll(FORBIDDEN, '\uFFFD');
}
