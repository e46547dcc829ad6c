/** One run of a sweep: the user's scenario with a small change, checked against its own expectations. */

import { makeNameLookup } from '../../ensemble/names.ts';
import { describeViolation } from '../../properties/catalog.ts';
import { propertyTitle } from '../../properties/names.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { watchScript } from './mishaps.ts';
import { lineAt, offsetAt } from './script-slots.ts';
import { spoilsSetup, timesOutBeforeFault } from './setup.ts';

export interface Insertion {
  readonly offset: number;
  readonly added: string;
}

/** Worst first. */
export const FAILURE_KINDS = ['violation', 'wrong-result', 'timeout', 'connection-error'] as const;

export interface SweepFailure {
  readonly kind: (typeof FAILURE_KINDS)[number];
  readonly expectation: string;
  /** Line of the user's file; null for an invariant. */
  readonly line: number | null;
  readonly found: string;
}

export interface VariantResult {
  readonly text: string;
  /**
   * `not-injected`: the fault had no target. `derailed`: it spoiled the setup or took a later line's target, so the
   * rest says nothing.
   */
  readonly status: 'checked' | 'not-injected' | 'derailed';
  readonly failures: readonly SweepFailure[];
  /** The requests that got a connection error, but have no `expect` to notice it. */
  readonly uncheckedErrors: readonly string[];
}

/** `insertions` are in the order of their offsets. Throws InputError. */
export function runVariant(
  { source, file }: Scenario,
  insertions: readonly Insertion[],
  options: RunOptions,
): VariantResult {
  const text = insertions.reduceRight(
    (whole, { offset, added }) => whole.slice(0, offset) + added + whole.slice(offset),
    source,
  );

  const scenario = parseScenario(text, file);
  const run = openRun(scenario, { ...options, settles: false });
  const { mishaps, effective, onEvent } = watchScript(scenario);
  const { expectations, unexpected } = runToEnd(run, ({ world }) => onEvent(world));
  const ownOffset = (place: SourceLocation): number | null => originalOffset(offsetAt(text, place), insertions);
  const added = scenario.lines.filter(({ place, verb }) => verb !== 'wait' && ownOffset(place) === null);
  // The change may keep the script's own fault from firing, which breaks nothing.
  const unmet = expectations.filter((each) => failsRun(each) && each.isUnfired !== true);
  if (added.some((line) => !effective.has(line)) || unmet.some(({ place }) => ownOffset(place) === null)) {
    return { text, status: 'not-injected', failures: [], uncheckedErrors: [] };
  }

  const uncheckedErrors = mishaps.flatMap(({ line, kind, error }) =>
    kind !== 'connection-error' || line.expect !== undefined ? [] : `${line.text} → ${error}`,
  );
  const hasPrograms = run.ensemble.spec.clients.some(({ program }) => program !== undefined);
  const ownLines = scenario.lines.filter(({ place }) => ownOffset(place) !== null);
  const isSpoiled = added.length > 0 && mishaps.some((each) => spoilsSetup(each, ownLines, hasPrograms));
  const failures = unexpected.flatMap(({ id, violation }): SweepFailure[] => {
    if (violation === null || (id === 'I-APP' && isSpoiled)) return [];
    const found = describeViolation(violation, makeNameLookup(run.ensemble));
    return [{ kind: 'violation', expectation: `${propertyTitle(id)} (${id})`, line: null, found }];
  });
  if (isSpoiled) return { text, status: 'derailed', failures, uncheckedErrors };

  for (const { text: expectation, place, found } of unmet) {
    const mishap = mishaps.find(({ line }) => line.place === place);
    const kind = mishap === undefined || mishap.kind === 'rejected' ? 'wrong-result' : mishap.kind;
    const isInSetup = added.length > 0 && mishap !== undefined && timesOutBeforeFault(mishap, ownLines);
    if (kind === 'no-target' || isInSetup) return { text, status: 'derailed', failures, uncheckedErrors };

    failures.push({ kind, expectation, line: lineAt(source, ownOffset(place) ?? 0), found });
    // The later expectations assume that this line did its work.
    if (kind !== 'wrong-result') break;
  }

  return { text, status: 'checked', failures, uncheckedErrors };
}

/** Returns null for an offset inside added text. */
function originalOffset(changed: number, insertions: readonly Insertion[]): number | null {
  let own = changed;
  for (const { offset, added } of insertions) {
    if (own < offset) break;
    if (own < offset + added.length) return null;
    own -= added.length;
  }
  return own;
}
