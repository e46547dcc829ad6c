/** What only some runs add to a server's program. A run passes these in, so that the home page doesn't download them. */

import { realServerProgram } from './real-server.ts';
import type { ProgramExtras } from './server-program.ts';
import { withMetrics } from './with-metrics.ts';

export const PROGRAM_EXTRAS: ProgramExtras = { realServerProgram, withMetrics };
