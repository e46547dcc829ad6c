/** Everything but the home page: the site header, the run bar, and the current page. */
import { lazy, useEffect, type ReactElement, type ReactNode } from 'react';
import { announcementStore } from './browser/announce.ts';
import { startAtHeading } from './browser/keep-focus.ts';
import { Modal } from './browser/ui/Modal.tsx';
import { LiveSuspense } from './run/LiveSuspense.tsx';
import { replaceOpenRun, defaultRun } from './run/open-run.ts';
import { PAGE_COMPONENTS } from './shell/catalog.ts';
import { EmbedBar } from './shell/frame/EmbedBar.tsx';
import { SiteHeader } from './shell/frame/SiteHeader.tsx';
import { SkipLinks } from './shell/frame/SkipLinks.tsx';
import { TimelinePane, Workbench } from './shell/frame/Workbench.tsx';
import { listenToKeys } from './shell/keys.ts';
import { Notices } from './shell/Notices.tsx';
import { ErrorBoundary } from './browser/ui/ErrorBoundary.tsx';
import { CommandPalette } from './shell/palette/Palette.tsx';
import { usePopup } from './run/use-popup.ts';
import { HELP_TEXT } from './text/help.ts';
import { RunBar } from './shell/run-bar/RunBar.tsx';
import { EMBEDDED } from './store/embed.ts';
import { showsRun } from './store/route.ts';
import type { State } from './store/state.ts';
import { useStore } from './store/store.ts';
import { NOTICE_ACTION_LABELS } from './text/notices.ts';
import {
  LOADING_TEXT,
  PRODUCT_NAME,
  NO_RUN_TEXT,
  STARTING_TEXT,
  progressText,
  startingServersText,
  SITE_TEXT,
} from './text/page.ts';

const Help = lazy(async () => ({ default: (await import('./pages/help/Help.tsx')).HelpContent }));
const ScrollMemory = lazy(async () => ({ default: (await import('./shell/frame/ScrollMemory.tsx')).ScrollMemory }));

function screenOf({
  route: { page },
  isProjecting,
  lessonProgress,
}: State): keyof typeof PAGE_COMPONENTS | 'workbench' {
  if (page !== 'workbench') return page;
  return isProjecting ? 'present' : lessonProgress === null ? page : 'lesson';
}

function titleOf({ route: { page }, run }: State): string {
  const title = showsRun(page) ? run?.name : SITE_TEXT[page];
  return title === undefined ? PRODUCT_NAME : `${title} · ${PRODUCT_NAME}`;
}

export function App(): ReactElement {
  const screen = useStore(screenOf);
  const lacksRun = useStore(({ route, run }) => showsRun(route.page) && run === null);
  const isSitePage = useStore(({ route }) => !showsRun(route.page));
  const isReplacingRun = useStore(({ run, phase }) => run !== null && phase === 'opening');
  const Screen = screen === 'workbench' ? Workbench : PAGE_COMPONENTS[screen];
  const title = useStore(titleOf);
  const subject = useStore(({ route, run, navigations }) => (showsRun(route.page) ? run : navigations));
  useEffect(listenToKeys, []);
  useEffect(() => void (document.title = title), [title]);

  // oxlint-disable-next-line react/exhaustive-effect-dependencies
  useEffect(startAtHeading, [screen]);
  const isFullWorkbench = screen === 'workbench' && !lacksRun && EMBEDDED === null;
  return (
    <Root scrolls={isFullWorkbench || (screen === 'compare' && EMBEDDED === null)}>
      {isFullWorkbench && <SkipLinks />}
      {screen !== 'present' && (
        <header className="page-header">
          {EMBEDDED === null ? <SiteHeader /> : <EmbedBar />}
          {EMBEDDED === null && (screen === 'workbench' || screen === 'compare') && <RunBar />}
        </header>
      )}
      <Notices isAbove />
      <main key={screen}>
        <ErrorBoundary subject={subject}>
          <LiveSuspense fallback={<output className="no-run muted">{LOADING_TEXT}</output>}>
            {lacksRun ? <NoRun /> : <Screen />}
            {isSitePage && <ScrollMemory />}
          </LiveSuspense>
        </ErrorBoundary>
        {isReplacingRun && <OpeningStatus className="run-opening" />}
      </main>
      {screen === 'compare' && !lacksRun && (
        <div className="compare-timeline">
          <TimelinePane />
        </div>
      )}
      <Notices />
      <CommandPalette />
      <HelpDialog />
      <Announcement />
    </Root>
  );
}

/** Publishes the current event and hash as attributes up to sixty times a second, without rendering its children again. */
function Root({ scrolls, children }: { readonly scrolls: boolean; readonly children: ReactNode }): ReactElement {
  const phase = useStore((state) => state.phase);
  const cursor = useStore((state) => state.cursor);
  return (
    <div
      className="page"
      data-scrolls={scrolls || undefined}
      data-phase={phase}
      data-event={cursor.event}
      data-hash={cursor.hash}
    >
      {children}
    </div>
  );
}

function HelpDialog(): ReactElement {
  return (
    <Modal title={HELP_TEXT.title} className="help-dialog" {...usePopup('help')}>
      <LiveSuspense fallback={null}>
        <Help />
      </LiveSuspense>
    </Modal>
  );
}

function Announcement(): ReactElement {
  const { text, count } = announcementStore.use();
  // The data attribute keeps React Aria from hiding it behind a popup.
  return (
    <output className="hidden" aria-live="polite" data-live-announcer="true">
      <span key={count}>{text}</span>
    </output>
  );
}

function OpeningStatus({ className }: { readonly className: string }): ReactElement {
  const progress = useStore((state) => state.progress);
  const servers = useStore((state) => state.startingServers);
  if (servers !== null) return <output className={className}>{startingServersText(servers)}</output>;
  return (
    <output className={className}>
      {progress === null ? STARTING_TEXT : progressText(progress.goal, progress.events)}
    </output>
  );
}

function NoRun(): ReactElement {
  const phase = useStore((state) => state.phase);
  if (phase === 'opening') return <OpeningStatus className="no-run muted" />;
  return (
    <div className="no-run">
      <h2>{NO_RUN_TEXT.title}</h2>
      <p>{NO_RUN_TEXT.text}</p>
      <button type="button" className="primary" onClick={() => void replaceOpenRun(defaultRun())}>
        {NOTICE_ACTION_LABELS['open-default']}
      </button>
    </div>
  );
}
