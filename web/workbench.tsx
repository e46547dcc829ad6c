/** Starts the workbench and opens the run that the address names. */
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { readNamesFrom } from './browser/translation/names.ts';
import { WIDE_SCREEN_QUERY, NARROW_SCREEN_QUERY, TALL_SCREEN_QUERY } from './browser/use-media.ts';
import { App } from './App.tsx';
import { startWorker } from './run/connection.ts';
import { EMBEDDED } from './store/embed.ts';
import { PANE_COMPONENTS } from './shell/catalog.ts';
import { ErrorBoundary } from './browser/ui/ErrorBoundary.tsx';
import { restoreTheme } from './site/theme.ts';
import { PANE_NAMES } from './store/panes.ts';
import { loadDefaultScenario } from './run/load-library.ts';
import { isHomePage } from './pages/home/challenge-link.ts';
import { openFromAddress } from './run/address.ts';
import { refreshFrame } from './run/controller.ts';
import { restoreLanes } from './run/lanes.ts';
import { restartWorker } from './run/open-run.ts';
import { saveRunWhenLeaving } from './store/saved-run.ts';
import { followChoices } from './panes/editor/follow-choices.ts';
import { restoreWork } from './run/own-work.ts';
import { notify } from './run/notify.ts';
import { isPaneVisible } from './store/visible-panes.ts';
import { routeOf } from './store/route.ts';
import { getState, update } from './store/store.ts';
import { EMBED_TEXT } from './text/embed.ts';
import './browser/ui/ui.css';
import './shell/frame/frame.css';
import './shell/frame/low-window.css';
import './shell/notices.css';
import './shell/palette/palette.css';
import './style/forced-colors.css';

function followWindowSize(): void {
  const narrow = matchMedia(NARROW_SCREEN_QUERY);
  const broad = matchMedia(WIDE_SCREEN_QUERY);
  const tall = matchMedia(TALL_SCREEN_QUERY);
  const follow = (): void => {
    update((draft) => {
      draft.isNarrow = narrow.matches;
      draft.isBroad = broad.matches;
      draft.isTall = tall.matches;
    });
    refreshFrame();
  };

  follow();
  for (const query of [narrow, broad, tall]) query.addEventListener('change', follow);
}

/** Opens the panes that an embedded page asks for, and reports names that don't exist. */
function beginEmbedded(): void {
  if (EMBEDDED === null) return;
  const { panes, names } = EMBEDDED;
  update((draft) => {
    draft.recentPanes = [...panes];
    draft.isEditing = panes.includes('editor');
    if (names.includes('compare') && panes.every((pane) => pane === 'timeline')) {
      draft.route = { page: 'compare', id: '' };
    }
  });

  if (EMBEDDED.unknown.length === 0) return;
  const text = EMBED_TEXT.unknownText(EMBEDDED.unknown.join(', ').slice(0, 200), PANE_NAMES.join(', '));
  notify({ id: 'embed', of: 'page', kind: 'info', title: EMBED_TEXT.unknown, text, offers: [] });
}

export async function openWorkbench(place: HTMLElement): Promise<void> {
  startWorker(restartWorker);
  readNamesFrom(() => getState().run?.nodes ?? []);
  restoreTheme();
  restoreLanes();
  followWindowSize();
  saveRunWhenLeaving();
  if (EMBEDDED === null) loadDefaultScenario();
  await restoreWork();
  followChoices();
  createRoot(place).render(
    <StrictMode>
      <ErrorBoundary>
        <App />
      </ErrorBoundary>
    </StrictMode>,
  );

  beginEmbedded();
  // The panes load while the worker starts, instead of after its first reply.
  if (routeOf(location.hash) === null) {
    for (const pane of PANE_NAMES) if (isPaneVisible(getState(), pane)) PANE_COMPONENTS[pane].preload();
  }

  addEventListener('hashchange', () => {
    // Returns to the home page. A reload resets its state.
    if (isHomePage(location)) location.reload();
    else void openFromAddress();
  });

  await openFromAddress();
}
