/** Tells the reader of a challenge what the run has instead of a goal, and what's in the way. */

import { establishedLeader, isUp, resolveNodes } from '../../actions/server-ref.ts';
import { joinWithAnd } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { isQuorumPossible, isRunning } from '../../ensemble/health.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { isServer, serverAt, serverContextOf, serverView } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import type { Condition } from '../../scenario/condition.ts';
import type { StepCondition } from '../../scenario/lesson/step-condition.ts';
import { allVoters } from '../../zookeeper/zab/quorum-config.ts';
import { describeActualState } from '../conditions/actual-state.ts';
import { clientFacts } from '../conditions/client-state.ts';
import { serversOf } from '../conditions/evaluate-condition.ts';
import type { RunContext } from '../conditions/run-conditions.ts';
import { dataAt, existingPaths } from '../conditions/znode-facts.ts';
import { describeVerdict } from './drawn-history.ts';
import type { LastCommand, StepHistory } from './step-history.ts';

const ROLES = {
  LOOKING: 'looking for a leader',
  FOLLOWING: 'following',
  LEADING: 'leading',
  OBSERVING: 'observing',
} as const;

/** Returns '' if there's nothing to add to the goal's own sentence. */
export function describeMissingGoal(history: StepHistory, context: RunContext, unmet: StepCondition): string {
  const { ensemble } = context;
  return [
    describeUnmet(history, context, unmet),
    describeMissingQuorum(ensemble),
    describeClientProblem(history, context, unmet),
  ]
    .filter((text) => text !== '')
    .join('; ');
}

function describeUnmet({ drawnFrom }: StepHistory, context: RunContext, unmet: StepCondition): string {
  const { ensemble, bound } = context;
  if (unmet.is === 'verdict') return describeVerdict(context, drawnFrom);
  if (
    unmet.is === 'past' ||
    unmet.is === 'not' ||
    unmet.is === 'violated' ||
    unmet.is === 'at-least' ||
    unmet.is === 'session'
  ) {
    return '';
  }

  if (unmet.is === 'znodes') return describeActualState(ensemble, unmet.what, bound);
  if (unmet.is === 'zxid') return `the latest zxid on ${describeActualState(ensemble, unmet, bound)}`;

  const nodes =
    unmet.is === 'node' || unmet.is === 'state' || unmet.is === 'serving'
      ? serversOf(ensemble, unmet.servers, bound)
      : [];

  if (nodes.length === 0 || !nodes.every((node) => isServer(ensemble, node))) {
    return describeActualState(ensemble, unmet, bound);
  }

  return joinWithAnd(nodes.map((node) => describeServer(ensemble, serverAt(ensemble, node), unmet)));
}

function describeServer(ensemble: Ensemble, server: ServerHandle, unmet: Condition): string {
  const { name, power, paused, state, serving } = serverView(ensemble, server.node);
  if (power !== 'up') return `${name} is ${power}`;

  if (unmet.is !== 'node') {
    return `${name} is ${paused ? 'paused' : serving || state === 'LOOKING' ? ROLES[state] : 'synchronizing'}`;
  }

  const paths = [...existingPaths(ensemble, server, unmet.path)];
  if (paths.length === 0) return `${name} doesn't have ${unmet.path}`;
  if (unmet.data === null) return `${name} has ${paths[0]}`;

  const data = paths.map((path) => dataAt(ensemble, server, path)).find((each) => each !== unmet.data) ?? unmet.data;
  const differsInCase = data !== unmet.data && data.toLowerCase() === unmet.data.toLowerCase();
  return `${name} has ${data === 'null' ? 'no value' : `"${data}"`}${differsInCase ? ', but capital letters matter' : ''}`;
}

function describeMissingQuorum(ensemble: Ensemble): string {
  const { world, servers } = ensemble;
  if (servers.some(({ node }) => serverView(ensemble, node).power === 'starting') || isQuorumPossible(ensemble)) {
    return '';
  }

  const witness = establishedLeader(ensemble) ?? servers.find(({ node }) => isRunning(world, node));
  if (witness === undefined) return 'no server is running';

  const voters = allVoters(serverContextOf(ensemble, witness.node));
  const stopped = servers
    .filter(({ sid, node }) => voters.includes(sid) && !isRunning(world, node))
    .map(({ name }) => name);
  return `no server can reach a quorum of the ${voters.length} voters${stopped.length === 0 ? '' : ` without ${joinWithAnd(stopped)}`}`;
}

/** The client that the goal is waiting for comes first, even if the reader has typed for another since. */
function describeClientProblem(
  { lastCommands }: StepHistory,
  { ensemble, bound }: RunContext,
  unmet: StepCondition,
): string {
  const awaited =
    unmet.is === 'past' && unmet.what.is === 'got' ? resolveNodes(ensemble, unmet.what.client, bound, 'all') : [];
  const commands = [...lastCommands.filter(({ node }) => awaited.includes(node)), ...lastCommands.slice(0, 1)];
  return commands.map((command) => describeLastCommand(command, ensemble, unmet)).find((text) => text !== '') ?? '';
}

function describeLastCommand(lastCommand: LastCommand, ensemble: Ensemble, unmet: StepCondition): string {
  const client = ensemble.clients.find(({ node }) => node === lastCommand.node);
  if (client === undefined) return '';

  const { name, node } = client;
  if (!isUp(ensemble, node)) return `${name} is down`;

  const { state, servers, pending } = clientFacts(ensemble, name);
  const needsReply = unmet.is === 'past' && unmet.what.is === 'got';
  // A client that has done its part isn't in the way, whatever has happened to it since.
  if (lastCommand.error === 'OK' && pending === 0 && !needsReply) return '';

  const { hosts } = peek(ensemble.world.parts, clientRefAt(ensemble.world, node));
  const [host, ...others] = ensemble.servers.filter((server) => hosts.servers.includes(server.node));
  if (host !== undefined && others.length === 0 && !isUp(ensemble, host.node)) {
    return `${name} only connects to ${host.name}, which is down`;
  }

  const unreachable = ensemble.servers.filter((server) => !canRoundTrip(ensemble.world, node, server.node));
  const cut = unreachable.filter((server) => servers.length === 0 || servers.includes(server.node));
  if (cut.length > 0) return `${name} is cut off from ${joinWithAnd(cut.map((server) => server.name))}`;
  if (state === 'closed') return `${name}'s session has ended`;
  if (servers.length === 0) return `${name} isn't connected to a server`;
  if (pending > 0) return `${name} is waiting for a reply`;
  return lastCommand.error === 'OK' ? '' : `${name}'s last command ended in ${lastCommand.error}`;
}
