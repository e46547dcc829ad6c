/** Counts and compares znodes whose names or data the reader chooses, so that a lesson can't spell them out. */

import { compareText } from '../../base/text.ts';
import { serverAt } from '../../ensemble/views.ts';
import type { ZnodesCondition } from '../../scenario/lesson/step-condition.ts';
import { serversOf } from '../conditions/evaluate-condition.ts';
import { runConditionHolds, type RunContext } from '../conditions/run-conditions.ts';
import { dataAt, existingPaths } from '../conditions/znode-facts.ts';

export function znodesConditionHolds(context: RunContext, { what, count, needsSameData }: ZnodesCondition): boolean {
  if (!runConditionHolds(context, what)) return false;
  const { ensemble, bound } = context;
  const copies = serversOf(ensemble, what.servers, bound).map((node) => {
    const server = serverAt(ensemble, node);
    return [...existingPaths(ensemble, server, what.path)]
      .toSorted(compareText)
      .map((path) => [path, dataAt(ensemble, server, path)]);
  });
  if (copies.some((znodes) => znodes.length < count)) return false;
  return !needsSameData || new Set(copies.map((znodes) => JSON.stringify(znodes))).size === 1;
}
