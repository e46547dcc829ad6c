/**
 * Three simulated clients, each with one request at a time. After a timeout, a client repeats its request, possibly to
 * another server.
 */

import { postItem } from '../../kernel/thread.ts';
import { makeRuleViolation, type RuleViolation } from './invariants.ts';
import type { SeededDraws, PlannedOperation, LogRunPlan } from './plan.ts';
import type { ProgramAction } from './protocol.ts';
import { SERVER_THREAD_ID, type ProgramInput } from './server.ts';
import { scheduleTask, type LogClient, type LogClients, type LogRun, type ClientCall } from './state.ts';

/** Time after which a client repeats an unanswered request, in virtual microseconds. */
const RETRY_TIMEOUT_US = 400_000;
/** Time after the last fault at which each client makes its final read, in milliseconds. */
const FINAL_READ_DELAY_MS = 500;
/**
 * Pause between a script's puts. It matches a random run's request rate, which matters if a program compacts its log on
 * a timer.
 */
const PUT_PAUSE_MS = 6;

/** Every write has its own value, such as "b7 " for c2's seventh request, so that a read shows which writes took effect. */
export function uniqueWriteValue(op: PlannedOperation['op'], client: number, n: number): string {
  return op === 'get' ? '' : `${['a', 'b', 'c'][client] ?? ''}${n} `;
}

export function makeClients({ clients, servers, delay }: LogRunPlan, draws: SeededDraws): LogClients {
  const list = clients.map((ops, i): LogClient => ({
    name: `c${i + 1}`,
    ops: [...ops],
    n: 0,
    attempt: 0,
    call: null,
    server: i % servers,
  }));
  return { list, attempts: [], draws, delay };
}

/** Schedules the client's next request. */
export function scheduleNextRequest(run: LogRun, client: LogClient): void {
  const { n } = client;
  const op = client.ops[n];
  if (op === undefined) return;

  const soonest = op.isLate ? (run.plan.calm + FINAL_READ_DELAY_MS) * 1000 : 0;
  scheduleTask(run, Math.max(soonest, run.world.now + op.after * 1000), 'ask', () => {
    // A script may have replaced the request in the meantime.
    if (client.n !== n || client.ops[n] !== op) return;
    client.n += 1;
    client.call = { op, from: run.world.now };
    send(run, client);
  });
}

type Request = Pick<PlannedOperation, 'op' | 'key'>;

export const isClientIdle = ({ call, n, ops }: LogClient): boolean => call === null && n === ops.length;

/** Replaces the requests that a client hasn't sent yet. */
export function replaceUnsentRequests(run: LogRun, client: LogClient, requests: readonly Request[]): void {
  const index = run.clients.list.indexOf(client);
  const ops = requests.map(({ op, key }, i): PlannedOperation => {
    return {
      op,
      key,
      value: uniqueWriteValue(op, index, client.n + i + 1),
      after: op === 'put' ? PUT_PAUSE_MS : 0,
      isLate: false,
    };
  });
  client.ops.splice(client.n, Infinity, ...ops);
  if (client.call === null) scheduleNextRequest(run, client);
}

/**
 * Makes a client send these requests, starting at `server`. If it's still waiting for a reply, it retries that request
 * there instead.
 */
export function sendRequestsTo(run: LogRun, index: number, server: number, requests: readonly Request[]): void {
  const client = run.clients.list[index];
  if (client === undefined) return;

  client.server = server;
  replaceUnsentRequests(run, client, client.call === null ? requests : []);
  send(run, client);
}

function send(run: LogRun, client: LogClient): void {
  const { draws, delay } = run.clients;
  if (client.call === null) return;

  client.attempt += 1;
  const { attempt, name, n } = client;

  // Clients give up on a server that's gone for good, or bad luck alone could keep them waiting past the time limit.
  const servers = [...run.names.keys()].filter((node) => !run.retired.includes(node));
  const to = servers.includes(client.server) ? client.server : draws.pick(servers, `${name} asks`, attempt);
  client.server = -1;
  deliver(run, name, n, client.call.op, to, draws.between(`${name} way`, attempt, delay[0] * 1000, delay[1] * 1000));
  const retry = (): void => {
    if (client.attempt !== attempt) return;
    // Retry only in a random run or after the faults end, because a running script decides where requests go.
    if (run.plan.script === null || run.isCalm || run.isManual) send(run, client);
    else scheduleTask(run, run.world.now + RETRY_TIMEOUT_US, 'again', retry);
  };

  scheduleTask(run, run.world.now + RETRY_TIMEOUT_US, 'again', retry);
}

