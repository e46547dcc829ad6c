/** Reads a web UI link that was passed on the command line. src/scenario/link.ts defines the format. */

import { invalidLinkError } from '../../scenario/read-link.ts';
import { readFragment, type DecodedLink } from '../../scenario/share/read-fragment.ts';

export function isLink(text: string): boolean {
  return /^[a-z][a-z0-9+.-]*:\/\//i.test(text) || text.startsWith('#');
}

/** Decodes the link. Rejects with an InputError if it is damaged. */
export async function readLink(text: string): Promise<DecodedLink> {
  const at = text.indexOf('#');
  const read = await readFragment(at === -1 ? '' : text.slice(at));
  if (read === null) {
    throw invalidLinkError(
      "this link doesn't name a scenario. It should end in something like #s=failures/leader-crash",
      false,
    );
  }
  return read;
}
