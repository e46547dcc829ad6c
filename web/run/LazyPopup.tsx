/** Holds a popover or menu whose frame is loaded on demand too. If that fails, a notice takes its place. */
import { useEffect, type ReactElement, type ReactNode } from 'react';
import { ErrorBoundary } from '../browser/ui/ErrorBoundary.tsx';
import { LiveSuspense } from './LiveSuspense.tsx';
import { POPUP_FAILURE_TEXT } from '../text/controls.ts';
import { notify } from './notify.ts';

interface Props {
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function LazyPopup({ onClose, children }: Props): ReactElement {
  return (
    <ErrorBoundary fallback={<FailureNotice onClose={onClose} />}>
      <LiveSuspense fallback={null}>{children}</LiveSuspense>
    </ErrorBoundary>
  );
}

function FailureNotice({ onClose }: Pick<Props, 'onClose'>): null {
  useEffect(() => {
    notify({ id: 'download', of: 'page', kind: 'warning', ...POPUP_FAILURE_TEXT, offers: [] });
    onClose();
  }, [onClose]);
  return null;
}
