/** Warnings about background activity that the script didn't wait for. */

import { formatDuration } from '../../base/duration.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import type { EnteredLine } from './early-faults.ts';
import { lineAfter, type RunWarning } from './warning.ts';

/** Verbs that take equally long with every seed. */
const FIXED_TIME_VERBS: readonly string[] = ['wait', 'workload', 'say', 'check'];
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

  const end = Math.max(world.now, monitor.endsAt(false));
  const warning = ({ line }: EnteredLine, ran: string, advice: string): RunWarning => ({
    kind: 'unfinished',
    text: `"${line.text}" ran for only ${ran}, because the run ended. Add ${advice} after it`,
    place: line.place,
  });

  const timed = account.timedWorkloads.flatMap((entered) => {
    const { line, at, acted, endsAt } = entered;
    const isInForce = acted.some(
      ({ action }) =>
        action.type === 'workload' &&
        action.nodes.some((node) => monitor.measurements.workloads.get(action.name)?.clients.get(node)?.to === endsAt),
    );
    if (endsAt <= end || !isInForce) return [];

    const isFixed = lines.slice(lines.indexOf(line)).every(({ verb }) => FIXED_TIME_VERBS.includes(verb));
    const planned = formatDuration(endsAt - at);
    const ran = `${isFixed ? formatDuration(end - at) : 'part'} of its ${planned}`;
    const wait = `wait: ${planned}`;
    return { ...warning(entered, ran, `"${wait}"`), advisedLines: [lineAfter(line, wait)] };
  });

  const last = account.previous;
  if (last === null || last.line !== lines.at(-1) || !isEndless(last) || end - last.at > BRIEF_US) return timed;
  return [...timed, warning(last, formatDuration(end - last.at), 'a "wait"')];
}

function isEndless({ line }: EnteredLine): boolean {
  return line.verb === 'chaos' || (line.verb === 'workload' && line.value.rate !== 0 && line.value.for === undefined);
}
