/** Warns about a wait for serving servers that ends because a server doesn't know yet that it has been left behind. */

import { establishedLeader, formatServerRefs, type NameBindings } from '../../actions/server-ref.ts';
import { statesOf } from '../../actions/server-states.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { serverAt } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { parseCondition } from '../../scenario/condition.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { serversOf } from '../conditions/evaluate-condition.ts';
import { leaderEpoch } from '../conditions/new-leader.ts';
import { lineBefore, type RunWarning } from './warning.ts';

/** Call this when the line's wait has been met. */
export function deposedServerWarning(ensemble: Ensemble, line: ScriptLine, bindings: NameBindings): RunWarning | null {
  const condition = line.verb === 'until' ? parseCondition(line.value) : null;
  if (condition?.is !== 'serving' || condition.not) return null;

  const leader = establishedLeader(ensemble);
  const epoch = leaderEpoch(ensemble);
  const servers = serversOf(ensemble, condition.servers, bindings).map((node) => serverAt(ensemble, node));
  const stale = servers.filter(({ refs }) => peek(ensemble.world.parts, refs.peer).currentEpoch < epoch);
  if (leader === null || stale.length === 0) return null;

  const isIn = (server: ServerHandle, state: string): boolean => statesOf(ensemble, server).includes(state);
  const isCutOff = stale.some(
    (server) => isIn(server, 'paused') || !canRoundTrip(ensemble.world, server.node, leader.node),
  );
  // A script that asks only about servers that it keeps cut off means to show that they still serve.
  if (isCutOff && stale.length === servers.length) return null;

  const written = formatServerRefs(condition.servers);
  const deposed = stale.find((server) => isIn(server, 'LEADING'));

  // A server's own name would be wrong with another seed.
  const name = bindings.find(([, nodes]) => nodes.length === 1 && nodes[0] === deposed?.node)?.[0];
  const subject = name ?? (written === 'all' || written === 'voters' ? 'voters except leader' : deposed?.name);
  const wait = deposed === undefined ? `${written} has currentEpoch ${epoch}` : `${subject} is FOLLOWING`;
  const who =
    deposed === undefined ? 'a server that was still in an older epoch' : 'a deposed leader that was still serving';
  const advice = `${isCutOff ? 'End the fault that cuts it off, and add' : 'Add'} "until: ${wait}" before this line`;
  const warning: RunWarning = {
    kind: 'too-early',
    text: `"${line.text}" was met by ${who}. ${advice}`,
    place: line.place,
  };

  // While the server is cut off, the wait alone would never end.
  return isCutOff ? warning : { ...warning, advisedLines: [lineBefore(line, `until: ${wait}`)] };
}
