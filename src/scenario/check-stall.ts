/** Refuses a stall of a thread that its process can't have, since the story would tell of a fault that never acts. */

import { isOwnerRef } from '../actions/client-ref.ts';
import { parseServerRefs, ROLE_NAMES } from '../actions/server-ref.ts';
import { CLIENT_THREAD_NAMES } from '../zookeeper/client/thread-kinds.ts';
import { fail, type Scope } from './name-scope.ts';

interface Stall {
  readonly server: string;
  readonly thread: string;
  readonly optional?: boolean | undefined;
}

type Processes = Pick<Scope, 'servers' | 'clients' | 'groups' | 'programs'>;

const LEADER_THREADS: readonly string[] = [
  'LearnerCnxAcceptor',
  'LearnerHandler',
  'LearnerHandlerSender',
  'PrepRequestProcessor',
  'ContainerManager',
];
const LEARNER_ROLES: readonly string[] = ['follower', 'followers', 'observer', 'observers'];

export function checkStall(stall: Stall, scope: Scope): void {
  const problem = findStallProblem(stall, scope);
  if (problem !== null) fail({ ...scope, path: [...scope.path, 'thread'] }, problem, { skipsDefault: true });
}

/** Returns why the stall is refused, or null. A name that the script binds could be any process, so it's accepted. */
export function findStallProblem({ server, thread, optional }: Stall, processes: Processes): string | null {
  if (optional === true) return null;

  const problems = (parseServerRefs(server) ?? []).map(({ name }) => describeMissingThread(name, thread, processes));
  return problems.find((problem) => problem !== null) ?? null;
}

/** Whether every scenario accepts this stall. */
export function isServerStall({ server, thread }: Stall): boolean {
  const isServer = /^s\d+$/.test(server) || ROLE_NAMES.includes(server);
  return isServer && describeMissingServerThread(server, thread) === null;
}

function describeMissingThread(name: string, thread: string, scope: Processes): string | null {
  if (scope.servers.includes(name) || ROLE_NAMES.includes(name)) return describeMissingServerThread(name, thread);

  const isDeclared = scope.clients.includes(name) || scope.groups.includes(name);
  if (!isDeclared && !isOwnerRef(name)) return null;

  if (!CLIENT_THREAD_NAMES.includes(thread)) {
    return `${name} is a client, so it has no ${thread}. Stall its SendThread, or name a server`;
  }

  const hasProgram = isDeclared ? scope.programs.includes(name) : scope.programs.length > 0;
  if (thread !== 'EventThread' || hasProgram) return null;

  return `${name} has no EventThread, because it runs no program. To delay its events, stall its ReadThread`;
}

/** A server's role can change during a stall, so only a line that picks it by its role is refused for that. */
function describeMissingServerThread(name: string, thread: string): string | null {
  if (CLIENT_THREAD_NAMES.includes(thread)) {
    return `only clients have a thread named ${thread}. To hold up what a server sends to them, stall its ClientWriter`;
  }

  const advice = 'For a server that will change its role, use its name';
  if (LEARNER_ROLES.includes(name) && LEADER_THREADS.includes(thread)) {
    return `only a leader has a ${thread}. ${advice}`;
  }

  if (name === 'leader' && thread === 'FollowerRequestProcessor') return `a leader has no ${thread}. ${advice}`;
  return null;
}