function deliver(
  run: LogRun,
  client: string,
  n: number,
  { op, key, value }: PlannedOperation,
  server: number,
  way: number,
): void {
  const request = { event: 'request', now: 0, client, n, op, key, ...(op === 'get' ? {} : { value }) };
  const received: ProgramInput = { type: 'heard', line: request, cause: -1 };
  const { now: at } = run.world;
  run.clients.attempts.push({ client, n, op, key, value, server, at, arrives: at + way, entries: run.entries.length });
  scheduleTask(run, at + way, 'request', () => postItem(run.world, server, SERVER_THREAD_ID, received));
}

/** Delivers another attempt of each client's last two writes, oldest first. */
export function resendWrites(run: LogRun, server: number): void {
  for (const { name, n, ops } of run.clients.list) {
    const writes = [...ops.slice(0, n).entries()].filter(([, { op }]) => op !== 'get');
    for (const [i, op] of writes.slice(-2)) deliver(run, name, i + 1, op, server, 0);
  }
}

/**
 * Handles a server's reply. It reaches the client without delay, because the request already had a latency. Returns a
 * violation for an invalid reply.
 */
export function onReply(
  run: LogRun,
  server: number,
  { client: name, n, value }: Extract<ProgramAction, { do: 'reply' }>,
  entry: number,
): RuleViolation | null {
  const index = run.clients.list.findIndex((each) => each.name === name);
  const client = run.clients.list[index];
  if (client === undefined) {
    return makeRuleViolation(
      'I/O protocol',
      `${run.names[server]} replied to "${name}", but there is no such client.`,
      [entry],
    );
  }

  if (client.call === null || n !== client.n) return null;
  const { op, from } = client.call;
  if (op.op === 'get' && value === null) {
    const text = `${run.names[server]} replied to a get without a string in "value". Return "" for a key that was never written.`;
    return makeRuleViolation('I/O protocol', text, [entry]);
  }

  const answer = op.op === 'get' ? value : null;
  run.calls.push({ client: index, op: op.op, key: op.key, value: op.value, from, to: run.world.now, answer, entry });
  client.call = null;
  client.attempt += 1;
  client.server = server;
  run.lastProgressAt = Math.max(run.lastProgressAt, run.world.now);
  scheduleNextRequest(run, client);
  return null;
}

/** Handles a refused request. The client repeats it after 10 to 60 ms, at the server that the refusal names. */
export function onRefusal(run: LogRun, { client: name, n, other }: Extract<ProgramAction, { do: 'refuse' }>): void {
  const client = run.clients.list.find((each) => each.name === name);
  if (client === undefined || client.call === null || n !== client.n) return;

  client.server = other;
  client.attempt += 1;
  const { attempt } = client;
  scheduleTask(
    run,
    run.world.now + run.clients.draws.between(`${name} again`, attempt, 10_000, 60_000),
    'again',
    () => {
      if (client.attempt === attempt) send(run, client);
    },
  );
}

/** Requests without an answer. */
export function unansweredCalls({ list }: LogClients): ClientCall[] {
  return list.flatMap(({ call }, client): ClientCall[] => {
    if (call === null) return [];
    const { op, key, value } = call.op;
    return [{ client, op, key, value, from: call.from, to: Infinity, answer: null, entry: -1 }];
  });
}

/** Describes the first client that has not finished; null if all have. */
export function describeWaitingClient({ list }: LogClients): string | null {
  for (const { name, call, n, ops } of list) {
    if (call !== null) return `${name} got no reply to \`${`${call.op.op} ${call.op.key} ${call.op.value}`.trim()}\``;
    if (n < ops.length) return `${name} hasn't finished its requests`;
  }
  return null;
}
