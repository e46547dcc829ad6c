/**
 * Finds the settings that a counterexample needs, by repeating its run without each. If no bug explains a violation,
 * one of them often does.
 */

import { joinWithAnd } from '../base/english.ts';
import type { Violation } from '../properties/catalog.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { findSettingCause, isSettingNeeded, listSettings } from '../search/hunt/setting-cause.ts';
import { readAllKeys } from '../search/shrink/document.ts';
import type { RunOptions } from '../simulation/run-scenario.ts';

/** More events than this in all the repeated runs would take over a few seconds. */
const EVENTS_MAX = 2_000_000;

/**
 * Returns sentences that name the settings that a counterexample needs. They're empty for any other scenario, whose
 * author chose its settings.
 */
export function* describeNeededSettings(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
): Generator<void, string> {
  if (scenario.document.traceHash === undefined || violation.property === 'I-APP') return '';

  const document = readAllKeys(scenario);
  const cause = yield* findSettingCause(document, options, violation);
  const others = listSettings(document).filter(({ text }) => text !== cause?.setting);
  const isAffordable = others.length * violation.event <= EVENTS_MAX;
  const needed: string[] = [];
  for (const setting of isAffordable ? others : []) {
    if (yield* isSettingNeeded(setting, options, violation)) needed.push(`"${setting.text}"`);
  }

  if (needed.length === 0) return cause?.text ?? '';
  const list = `${joinWithAnd(needed)}, perhaps only for its timing.`;
  return cause === null ? `This run needs ${list}` : `${cause.text} This run also needs ${list}`;
}
