/** How a grader runs a scenario. A grade depends only on the scenario's own checks, at the end that its script sets. */

import type { RunOptions } from '../simulation/run-scenario.ts';

export const GRADED_RUN: RunOptions = { settles: false, excusesLapses: true };
