/** Context of a client's code: its memory, configuration and decisions, and the application that uses it, if any. */

import type { Ref } from '../../base/parts.ts';
import type { Context, Effect, Item } from '../../base/step.ts';
import { CLIENT_PORT } from '../server/protocol.ts';
import type { ClientState } from './client-state.ts';
import type { ClientDecisions } from './decisions.ts';
import type { ClientNote } from './note.ts';

/** Configuration of a client, constant during a run. */
export interface ClientConfig {
  readonly name: string;
  /** Servers of the connect string as node indexes, at least one. */
  readonly servers: readonly number[];
  readonly sessionTimeoutMs: number;
  /** Whether the server list is shuffled first, as in HostConnectionManager (CLI-05). */
  readonly shufflesServers: boolean;
  /** Upper limit of the random pause before every reconnect, in milliseconds (CLI-05): 1000 in Java, 0 for no pause. */
  readonly connectDelayMs: number;
  /** Fixed pause after a lost connection or a failed attempt. */
  readonly cleanupPauseMs: number;
  /** A longer reply breaks the connection (ClientCnxnSocket.readLength). */
  readonly packetBytesMax: number;
  /** Whether the client accepts a read-only server while no other one is available (CLI-15). */
  readonly canBeReadOnly: boolean;
  /**
   * Whether the client gives up its session one timeout after it loses its connection, and opens a new one, as Curator
   * does.
   */
  readonly followsCurator: boolean;
  /** The ephemeral znode that the client creates in each session; null for none. */
  readonly registers: string | null;
  /** The client's IP address, which other clients may share; null gives it a unique one. */
  readonly address: string | null;
}

export function makeClientConfig(
  name: string,
  servers: readonly number[],
  options: Partial<ClientConfig> = {},
): ClientConfig {
  return {
    name,
    servers,
    sessionTimeoutMs: 30_000,
    shufflesServers: true,
    connectDelayMs: 1000,
    cleanupPauseMs: 0,
    packetBytesMax: Infinity,
    canBeReadOnly: false,
    followsCurator: false,
    registers: null,
    address: null,
    ...options,
  };
}

export function connectEffect({ address }: ClientConfig, server: number): Effect {
  return { type: 'connect', to: server, port: CLIENT_PORT, ...(address === null ? {} : { address }) };
}

/**
 * Application code that runs on the client's EventThread. All callbacks and events of the library arrive in one queue
 * (WATCH-32).
 */
export interface ClientApplication {
  /** Gets each EventThreadItem, and whatever else the application sends to its thread or waits for. */
  readonly step: (ctx: ClientContext, input: Item) => void;
}

export interface ClientContext extends Context {
  readonly refs: { readonly client: Ref<ClientState> };
  readonly config: ClientConfig;
  readonly decide: { readonly client: ClientDecisions };
  /** Program that uses the client. Absent for a client that only a script controls; such a client has no EventThread. */
  readonly app?: ClientApplication;
  note(note: ClientNote): void;
}
