/** Recipe of a queue. Items are sequential nodes, and the item with the lowest number comes first. */

import type { Bytes } from '../../base/bytes.ts';
import type { ClientDecisions } from './decisions.ts';
import { createOf, childrenBySequence, pathOf, retryUntilAnswered, withPath } from './recipe.ts';
import type { Program } from './sequence.ts';
import { failed } from './tree-commands.ts';

/**
 * Adds an item without retrying. After CONNECTIONLOSS the item may already have been taken, so the client cannot find
 * out whether it was added.
 */
export function* offer(path: string, data: Bytes | null, tag: string): Program {
  const answer = yield createOf(`${path}/${tag}-`, data, 'PERSISTENT_SEQUENTIAL');
  const item = pathOf(answer);
  return item === null ? failed(answer.error) : withPath(item);
}

/**
 * Takes the first item. Fails with NONODE if the queue is empty. If several clients delete the same item, only one
 * delete succeeds.
 */
export function* take(path: string, decide: ClientDecisions): Program {
  const items = yield* childrenBySequence(path, false);
  if (typeof items === 'string') return failed(items);
  for (const name of items) {
    const item = `${path}/${name}`;
    const read = yield* retryUntilAnswered({ op: 'getData', path: item, watch: false });
    if (read.error === 'NONODE') continue;
    if (read.error !== 'OK') return failed(read.error);

    const { error } = yield { op: 'delete', path: item, version: -1 };
    if (error === 'OK' || (error === 'NONODE' && !decide.takesByDelete)) return withPath(item);
    if (error !== 'NONODE') return failed(error);
  }
  return failed('NONODE');
}
