/** How a run came to violate an invariant, as plain data. The panes draw it, and the command line prints it. */

import type { Zxid } from '../../base/zxid.ts';
import type { SourceLine } from '../../programs/program.ts';
import type { PropertyId } from '../../properties/catalog.ts';
import type { Firing } from '../../spec/firing.ts';
import type { ReplayReport } from '../replay/report.ts';

/** Short remark on a server or client, shown beside it with the step's number. */
export interface StepCallout {
  readonly node: number;
  /** For example "Truncated 1.3 to match s1". At most about 70 characters. */
  readonly text: string;
  /** The event that makes it true, if that isn't its step's. */
  readonly since?: number;
}

/** What a server did at a buggy decision, and what it does with the fix. Each is a list of short actions in order. */
export interface BugFixContrast {
  readonly bug: readonly string[];
  readonly fix: readonly string[];
}

export interface ExplanationStep {
  /** Position in the explanation, starting at 1. The last step is the violation. */
  readonly number: number;
  readonly kind: 'request' | 'fault' | 'bug' | 'election' | 'sync' | 'recovery' | 'violation';
  readonly event: number;
  /** The event by which all that the title says has happened, if that's later. The step's picture shows that moment. */
  readonly until?: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  readonly title: string;
  /** Zero or more full sentences. */
  readonly text: string;
  /**
   * The faults and other requests between this step and the next one, in sentences that follow `text` and `contrast`.
   * Empty if there are none.
   */
  readonly sequel: string;
  /** Node on whose timeline lane the step belongs; -1 if it has no single actor. */
  readonly node: number;
  /** Nodes of the servers that the step concerns. */
  readonly servers: readonly number[];
  /** Nodes of the clients that the step concerns. */
  readonly clients: readonly number[];
  readonly zxids: readonly Zxid[];
  readonly paths: readonly string[];
  readonly callouts: readonly StepCallout[];
  readonly contrast: BugFixContrast | null;
  /** What a cataloged bug makes the step's node do, such as "saves its epoch before its log". */
  readonly mistake?: string;
  /** The student's function that decided, such as "your voteBeats". */
  readonly studentCode?: string;
  /** The line of a client's program that the step is about. */
  readonly place: SourceLine | null;
  /** That line's code, if `text` ends with it. */
  readonly code?: string;
  /** The lines of the script that injected the step's faults, or made its request. */
  readonly scriptLines: readonly number[];
}

/**
 * Something that is wrong at the moment of the violation. `label` has one to three words, such as "never logged" or
 * `should be "new"`.
 */
export type ViolationMark =
  /**
   * `missing`: the server should have the transaction but doesn't. `wrong`: it has the transaction but shouldn't, or
   * has a different one.
   */
  | {
      readonly on: 'record';
      readonly node: number;
      readonly zxid: Zxid;
      readonly how: 'missing' | 'wrong';
      readonly label: string;
    }
  /** `nodes` are the servers whose copy is wrong. The znode may be missing from their trees. */
  | { readonly on: 'znode'; readonly path: string; readonly nodes: readonly number[]; readonly label: string }
  /** A server or client as a whole. */
  | { readonly on: 'node'; readonly node: number; readonly label: string };

/** The first step of a run that Zab's specification doesn't allow. */
export interface BrokenRule {
  readonly event: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  readonly firing: Firing;
}

export interface Explanation {
  /**
   * The first rule of Zab's specification that the run breaks, up to the violation or soon after. Null if none, if an
   * unrelated bug breaks it, or if the run first does something that the specification doesn't cover.
   */
  readonly brokenRule: BrokenRule | null;
  /**
   * Sets of bugs that each cause the violation, the responsible one first. Empty if it needs no bug, or if the run is
   * too long to tell.
   */
  readonly causes: readonly (readonly string[])[];
  /** The cataloged bugs that are to blame, which leaves out sealed bugs and users' own code. */
  readonly knownBugs: readonly string[];
  /** Which faults were needed. Null if the run has none, or if it wasn't replayed without them. */
  readonly replays: ReplayReport | null;
  /** A sentence that says who is at fault. Empty if that's obvious or unknown. */
  readonly blame: string;
  /** For example "A committed write was lost". */
  readonly headline: string;
  readonly invariant: { readonly id: PropertyId; readonly statement: string };
  /** Event of the violation. The marks apply from this event on. */
  readonly event: number;
  /**
   * Three to six steps in the order in which they happened, plus any other fault that it needed, a reconfiguration, a
   * recovery that lost acked writes, and other requests. A very short run may have fewer. A client's own code gets at
   * most ten in all.
   */
  readonly steps: readonly ExplanationStep[];
  readonly marks: readonly ViolationMark[];
}
