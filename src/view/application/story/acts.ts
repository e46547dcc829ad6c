/**
 * What Story can say about an application's process. Each act is something that the run recorded, never a guess at the
 * program's intent.
 */

import type { ChangeKind } from '../../../ensemble/txn-view.ts';
import type { FailureKind, Report, SourceLine } from '../../../programs/program.ts';
import type { WatchRemovedType } from '../../../zookeeper/client/note.ts';
import type { ErrorCode, WatchEventType } from '../../../zookeeper/server/protocol.ts';

export interface WrittenChange {
  readonly kind: ChangeKind;
  readonly path: string;
  readonly value: string;
  readonly isEphemeral: boolean;
}

/** Who owns an ephemeral znode, as seen from the process that came across it. */
export type Owner = 'itself' | 'old-session' | { readonly name: string };

export interface ReadAct {
  readonly kind: 'read';
  readonly op: 'get' | 'list' | 'exists' | 'addWatch';
  readonly path: string;
  readonly isMissing: boolean;
  /** What a `get` returned. */
  readonly value: string;
  /** The first of the names that a `list` returned. */
  readonly children: readonly { readonly name: string; readonly isOwn: boolean }[];
  readonly childCount: number;
  readonly owner: Owner | null;
  readonly setsWatch: boolean;
  /** The process's read just before this one, if that znode has changed in between. */
  readonly outdated: { readonly path: string; readonly value: string } | null;
}

/** A request in the words of the programs' API. `path` is empty if it has none. */
export interface RequestName {
  readonly op: string;
  readonly path: string;
}

export type Act =
  | { readonly kind: 'write'; readonly changes: readonly [WrittenChange, ...WrittenChange[]] }
  | ReadAct
  /** `isUnknown` is set for a write that may have succeeded anyway. */
  | ({
      readonly kind: 'rejected';
      readonly error: ErrorCode;
      readonly owner: Owner | null;
      readonly isUnknown: boolean;
    } & RequestName)
  /** A persistent watch may be on an ancestor of the path. */
  | {
      readonly kind: 'watch';
      readonly isPersistent: boolean;
      readonly change: WatchEventType | WatchRemovedType;
      readonly path: string;
    }
  /** A fault that was waiting for a message has met one. */
  | ({
      readonly kind: 'strike';
      readonly leg: 'request' | 'reply' | 'event';
      readonly fate: 'lost' | 'held' | 'delayed';
      readonly delayUs: number;
      /** Set for the reply to a write that ZooKeeper has applied. */
      readonly isApplied: boolean;
    } & RequestName)
  | { readonly kind: 'unfrozen' }
  | { readonly kind: 'disconnected' }
  | { readonly kind: 'reconnected'; readonly owned: readonly string[] }
  | { readonly kind: 'new-session' }
  /** The process learns of the expiry from a server, or assumes it. */
  | { readonly kind: 'session-lost'; readonly isAssumed: boolean }
  | {
      readonly kind: 'expiry';
      readonly deleted: readonly string[];
      readonly isOld: boolean;
      readonly isWatched: boolean;
    }
  | { readonly kind: 'closed'; readonly deleted: readonly string[] }
  /** An answered call is an act only after one that failed. */
  | {
      readonly kind: 'call';
      readonly peer: string;
      readonly outcome: 'answered' | 'refused' | 'unanswered';
      readonly error: string;
    }
  | { readonly kind: 'report'; readonly values: Report }
  /** The last of `count` prints in one event. */
  | { readonly kind: 'print'; readonly text: string; readonly count: number }
  | { readonly kind: 'failure'; readonly failure: FailureKind; readonly message: string };

export type PlacedAct = Act & { readonly place: SourceLine | null };

/** One process's acts in one event. */
export interface Activity {
  readonly node: number;
  readonly acts: readonly [PlacedAct, ...PlacedAct[]];
}

/** A row of Story so far. Each of its steps repeats the earlier ones' acts. */
export interface ProcessFacts {
  readonly kind: 'process';
  readonly client: string;
  readonly acts: Activity['acts'];
  /** When the row began. */
  readonly since: number;
  /** The line of this step's first act. */
  readonly place: SourceLine | null;
  /** The same for steps that are repeats of each other. */
  readonly pattern: string;
  /** The same for rows that differ only in the process and its own znodes. */
  readonly likeness: string;
  /** Whether no step has had its pattern since the last disturbance. */
  readonly isNew: boolean;
}
