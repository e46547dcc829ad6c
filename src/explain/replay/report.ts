/** Says what the replays showed, as plain data for the terminal and the workbench. */

import { joinWithAnd } from '../../base/english.ts';
import type { ManualAction } from '../../scenario/click.ts';
import type { NeededFaults, Replay } from './needed-faults.ts';
import { isScriptLine } from './replay.ts';
import { DOUBTS, type Doubt } from './replayer.ts';
import type { Suspect } from './suspects.ts';

export interface ReplayRow {
  readonly label: string;
  readonly outcome: string;
  readonly isNeeded: boolean;
  /** The events of the faults that the row is about. */
  readonly events: readonly number[];
  /** The clicks that give this run when they follow `event`. Null if it takes a different script. */
  readonly branch: { readonly name: string; readonly event: number; readonly clicks: readonly ManualAction[] } | null;
}

export interface ReplayReport {
  readonly summary: string;
  /** Empty if the replays can't tell. */
  readonly rows: readonly ReplayRow[];
}

interface Wording<Outcome> {
  readonly nameOf: (suspect: Suspect) => string;
  readonly describeOutcome: (outcome: Outcome, actual: Outcome) => string;
}

const NAMES_MAX = 3;

export function reportReplays<Outcome>(
  found: NeededFaults<Outcome> | Doubt,
  { nameOf, describeOutcome }: Wording<Outcome>,
): ReplayReport {
  if (typeof found === 'string') {
    return { summary: `Zablab can’t tell which faults were needed, because ${DOUBTS[found]}.`, rows: [] };
  }

  const { suspects, actual, reduced, needed, faultlessSeed } = found;
  const { omitted } = reduced;
  const listNames = (some: readonly Suspect[]): string =>
    some.length > NAMES_MAX ? `${some.length} of the faults` : joinWithAnd(some.map(nameOf));
  const rowOf = (label: string, own: readonly Suspect[], replay: Replay<Outcome>): ReplayRow => ({
    label,
    outcome: describeOutcome(replay.outcome, actual),
    isNeeded: replay !== reduced,
    events: own.flatMap(({ actions }) => actions.map(({ event }) => event)),
    branch: branchOf(replay, `Without ${listNames(replay.omitted)}`),
  });

  const lead = omitted.length === 0 ? 'Without' : 'Also without';
  const chance = faultlessSeed === undefined ? '' : `It also happens without any fault, with seed ${faultlessSeed}. `;
  return {
    summary: `${chance}With this seed, ${countText(needed.length, suspects.length)}.`,
    rows: [
      ...(omitted.length === 0 ? [] : [rowOf(`Without ${listNames(omitted)} (not needed)`, omitted, reduced)]),
      ...needed.map(({ suspect, without }) => rowOf(`${lead} ${nameOf(suspect)}`, [suspect], without)),
    ],
  };
}

/** The events of the faults that the replays found not to be needed. */
export function unneededEvents(report: ReplayReport | null): number[] {
  return (report?.rows ?? []).flatMap(({ isNeeded, events }) => (isNeeded ? [] : events));
}

function countText(needed: number, all: number): string {
  if (needed === 0) return `it also happens without ${all === 1 ? 'the fault' : 'these faults'}`;
  if (needed < all) return `${needed} of the ${all} faults ${needed === 1 ? 'was' : 'were'} enough`;
  if (all === 1) return 'the fault was needed';
  return `it took ${all === 2 ? 'both' : `all ${all}`} faults`;
}

function branchOf({ omitted, inputs }: Replay<unknown>, name: string): ReplayRow['branch'] {
  const [first] = omitted;
  if (first === undefined || omitted.some(({ origins }) => origins.some(isScriptLine))) return null;
  const event = first.actions[0].event - 1;
  return {
    name,
    event,
    clicks: inputs.flatMap(({ after, at, written }) => (written === undefined ? [] : { after, at, line: written })),
  };
}
