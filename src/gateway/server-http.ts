/**
 * HTTP port of each simulated server. It resets connections while the server is down, and does not answer while the
 * process is paused or the server is unreachable.
 */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { hostname } from 'node:os';
import { peek } from '../base/parts.ts';
import { canRoundTrip } from '../kernel/link-path.ts';
import { nodeOf } from '../kernel/node-index.ts';
import { serverLines } from '../zookeeper/server/config/config-text.ts';
import { isLoopback, checkRequestOrigin } from './browser-guard.ts';
import type { Gateway } from './gateway.ts';

/** Answers requests to the server `node`. `path` has no query string. */
export interface HttpHandler {
  /** Returns null if the server's release has no such port. */
  readonly get: (node: number, path: string, request: IncomingMessage) => HttpResponse | null;
  /** Returns null if the path takes no POST. */
  readonly post?: (node: number, path: string, request: IncomingMessage, body: string) => HttpResponse | null;
}

export interface HttpResponse {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

interface HttpHosts {
  /** Address to listen on. */
  readonly host: string;
  readonly allowedHosts: readonly string[];
}

export interface HttpPort {
  readonly port: number;
  readonly close: () => void;
}

/** Largest accepted request header, in bytes. */
const HEADER_BYTES_MAX = 8192;
/** Longest request body that is kept, in characters. */
const BODY_LENGTH_MAX = 8192;
const CONNECTIONS_MAX = 100;
const GET_ONLY: HttpResponse = { status: 405, type: 'text/plain', body: 'GET only\n' };

/**
 * Names by which a container or a virtual machine reaches its host. No web site can have one, because `.internal` is
 * reserved for private use.
 */
const CONTAINER_HOST_NAMES = [
  'gateway.docker.internal',
  ...['docker', 'containers', 'lima', 'minikube', 'k3d', 'rancher-desktop', 'orb'].map(
    (tool) => `host.${tool}.internal`,
  ),
];
const ALLOW_HOST_HINT =
  'Use localhost, or allow this name with `zablab serve --allow-host NAME` (`allowedHosts` in startEnsemble).';

/** Opens a port for each server. If one is in use, closes the others and rejects with the system's error. */
export async function openHttpPorts(
  gateway: Gateway,
  { host, allowedHosts }: HttpHosts,
  ports: readonly number[],
  handler: HttpHandler,
): Promise<HttpPort[]> {
  const opened: HttpPort[] = [];
  const names = [
    host,
    hostname(),
    ...CONTAINER_HOST_NAMES,
    ...allowedHosts,
    ...serverLines(gateway.ensemble.spec.server.quorumConfig ?? '').flatMap((line) =>
      [line.host, line.client?.host ?? []].flat(),
    ),
  ];
  try {
    for (const [node, port] of ports.entries()) {
      opened.push(
        await openPort(host, port, names, (request, response) =>
          afterBody(request, (body) => handleRequest(gateway, node, handler, request, body, response)),
        ),
      );
    }
  } catch (error) {
    for (const { close } of opened) close();
    throw error;
  }
  return opened;
}

function openPort(
  host: string,
  port: number,
  names: readonly string[],
  listener: (request: IncomingMessage, response: ServerResponse) => void,
): Promise<HttpPort> {
  const server: Server = createServer({ maxHeaderSize: HEADER_BYTES_MAX }, (request, response) => {
    const bound = server.address();
    // A port that's open to the network may be reached under host names that this process doesn't know, such as a
    // container's.
    const isLocal = bound !== null && typeof bound === 'object' && isLoopback(bound.address);
    const refusal = checkRequestOrigin(request.headers, isLocal ? names : null, ALLOW_HOST_HINT);
    if (refusal === null) listener(request, response);
    else response.writeHead(403, { 'content-type': 'text/plain; charset=utf-8' }).end(`${refusal}\n`);
  });
  server.maxConnections = CONNECTIONS_MAX;
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      server.removeListener('error', reject);
      server.on('error', () => undefined);
      const address = server.address();
      resolve({
        port: address !== null && typeof address === 'object' ? address.port : 0,
        close: () => closeServer(server),
      });
    });
  });
}

function closeServer(server: Server): void {
  server.close();
  server.closeAllConnections();
}

function afterBody(request: IncomingMessage, then: (body: string) => void): void {
  let body = '';
  request.setEncoding('utf8');
  request.on('data', (chunk: string) => (body = (body + chunk).slice(0, BODY_LENGTH_MAX)));
  request.on('end', () => then(body));
}

function handleRequest(
  gateway: Gateway,
  node: number,
  handler: HttpHandler,
  request: IncomingMessage,
  sent: string,
  response: ServerResponse,
): void {
  const state = reachabilityOf(gateway, node);
  if (state === 'silent') return; // no response, so the client times out

  const path = (request.url ?? '').replace(/\?.*$/, '');
  const answer = (): HttpResponse | null => {
    if (request.method === 'GET') return handler.get(node, path, request);
    return (request.method === 'POST' ? handler.post?.(node, path, request, sent) : null) ?? GET_ONLY;
  };

  const answered = state === 'down' ? null : answer();
  if (answered === null) {
    request.socket.destroy();
    return;
  }

  const { status, type, body } = answered;
  response.writeHead(status, { 'content-type': `${type}; charset=utf-8`, 'cache-control': 'no-store' });
  response.end(body);
}

/** Returns whether the server's process runs (`up`), has ended (`down`), or cannot answer (`silent`). */
function reachabilityOf({ ensemble }: Gateway, node: number): 'up' | 'down' | 'silent' {
  const { world, outside } = ensemble;
  const { power, paused } = peek(world.parts, nodeOf(world, node).part);
  if (paused || (outside !== null && !canRoundTrip(world, outside.node, node))) return 'silent';
  return power === 'up' ? 'up' : 'down';
}
