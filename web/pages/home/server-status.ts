/** Short status captions for the servers on the home page. */
import { canCommunicate, type HomeServer, type HomeState } from '../../../src/view/home/state.ts';
import type { DataLossAttempt } from '../../../src/view/home/verdict.ts';
import { SERVER_STATUS_TEXT } from '../../text/home.ts';

export function serverStatus(
  moment: HomeState,
  { name, power, role }: HomeServer,
  attempts: readonly DataLossAttempt[],
): string {
  if (power === 'dark') return SERVER_STATUS_TEXT.dark;
  if (power === 'off') return stoppedItself(name, attempts) ? SERVER_STATUS_TEXT.out : SERVER_STATUS_TEXT.off;
  if (isServerIsolated(moment, name)) return SERVER_STATUS_TEXT.alone;
  return SERVER_STATUS_TEXT[role];
}

/** Whether the server's links are cut so that it can't reach any other server, running or not. */
export function isServerIsolated({ servers, cuts }: HomeState, name: string): boolean {
  const isOn = servers.map((server) => ({ ...server, power: 'on' as const }));
  return !servers.some((other) => other.name !== name && canCommunicate({ servers: isOn, cuts }, name, other.name));
}

/** Whether a stopped server shut itself down, which is the case if the visitor's last action on it was to start it. */
function stoppedItself(name: string, attempts: readonly DataLossAttempt[]): boolean {
  const last = attempts.findLast(
    ({ choice }) => ['kill', 'unplug', 'wake', 'restart'].includes(choice.act) && choice.of.includes(name),
  );
  return last?.choice.act === 'wake' || last?.choice.act === 'restart';
}
