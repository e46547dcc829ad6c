/**
 * The types of `zablab/gateway`, an ensemble for tests. Real clients connect to it while the test kills, pauses, or isolates servers. This file
 * imports only declarations that are published with it.
 *
 *     const ensemble = await startEnsemble({ servers: 3 });
 *     const client = createClient(ensemble.connectString);
 *     const dead = ensemble.crash('leader');
 *     ensemble.restart(dead);
 *     await ensemble.untilServing();
 *     await ensemble.stop();
 */
import type { Fault } from '../library/simulate-types.js';

/** Options of `startEnsemble`. Servers are named s1, s2, and so on, and a role such as `leader` means whichever server has it now. */
export interface EnsembleOptions {
  /** Number of voting servers. 1 gives a standalone server. Default: 3. */
  readonly servers?: number;
  readonly observers?: number;
  /** ZooKeeper release to simulate, such as `3.8.0`. Default: `fixed`, which has no known bugs. */
  readonly preset?: string;
  /** IDs of additional bugs to enable. */
  readonly mutations?: readonly string[];
  /** Seeds all delays and random choices. Default: `1`. */
  readonly seed?: string;
  /** One client port per server. Default: any free ports. */
  readonly ports?: readonly number[];
  /**
   * Names of applications that get client ports of their own. Every fault and condition can name such an application, across all its
   * sessions, and it has its own connection limit. `RunningEnsemble.apps` has the connect strings.
   */
  readonly apps?: readonly string[];
  /** Address to listen on. Default: 127.0.0.1. */
  readonly host?: string;
  /** zoo.cfg settings, such as `{ tickTime: 500 }`. For TLS on free ports, set `secureClientPort: 0` and the `ssl.*` stores. */
  readonly config?: Readonly<Record<string, string | number | boolean>>;
  /** System properties, such as `{ 'zookeeper.extendedTypesEnabled': 'true' }`. For SASL, set `java.security.auth.login.config`. */
  readonly properties?: Readonly<Record<string, string | number | boolean>>;
  /** Whether each server has an AdminServer, on a free port. */
  readonly admin?: boolean;
  /** Host names under which the AdminServers and metrics may be reached, besides localhost and names such as host.docker.internal. */
  readonly allowedHosts?: readonly string[];
  /** Text of a scenario that defines the servers, network, clients, and script. It replaces `servers`. */
  readonly scenario?: string;
  /** File to record the session in. `zablab replay` replays it. */
  readonly record?: string;
  /** Receives warnings about settings and stores, failed logins, misbehaving connections, and stalls of this machine. By default, they're discarded. */
  readonly log?: (line: string) => void;
}

export interface RunningEnsemble {
  /** Addresses of all servers: `127.0.0.1:40001,127.0.0.1:40002,127.0.0.1:40003`. */
  readonly connectString: string;
  /** Addresses for TLS clients. Null if TLS isn't configured, or if it couldn't be set up, in which case `log` has received the reason. */
  readonly secureConnectString: string | null;
  /** Connect string for each name in the `apps` option. */
  readonly apps: Readonly<Record<string, string>>;
  readonly servers: readonly {
    readonly name: string;
    readonly host: string;
    readonly port: number;
    /** Port for TLS clients; null without TLS. */
    readonly securePort: number | null;
    readonly connectString: string;
    /** Port of the server's AdminServer; null without one. */
    readonly adminPort: number | null;
    /** Port of the Prometheus endpoint `/metrics`; null without `metricsProvider.className` in `config`. */
    readonly metricsPort: number | null;
  }[];
  /** Returns the name of the established leader, or null. */
  readonly leader: () => string | null;
  readonly status: () => EnsembleStatus;
  /** Kills the server's process, like `kill -9`. Returns the server's name. */
  readonly kill: (server: string) => string;
  /** Alias of `kill`. */
  readonly crash: (server: string) => string;
  /** Cuts the server's power. Connections stay half open, and data that was not synced to disk is lost. */
  readonly powerLoss: (server: string) => string;
  /** Restarts the server with its existing disk, after a kill or a power loss. */
  readonly restart: (server: string) => string;
  /** Pauses the process, like a long GC pause. Its connections stay open. For an application, this freezes only its connections. */
  readonly pause: (server: string) => string;
  readonly resume: (server: string) => string;
  /**
   * Blocks all messages between the groups. Any servers that aren't listed form one more group. Unlike with a `partition` line, clients keep
   * reaching every server, unless a group lists their application, or `outside` for all of them.
   */
  readonly partition: (groups: readonly (readonly string[])[]) => void;
  /** Heals all partitions. */
  readonly heal: () => void;
  /** Runs one script line, such as `{ kill: 'leader', as: 'old' }`, or the same in YAML. Later lines can then name `old`. */
  fault(this: void, line: Fault | string): Done;
  /**
   * Runs a script alongside the application, such as `[{ until: 'owner of /service/demo/leader changes' }, { kill: 'leader' }]`, or the same as
   * YAML text. Times count from now. Throws an Error for an invalid line. Rejects if the ensemble stops first.
   */
  readonly script: (lines: string | readonly object[]) => Promise<Done>;
  /** Returns the faults that `chaos` has injected so far, as YAML text for `script` or `zablab serve --script`. */
  readonly chaosScript: () => string;
  /** Waits until there is a leader and every running server accepts clients. Rejects after `withinMs` milliseconds. */
  readonly untilServing: (withinMs?: number) => Promise<void>;
  readonly stop: () => Promise<void>;
}

export interface ServerStatus {
  readonly name: string;
  readonly sid: number;
  readonly host: string;
  readonly port: number;
  /** Port for TLS clients; null without TLS. It equals `port` if that port takes TLS itself. */
  readonly securePort: number | null;
  /** State of the server: LOOKING, FOLLOWING, LEADING, OBSERVING, starting, down, or off. */
  readonly state: string;
  readonly power: 'up' | 'down' | 'off';
  readonly paused: boolean;
  /** Whether the server accepts clients. */
  readonly serving: boolean;
  readonly epoch: number;
  readonly zxid: string;
}

/** A connected client. A fault can select it by name, address, session, or the path of an ephemeral znode that it owns. */
export interface ClientStatus {
  /** Address of the client: `127.0.0.1:51806`. */
  readonly address: string;
  /** Name assigned by a `name-client` line, or else the name of the client's application; null without either. */
  readonly name: string | null;
  /** Session ID, such as `0x1a29812e1fc0000`; null before the session exists. */
  readonly session: string | null;
  /** Name of the server that the client is connected to, or null. */
  readonly server: string | null;
  readonly ephemerals: readonly string[];
  readonly cutOff: boolean;
}

export interface EnsembleStatus {
  readonly formatVersion: 1;
  readonly leader: string | null;
  /** Virtual time of the ensemble, in milliseconds since 1970. */
  readonly virtualMs: number;
  readonly events: number;
  readonly connections: number;
  readonly servers: readonly ServerStatus[];
  readonly clients: readonly ClientStatus[];
}

export interface Done {
  /** Describes each action, and says so if it changed nothing or had no target. */
  readonly did: readonly string[];
  /** Whether anything changed. */
  readonly applied: boolean;
  /** Whether nothing changed because the requested state already existed. */
  readonly already: boolean;
  /** For scripts: conditions that were not met in time, and lines without a target. */
  readonly missed: readonly string[];
}

/** Starts an ensemble. Resolves when clients can connect. Rejects with an Error that names the invalid option or the port in use. */
export declare function startEnsemble(options?: EnsembleOptions): Promise<RunningEnsemble>;
