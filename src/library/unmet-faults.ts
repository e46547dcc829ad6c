/** Warns when a `forSeeds` test passes without having met any of the faults that it asked for. */

import { pluralize } from '../base/english.ts';
import { NO_PLACE } from '../simulation/warnings/warning.ts';
import { shortTimeText } from '../text/time.ts';
import { listRestartable, OPTIONAL_FAULT_KINDS } from './client-faults.ts';
import { isRecoveryAction } from './faults.ts';
import type { ProgramRuntime } from './runtime.ts';
import type { SeedsSetup } from './simulate-types.d.ts';
import type { TestWarning } from './warning-printer.ts';

type Kinds = SeedsSetup['faults'];

/** What the runs of one test have been exposed to. */
export interface Exposure {
  readonly runs: number;
  readonly hasMetFault: boolean;
  readonly hasClient: boolean;
  readonly hasRestartableClient: boolean;
  /** The longest virtual time for which a run was open to faults. */
  readonly longestUs: number;
}

export const NO_EXPOSURE: Exposure = {
  runs: 0,
  hasMetFault: false,
  hasClient: false,
  hasRestartableClient: false,
  longestUs: 0,
};

/** Most seeds have a fault of any one kind within this time. */
const AMPLE_US = 20_000_000;
/** `sim.now` also counts the first election. */
const ADVISED_NOW_MS = 30_000;

const KINDS_WITH_CLIENT: readonly string[] = ['pause', 'disconnect', ...OPTIONAL_FAULT_KINDS];

/** Adds a run that has ended. */
export function addExposure(exposure: Exposure, runtime: ProgramRuntime): Exposure {
  const { clients, outside } = runtime.ensemble;
  return {
    runs: exposure.runs + 1,
    hasMetFault:
      exposure.hasMetFault || runtime.testWarnings.listEffectiveDrawn().some((what) => !isRecoveryAction({ what })),
    hasClient: exposure.hasClient || clients.length > 0 || outside !== null,
    hasRestartableClient: exposure.hasRestartableClient || listRestartable(runtime).length > 0,
    longestUs: Math.max(exposure.longestUs, runtime.exposedUs),
  };
}

/** Returns null if a run met a fault, or if none was asked for. */
export function unmetFaultsWarning(exposure: Exposure, kinds: Kinds): TestWarning | null {
  if (exposure.hasMetFault || kinds?.length === 0) return null;

  // Each run has said so already.
  const lacksOnlyVictim = !exposure.hasRestartableClient && kinds?.every((kind) => kind === 'crash-client') === true;
  if (lacksOnlyVictim) return null;

  return { kind: 'no-effect', text: describeUnmetFaults(exposure, kinds), place: NO_PLACE };
}

function describeUnmetFaults({ runs, hasClient, longestUs }: Exposure, kinds: Kinds): string {
  const asked = kinds === undefined ? '' : ` (${kinds.join(', ')})`;
  const finding = `forSeeds passed ${pluralize(runs, 'seed')} without meeting a random fault${asked}`;
  if (!hasClient && kinds?.every((kind) => KINDS_WITH_CLIENT.includes(kind)) === true) {
    return `${finding}, because there's no client. Add one, as in clients: ['alice']`;
  }

  if (longestUs >= AMPLE_US) {
    return `${finding}. Check that the test gives these faults a target, and that no client's faults option rules them out, or try more seeds`;
  }

  const remedy = `Repeat the test's work until sim.now reaches ${ADVISED_NOW_MS}, or try more seeds. If it needs no faults, pass faults: []`;
  return `${finding}. Faults can be seconds apart, and no run gave them more than ${shortTimeText(longestUs)} of virtual time. ${remedy}`;
}
