/**
 * Control port of a served ensemble: HTTP on loopback. `POST /fault` executes lines of the scenario language and
 * answers when the last one is done. `GET /status` returns the state of the servers, `GET /script` the faults that
 * `chaos` has injected, and `POST /reset` starts a new ensemble. Test fixtures also use `GET /unfired` and the steps of
 * a sweep.
 */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { InputError } from '../scenario/input-error.ts';
import { readYaml } from '../scenario/yaml-text.ts';
import { withOwnForLine } from '../simulation/parse-line.ts';
import { checkRequestOrigin } from './browser-guard.ts';
import { controlError, parseJsonBody } from './control-input.ts';
import type { ResettableEnsemble } from './reset.ts';
import { listRefusedActions } from './script-player.ts';
import type { ServedEnsemble } from './start-serving.ts';
import { buildEnsembleStatus } from './status.ts';
import { Sweep } from './sweep/sweep.ts';

export interface ControlPort {
  readonly url: string;
  readonly close: () => void;
}

export interface ControlResponse {
  readonly status: number;
  readonly body: unknown;
}

interface ControlState {
  readonly ensemble: ResettableEnsemble;
  /** A sweep outlasts the resets between its runs. */
  sweep: Sweep | null;
}

const METHODS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '/status': 'GET',
    '/fault': 'POST',
    '/script': 'GET',
    '/reset': 'POST',
    '/unfired': 'GET',
    '/sweep': 'POST',
    '/sweep/begin': 'POST',
    '/sweep/end': 'POST',
    '/sweep/result': 'POST',
  }),
);
const BODY_BYTES_MAX = 64 * 1024;
/** Interval between keep-alive bytes while a response is pending, in milliseconds. */
const KEEP_ALIVE_MS = 60_000;
const HEADERS = { 'content-type': 'application/json', 'cache-control': 'no-store' };
const USAGE_HINT = 'Send a script line, such as kill: leader or {"kill":"leader"}, or a list of lines.';

/** Opens the port. Rejects with the system's error if it is in use. */
export function openControlPort(ensemble: ResettableEnsemble, port: number): Promise<ControlPort> {
  const state: ControlState = { ensemble, sweep: null };
  const server = createServer({ requestTimeout: 10_000 }, (request, response) => {
    const gone = new AbortController();
    response.once('close', () => gone.abort());
    const beat = setInterval(() => keepAlive(response), KEEP_ALIVE_MS).unref();
    handleRequest(state, request, gone.signal)
      .then(
        ({ status, body }) => send(response, status, body),
        () => response.destroy(), // the client disconnected, or the ensemble stopped
      )
      .finally(() => clearInterval(beat));
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      server.removeListener('error', reject);
      server.on('error', () => undefined);
      resolve({ url: urlOf(server), close: () => closeServer(server) });
    });
  });
}

function closeServer(server: Server): void {
  server.close();
  server.closeAllConnections();
}

function urlOf(server: Server): string {
  const address = server.address();
  return `http://127.0.0.1:${address !== null && typeof address === 'object' ? address.port : 0}`;
}

/** Sends a space, because a script may run longer than HTTP clients wait for data. JSON allows leading spaces. */
function keepAlive(response: ServerResponse): void {
  if (!response.headersSent) response.writeHead(200, HEADERS);
  response.write(' ');
}

function send(response: ServerResponse, status: number, body: unknown): void {
  if (!response.headersSent) response.writeHead(status, HEADERS);
  response.end(`${JSON.stringify(body, null, 2)}\n`);
}

function errorResponse(status: number, error: string): ControlResponse {
  return { status, body: { formatVersion: 1, error } };
}

async function handleRequest(
  state: ControlState,
  request: IncomingMessage,
  gone: AbortSignal,
): Promise<ControlResponse> {
  const { ensemble } = state;
  const refused = checkRequestOrigin(request.headers, []);
  if (refused !== null) return errorResponse(403, refused);

  const path = (request.url ?? '').replace(/\?.*$/, '');
  const method = METHODS.get(path);
  if (method === undefined) {
    return errorResponse(404, `There's no ${path}. Use GET /status, POST /fault, GET /script, or POST /reset.`);
  }

  if (request.method !== method) return errorResponse(405, `${path} needs ${method}, but got ${request.method ?? ''}.`);
  if (path === '/reset' && ensemble.refusal !== null) return errorResponse(409, ensemble.refusal);
  if (path === '/reset') return { status: 200, body: { formatVersion: 1, ...(await ensemble.reset()) } };

  const serving = await ensemble.current();
  if (path === '/status') return { status: 200, body: buildEnsembleStatus(serving.gateway) };
  if (path === '/script') return { status: 200, body: { formatVersion: 1, script: serving.chaos.text } };

  if (path === '/unfired') {
    const unfired = [...serving.armed.unfired().values()].flatMap(({ text, isCleared }) => (isCleared ? [] : text));
    return { status: 200, body: { formatVersion: 1, unfired } };
  }

  const body = await readBody(request);
  if (body === null) return errorResponse(413, `The body is larger than ${BODY_BYTES_MAX} bytes. ${USAGE_HINT}`);

  try {
    if (path === '/fault') return await handleFault(state, serving, body, gone);
    return { status: 200, body: { formatVersion: 1, ...handleSweep(state, serving, path, body) } };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    state.sweep?.noteRefusals([error.message]);
    return errorResponse(400, error.message);
  }
}

function handleSweep(state: ControlState, serving: ServedEnsemble, path: string, body: string): object {
  const plain = parseJsonBody(body);
  if (path === '/sweep') {
    state.sweep?.end();
    state.sweep = new Sweep(plain);
    return {};
  }

  if (state.sweep === null) throw controlError('no sweep is in progress. Start one with POST /sweep.');
  if (path === '/sweep/begin') return state.sweep.begin(serving);
  return path === '/sweep/end' ? state.sweep.end() : state.sweep.result(serving, plain);
}

async function readBody(request: IncomingMessage): Promise<string | null> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    const piece = Buffer.from(chunk as Uint8Array);
    size += piece.length;
    if (size > BODY_BYTES_MAX) return null;
    chunks.push(piece);
  }
  return Buffer.concat(chunks).toString('utf8');
}

async function handleFault(
  { sweep }: ControlState,
  serving: ServedEnsemble,
  body: string,
  gone: AbortSignal,
): Promise<ControlResponse> {
  const text = withOwnForLine(body.trim());
  if (text === '') return errorResponse(400, `The body is empty. ${USAGE_HINT}`);

  const done = isScript(text) ? await serving.play(text, { signal: gone }) : serving.act(text);
  sweep?.noteRefusals(listRefusedActions(done));
  return { status: 200, body: { formatVersion: 1, ...done, status: buildEnsembleStatus(serving.gateway) } };
}

/**
 * Whether the text is a script: a list of lines, or a line that waits. A single action is executed at once and rejected
 * if its target does not exist.
 */
function isScript(text: string): boolean {
  const { plain } = readYaml(text, 'control');
  return (
    Array.isArray(plain) || ['at', 'wait', 'until', 'check', 'script'].some((key) => Object.hasOwn(plain ?? {}, key))
  );
}
