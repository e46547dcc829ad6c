/** Picks the one thing that best describes the ensemble's state, for the caption between steps. */
import { peek } from '../../base/parts.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { realClients } from '../../ensemble/real-clients.ts';
import { currentServers, processStatus } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { Countdown } from './countdowns.ts';
import { absentServers, isQuorum, isQuorumPossible, isRunning, type Absence, type WorkingQuorum } from '../../ensemble/health.ts';

export type Condition =
  /** `names` are those whose countdowns of this kind end together. */
  | ({ readonly kind: 'countdown'; readonly names: readonly string[]; readonly timer: Countdown['kind'] } & Pick<
      Countdown,
      'peer' | 'endsAt'
    >)
  | { readonly kind: 'not-started' }
  | { readonly kind: 'no-quorum' }
  /** The servers that could form a quorum are still following a leader that can't. */
  | { readonly kind: 'unnoticed'; readonly leader: string }
  | { readonly kind: 'electing' }
  | { readonly kind: 'reconnecting'; readonly leader: string; readonly clients: readonly string[] }
  | {
      readonly kind: 'working';
      readonly leader: string;
      /** Number of servers that work with the leader, including itself. */
      readonly servers: number;
      readonly absent: readonly { readonly name: string; readonly why: Absence }[];
      /** Whether the failure of any one more voter would end the quorum. */
      readonly isFragile: boolean;
      /** Whether every client that was ever started is connected. */
      readonly areClientsConnected: boolean;
      readonly isAnyClientConnected: boolean;
    };

/** Countdowns that end within this time of each other are named together. */
const TOGETHER_US = 50_000;
/** Order in which countdowns are picked for the caption. Servers' timeouts come first, because they explain why clients are waiting. */
const PRIORITY: readonly Countdown['kind'][] = ['follower', 'leader', 'session', 'connection'];

/** Picks the condition that best describes the ensemble now. A server counts as behind if it hasn't applied the zxid `settled`. */
export function findCondition(
  ensemble: Ensemble,
  quorum: WorkingQuorum | null,
  countdowns: readonly Countdown[],
  settled: Zxid = 0,
): Condition {
  // Ignore clients' connection timeouts while there's no working leader, and an old leader's step-down timeout once there is one.
  const ignored = quorum === null ? 'connection' : 'leader';
  const { world } = ensemble;
  const clients = ensemble.clients.filter(({ node, client }) => {
    const { state, hasSeenReadWrite } = peek(world.parts, client);
    return isRunning(world, node) && state === 'CONNECTING' && hasSeenReadWrite;
  });
  // Reconnecting routinely takes a second or two, so the session is worth a mention only once half of its time is gone.
  const isRoutine = ({ kind, node, endsAt, lengthUs }: Countdown): boolean =>
    kind === 'session' && endsAt - world.now > lengthUs / 2 && clients.some((client) => client.node === node);
  const [first] = PRIORITY.flatMap((kind) => countdowns.filter((each) => each.kind === kind && kind !== ignored && !isRoutine(each)));
  if (first !== undefined) {
    const { kind, peer, endsAt } = first;
    const alike = countdowns.filter((each) => each.kind === kind && each.peer === peer && each.endsAt - endsAt <= TOGETHER_US);
    const names = alike.toSorted((a, b) => a.node - b.node).map(({ name }) => name);
    return { kind: 'countdown', timer: kind, names, peer, endsAt };
  }
  if (quorum === null) return leaderlessCondition(ensemble);
  const { leader, members } = quorum;
  if (clients.length > 0) return { kind: 'reconnecting', leader: leader.name, clients: clients.map(({ name }) => name) };
  const needed = members.filter((member) => !isQuorum(ensemble, leader, members.toSpliced(members.indexOf(member), 1)));
  const absent = absentServers(ensemble, quorum);
  const isFragile = needed.length === members.length && absent.length > 0;
  const behind = members
    .filter(({ refs }) => peek(world.parts, refs.database).lastProcessedZxid < settled)
    .map(({ name }) => ({ name, why: 'behind' as const }));
  const started = ensemble.clients.filter(({ node }) => peek(world.parts, nodeOf(world, node).part).process !== 0);
  const connected = started.filter(({ node, client }) => isRunning(world, node) && peek(world.parts, client).state === 'CONNECTED');
  const areClientsConnected = connected.length === started.length;
  const isAnyClientConnected = connected.length > 0 || realClients(ensemble).length > 0;
  const servers = members.length - behind.length;
  return {
    kind: 'working',
    leader: leader.name,
    servers,
    absent: [...absent, ...behind],
    isFragile,
    areClientsConnected,
    isAnyClientConnected,
  };
}

function leaderlessCondition(ensemble: Ensemble): Condition {
  const { world } = ensemble;
  if (world.now === 0) return { kind: 'not-started' };
  if (!isQuorumPossible(ensemble)) return { kind: 'no-quorum' };
  const servers = currentServers(ensemble);
  const running = servers.filter(({ node }) => processStatus(world, node) === 'starting' || isRunning(world, node));
  const followed = running.map(({ refs }) => {
    const { state, serving } = peek(world.parts, refs.peer);
    return !serving ? null : state === 'LEADING' ? undefined : peek(world.parts, refs.learner).leader;
  });
  const leader = followed.includes(null) ? undefined : servers.findLast(({ sid }) => followed.includes(sid));
  return leader === undefined ? { kind: 'electing' } : { kind: 'unnoticed', leader: leader.name };
}
