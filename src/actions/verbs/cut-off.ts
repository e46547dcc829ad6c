/** Verb `cut-off`: blocks all packets to and from one client until `let-back`. */

import { setClientCutOff } from '../act-on-client.ts';
import { resolveClientOrApp, describeClient, stableClientRef } from '../client-ref.ts';
import { CLIENT_NAME_SCHEMA } from '../fields.ts';
import { ANY_CLIENT_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const cutOffVerb = defineActionVerb({
  type: 'cut-off',
  description: "Silently blocks all of a client's traffic, including its calls to and from other clients.",
  example: 'alice',
  valueShape: ANY_CLIENT_SHAPE,
  modifiers: ['as', 'for'],
  fields: { client: CLIENT_NAME_SCHEMA },
  effect: { delaysTimeouts: true, stopsGracefully: false, affectsDisk: false, timelineLabel: null },
  damagesDisk: false,
  affectsSessions: true,
  actions: (who, { ensemble, clients }) =>
    clients(who)
      .flatMap((ref) => resolveClientOrApp(ensemble, ref))
      .map((client) => ({ client })),
  toScriptValue: ({ client }, nameOf) => stableClientRef(client, nameOf),
  act: (world, { client }) => setClientCutOff(world, client, true),
  sentence: ({ client }, w) => `${describeClient(client, w)} is cut off from all servers`,
});
