/** Warnings about a workload or a timeout that outlasts the run. */

import { formatDuration } from '../../base/duration.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { ExpectationState } from '../outcome.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import { listFinalConditions } from '../settling/final-conditions.ts';
import { horizonUs } from '../settling/running-timeouts.ts';
import type { EnteredLine } from './script-account.ts';
import type { RunWarning } from './warning.ts';

/** A last line that got more time than this was given it on purpose. */
const BRIEF_US = 2_000_000;

export function cutShortWarnings(
  { lines }: Scenario,
  { ensemble: { world }, monitor }: ScenarioSimulation,
): RunWarning[] {
  const { account, decided } = monitor.outcome;
  // A longer wait doesn't help a run that reached a limit, or a script that failed.
  if (monitor.endsAt(false) === -Infinity) return [];
  if (decided.some(({ ok, place }) => !ok && lines.some((line) => line.place === place))) return [];

  const last = account.previous;
  if (last === null || last.line !== lines.at(-1) || !isEndless(last)) return [];

  const ranUs = Math.max(world.now, monitor.endsAt(false)) - last.at;
  if (ranUs > BRIEF_US) return [];

  const text = `"${last.line.text}" ran for only ${formatDuration(ranUs)}, because the run ended. Add a "wait" after it`;
  return [{ kind: 'unfinished', text, place: last.line.place }];
}

export function unsettledWarnings(scenario: Scenario, { ensemble, monitor }: ScenarioSimulation): RunWarning[] {
  const { settling, traced } = monitor.outcome;
  const [first] = settling?.isUncertain === true ? listFinalConditions(scenario, traced) : [];
  if (first === undefined) return [];

  const problem =
    "the run may have ended before a timeout did, and Zablab couldn't look far enough ahead to tell whether its expectations last";
  if (finalWaitUs(monitor.outcome) >= horizonUs(ensemble)) {
    const end = formatDuration(Math.ceil(ensemble.world.now / 1_000_000) * 1_000_000);
    const text = `${problem}. If the script has waited long enough, add "until: ${end}" beside "script"`;
    return [{ kind: 'too-early', text, place: first.place }];
  }

  const wait = `wait: ${formatDuration(horizonUs(ensemble))}`;
  const text = `${problem}. Add "${wait}" to the script to find out`;
  return [{ kind: 'too-early', text, place: first.place, advisedLines: [{ text: wait, position: 'end' }] }];
}

/** Returns how long the script waited after its last action, and after every fault with `for` had ended. */
function finalWaitUs({ account: { previous }, quietSince, faultsEndAt }: ExpectationState): number {
  return quietSince === null ? 0 : quietSince - Math.max(previous?.at ?? 0, faultsEndAt);
}

function isEndless({ line }: EnteredLine): boolean {
  return line.verb === 'workload' && line.value.rate !== 0 && line.value.for === undefined;
}
