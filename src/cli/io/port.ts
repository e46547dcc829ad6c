/** Parses a port number from the command line. */

import { InputError } from '../../scenario/input-error.ts';

const PORT_MAX = 65_535;

export function parsePort(text: string, blamed: string): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= PORT_MAX) return port;
  throw new InputError(
    { file: blamed, line: 0, column: 0 },
    `must be a port from 0 to ${PORT_MAX}, but got "${text}".`,
  );
}
