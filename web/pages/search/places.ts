/** Names the places that a search result can open. The pages and the index both use these names. */

/** Returns the name of a term, heading, or table row in an address. */
export function placeName(text: string): string {
  return (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join('-').slice(0, 60);
}

/** Returns `page#section:row`, where the section may be empty. A heading's anchor never has a colon. */
export function rowTarget(section: string, firstCell: string): string {
  return `${section}${section.includes('#') ? '' : '#'}:${placeName(firstCell)}`;
}

/** Splits an address in the manual into `page` or `page#section`, and the row's name. That's null if it names no row. */
export function splitRowTarget(target: string): { readonly section: string; readonly row: string | null } {
  const [section = '', row = null] = target.split(':');
  return { section: section.replace(/#$/, ''), row };
}
