/** Verb `stall`: suspends single threads of a server. */

import * as z from 'zod/mini';
import { formatDuration } from '../../base/duration.ts';
import { threadKindOf, threadNameOf } from '../../ensemble/thread-names.ts';
import { stallThreads } from '../../kernel/stall.ts';
import { COUNT_SCHEMA, NODE_INDEX_SCHEMA } from '../fields.ts';
import {
  DURATION_SHAPE,
  BOOLEAN_SHAPE,
  NODE_SHAPE,
  optionalField,
  THREAD_SHAPE,
  integerShape,
} from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const stallVerb = defineActionVerb({
  type: 'stall',
  description: 'Stalls the threads that you name, while the rest of their process keeps running.',
  example: '{ server: s1, thread: SyncThread, key: 3, for: 200ms, onlyLiving: true }',
  valueShape: {
    is: 'map',
    fields: {
      server: NODE_SHAPE,
      thread: THREAD_SHAPE,
      key: optionalField(
        integerShape(0, 1_048_575),
        "Stalls only the thread with this number in its name, such as the peer's ID for a SendWorker.",
      ),
      for: optionalField(DURATION_SHAPE, 'How long the stall lasts. Without it, the stall lasts until unstall.'),
      onlyLiving: optionalField(BOOLEAN_SHAPE, "Doesn't stall threads that start later."),
      optional: optionalField(
        BOOLEAN_SHAPE,
        'Lets the run pass if the process never has this thread during the stall.',
      ),
    },
  },
  /**
   * `key` selects one thread of the kind; without it all are stalled. `forUs` is the duration in microseconds; null
   * means until `unstall`. `onlyLiving` excludes threads that start later.
   */
  fields: {
    node: NODE_INDEX_SCHEMA,
    kind: COUNT_SCHEMA,
    key: z.exactOptional(COUNT_SCHEMA),
    forUs: z.nullable(COUNT_SCHEMA),
    onlyLiving: z.boolean(),
  },
  effect: { delaysTimeouts: true, stopsGracefully: false, affectsDisk: false, timelineLabel: 'Stall' },
  damagesDisk: false,
  affectsSessions: true,
  actions: ({ server, thread, key, for: forUs = null, onlyLiving = false }, { nodes }) => {
    const kind = threadKindOf(thread);
    return nodes(server).map((node) => ({ node, kind, ...(key === undefined ? {} : { key }), forUs, onlyLiving }));
  },
  toScriptValue: ({ node, kind, key, forUs, onlyLiving }, nameOf) => ({
    server: nameOf(node),
    thread: threadNameOf(kind),
    ...(key === undefined ? {} : { key }),
    ...(forUs === null ? {} : { for: formatDuration(forUs) }),
    ...(onlyLiving ? { onlyLiving } : {}),
  }),
  act: (world, { node, kind, key = null, forUs, onlyLiving }) =>
    stallThreads(world, node, { kind, key, untilUs: forUs === null ? null : world.now + forUs, onlyLiving }),
  missing: ({ node, kind, onlyLiving }, missing, w) =>
    missing === 'not-running' && onlyLiving ? `${w.node(node)} has no running ${threadNameOf(kind)}` : null,
  sentence: ({ node, kind, forUs }, w) =>
    `${w.node(node)}'s ${threadNameOf(kind)} stalls${forUs === null ? '' : ` for ${forUs / 1000} ms`}`,
});
