/**
 * The scripts that run inside the sandbox before a program, and give it its `Client`. They hold only what can't leave
 * the sandbox: promises and callbacks. Everything else goes to host.ts as JSON, which trusts none of it.
 */

import { NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { REQUESTS } from '../client/requests.ts';
import bridge from './guest/bridge.ts?raw';
import bytes from './guest/built-ins/bytes.ts?raw';
import cloning from './guest/built-ins/cloning.ts?raw';
import errors from './guest/built-ins/errors.ts?raw';
import timers from './guest/built-ins/timers.ts?raw';
import client from './guest/client.ts?raw';
import logging from './guest/console.ts?raw';
import events from './guest/events.ts?raw';
import globals from './guest/globals.ts?raw';
import main from './guest/main.ts?raw';
import markers from './guest/markers.ts?raw';
import stat from './guest/stat.ts?raw';
import state from './guest/state.ts?raw';
import { linkScript } from './link-script.ts';

/** The name of these scripts in stack traces. */
export const GUEST_FILE = '<zablab>';

const BUILT_IN_NAMES =
  'setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate queueMicrotask performance crypto TextEncoder TextDecoder structuredClone atob btoa'.split(
    ' ',
  );

const CONSTANTS = Object.entries({ NO_SESSION, BUILT_IN_NAMES, REQUEST_NAMES: Object.keys(REQUESTS) }).map(
  ([name, value]) => `const ${name} = ${JSON.stringify(value)};\n`,
);

let guest: string | null = null;
let builtIns: string | null = null;

/** Evaluates to a function that takes the host's functions, and returns those that the host calls. */
export function guestScript(): string {
  return (guest ??= linkScript(
    'host, toBuffer',
    [...CONSTANTS, state, bridge, markers, logging, stat, client, globals, events, main],
    'entries',
  ));
}

/**
 * Evaluates to a function that takes parts of the guest, and returns the globals of Node and browsers that QuickJS
 * lacks.
 */
export function builtInsScript(): string {
  const parameters = '{ ask, client, crash, define, needFunction, pending, toBytes, toUnits }';
  return (builtIns ??= linkScript(parameters, [errors, timers, bytes, cloning], `{ ${BUILT_IN_NAMES.join()} }`));
}
