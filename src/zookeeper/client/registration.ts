/**
 * A client that `registers` creates an ephemeral znode once in each session, as a service announces itself. Like a
 * recipe, the program runs again from its start with the stored answers (see run-sequence.ts). Unlike one, nobody calls
 * it, and its requests are ordinary calls.
 */

import { assert } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import type { ErrorCode } from '../server/protocol.ts';
import { ancestorsOf } from '../server/tree/path.ts';
import type { ClientState } from './client-state.ts';
import type { ClientConfig, ClientContext } from './context.ts';
import type { ClientOperation } from './items.ts';
import { createOf } from './recipe.ts';
import type { OperationResult } from './sequence.ts';

export type RegistrationOutcome =
  /** `held`: another session owns the znode, or it's persistent, so the client waits for its deletion. */
  { readonly is: 'registered' | 'held' } | { readonly is: 'failed'; readonly error: ErrorCode };

/** Immutable. */
export interface Registration {
  readonly path: string;
  /** `due`: the SendThread is to send the next request. `stopped`: it starts over with the next connection. */
  readonly status: 'stopped' | 'due' | 'asking' | 'held' | 'registered';
  readonly answers: readonly OperationResult[];
  /** Number of requests so far. It outlasts the client's sessions and its process, so that each call has its own ID. */
  readonly requests: number;
}

/** These call IDs lie between those of scripts and programs, and those of workloads. Each client has its own range. */
const FIRST_CALL = 9_000_000_000_000;
const CALLS_PER_CLIENT = 1_000_000_000;
const CALLS_END = 10_000_000_000_000;

/**
 * An attempt fails if someone deletes the znode or its parent at the wrong moment. With a broken server, every attempt
 * might.
 */
const ATTEMPTS_MAX = 5;

/** Errors that say something about the tree. The program deals with these, and any other stops it. */
const TREE_ERRORS: readonly ErrorCode[] = ['OK', 'NONODE', 'NODEEXISTS'];
/** The next connection or session brings another try, so these aren't failures. */
const CONNECTION_ERRORS: readonly ErrorCode[] = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'SESSIONMOVED'];

export function isRegistrationCall(call: number): boolean {
  return call >= FIRST_CALL && call < CALLS_END;
}

/**
 * There are ranges for 1,000 nodes, and traces contain their IDs. So each later node takes the upper half of an earlier
 * one's.
 */
function firstCallOf({ node }: ClientContext): number {
  const first = FIRST_CALL + node * CALLS_PER_CLIENT;
  if (first < CALLS_END) return first;
  return FIRST_CALL + (first - CALLS_END) + CALLS_PER_CLIENT / 2;
}

/**
 * Gives a new handle a registration that begins once it's connected. Other clients lack the field, which keeps it out
 * of their hashes.
 */
export function resetRegistration({ registers }: ClientConfig, handle: ClientState, old: Readonly<ClientState>): void {
  if (registers !== null) {
    handle.registration = {
      path: registers,
      status: 'stopped',
      answers: [],
      requests: old.registration?.requests ?? 0,
    };
  }
}

/** Starts over on a new connection. A client that waits has nothing to do, because the library sets its watch again. */
export function resumeRegistration(client: ClientState): void {
  const { registration, readOnly } = client;
  if (registration?.status === 'stopped' && !readOnly) {
    client.registration = { ...registration, status: 'due', answers: [] };
  }
}

/** Returns whether the registration was waiting for this event, and now has a request to send. */
export function notifyRegistration(client: ClientState, path: string): boolean {
  const { registration } = client;
  if (registration?.status !== 'held' || registration.path !== path) return false;

  client.registration = { ...registration, status: 'due', answers: [] };
  return true;
}

/** Takes the request that's due; null if none is. */
export function takeRegistrationRequest(
  ctx: ClientContext,
): { readonly operation: ClientOperation; readonly call: number } | null {
  const { registration, session, phase, closing } = peek(ctx.parts, ctx.refs.client);
  if (registration?.status !== 'due' || phase !== 'ESTABLISHED' || closing) return null;

  const next = replay(registration, session);
  assert('op' in next, 'a registration that is due has a request');
  const { requests } = registration;
  own(ctx.parts, ctx.refs.client).registration = { ...registration, status: 'asking', requests: requests + 1 };
  return { operation: next, call: firstCallOf(ctx) + requests };
}

/** Passes an answer to the program. Returns whether it has another request to send. */
export function answerRegistration(ctx: ClientContext, answer: OperationResult): boolean {
  const client = own(ctx.parts, ctx.refs.client);
  assert(client.registration?.status === 'asking', 'a registration gets one answer for each request');
  const registration = { ...client.registration, answers: [...client.registration.answers, answer] };
  const { error } = answer;
  const next = TREE_ERRORS.includes(error) ? replay(registration, client.session) : ({ is: 'failed', error } as const);
  if ('op' in next) {
    client.registration = { ...registration, status: 'due' };
    return true;
  }

  client.registration = { ...registration, status: next.is === 'failed' ? 'stopped' : next.is, answers: [] };
  if (!CONNECTION_ERRORS.includes(error)) ctx.note({ type: 'client-registration', path: registration.path, ...next });
  return false;
}

function replay({ path, answers }: Registration, session: string): ClientOperation | RegistrationOutcome {
  const program = register(path, session);
  let turn = program.next();
  for (const answer of answers) turn = program.next(answer);
  return turn.value;
}

function* register(path: string, session: string): Generator<ClientOperation, RegistrationOutcome, OperationResult> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    // It looks first, as Curator's ZKPaths.mkdirs does, because even a failed create takes a transaction.
    for (const parent of ancestorsOf(path)) {
      const found = yield { op: 'exists', path: parent, watch: false };
      if (found.error === 'NONODE') yield createOf(parent, null, 'PERSISTENT');
    }

    const created = yield createOf(path, null, 'EPHEMERAL');
    if (created.error === 'OK') return { is: 'registered' };
    if (created.error === 'NONODE') continue;

    // If the reply to an earlier create was lost, the znode is this session's own, and needs no watch.
    const owner = ownerIn(yield { op: 'exists', path, watch: false });
    if (owner === session) return { is: 'registered' };

    // getData sets no watch on a znode that has gone meanwhile.
    const watched = yield { op: 'getData', path, watch: true };
    if (watched.error === 'OK') return { is: 'held' };
  }
  return { is: 'failed', error: 'NONODE' };
}

function ownerIn({ result }: OperationResult): string | undefined {
  return result?.op === 'exists' ? result.stat.ephemeralOwner : undefined;
}
