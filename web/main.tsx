/**
 * Entry point. Opens the home page or the workbench, depending on the address, so that the home page doesn't pay for
 * the workbench's libraries.
 */
import { keepFocus } from './browser/keep-focus.ts';
import { isHomePage } from './pages/home/challenge-link.ts';
import { listenToDrops } from './site/drop.ts';
import { addressOf } from './store/route.ts';
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/source-serif-4/wght.css';
import './style/tokens.css';
import './style/base.css';
import './robots/figures.css';
import './site/site.css';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
const place = root;

keepFocus();

const { promise: workbenchReady, resolve: markReady } = Promise.withResolvers<void>();

listenToDrops((dropped) => {
  // The home page can't show dropped files, so switch to a page that doesn't open a run of its own.
  if (isHomePage(location)) location.hash = addressOf('incident');
  void Promise.all([import('./shell/open-dropped.ts'), workbenchReady]).then(([{ openDroppedFiles }]) =>
    openDroppedFiles(dropped),
  );
});

let closeHomePage: (() => void) | null = null;
let navigations = 0;

/** The home page stays until its successor has loaded. If that fails, public/load-failure.js says so. */
async function show(): Promise<void> {
  const navigation = ++navigations;
  const page = await (isHomePage(location) ? loadHomePage() : loadWorkbench());
  if (navigation !== navigations) return;

  closeHomePage?.();
  if ('openHomePage' in page) {
    closeHomePage = page.openHomePage(place);
    return;
  }

  removeEventListener('hashchange', navigate);
  await page.openWorkbench(place);
  markReady();
}

const loadHomePage = () => import('./pages/home/open.tsx');
const loadWorkbench = () => import('./workbench.tsx');

function navigate(): void {
  show().catch((error: unknown) => {
    console.error(error);
    dispatchEvent(new CustomEvent('zablab:start-error', { detail: String(error) }));
  });
}

// A sandboxed frame can't start workers, which load-failure.js also explains.
if (window.origin !== 'null' || location.protocol === 'file:') {
  addEventListener('hashchange', navigate);
  navigate();
}
