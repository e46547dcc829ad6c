/** Keeps an error inside its popover or dialog, such as a failed download of its code, so that the page stays usable. */
import type { ReactElement, ReactNode } from 'react';
import { POPUP_FAILURE_TEXT } from '../../text/controls.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';

export function PopupContent({ children }: { readonly children: ReactNode }): ReactElement {
  const failure = (
    <p className="ui-pop-failure" role="alert">
      <b>{POPUP_FAILURE_TEXT.title}</b> {POPUP_FAILURE_TEXT.text}
    </p>
  );
  return <ErrorBoundary fallback={failure}>{children}</ErrorBoundary>;
}
