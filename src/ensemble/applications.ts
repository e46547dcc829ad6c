/**
 * Applications: real clients with a name, from ports of their own or from a program in `zablab/node`. Each is a guest
 * of the node `outside`, so network faults can single it out.
 */

import { assert } from '../base/assert.ts';
import { own, peek } from '../base/parts.ts';
import { addGuest } from '../kernel/network-faults.ts';
import type { Ensemble } from './ensemble.ts';
import type { AppState } from './external-clients-state.ts';

/**
 * Adds an application, which faults can name from now on. This isn't an event: until a fault names it, it shares the
 * fate of `outside`.
 */
export function addApplication({ world, outside }: Pick<Ensemble, 'world' | 'outside'>, name: string): void {
  assert(outside !== null, 'applications need the node for real clients');
  const endpoint = addGuest(world, { name, host: outside.node });
  own(world.parts, outside.outside).apps.set(name, { name, isCutOff: false, endpoint, process: 'running' });
}

const NO_APPS: ReadonlyMap<string, AppState> = new Map();

/** Applications by the name that they connect under, oldest first. */
export function applicationsOf({ world, outside }: Ensemble): ReadonlyMap<string, AppState> {
  return outside === null ? NO_APPS : peek(world.parts, outside.outside).apps;
}

/**
 * Endpoint from which the application's connections come. For '' or an unknown name, that's `outside`, or -1 without
 * real clients.
 */
export function endpointOfApp(ensemble: Ensemble, app: string): number {
  return applicationsOf(ensemble).get(app)?.endpoint ?? ensemble.outside?.node ?? -1;
}
