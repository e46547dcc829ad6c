/** Warns about an `until` that still held right after a fault, because nobody had noticed that fault yet. */

import { affectedNodes } from '../../actions/line.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientView, currentServers, isServer, serverAt, serverContextOf } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { parseCondition, type Condition } from '../../scenario/condition.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { isServingCondition } from '../conditions/evaluate-condition.ts';
import { nodesInCondition, scriptStateOf } from '../driver.ts';
import { isInMinority, type EnteredLine } from './early-faults.ts';
import { adviseWaitForStop } from './stop-advice.ts';
import { lineBefore, type RunWarning } from './warning.ts';

/** These end a process, so its peers lose their connections however soon it's back. */
const EXITS: readonly string[] = ['stop', 'kill', 'restart', 'power-loss'];
const CUTS: readonly string[] = ['isolate', 'partition', 'cut', 'cut-off'];

/** Returns the warning for a line that has just ended. `fault` is the last line that acted, at this same moment. */
export function idleWaitWarning(
  scenario: Scenario,
  ensemble: Ensemble,
  { line }: EnteredLine,
  fault: EnteredLine,
): RunWarning | null {
  const condition = line.verb === 'until' ? parseCondition(line.value) : null;
  if (condition === null || ![...EXITS, ...CUTS, 'pause'].includes(fault.line.verb)) return null;

  const subjects = nodesInCondition(ensemble, condition, scriptStateOf(ensemble.world).bindings);
  const warning = (advice: string): RunWarning => ({
    kind: 'no-effect',
    text: `"${line.text}" didn't wait, because it still held right after "${fault.line.text}". ${advice}`,
    place: line.place,
  });

  if (isServingCondition(condition)) {
    const advice = adviseOnServers(scenario, ensemble, condition, subjects, fault);
    return advice === null ? null : warning(advice);
  }

  const isOnConnection =
    condition.is === 'connected-to' || (condition.is === 'client' && condition.state === 'connected');
  const wait = isOnConnection ? findWaitForClients(ensemble, subjects, fault) : null;
  return wait === null ? null : { ...warning(`Add "${wait}" before it`), advisedLines: [lineBefore(line, wait)] };
}

/** Returns what to wait for instead; null if the fault spared these servers. */
function adviseOnServers(
  scenario: Scenario,
  ensemble: Ensemble,
  condition: Condition,
  servers: readonly number[],
  fault: EnteredLine,
): string | null {
  const { line } = fault;
  const isOwnFault = servers.some((node) => isHit(ensemble, fault, node));
  const isLeaderGone = EXITS.includes(line.verb) && servers.some((node) => hasLostLeader(ensemble, fault, node));
  if (!isOwnFault && !isLeaderGone) return null;

  return isOwnFault && line.verb === 'stop' && condition.is !== 'leader-elected'
    ? adviseWaitForStop(scenario, ensemble, line)
    : 'Wait for the change instead, as in "until: new leader"';
}

/** Returns a line that waits until these clients have noticed the fault; null if it spared their connections. */
function findWaitForClients(ensemble: Ensemble, subjects: readonly number[], fault: EnteredLine): string | null {
  // Clients can sit out a short pause or cut.
  if (fault.line.for !== undefined && !EXITS.includes(fault.line.verb)) return null;

  const clients = ensemble.clients.filter(({ node }) => subjects.includes(node));
  const losesConnection = (client: number, server: number): boolean =>
    !canRoundTrip(ensemble.world, client, server) ||
    isHit(ensemble, fault, server) ||
    hasLostLeader(ensemble, fault, server);
  const first = clients.find(({ node }) => losesConnection(node, clientView(ensemble, node).server));
  if (first === undefined) return null;

  // With another seed, the client may be on a server that was spared, and would never be connecting.
  const listed = ensemble.spec.clients.find(({ name }) => name === first.name)?.servers ?? [];
  const known = currentServers(ensemble).filter(({ name }) => listed.length === 0 || listed.includes(name));
  const isSure = known.every(({ node }) => losesConnection(first.node, node));
  if (isSure && clients.length === 1) return `until: ${first.name} is connecting`;

  // A client notices a silent server within its session timeout, and a follower notices a silent leader after syncLimit.
  const { server, timeoutMs } = clientView(ensemble, first.node);
  const { syncLimit, tickUs } = serverContextOf(ensemble, server).config;
  return `wait: ${Math.ceil(Math.max(timeoutMs * 1000, syncLimit * tickUs) / 1_000_000)}s`;
}

function isHit(ensemble: Ensemble, { line, acted }: EnteredLine, server: number): boolean {
  if (CUTS.includes(line.verb)) return line.verb !== 'cut-off' && isInMinority(ensemble, server);

  const actions = acted.flatMap(({ action, applied }) => (applied ? action : []));
  return affectedNodes(ensemble, actions).includes(server);
}

function hasLostLeader(ensemble: Ensemble, fault: EnteredLine, server: number): boolean {
  if (!isServer(ensemble, server)) return false;

  const { parts } = ensemble.world;
  const { refs } = serverAt(ensemble, server);
  const leader = ensemble.servers.findLast(({ sid }) => sid === peek(parts, refs.learner).leader);
  const isLearner = ['FOLLOWING', 'OBSERVING'].includes(peek(parts, refs.peer).state);
  return isLearner && leader !== undefined && isHit(ensemble, fault, leader.node);
}
