/**
 * Shows the trace that `zablab page FILE` serves, and the next one after each test. It never replaces a run that was
 * opened here.
 */
import { readTrace } from '../../../src/lab/trace/read.ts';
import type { FollowedTrace } from '../../../src/scenario/followed-file.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { FOLLOWED_FILE_TEXT, FOLLOWED_TRACE_TEXT as TEXT } from '../../text/followed-file.ts';
import { fetchFollowed, NOTICE, POLL_MS } from '../fetch-followed.ts';
import { showPage } from '../navigate.ts';
import { dismiss, notify } from '../notify.ts';
import { indexTrace, type TracedRun } from './indexed-trace.ts';
import { closeLiveRun, hasLiveRun } from './live.ts';
import { showTracedRun, traceViewerStore } from './store.ts';

let latest: FollowedTrace | null = null;
let shown: { readonly run: TracedRun; readonly text: string } | null = null;
let isPolling = false;

export async function followTrace(): Promise<void> {
  if (isPolling) return;
  isPolling = true;
  dismissNoticeOnLeaving();

  for (;;) {
    const file = await fetchFollowed<FollowedTrace>('trace', latest?.revision ?? null, latest?.name);
    if (file !== null) onTest(file);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** The notice speaks of the followed run, so it must not stay above another. */
function dismissNoticeOnLeaving(): void {
  let wasShowingFile = false;
  traceViewerStore.subscribe(() => {
    if (wasShowingFile && !isShowingFile()) dismiss(NOTICE.id);
    wasShowingFile = isShowingFile();
  });
}

export function openFollowedTrace(): void {
  if (latest === null) return;
  closeLiveRun();
  show(latest);
  showPage('trace');
}

function onTest(file: FollowedTrace): void {
  latest = file;
  const hasOwnRun = hasLiveRun() || (traceViewerStore.get().run !== null && !isShowingFile());
  if (!hasOwnRun || file.text === null) return show(file);

  notify({
    ...NOTICE,
    kind: 'info',
    title: FOLLOWED_FILE_TEXT.saved(file.name),
    text: TEXT.keptRun,
    offers: ['open-followed-trace'],
  });
}

const isShowingFile = (): boolean => traceViewerStore.get().run === shown?.run;

function show({ name, text, passed }: FollowedTrace): void {
  const tell = (kind: 'info' | 'confirmation' | 'warning', title: string, detail: string): void =>
    notify({ ...NOTICE, kind, title, text: detail, offers: [] });

  if (text === null) {
    return tell(
      'info',
      passed.length > 0 ? TEXT.passed(passed) : TEXT.noTrace,
      isShowingFile() ? TEXT.outdated : TEXT.waiting,
    );
  }

  // The reader keeps their place.
  if (isShowingFile() && text === shown?.text) {
    return tell('confirmation', FOLLOWED_FILE_TEXT.saved(name), TEXT.unchanged);
  }

  try {
    shown = { run: indexTrace(readTrace(text, name), name), text };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return tell('warning', FOLLOWED_FILE_TEXT.mistake(name, isShowingFile()), error.message);
  }

  showTracedRun(shown.run);
  if (passed.length > 0) tell('confirmation', TEXT.passed(passed), TEXT.showing(name));
  else dismiss(NOTICE.id);
}
