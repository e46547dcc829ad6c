/** Finds the part of a text that differs, so that replacing it leaves the cursor and other edits alone. */

export function findTextChange(
  old: string,
  text: string,
): { readonly from: number; readonly to: number; readonly insert: string } {
  let from = 0;
  while (from < old.length && from < text.length && old[from] === text[from]) from += 1;

  let end = 0;
  while (end < old.length - from && end < text.length - from && old.at(-1 - end) === text.at(-1 - end)) end += 1;
  return { from, to: old.length - end, insert: text.slice(from, text.length - end) };
}
