/**
 * Entry point of the web worker. It handles the page's messages in order and loads the code for a run with the first
 * request that needs it.
 */
import { InputError } from '../src/scenario/input-error.ts';
import type { FromWorker, WorkerReply, ToWorker } from './protocol/protocol.ts';
import type { EditorRequest } from './protocol/assist.ts';
import { sendHeartbeats } from './worker/heartbeat.ts';
import { logInternalError } from './worker/internal-error.ts';
import { checkLimits } from './worker/limits.ts';
import { stripPosition } from './worker/strip-position.ts';
import { postToPage } from './worker/post.ts';

type QueuedRequest = Exclude<ToWorker, { readonly type: 'assist' | 'cancel' }>;

// Removes network access from the worker, whatever code a scenario carries. The page's content security policy doesn't
// apply here.
for (const way of ['fetch', 'XMLHttpRequest', 'WebSocket', 'EventSource', 'WebTransport']) {
  Object.defineProperty(self, way, { value: undefined });
}

/**
 * Settles when the last queued request has its reply. Requests run one at a time, and a search checks for cancellation
 * between chunks.
 */
let queue: Promise<void> = Promise.resolve();
/**
 * `newest` is the highest request ID so far. `canceledUpTo` is its value at the last cancellation, so searches up to
 * that ID stop.
 */
let newest = 0;
let canceledUpTo = 0;

sendHeartbeats(() => postToPage({ type: 'busy' }));

self.addEventListener('message', ({ data: request }: MessageEvent<ToWorker>) => {
  if (request.type === 'cancel' || request.type === 'open') canceledUpTo = newest;
  newest = Math.max(newest, request.id);
  if (request.type === 'assist') void assist(request.id, request.assist);
  else if (request.type !== 'cancel') queue = queue.then(() => reply(request));
});

/** Handles a request from the scenario editor, loading the code for it on first use. */
async function assist(id: number, requested: EditorRequest): Promise<void> {
  try {
    const { handleEditorRequest } = await import('./worker/assist.ts');
    if (requested.kind === 'check') {
      await (await import('../src/library/sandbox/load-programs.ts')).loadPrograms(requested.text);
    }

    const runsText = requested.kind === 'check' || requested.kind === 'why';
    const openCode = runsText
      ? await (await import('./worker/load-sandbox.ts')).prepareDraftCode(requested.text)
      : undefined;
    postToPage({ type: 'assisted', assistance: handleEditorRequest(requested, openCode), id });
  } catch (error) {
    logInternalError(error);
    postToPage({ type: 'failed', id, message: String(error) });
  }
}

async function reply(request: QueuedRequest): Promise<void> {
  try {
    checkLimits(request);
    postToPage({ ...(await replyTo(request)), id: request.id });
  } catch (error) {
    logInternalError(error);
    postToPage(failure(request.id, error));
  }
}

function failure(id: number, error: unknown): FromWorker {
  if (!(error instanceof InputError)) {
    return { type: 'failed', id, message: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
  }
  const { place, message } = error;
  return { type: 'refused', id, message: place.file === 'click' ? stripPosition(message) : message, line: place.line };
}

async function replyTo(request: QueuedRequest): Promise<WorkerReply> {
  if (request.type === 'acts') {
    const { simulateHomeActions } = await import('./worker/home/handle-actions.ts');
    return { type: 'acts', ...simulateHomeActions(request) };
  }
  const { handleRunRequest } = await import('./worker/handle-request.ts');
  return handleRunRequest(request, () => request.id <= canceledUpTo);
}
