/** The form of a rule: conditions, and an effect that may happen whenever all of them hold. */

import type { Zxid } from '../base/zxid.ts';
import type { Config, Epoch, Member, Server, Zab } from './state.ts';

/** What a rule is applied to. A rule ignores the arguments that aren't among its `parameters`. */
export interface RuleArguments {
  /** The server that takes the step. */
  readonly server: number;
  readonly peer: number;
  readonly epoch: number;
  readonly zxid: Zxid;
  readonly config: Config;
}

/** The arguments, with the state that they refer to. */
export interface Scope extends RuleArguments {
  readonly zab: Zab;
  /** The server that takes the step. */
  readonly me: Server;
  /** The epoch of the step. */
  readonly e: Epoch;
  /** This server's state within the step's epoch. */
  readonly mine: Member;
}

export interface Rule {
  readonly title: string;
  /**
   * The paper's numbers for this step: `f` is a follower and `l` the leader. docs/specification.md says why some rules
   * have none.
   */
  readonly paper: readonly string[];
  /** The message that the step sends, by ZooKeeper's name and by the paper's. */
  readonly message?: readonly [zookeeper: string, paper: string];
  readonly parameters: readonly Exclude<keyof RuleArguments, 'server'>[];
  readonly conditions: Readonly<Record<string, (scope: Scope) => boolean>>;
  readonly effect: (scope: Scope) => void;
}
