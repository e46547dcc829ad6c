/** Refuses a script whose workloads are certain to send more than a run can hold in memory. */

import { formatCount } from '../../base/english.ts';
import { REQUESTS_MAX } from '../../measurements/measure.ts';
import { usesCounter } from '../../zookeeper/client/workload.ts';
import { DURATION_DEFAULTS } from '../defaults.ts';
import type { Scenario, ScriptLine } from '../parse-scenario.ts';

/** Data that differs in each request stays in the servers' logs. Identical data is shared. */
const DISTINCT_BYTES_MAX = 1e9;

/** What one client sends for one workload. */
interface Stream {
  readonly line: ScriptLine;
  readonly rate: number;
  readonly distinctBytes: number;
  readonly from: number;
  readonly to: number;
}

/** Only counts time that the script is sure to take. A run that sends more than this predicts stops at the limit. */
export function checkRequestLimit({ document, lines, errorAt }: Scenario): void {
  const running = new Map<string, Stream>();
  const ended: Stream[] = [];
  let now = 0;
  for (const line of lines) {
    now = Math.max(now, line.at ?? 0) + (line.verb === 'wait' ? line.value : 0);
    if (line.verb !== 'workload') continue;
    const { clients, as, do: commands, rate = 0, size = 0, for: lasts = Infinity } = line.value;
    for (const { name, group } of document.clients ?? []) {
      const ref = clients.find((each) => each === name || each === group);
      if (ref === undefined) continue;

      const key = `${name} ${as ?? ref}`;
      const old = running.get(key);
      if (old !== undefined) ended.push({ ...old, to: Math.min(old.to, now) });
      const distinctBytes =
        commands === undefined
          ? (old?.distinctBytes ?? 0)
          : (size * commands.filter(usesCounter).length) / commands.length;

      running.set(key, { line, rate, distinctBytes, from: now, to: now + lasts });
    }
  }

  const end = document.until ?? Math.min(now, DURATION_DEFAULTS.runUs) + DURATION_DEFAULTS.tailUs;
  const streams = [...ended, ...running.values()];
  const requestsOf = ({ rate, from, to }: Stream): number => (rate * Math.max(0, Math.min(to, end) - from)) / 1e6;
  const requests = streams.reduce((sum, each) => sum + requestsOf(each), 0);
  const bytes = streams.reduce((sum, each) => sum + requestsOf(each) * each.distinctBytes, 0);
  if (requests <= REQUESTS_MAX && bytes <= DISTINCT_BYTES_MAX) return;

  const { line } = streams.reduce((most, each) => (requestsOf(each) > requestsOf(most) ? each : most));
  const problem =
    requests > REQUESTS_MAX
      ? `a run can have at most ${formatCount(REQUESTS_MAX)} workload requests, but this one would have ${formatCount(requests)}. Lower the rate or the time`
      : `a run can write at most 1 GB of data that contains $n, but this one would write ${formatCount(bytes / 1e6)} MB. Leave out $n, or lower the size, the rate, or the time`;

  throw errorAt([...line.path, 'rate'], problem, { value: '1/s' });
}
