/** Says why an action had no effect, and which line does the job. */

import type { Remedy } from '../../actions/remedy.ts';
import { unreachable } from '../../base/assert.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';

/** `quote` writes a script line as the reader would enter it. */
export function describeRemedy(remedy: Remedy, w: NameLookup, quote = (line: string) => `"${line}"`): string {
  const name = w.node(remedy.node);
  const line = quote(`${remedy.verb}: ${name}`);
  switch (remedy.verb) {
    case 'start':
      return `${name} is not running. To start it, use ${line}`;
    case 'resume':
      return `${name} is paused. To resume it, use ${line}`;
    case 'restart':
      return `${name} is already running. To restart it, use ${line}`;
    case 'kill':
      return `${name} is already running. To restart it, use ${line} first`;
    case 'open':
      return `${name}'s session has ended. To open a new one, use ${line}`;
    case 'add':
      return `${name} was removed. To replace it, use ${quote('add: NAME')} with a new name`;
    case 'heal':
      return `${name} is running, but some of its links are cut. To restore them, use ${quote('heal: all')}`;
    case 'unstall': {
      const thread = threadNameOf(remedy.kind);
      return `${name}'s ${thread} is stalled. To resume it, use ${quote(`unstall: { server: ${name}, thread: ${thread} }`)}`;
    }
    default:
      return unreachable(remedy);
  }
}
