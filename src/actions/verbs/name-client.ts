/** Verb `name-client`: names a real client. Faults, client histories, and the status output then use the name. */

import * as z from 'zod/mini';
import { sessionHex } from '../../zookeeper/server/session-id.ts';
import { nameClient as give } from '../act-on-client.ts';
import { resolveClientOrApp, stableClientRef } from '../client-ref.ts';
import { CLIENT_NAME_SCHEMA } from '../fields.ts';
import { ANY_CLIENT_SHAPE, TEXT_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const CLIENT_NAME_PATTERN = /^[A-Za-z][\w-]*$/;

export const nameClientVerb = defineActionVerb({
  type: 'name-client',
  description: 'Gives a real client a name that it keeps when it reconnects.',
  example: '{ client: alice, to: pg1 }',
  valueShape: { is: 'map', fields: { client: ANY_CLIENT_SHAPE, to: TEXT_SHAPE } },
  fields: { client: CLIENT_NAME_SCHEMA, name: z.string() },
  effect: null,
  damagesDisk: false,
  affectsSessions: false,
  validate: ({ to }) =>
    CLIENT_NAME_PATTERN.test(to)
      ? null
      : `"${to}" isn't a valid client name. Start with a letter and use only letters, digits, "_", and "-". For example: pg1`,
  actions: ({ client: who, to }, { ensemble }) =>
    resolveClientOrApp(ensemble, who).map((client) => ({ client, name: to })),
  toScriptValue: ({ client, name }, nameOf) => ({ client: stableClientRef(client, nameOf), to: name }),
  act: (world, { client, name }) => give(world, client, name),
  // Uses the session ID, because looking up the client's name would already return the new one.
  sentence: ({ client, name }) =>
    `${'session' in client ? `the client with session ${sessionHex(client.session)}` : 'app' in client ? client.app : 'a client'} is now named ${name}`,
});
