/** The options of `simulate` and `forSeeds`. This file is published with the package. */
import type { BugId } from './names.generated.js';
import type { EnsembleSettings, NetworkSettings, ScenarioClient, ScenarioOptions, ScenarioServer, Scripted } from './scenario.generated.js';

/**
 * What `simulate` takes: a scenario's keys, such as `seed`, `preset`, `clients`, `ensemble`, and `timing`, and those below. `Name` is the union of
 * the clients' names, which become the keys of `sim.clients`.
 */
export interface Setup<Name extends string = string> extends ScenarioOptions<Name> {
  /** Short for `ensemble.servers`: the number of voters, or a list of servers. Default: 3. */
  readonly servers?: number | readonly ScenarioServer[];
  /** Short for `ensemble.observers`. Default: 0. */
  readonly observers?: number;
  /** Additional bugs to enable: IDs from `zablab list bugs`, or your own mutations. */
  readonly mutations?: BugId | readonly (BugId | Mutation)[];
  /** Like `ensemble`, but with zoo.cfg's units, such as `{ tickTime: 500 }`. Its keys are checked only at run time. */
  readonly config?: { readonly [Key in keyof EnsembleSettings]: string | number | boolean } & NonNullable<SimulateOptions['config']>;
  /** Latency and packet loss, such as `{ latency: '5ms', loss: '1%' }`. Its keys are checked only at run time. */
  readonly network?: NetworkSettings | Readonly<Record<string, string>>;
  /** Lines that run as the test advances time. One that fails also fails the test, unless `forSeeds` drew a fault before it. */
  readonly script?: Scripted<string extends Name ? never : Name>['script'];
  /** A scenario in YAML, whose script also runs. Of the other options, only `seed`, `preset`, `mutations`, `check`, and `page` then apply. */
  readonly scenario?: string;
  /** The web UI's URL, used in links to violations. Default: the ZABLAB_PAGE environment variable, or localhost. */
  readonly page?: string;
}

/** What `forSeeds` takes. */
export interface SeedsSetup<Name extends string = string> extends Setup<Name> {
  /** Kinds of faults to inject. Default: every FaultKind. An empty list injects none. */
  readonly faults?: readonly (FaultKind | ClientFaultKind)[];
}

/**
 * Kinds of faults that `forSeeds` injects by default:
 *
 * - `crash`: a server process dies.
 * - `power-loss`: a server loses power, along with any writes that weren't synced to disk.
 * - `freeze`: a server process is paused for a while.
 * - `pause`: a client process is paused for a while.
 * - `partition`: the network is partitioned.
 * - `disconnect`: a client's connection breaks.
 * - `disk`: a server's disk is full, slow, or failing.
 * - `slow`: messages are delayed, or clients have high latency.
 */
export type FaultKind = 'crash' | 'power-loss' | 'freeze' | 'pause' | 'partition' | 'disconnect' | 'disk' | 'slow';

/**
 * Kinds of faults that `forSeeds` injects only if you list them. A client's own `faults` option can rule them out.
 *
 * - `crash-client`: a client that has a `program` dies, and runs it again after its restart.
 * - `cut-off`: a client can't reach any server for a while.
 * - `expire`: a client's session expires.
 * - `lose-reply`: a request takes effect, but the connection breaks before its reply.
 * - `lose-request`: the connection breaks before a request arrives.
 */
export type ClientFaultKind = 'crash-client' | 'cut-off' | 'expire' | 'lose-reply' | 'lose-request';

/** A deliberate bug that changes how the simulated servers or clients behave. `zablab list bugs` lists the built-in ones. */
export interface Mutation {
  readonly id: string;
  readonly edits: readonly MutationEdit[];
}

/** One edit in a mutation. */
export type MutationEdit =
  /** Replaces a decision (a function or a constant) with `to`. */
  | { readonly layer: 'zab' | 'server' | 'client' | 'kernel'; readonly set: string; readonly to: unknown }
  /** Edits a plan: a list of named steps that a thread runs one at a time. */
  | { readonly plan: string; readonly move: string; readonly before: string }
  | { readonly plan: string; readonly move: string; readonly after: string }
  | { readonly plan: string; readonly remove: string }
  | { readonly plan: string; readonly replace: string; readonly by: string }
  | { readonly plan: string; readonly insert: string; readonly before: string };

// Programs read and extend the types below, so a wider field or a new key could stop them from compiling.

/** The basic keys of a `Setup`, with plain strings. */
export interface SimulateOptions<Name extends string = string> extends Pick<Setup, 'seed' | 'observers' | 'scenario' | 'page'> {
  readonly servers?: number | readonly ServerOptions[];
  readonly clients?: readonly (Name | ClientOptions<Name>)[];
  readonly preset?: string;
  readonly mutations?: readonly (string | Mutation)[];
  readonly config?: Readonly<Record<string, string | number | boolean>>;
  readonly network?: Readonly<Record<string, string>>;
  readonly check?: readonly string[];
}

/** The basic keys of a `SeedsSetup`. */
export interface SeedsOptions<Name extends string = string> extends SimulateOptions<Name> {
  readonly faults?: readonly FaultKind[];
}

/** The basic keys of a server. */
export interface ServerOptions extends Pick<ScenarioServer, 'name' | 'observer'> {
  readonly preset?: string;
}

/** The basic keys of a client. */
export interface ClientOptions<Name extends string = string> {
  readonly name: Name;
  readonly timeout?: string;
  readonly servers?: readonly string[];
}
