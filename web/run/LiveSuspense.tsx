/**
 * A Suspense that also finishes while a run plays. React retries a boundary only when it's idle, which a slow computer
 * never is between frames, so each frame retries it too.
 */
import { Suspense, useEffect, useReducer, type ReactElement, type ReactNode } from 'react';
import { subscribe } from '../store/store.ts';

interface Props {
  readonly fallback?: ReactNode;
  readonly children: ReactNode;
}

export function LiveSuspense({ fallback, children }: Props): ReactElement {
  const [, retry] = useReducer((count: number) => count + 1, 0);
  return <Suspense fallback={<Waiting onFrame={retry}>{fallback}</Waiting>}>{children}</Suspense>;
}

function Waiting({ onFrame, children }: { readonly onFrame: () => void; readonly children: ReactNode }): ReactElement {
  useEffect(() => subscribe(onFrame), [onFrame]);
  return <>{children}</>;
}
