/**
 * Effect of an action on a run: it was carried out, the world was already in that state, or there was nothing to act on
 * and why. Only `done` changes the world.
 */
export type ActionResult = 'done' | 'already' | MissingTarget;

export type MissingTarget =
  /** The process, or the thread in it, is not running. */
  | 'not-running'
  | 'no-connection'
  | 'no-session'
  /** The session exists, but no leader is in charge of it. */
  | 'no-leader'
  | 'no-packet'
  /** The packet exists, but a partition blocks it. */
  | 'partition'
  /** The packet exists, but its receiver does not. */
  | 'no-receiver'
  | 'no-record'
  /** The server is running, and the action needs a stopped one. */
  | 'running'
  /** The node was removed. */
  | 'gone'
  /** Another node already has that name or ID. */
  | 'taken'
  /** The script has to add its own servers first. */
  | 'out-of-turn'
  /** The run has no release of that name. */
  | 'no-release'
  | 'no-workload'
  | 'no-znode'
  /** The znode can't take that sequence number. */
  | 'no-counter'
  | 'no-rule';

export function isMissing(result: ActionResult): result is MissingTarget {
  return result !== 'done' && result !== 'already';
}
