/**
 * A znode's data for display, whole or as an excerpt. Znodes are immutable, so a large value is decoded and compared
 * only once.
 */

import { bytesOfUtf8, hexOfBytes, utf8OfBytes } from '../../base/bytes.ts';
import { escapeControlChars, truncateText } from '../../base/text.ts';
import type { Znode } from '../../zookeeper/server/tree/znode.ts';
import { markValue, plainPiece, type MarkedValue, type ValuePiece } from './value-diff.ts';
import type { ZnodeVariant } from './versions.ts';

export interface ZnodeValue extends MarkedValue {
  /** Data that isn't text is shown in hex. */
  readonly isBinary: boolean;
}

/** A znode, or a transaction that writes one. */
export type DataHolder = Pick<Znode, 'data'>;

const DATA_PREVIEW_MAX = 200;
/** Characters that a row keeps before a difference, which is enough for a field's name. */
const ROW_CONTEXT = 20;

const compared = new WeakMap<DataHolder, { readonly other: Znode['data']; readonly value: ZnodeValue }>();

/** Returns the value, marked against the first variant that has other data. */
export function compareValue(holder: DataHolder, variants: readonly ZnodeVariant[]): ZnodeValue {
  const { data } = holder;
  const { data: other } = variants.find(({ znode }) => znode !== null && znode.data !== data)?.znode ?? holder;
  const known = compared.get(holder);
  if (known?.other === other) return known.value;

  const value = markData(data, other);
  compared.set(holder, { other, value });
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

function markData(data: Znode['data'], other: Znode['data']): ZnodeValue {
  const text = decodeText(data);
  const otherText = other === data ? text : decodeText(other);
  if (text !== null) return { ...markValue(text, otherText ?? spacedHex(other)), isBinary: false };
  return { ...markValue(spacedHex(data), spacedHex(other)), isBinary: true };
}

const spacedHex = (data: Znode['data']): string => (data === null ? '' : hexOfBytes(data).replace(/..(?!$)/g, '$& '));

/** Returns null for binary data. A small integer is valid UTF-8, but its control characters give it away. */
function decodeText(data: Znode['data']): string | null {
  if (data === null) return '';
  const text = utf8OfBytes(data);
  return bytesOfUtf8(text) === data && !/(?![\t\n\r])\p{Cc}/u.test(text) ? text : null;
}
