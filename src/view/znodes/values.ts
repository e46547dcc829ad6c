/** A znode's data for display, whole or as an excerpt. Znodes are immutable, so a large value is decoded and compared only once. */
import { bytesOfUtf8, hexOfBytes, utf8OfBytes } from '../../base/bytes.ts';
import { escapeControlChars, truncateText } from '../../base/text.ts';
import type { Znode } from '../../zookeeper/server/tree/znode.ts';
import { markValue, plainPiece, type MarkedValue, type ValuePiece } from './value-diff.ts';
import type { ZnodeVariant } from './versions.ts';

export interface ZnodeValue extends MarkedValue {
  /** Data that isn't UTF-8 is shown in hex. */
  readonly isBinary: boolean;
}

export const DATA_PREVIEW_MAX = 200;
/** Characters that a row keeps before a difference, which is enough for a field's name. */
const ROW_CONTEXT = 20;

const compared = new WeakMap<Znode, { readonly other: Znode['data']; readonly value: ZnodeValue }>();

/** Returns the value, marked against the first variant that has other data. */
export function compareValue(znode: Znode, variants: readonly ZnodeVariant[]): ZnodeValue {
  const { data: other } = variants.find((each) => each.znode !== null && each.znode.data !== znode.data)?.znode ?? znode;
  const known = compared.get(znode);
  if (known?.other === other) return known.value;

  const { text, isBinary } = decode(znode.data);
  const value = { ...markValue(text, other === znode.data ? text : decode(other).text), isBinary };
  compared.set(znode, { other, value });
  return value;
}

/** Returns one line, which begins shortly before the first difference. */
export function rowExcerpt({ raw }: ZnodeValue): ValuePiece[] {
  return escapePieces(excerpt(raw, ROW_CONTEXT, DATA_PREVIEW_MAX), '');
}

export function escapePieces(pieces: readonly ValuePiece[], exempt: string): ValuePiece[] {
  return pieces.map(({ text, isMarked }) => ({ text: escapeControlChars(text, exempt), isMarked }));
}

/** Returns about `length` characters, with at most `context` before each difference. */
export function excerpt(pieces: readonly ValuePiece[], context: number, length: number): ValuePiece[] {
  const kept: ValuePiece[] = [];
  let left = length;
  for (const [i, { text, isMarked }] of pieces.entries()) {
    const isLongLead = !isMarked && i < pieces.length - 1 && text.length > context;
    // The cut goes after a separator if there is one, and never within a surrogate pair.
    const wanted = isLongLead ? `…${text.slice(-context).replace(/^[^,\n]*,(?=.{4})|^[\udc00-\udfff]/, '')}` : text;
    if (left <= 0) return [...kept, plainPiece('…')];

    const shown = truncateText(wanted, left);
    kept.push({ text: shown, isMarked });
    if (shown !== wanted) break;
    left -= shown.length;
  }
  return kept;
}

function decode(data: Znode['data']): { readonly text: string; readonly isBinary: boolean } {
  if (data === null) return { text: '', isBinary: false };
  const text = utf8OfBytes(data);
  const isBinary = bytesOfUtf8(text) !== data;
  return { text: isBinary ? hexOfBytes(data).replace(/..(?!$)/g, '$& ') : text, isBinary };
}
