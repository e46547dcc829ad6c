/** An invariant's sentence, marked as the rule that was broken so that it doesn't read as a fact. */
import type { ReactElement } from 'react';
import type { Explanation } from '../../../src/explain/steps/explanation.ts';
import { VIOLATION_TEXT } from '../../text/violation.ts';

export function BrokenInvariant({ invariant: { id, statement } }: Pick<Explanation, 'invariant'>): ReactElement {
  return (
    <>
      <span className="tag bad">{id}</span> <b>{VIOLATION_TEXT.brokenInvariant}</b> <span>{statement}</span>
    </>
  );
}
