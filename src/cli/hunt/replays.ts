/**
 * After the search, replays runs without the user's change: a counterexample in the other checkout, or else a run that
 * the change affected.
 */

import { assert } from '../../base/assert.ts';
import {
  observerWithoutRules,
  startChangedRunSearch,
  type ChangedRunOrder,
} from '../../explain/changed-run/changed-run.ts';
import { rankOf } from '../../explain/changed-run/difference.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { findOwnChange } from '../../search/effect/effect.ts';
import { readRunKeys } from '../../search/shrink/document.ts';
import { loadProbe } from '../explain/against/compare-builds.ts';
import { carryCode } from '../io/carry-code.ts';
import { listOriginalBugs, ORIGINAL } from '../io/original.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { customMutationFiles } from '../workers/custom-mutations.ts';
import { attempt } from '../workers/refine-task.ts';
import type { HuntContext } from './chunks.ts';
import type { HuntJson } from './json.ts';

export type ChangedRunJson = Pick<HuntJson, 'changedRun' | 'changedRunFailure'>;

/** Records whether each counterexample has its violation without the user's change too. */
export async function replayCounterexamples(context: HuntContext): Promise<void> {
  const { found } = context.hunt;
  if (context.options.against === null || found.length === 0) return;

  const observeCheckout = context.options.against === ORIGINAL ? null : await openOtherObserver(context);
  for (const [i, each] of found.entries()) {
    const observe = observeCheckout ?? observerOfOriginal(context, each.mutations);

    // Some invariants are checked only if a scenario names them.
    const expect = [{ violates: each.property }];
    const there = attempt(() => observe({ ...readRunKeys(parseScenario(each.repro, 'counterexample')), expect }));
    if (there?.isCrashed === false) found[i] = { ...each, violatedThere: there.violated.includes(each.property) };
  }
}

/** Returns null if there's nothing to look for. Ctrl-C keeps the best run so far. */
export async function findChangedRun(context: HuntContext, terminal: Terminal): Promise<ChangedRunJson | null> {
  const { hunt, options } = context;
  const { settings } = hunt.order;

  // A resumed hunt may have counts from a checkout that it wasn't given this time.
  const hasCheckout = options.against !== null && options.against !== ORIGINAL;
  const change = findOwnChange(hasCheckout ? hunt.totals : { effects: hunt.totals.effects });
  if (change === null || hunt.found.length + hunt.aborted.length > 0 || (await terminal.breathe())) return null;

  const observeUnchanged =
    change.kind === 'edit' ? await openOtherObserver(context) : observerWithoutRules(settings, change);

  const { steps, result } = startChangedRunSearch({
    settings,
    change,
    minimizes: options.shrinks,
    observeUnchanged,
    attempt,
  });

  const progress = makeProgressLine(terminal);
  let replays = 0;
  while (steps.next().done !== true && !(await terminal.breathe())) {
    replays += 1;
    progress.show(() => `looking for a short run that shows your change: ${replays} tried`);
  }

  progress.clear();

  const changed = result();
  if (changed === null) return (await terminal.breathe()) ? null : { changedRunFailure: 'no difference' };

  const { text, ...code } = await carryCode(changed.repro, settings.mutations);
  return { changedRun: { ...changed, repro: text, ...code } };
}

/** Returns the most telling run of several hunts, or else the reason that none has one. */
export function bestChangedRun(hunts: readonly ChangedRunJson[]): ChangedRunJson {
  const runs = hunts.flatMap((hunt) => hunt.changedRun ?? []);
  const [changedRun] = runs.toSorted((a, b) => rankOf(a.difference) - rankOf(b.difference) || a.seed - b.seed);
  if (changedRun !== undefined) return { changedRun };

  const [changedRunFailure] = hunts.flatMap((hunt) => hunt.changedRunFailure ?? []);
  return changedRunFailure === undefined ? {} : { changedRunFailure };
}

/** `needed` are the bugs of a counterexample. */
function observerOfOriginal({ options }: HuntContext, needed: readonly string[]): ChangedRunOrder['observeUnchanged'] {
  const { settings } = options;
  const kept = listOriginalBugs(settings.mutations);
  const bugs = settings.mutations.filter((id) => !kept.includes(id));
  return observerWithoutRules({ ...settings, mutations: needed }, { bugs });
}

async function openOtherObserver({ options, code }: HuntContext): Promise<ChangedRunOrder['observeUnchanged']> {
  assert(options.against !== null, 'only a hunt with --against replays runs in another checkout');
  const probe = await loadProbe(options.against);
  return probe.openObserver(customMutationFiles(), code, options.settings.script ?? '');
}
