/** The watchers that a program has passed to its reads, until their events arrive. */

import type { Submission } from '../../zookeeper/client/items.ts';
import type { WatchTable } from '../../zookeeper/client/note.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';

export class Watchers<W> {
  #watches: { readonly path: string; readonly table: WatchTable; readonly watcher: W }[] = [];

  /**
   * Call this as soon as the read's reply arrives, before any event can trigger it. Returns whether the read left a
   * watch.
   */
  add(operation: Submission, error: ErrorCode, watcher: W): boolean {
    const isMissing = operation.op === 'exists' && error === 'NONODE';
    if (!('watch' in operation) || !operation.watch || (error !== 'OK' && !isMissing)) return false;

    const table = operation.op === 'getChildren' ? 'child' : 'data';
    this.#watches.push({ path: operation.path ?? '', table: isMissing ? 'exist' : table, watcher });
    return true;
  }

  /**
   * Removes and returns the watchers that an event triggers. As in ZKWatchManager, each comes once, however often it
   * was registered.
   */
  take(path: string, consumed: readonly WatchTable[]): W[] {
    const due = new Set(this.#watches.filter((watch) => watch.path === path && consumed.includes(watch.table)));
    this.#watches = this.#watches.filter((watch) => !due.has(watch));
    return [...new Set([...due].map(({ watcher }) => watcher))];
  }

  copy(): Watchers<W> {
    const copy = new Watchers<W>();
    copy.#watches = this.#watches.slice();
    return copy;
  }

  /** Watches end with their session. */
  clear(): W[] {
    return this.#watches.splice(0).map(({ watcher }) => watcher);
  }
}
