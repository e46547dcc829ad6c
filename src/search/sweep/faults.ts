/** The faults that a sweep tries before each script line. Each one ends by itself, so the script needs no other change. */

import { allowsFault } from '../../actions/chaos-faults.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { ClientFaultKind, EnsembleSpec } from '../../ensemble/spec.ts';
import { serverContextOf } from '../../ensemble/views.ts';

export interface SweepFault {
  /** A plural noun for all faults like this one. */
  readonly kind: string;
  readonly clause: string;
  /** Script lines, as YAML. */
  readonly lines: readonly string[];
}

/** What a stall does depends on who has connected where by then, so a sweep repeats these with other seeds. */
export const STALL_KINDS: readonly string[] = ['short stalls', 'long stalls'];

/** Outlasts the longest stall, and the reconnections after it. */
const RECOVERY_SECONDS = 20;
/** A session expires at the tick after its timeout, which restarts after an election. */
const EXPIRY_TICKS = 3;

export function writeRecoveryLine(crashSeconds: number): string {
  return `wait: ${RECOVERY_SECONDS + crashSeconds}s`;
}

/** Returns for how many seconds a server must stay down to outlast every client's session. */
export function lastingCrashSeconds(ensemble: Ensemble): number {
  const askedMs = Math.max(0, ...ensemble.spec.clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs));
  const lengthsMs = ensemble.servers.map(({ node }) => {
    const { minSessionTimeoutMs, maxSessionTimeoutMs, tickUs } = serverContextOf(ensemble, node).config;
    const grantedMs = Math.min(Math.max(askedMs, minSessionTimeoutMs), maxSessionTimeoutMs);
    return grantedMs + (EXPIRY_TICKS * tickUs) / 1000;
  });
  return Math.ceil(Math.max(...lengthsMs) / 1000);
}

export function listLastingCrashes({ servers }: EnsembleSpec, seconds: number): SweepFault[] {
  const names = servers.map(({ name }) => name);
  return faultsOn(names, 'lasting crashes', `goes down for ${seconds} s`, (name) => [
    `{ kill: ${name}, for: ${seconds}s }`,
  ]);
}

/**
 * Returns the faults with the mildest first. It forces no expiry, because that deletes any ephemeral znode and so says
 * nothing about a script.
 */
export function listSweepFaults({ servers, clients }: EnsembleSpec): SweepFault[] {
  const serverNames = servers.map(({ name }) => name);
  const allowing = (kind: ClientFaultKind, among = clients): string[] =>
    among.flatMap((each) => (allowsFault(each, kind) ? each.name : []));
  const programs = clients.filter(({ program }) => program !== undefined);
  const stall = (name: string, time: string): string[] => [
    `stall: { server: ${name}, thread: QuorumPeer, for: ${time} }`,
  ];
  const restart = (name: string): string[] => [`kill: ${name}`, `start: ${name}`];
  return [
    ...faultsOn(serverNames, 'short stalls', 'stalls for 500 ms', (name) => stall(name, '500ms')),
    ...faultsOn(allowing('disconnect'), 'disconnects', 'is disconnected', (name) => [`disconnect: ${name}`]),
    ...faultsOn(allowing('lose-reply'), 'lost replies', 'is set to lose a reply', (name) => [
      `lose-reply: { client: ${name} }`,
    ]),
    ...faultsOn(allowing('lose-request'), 'lost requests', 'is set to lose a request', (name) => [
      `lose-request: { client: ${name} }`,
    ]),
    ...faultsOn(serverNames, 'server restarts', 'restarts', restart),
    ...faultsOn(serverNames, 'long stalls', 'stalls for 8 s', (name) => stall(name, '8s')),
    ...faultsOn(allowing('crash', programs), 'program restarts', 'restarts', restart),
  ];
}

function faultsOn(
  names: readonly string[],
  kind: string,
  predicate: string,
  linesFor: (name: string) => string[],
): SweepFault[] {
  return names.map((name) => ({ kind, clause: `${name} ${predicate}`, lines: linesFor(name) }));
}
