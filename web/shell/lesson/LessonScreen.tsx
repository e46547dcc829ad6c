/** The lesson page, with the parts of the workbench that it borrows. */
import { lazy, type ReactElement } from 'react';
import { LessonPage } from '../../pages/learn/LessonPage.tsx';
import { PANE_COMPONENTS } from '../catalog.ts';
import { ErrorBoundary } from '../../browser/ui/ErrorBoundary.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import type { PaneName } from '../../store/panes.ts';
import { useStore } from '../../store/store.ts';

const LessonShare = lazy(async () => ({ default: (await import('./LessonShare.tsx')).LessonShare }));

export function LessonScreen(): ReactElement {
  const step = useStore((state) => (state.lessonProgress?.beat ?? 0) + 1);
  return <LessonPage Pane={Pane} share={<LessonShare step={step} />} />;
}

function Pane({ name }: { readonly name: PaneName }): ReactElement {
  const Component = PANE_COMPONENTS[name];
  const run = useStore((state) => state.run);
  return (
    <ErrorBoundary subject={run}>
      <LiveSuspense fallback={null}>
        <Component />
      </LiveSuspense>
    </ErrorBoundary>
  );
}
