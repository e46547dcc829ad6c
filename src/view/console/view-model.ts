/**
 * Console of a client: its commands, the output that zkCli would print, and its connection events. Background traffic
 * is left out.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { clientView } from '../../ensemble/views.ts';
import { POWER_LABELS } from '../../text/narration/events.ts';
import { zkCliPrompt } from '../../text/zkcli-output.ts';
import type { EventLog } from '../record/event-log.ts';
import { listExchanges, type ConsoleEntry } from './exchanges.ts';

export interface ConsoleViewModel {
  readonly node: number;
  readonly prompt: string;
  /** Node of the server that the client is connected or connecting to; -1 for none. */
  readonly server: number;
  /** Whether the session has ended. Commands then need a new session. */
  readonly isOver: boolean;
  /** Latest entries, oldest first. */
  readonly entries: readonly ConsoleEntry[];
}

const ENTRIES_MAX = 100;

export function consoleViewModel(ensemble: Ensemble, eventLog: EventLog, node: number): ConsoleViewModel | null {
  if (ensemble.clients.every((client) => client.node !== node)) return null;
  const names = makeNameLookup(ensemble);
  const { power, ...client } = clientView(ensemble, node);
  const [state, server] = power === 'up' ? [client.state, client.server] : [POWER_LABELS[power], -1];
  const commands = listExchanges(ensemble, eventLog, node);
  return {
    node,
    prompt: zkCliPrompt(names.node(server), state, commands.length - 1),
    server,
    isOver: state === 'CLOSED' || state === 'AUTH_FAILED',
    entries: commands.flatMap(({ entries }) => entries).slice(-ENTRIES_MAX),
  };
}
