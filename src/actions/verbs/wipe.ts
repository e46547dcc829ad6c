/** Verb `wipe`: deletes the data of a server that is not running. Its configuration stays. */

import { wipe as emptyDisk } from '../../kernel/node.ts';
import { isConfigFile } from '../../zookeeper/zab/quorum-config.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { SERVER_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const wipeVerb = defineActionVerb({
  type: 'wipe',
  description: 'Deletes everything in the data directories of servers that are down.',
  example: 's1',
  valueShape: SERVER_LIST_SHAPE,
  modifiers: ['as'],
  fields: { node: NODE_INDEX_SCHEMA },
  effect: { delaysTimeouts: true, stopsGracefully: false, affectsDisk: true, timelineLabel: 'Wipe' },
  damagesDisk: false,
  affectsSessions: false,
  actions: (who, { nodes }) => nodes(who).map((node) => ({ node })),
  toScriptValue: ({ node }, nameOf) => nameOf(node),
  act: (world, { node }) => emptyDisk(world, node, isConfigFile),
  notes: () => [{ type: 'disk-wiped' }],
  sentence: ({ node }, w) => `${w.node(node)}'s data directory is wiped`,
});
