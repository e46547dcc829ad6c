/** Verb `close`: breaks the connection of one client, which may reconnect. */

import { breakConnections } from '../act-on-client.ts';
import { resolveSessionRefs, describeClient, stableClientRef } from '../client-ref.ts';
import { CLIENT_NAME_SCHEMA } from '../fields.ts';
import { ANY_CLIENT_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const closeVerb = defineActionVerb({
  type: 'close',
  description: 'Closes the connection of a real or simulated client, which can then reconnect.',
  example: 'alice',
  valueShape: ANY_CLIENT_SHAPE,
  modifiers: ['as'],
  fields: { client: CLIENT_NAME_SCHEMA },
  effect: { delaysTimeouts: true, stopsGracefully: false, affectsDisk: false, timelineLabel: 'Close' },
  damagesDisk: false,
  affectsSessions: true,
  actions: (who, { ensemble, clients }) =>
    clients(who)
      .flatMap((ref) => resolveSessionRefs(ensemble, ref))
      .map((client) => ({ client })),
  toScriptValue: ({ client }, nameOf) => stableClientRef(client, nameOf),
  act: (world, { client }) => breakConnections(world, client),
  sentence: ({ client }, w) => `${describeClient(client, w)} has its connection closed`,
});
