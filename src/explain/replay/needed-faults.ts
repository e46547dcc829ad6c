/**
 * Finds the faults that a harm depends on, by replaying the run without them. Its callers differ only in what they
 * measure.
 */

import type { Origin } from './replay.ts';
import { openReplayer, type ChangedRun, type Doubt, type Inquiry, type Replayer } from './replayer.ts';
import type { Suspect } from './suspects.ts';

export interface Replay<Outcome> extends Pick<
  ChangedRun<Outcome>,
  'source' | 'inputs' | 'outcome' | 'hasSameHarm' | 'isRetimed'
> {
  readonly omitted: readonly Suspect[];
}

export interface NeededFaults<Outcome> {
  readonly suspects: readonly Suspect[];
  readonly actual: Outcome;
  /** The run without all the faults that weren't needed, which still has the harm. */
  readonly reduced: Replay<Outcome>;
  /** Each remaining fault, and the reduced run without it, which doesn't have the harm. */
  readonly needed: readonly { readonly suspect: Suspect; readonly without: Replay<Outcome> }[];
  /** A seed with which the harm needs no fault at all, if one was found. */
  readonly faultlessSeed?: string;
}

const OTHER_SEEDS = 10;
const OTHER_SEEDS_EVENTS_MAX = 150_000;

export function* findNeededFaults<Outcome extends object>(
  inquiry: Inquiry<Outcome>,
): Generator<void, NeededFaults<Outcome> | Doubt> {
  const replayer = yield* openFaultReplayer(inquiry);
  return typeof replayer === 'string' ? replayer : yield* reduceFaults(inquiry, replayer);
}

/** A fault may be needed only because it shifts a race, so this also tries other seeds than `seed` without any fault. */
export function* findNeededFaultsOverSeeds<Outcome extends object>(
  inquiry: Inquiry<Outcome>,
  seed: string,
): Generator<void, NeededFaults<Outcome> | Doubt> {
  const replayer = yield* openFaultReplayer(inquiry);
  if (typeof replayer === 'string') return replayer;

  const found = yield* reduceFaults(inquiry, replayer);
  if (typeof found === 'string' || found.needed.length === 0) return found;

  const origins = found.suspects.flatMap((each) => each.origins);
  const faultlessSeed = yield* findFaultlessSeed(inquiry, replayer, origins, seed);
  return faultlessSeed === undefined ? found : { ...found, faultlessSeed };
}

/** Returns another seed than `seed` with which the harm needs no fault. `without` are the origins of all faults. */
export function* findFaultlessSeed<Outcome extends object>(
  { start }: Inquiry<Outcome>,
  { budget, events, replay }: Replayer<Outcome>,
  without: readonly Origin[],
  seed: string,
  isComparable: (outcome: Outcome) => boolean = () => true,
): Generator<void, string | undefined> {
  // Clicks are tied to the events of their own seed.
  if (start.coming.length > 0) return undefined;

  const reserve = Math.max(budget.events / 2, budget.events - OTHER_SEEDS_EVENTS_MAX);
  for (let i = 1; i <= OTHER_SEEDS && budget.events - events > reserve; i++) {
    if (String(i) === seed) continue;
    const other = yield* replay({ without, options: { seed: String(i) } });
    if (typeof other === 'string' || other.hasFaults) break;
    if (other.hasSameHarm && isComparable(other.outcome)) return String(i);
  }
  return undefined;
}

export function* openFaultReplayer<Outcome extends object>(
  inquiry: Inquiry<Outcome>,
): Generator<void, Replayer<Outcome> | Doubt> {
  if (inquiry.start.ensemble.outside !== null) return 'real-clients';
  const replayer = yield* openReplayer(inquiry);
  if (typeof replayer === 'string') return replayer;

  const { log, events, budget } = replayer;
  if (log.isScheduled) return 'schedule';
  return events * log.suspects.length > 2 * budget.events ? 'budget' : replayer;
}

/**
 * Leaves the faults out one after another, latest first, and keeps out each that makes no difference. Trying each by
 * itself would clear both of two faults if either is enough.
 */
function* reduceFaults<Outcome extends object>(
  { scenario, options }: Inquiry<Outcome>,
  { log: { suspects }, actual, replay }: Replayer<Outcome>,
): Generator<void, NeededFaults<Outcome> | Doubt> {
  const replays = new Map<string, Replay<Outcome>>();
  function* replayWithout(some: readonly Suspect[]): Generator<void, Replay<Outcome> | Doubt> {
    const omitted = suspects.filter((each) => some.includes(each));
    const key = omitted.map((each) => suspects.indexOf(each)).join();
    const changed = replays.get(key) ?? (yield* replay({ without: omitted.flatMap(({ origins }) => origins) }));
    if (typeof changed === 'string') return changed;

    const result = { ...changed, omitted };
    replays.set(key, result);
    return result;
  }
  let reduced: Replay<Outcome> = {
    source: { scenario, options },
    omitted: [],
    inputs: [],
    outcome: actual,
    hasSameHarm: true,
    isRetimed: false,
  };
  // Dropping a fault can make a later one unnecessary, so only a pass that drops nothing is proof.
  for (;;) {
    const { omitted } = reduced;
    const needed = [];
    for (const suspect of suspects.filter((each) => !omitted.includes(each)).toReversed()) {
      const without: Replay<Outcome> | Doubt = yield* replayWithout([...reduced.omitted, suspect]);
      if (typeof without === 'string') return without;

      if (without.hasSameHarm) reduced = without;
      else needed.unshift({ suspect, without });
    }
    if (reduced.omitted === omitted) return { suspects, actual, reduced, needed };
  }
}
