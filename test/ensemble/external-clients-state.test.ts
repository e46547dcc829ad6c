// What the ensemble remembers about the real clients behind its connections.

import { expect, test } from 'vitest';
import {
  addExternalClient,
  makeExternalClientsState,
  nameExternalClients,
  resumeExternalClientSession,
  setExternalClientSession,
  type ExternalClientsState,
} from '../../src/ensemble/external-clients-state.ts';

function open(state: ExternalClientsState, connection: number): void {
  state.connections.set(connection, { link: -1, held: false, unsent: [], access: null, pending: new Map() });
  addExternalClient(state, connection, '127.0.0.1', '');
}

test('beyond a thousand clients, the closed ones are forgotten, oldest first, and the open ones never', () => {
  const state = makeExternalClientsState();
  const closed = [3, 500, 900];
  for (let connection = 0; connection < 1000; connection++) open(state, connection);
  for (const connection of closed) state.connections.delete(connection);

  open(state, 1000);
  expect(closed.filter((connection) => state.callers.has(connection))).toEqual([500, 900]);

  for (let connection = 1001; connection < 1100; connection++) open(state, connection);
  state.connections.delete(1050);
  open(state, 1100);
  expect([...state.callers.keys()]).toEqual([...state.connections.keys()]);
});

test('a client keeps its name when it resumes its session, and a new session has none', () => {
  const state = makeExternalClientsState();
  for (const connection of [1, 2, 3]) open(state, connection);
  setExternalClientSession(state, 1, '0x1');
  nameExternalClients(state, [1], '', 'alice');

  resumeExternalClientSession(state, 2, '0x1');
  setExternalClientSession(state, 2, '0x1');
  setExternalClientSession(state, 3, '0x2');
  expect([...state.callers.values()].map(({ name }) => name)).toEqual(['alice', 'alice', '']);
});
