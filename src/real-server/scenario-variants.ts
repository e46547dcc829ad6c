/** Derives variants of a scenario for runs with a real server. Each function returns the text of a scenario. */

import { formatDuration } from '../base/duration.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { readScenarioYaml } from '../scenario/variables.ts';
import { isRecord, type YamlPath } from '../scenario/yaml-text.ts';

type ScenarioJson = Readonly<Record<string, unknown>>;

function parseScenarioJson({ source, file }: Scenario): ScenarioJson & { readonly script?: readonly ScenarioJson[] } {
  return readScenarioYaml(source, file).plain as ScenarioJson;
}

/** Returns the scenario without the keys and list entries at these paths. */
export function scenarioWithoutPaths(scenario: Scenario, paths: readonly YamlPath[]): string {
  const prune = (value: unknown, at: YamlPath): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    const kept = Object.entries(value).filter(([key]) => !paths.some((path) => path.join() === [...at, key].join()));
    const entries = kept.map(([key, each]) => [key, prune(each, [...at, key])] as const);
    return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
  };
  return formatScenarioYaml(prune(parseScenarioJson(scenario), []) as ScenarioJson);
}

/**
 * Returns the scenario with `kill` instead of `stop` in the script's entries at these paths, including the lines that
 * they repeat.
 */
export function withStopsAsKills(scenario: Scenario, paths: readonly YamlPath[]): string {
  const rename = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(rename);
    if (!isRecord(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [key === 'stop' ? 'kill' : key, rename(each)]),
    );
  };
  const { script = [], ...head } = parseScenarioJson(scenario);
  return formatScenarioYaml({
    ...head,
    script: script.map((line, i) => (paths.some((path) => path[1] === i) ? rename(line) : line)),
  });
}

const PAUSE_US = 1_000_000;
/** Long enough for a first election with a real server. */
const FIRST_ELECTION_US = 5_000_000;

/**
 * Returns the scenario without stalls of the real server, and with a pause after each wait and before each timed line.
 * Faults then no longer hit the server between two steps.
 */
export function withRelaxedTiming(scenario: Scenario, real: string): string {
  const { until: _, script = [], ...head } = parseScenarioJson(scenario);
  const pause = (us: number): ScenarioJson => ({ wait: formatDuration(us) });
  const isStall = (line: ScenarioJson): boolean =>
    ('stall' in line || 'unstall' in line) && JSON.stringify(line).includes(`"${real}"`);
  const times = new Map(scenario.lines.map(({ path, at }) => [path[1], at]));
  let latest = 0;
  const lines = script.flatMap(({ at: __, ...line }, i) => {
    const gapUs = (times.get(i) ?? latest) - latest;
    latest += Math.max(0, gapUs);
    const before = gapUs > 0 ? [pause(gapUs + PAUSE_US)] : [];
    return isStall(line) ? before : [...before, line, ...('until' in line || 'wait' in line ? [pause(PAUSE_US)] : [])];
  });

  return formatScenarioYaml({
    ...head,
    script: 'wait' in (lines[0] ?? {}) ? [pause(FIRST_ELECTION_US), ...lines] : lines,
  });
}
