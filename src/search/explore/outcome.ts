/** Describes the final state of a path as text. Equal outcomes give equal texts, whatever path led to them. */

import { zxidText } from '../../base/zxid.ts';
import { serverView } from '../../ensemble/views.ts';
import type { PathUsage } from './budget.ts';
import type { ExplorationModel } from './model.ts';

export function describeFinalState({ run }: ExplorationModel, { results }: PathUsage): string {
  const servers = run.ensemble.servers.map(({ node }) => {
    const { name, power, state, currentEpoch, lastProcessedZxid, lastLoggedZxid, digest } = serverView(
      run.ensemble,
      node,
    );
    if (power !== 'up') return `${name} ${power}, log ${zxidText(lastLoggedZxid)}`;
    return `${name} ${state} in epoch ${currentEpoch}, log ${zxidText(lastLoggedZxid)}, tree ${zxidText(lastProcessedZxid)} ${digest}`;
  });
  return [...servers, ...results].join('; ');
}
