/** Verb `expire`: expires the session of one client, as if the leader had not heard from it in time. */

import { expireSession } from '../act-on-client.ts';
import { resolveSessionRefs, describeClient, stableClientRef } from '../client-ref.ts';
import { CLIENT_NAME_SCHEMA } from '../fields.ts';
import { ANY_CLIENT_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const expireVerb = defineActionVerb({
  type: 'expire',
  description: "Makes the leader expire a client's session immediately.",
  example: 'alice',
  valueShape: ANY_CLIENT_SHAPE,
  modifiers: ['as'],
  fields: { client: CLIENT_NAME_SCHEMA },
  effect: { delaysTimeouts: true, stopsGracefully: false, affectsDisk: false, timelineLabel: 'Expire a session' },
  damagesDisk: false,
  affectsSessions: true,
  actions: (who, { ensemble, clients }) =>
    clients(who)
      .flatMap((ref) => resolveSessionRefs(ensemble, ref))
      .map((client) => ({ client })),
  toScriptValue: ({ client }, nameOf) => stableClientRef(client, nameOf),
  act: (world, { client }) => expireSession(world, client),
  sentence: ({ client }, w) => `the leader is forced to expire the session held by ${describeClient(client, w)}`,
});
