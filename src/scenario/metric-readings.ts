/** Kept apart from the parser of readings, which the home page's simulator doesn't load. */

import { METRIC_NAMES } from '../zookeeper/server/admin/four-letter-mntr.ts';

/** Whether the entry names an `mntr` value, which servers collect only on request. */
export function readsMetric(name: string): boolean {
  return METRIC_NAMES.includes(name.replace(/^.* (?:zk_)?/, ''));
}
