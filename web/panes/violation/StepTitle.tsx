/** A step's heading, with a tag if it says what a bug did. */
import type { ReactElement } from 'react';
import { VIOLATION_TEXT } from '../../text/violation.ts';

export function StepTitle({ title, isBug }: { readonly title: string; readonly isBug: boolean }): ReactElement {
  return (
    <>
      {isBug && <span className="tag bad">{VIOLATION_TEXT.bug}</span>} <span>{title}</span>
    </>
  );
}
