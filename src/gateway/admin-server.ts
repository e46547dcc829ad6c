/**
 * AdminServer of each simulated server (ADM-10). `/commands` lists the commands; `/commands/<name>` returns the result
 * as JSON.
 */

import { serverContextOf } from '../ensemble/views.ts';
import { ADMIN_COMMANDS, adminCommand, adminReset } from '../zookeeper/server/admin/admin-commands.ts';
import { hasFeature } from '../zookeeper/server/config/features.ts';
import type { Gateway } from './gateway.ts';
import type { HttpHandler, HttpResponse } from './server-http.ts';
import { shedConnections } from './shed-connections.ts';

/** Commands that need credentials. */
const AUTHENTICATED_COMMANDS = ['restore', 'snapshot'];
const SHED_COMMAND = 'shed_connections';

export function makeAdminServerHandler(gateway: Gateway): HttpHandler {
  const get: HttpHandler['get'] = (node, path, { url = '', headers }) => {
    const { config } = serverContextOf(gateway.ensemble, node);
    if (!hasFeature(config, 'adminServer')) return null;

    const guarded = hasFeature(config, 'adminSnapshots') ? AUTHENTICATED_COMMANDS : [];
    const posted = hasFeature(config, 'shedConnections') ? [SHED_COMMAND] : [];
    const name = commandNameOf(path);
    if (isShedCommand(gateway, node, name)) {
      return errorResponse(405, SHED_COMMAND, 'Use POST, with a body such as {"percentage": 50}');
    }

    if (name !== undefined && guarded.includes(name)) {
      return headers.authorization === undefined
        ? errorResponse(401, name, 'Auth info is missing for the command')
        : errorResponse(501, name, `Zablab doesn't simulate ${name}`);
    }

    if ((name === 'set_trace_mask' || name === 'stmk') && url.includes('traceMask=')) {
      return errorResponse(501, 'set_trace_mask', 'Zablab has no trace log, so the mask stays as it is');
    }

    if (name !== undefined) return commandResponse(name, runAdminCommand(gateway, node, name));
    if (/^\/commands\/?$/.test(path)) {
      return {
        status: 200,
        type: 'text/html',
        body: commandListPage([...ADMIN_COMMANDS, ...guarded, ...posted].toSorted()),
      };
    }

    return { status: 404, type: 'text/plain', body: 'see /commands\n' };
  };
  const post: HttpHandler['post'] = (node, path, request, body) => {
    if (!isShedCommand(gateway, node, commandNameOf(path))) return null;
    const { status, fields } = shedConnections(gateway, node, request, body);
    return { ...commandResponse(SHED_COMMAND, { command: SHED_COMMAND, fields }), status };
  };
  return { get, post };
}

function commandNameOf(path: string): string | undefined {
  return /^\/commands\/([^/]+)\/?$/.exec(path)?.[1];
}

function isShedCommand({ ensemble }: Gateway, node: number, name: string | undefined): boolean {
  return (
    (name === SHED_COMMAND || name === 'shed') && hasFeature(serverContextOf(ensemble, node).config, 'shedConnections')
  );
}

/** Runs an AdminServer command. Returns null for an unknown name. */
function runAdminCommand(gateway: Gateway, node: number, name: string): ReturnType<typeof adminCommand> {
  const of = adminReset(name);
  const answered = adminCommand(serverContextOf(gateway.ensemble, node), name);
  // Resetting the statistics goes through a simulation action, so that it ends up in the recording.
  if (of !== null && answered !== null && !('error' in answered.fields)) gateway.act({ type: 'reset-stats', node, of });
  return answered;
}

/** Returns the result with `command` and `error` fields, as CommandResponse.toMap does. */
function commandResponse(name: string, answered: ReturnType<typeof adminCommand>): HttpResponse {
  const { command, fields } = answered ?? { command: name, fields: { error: `Unknown command: ${name}` } };
  return {
    status: 200,
    type: 'application/json',
    body: `${jsonText({ ...fields, command, error: fields['error'] ?? null })}\n`,
  };
}

function errorResponse(status: number, command: string, error: string): HttpResponse {
  return { ...commandResponse(command, { command, fields: { error } }), status };
}

/**
 * Converts a value to JSON. Java's long values are written as plain digits, because a JavaScript number cannot hold
 * them exactly.
 */
function jsonText(value: unknown): string {
  const text = JSON.stringify(value, (_, each: unknown) => (isLong(each) ? `\u0001${each.long}` : each), 2);
  return text.replace(/"\\u0001(-?\d+)"/g, '$1');
}

function isLong(value: unknown): value is { readonly long: string } {
  return typeof value === 'object' && value !== null && 'long' in value && typeof value.long === 'string';
}

function commandListPage(names: readonly string[]): string {
  return names.map((name) => `<a href="/commands/${name}">${name}</a>\n<br/>\n`).join('');
}
