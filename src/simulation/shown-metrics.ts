/** The `mntr` values that `show` lists, such as `s1 num_alive_connections`. They're read when the run ends. */
import { isUp, resolveNodes } from '../actions/server-ref.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import type { Measurement } from '../measurements/measure.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { METRIC_NAMES } from '../zookeeper/server/admin/four-letter-mntr.ts';
import { metricAt } from './conditions/evaluate-condition.ts';
import { scriptStateOf } from './driver.ts';
import { scenarioServers } from './ensemble-spec.ts';

interface ShownMetric {
  readonly name: string;
  readonly server: string;
  readonly metric: string;
}

export function listShownMetrics({ shown, document, lines }: Scenario): ShownMetric[] {
  return shown.flatMap((name) => {
    const [, server = '', metric = ''] = /^(\S+) (?:has )?(?:zk_)?(\w+)$/.exec(name) ?? [];
    const isServer =
      ['leader', 'follower', 'observer', ...scenarioServers(document).map((each) => each.name)].includes(server) ||
      lines.some((line) => line.as === server || (line.verb === 'add' && line.value.server === server));
    return isServer && METRIC_NAMES.includes(metric) ? { name, server, metric } : [];
  });
}

export function measureShownMetrics(scenario: Scenario, ensemble: Ensemble): Measurement[] {
  return listShownMetrics(scenario).map(({ name, server, metric }) => {
    const nodes = resolveNodes(ensemble, server, scriptStateOf(ensemble.world).bindings);
    const handle = ensemble.servers.find(({ node }) => nodes.length === 1 && node === nodes[0] && isUp(ensemble, node));
    return { name, unit: 'count', kind: 'metric', value: handle === undefined ? null : metricAt(ensemble, handle, metric) };
  });
}
