/** A folded section whose content is loaded and kept up to date only while it's open. */
import { useState, type ReactElement, type ReactNode } from 'react';
import { Loading } from '../browser/ui/Loading.tsx';
import { LiveSuspense } from './LiveSuspense.tsx';

interface Props {
  readonly title: string;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

export function Disclosure({ title, startsOpen = false, children }: Props): ReactElement {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details className="ui-disclosure" open={startsOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <LiveSuspense fallback={<Loading />}>{children}</LiveSuspense>}
    </details>
  );
}
