/** The component of each pane and page. Each one loads when it's first shown. */
import { lazyWithPreload, type PreloadableComponent } from '../browser/preloadable.ts';
import { withLibrary } from '../run/load-library.ts';
import type { PaneName } from '../store/panes.ts';
import type { PageName } from '../store/route.ts';

export const PANE_COMPONENTS: Readonly<Record<PaneName, PreloadableComponent>> = {
  ensemble: lazyWithPreload(async () => (await import('../panes/ensemble/EnsemblePane.tsx')).EnsemblePane),

  story: lazyWithPreload(async () => (await import('../panes/story/StoryPane.tsx')).StoryPane),

  election: lazyWithPreload(async () => (await import('../panes/election/ElectionPane.tsx')).ElectionPane),

  znodes: lazyWithPreload(async () => (await import('../panes/znodes/ZnodesPane.tsx')).ZnodesPane),

  logs: lazyWithPreload(async () => (await import('../panes/logs/LogsPane.tsx')).LogsPane),

  events: lazyWithPreload(async () => (await import('../panes/events/EventsPane.tsx')).EventsPane),

  timeline: lazyWithPreload(async () => (await import('../panes/timeline/TimelinePane.tsx')).Timeline),

  invariants: lazyWithPreload(async () => (await import('../panes/inspect/Invariants.tsx')).Invariants),

  editor: lazyWithPreload(async () => (await withLibrary(import('../panes/editor/EditorPane.tsx'))).EditorPane),

  code: lazyWithPreload(async () => (await withLibrary(import('../panes/code/CodePane.tsx'))).CodePane),

  messages: lazyWithPreload(async () => (await import('../panes/messages/MessagesPane.tsx')).MessagesPane),

  'whole-run': lazyWithPreload(async () => (await import('../panes/messages/AllMessages.tsx')).AllMessagesView),

  metrics: lazyWithPreload(async () => (await import('../panes/metrics/MetricsPane.tsx')).MetricsPane),

  protocol: lazyWithPreload(async () => (await import('../panes/protocol/ProtocolPane.tsx')).ProtocolPane),

  inspect: lazyWithPreload(async () => (await import('../panes/inspect/InspectPane.tsx')).InspectPane),

  console: lazyWithPreload(async () => (await import('../panes/console/ConsolePane.tsx')).ConsolePane),
};

/** `lesson` and `present` take the workbench's place while a lesson or a presentation is running. */
export const PAGE_COMPONENTS: Readonly<
  Record<Exclude<PageName, 'workbench'> | 'lesson' | 'present', PreloadableComponent>
> = {
  learn: lazyWithPreload(async () => (await withLibrary(import('../pages/learn/LearnPage.tsx'))).LearnPage),

  recap: lazyWithPreload(async () => (await withLibrary(import('../pages/learn/RecapPage.tsx'))).RecapPage),

  zab: lazyWithPreload(async () => (await withLibrary(import('../pages/zab/ZabPage.tsx'))).ZabPage),

  raft: lazyWithPreload(async () => (await import('../pages/raft/RaftPage.tsx')).RaftPage),

  practice: lazyWithPreload(async () => (await import('../pages/practice/PracticePage.tsx')).PracticePage),

  lesson: lazyWithPreload(async () => (await withLibrary(import('./lesson/LessonScreen.tsx'))).LessonScreen),

  experiments: lazyWithPreload(async () => (await withLibrary(import('../pages/what-if/GalleryPage.tsx'))).GalleryPage),

  experiment: lazyWithPreload(
    async () => (await withLibrary(import('../pages/what-if/ExperimentPage.tsx'))).ExperimentPage,
  ),

  bugs: lazyWithPreload(async () => (await withLibrary(import('../pages/bugs/BugsPage.tsx'))).BugsPage),

  bug: lazyWithPreload(async () => (await withLibrary(import('../pages/bugs/BugPage.tsx'))).BugPage),

  hunt: lazyWithPreload(async () => (await withLibrary(import('../pages/hunt/HuntPage.tsx'))).HuntPage),

  labs: lazyWithPreload(async () => (await withLibrary(import('../pages/labs/LabsPage.tsx'))).LabsPage),

  compare: lazyWithPreload(async () => (await withLibrary(import('../pages/compare/ComparePage.tsx'))).ComparePage),

  present: lazyWithPreload(async () => (await withLibrary(import('./present/Presentation.tsx'))).Presentation),

  incident: lazyWithPreload(async () => (await withLibrary(import('../pages/incident/IncidentPage.tsx'))).IncidentPage),

  trace: lazyWithPreload(async () => (await withLibrary(import('../pages/lab-trace/TracePage.tsx'))).TracePage),

  docs: lazyWithPreload(async () => (await withLibrary(import('../pages/docs/DocsPage.tsx'))).DocsPage),
};
