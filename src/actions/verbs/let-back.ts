/** Verb `let-back`: reconnects a client that `cut-off` isolated. */

import { setClientCutOff } from '../act-on-client.ts';
import { resolveClientOrApp, describeClient, stableClientRef } from '../client-ref.ts';
import { CLIENT_NAME_SCHEMA } from '../fields.ts';
import { ANY_CLIENT_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const letBackVerb = defineActionVerb({
  type: 'let-back',
  description: 'Lets a client that was cut off reach the servers again.',
  example: 'alice',
  valueShape: ANY_CLIENT_SHAPE,
  modifiers: ['as'],
  fields: { client: CLIENT_NAME_SCHEMA },
  effect: 'heal',
  damagesDisk: false,
  affectsSessions: true,
  actions: (who, { ensemble, clients }) =>
    clients(who)
      .flatMap((ref) => resolveClientOrApp(ensemble, ref))
      .map((client) => ({ client })),
  toScriptValue: ({ client }, nameOf) => stableClientRef(client, nameOf),
  act: (world, { client }) => setClientCutOff(world, client, false),
  sentence: ({ client }, w) => `${describeClient(client, w)} can reach the servers again`,
});
