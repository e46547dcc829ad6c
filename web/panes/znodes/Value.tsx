/** A znode's value, with the parts marked in which it differs from another version. */
import type { ReactElement } from 'react';
import type { ValuePiece } from '../../../src/view/znodes/value-diff.ts';
import type { ZnodeState } from '../../../src/view/znodes/znode-facts.ts';

/**
 * Whether a version is uncommitted or stale. Returns undefined for the newest committed version, which is drawn in full
 * yellow.
 */
export function versionStatus(state: ZnodeState | null): 'uncommitted' | 'stale' | undefined {
  return state?.status === 'current' ? undefined : state?.status;
}

export function MarkedText({ pieces }: { readonly pieces: readonly ValuePiece[] }): ReactElement {
  return (
    <>{pieces.map(({ text, isMarked }, i) => (isMarked ? <mark key={`${i} ${text.length}`}>{text}</mark> : text))}</>
  );
}

export function Excerpt({ state }: { readonly state: ZnodeState }): ReactElement {
  return (
    <code className="znode-data" data-standing={versionStatus(state)}>
      <MarkedText pieces={state.excerpt ?? []} />
    </code>
  );
}
