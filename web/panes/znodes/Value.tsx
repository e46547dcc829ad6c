/** A znode's value, with the parts marked in which it differs from another version. */
import type { ReactElement } from 'react';
import type { ValuePiece } from '../../../src/view/znodes/value-diff.ts';
import type { ZnodeState } from '../../../src/view/znodes/znode-facts.ts';

/** How a value is drawn. The newest committed one is in full yellow. */
export const VALUE_LOOKS = {
  current: undefined,
  stale: 'stale',
  uncommitted: 'uncommitted',
  abandoned: 'uncommitted',
} as const;

export function MarkedText({ pieces }: { readonly pieces: readonly ValuePiece[] }): ReactElement {
  return (
    <>{pieces.map(({ text, isMarked }, i) => (isMarked ? <mark key={`${i} ${text.length}`}>{text}</mark> : text))}</>
  );
}

export function Excerpt({ state }: { readonly state: ZnodeState }): ReactElement {
  return (
    <code className="znode-data" data-standing={VALUE_LOOKS[state.status]}>
      <MarkedText pieces={state.excerpt ?? []} />
    </code>
  );
}
