/**
 * The hidden runs of lab 4. A client that suffers a fault is the last in the queue at that time, so the order of the
 * turns doesn't depend on how quickly a lock recovers.
 */

import { makeKey, streamOf } from '../../base/random.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { makeRandomInt, pickFrom, type RandomInt } from '../../search/strategies/plan.ts';
import type { HiddenRunSetting } from '../lab.ts';
import type { Submission } from '../submission.ts';
import { playLock } from './calls.ts';

type Lines = readonly Readonly<Record<string, unknown>>[];
type Loss = 'lose-request' | 'lose-reply';
type FunctionName = 'acquire' | 'guardedSet' | 'release';

/** What a seed decides: who asks first, second, and third, and the lock's path. */
interface Cast {
  readonly first: string;
  readonly second: string;
  readonly third: string;
  readonly root: string;
  readonly below: RandomInt;
}

const RANDOM_STREAM = streamOf('lock-lab');
const NAMES = ['alice', 'bob', 'carol'];
const FUNCTIONS: readonly FunctionName[] = ['acquire', 'guardedSet', 'release'];
const LOSSES: readonly Loss[] = ['lose-request', 'lose-reply'];
const within = '30s';
/** How many requests of one function are swept. Only a lock that polls makes more. */
const SWEPT_REQUESTS_MAX = 12;
const LOSSES_IN_A_ROW = 6;
/** Outlasts a reconnection, and the requests that follow it. */
const RECOVERY = '1500ms';
/** A lag lasts up to 3 s more. After 20 s, the client would leave the lagging server by itself. */
const LONG_LAG_MS = 15_000;
/** The errors with which a function may end when its session does. SYSTEMERROR stands for a code of the student's own. */
const SESSION_ERRORS = ['SESSIONEXPIRED', 'CONNECTIONLOSS', 'NONODE', 'SYSTEMERROR'];

export const FIXED_SCENARIOS: readonly HiddenRunSetting[] = [
  scenario('Three clients take turns', takeTurns),
  scenario('Three clients take turns while the sequence number gains a digit', (cast) => [
    { until: `${cast.root} exists on all` },
    { 'set-counter': { path: cast.root, sequence: pickFrom(cast.below, [9, 99, 999]) } },
    ...takeTurns(cast),
  ]),
  scenario("The holder's session expires while it's paused", (cast) =>
    holderExpires(cast, write(cast.first, cast.root, ['NONODE'])),
  ),
  scenario('The former holder loses its connection while it tries to write', (cast) =>
    holderExpires(cast, [
      { [pickFrom(cast.below, LOSSES)]: { client: cast.first, op: 'setData', optional: true } },
      ...write(cast.first, cast.root, ['NONODE', 'CONNECTIONLOSS']),
    ]),
  ),
  scenario("The holder's old session expires while its write is on the way", (cast) => writeArrivesLate(cast, '8s')),
  scenario('The holder opens a new session and asks again', holderStartsOver),
  scenario('A waiting client leaves the queue', (cast) =>
    waiterLeaves(cast, [{ [cast.second]: 'close', async: true }]),
  ),
  scenario("A waiting client's session expires", (cast) => waiterLeaves(cast, [{ expire: cast.second }])),
  scenario('A client overtakes one that asked earlier', overtake),
  scenario('The leader crashes while clients wait', leaderCrashes),
  scenario('One create is lost, and then the reply to the next', (cast) =>
    contend(cast, { acquire: LOSSES.map((loss) => ({ [loss]: ownCreate(cast.second, cast.root) })) }, '2500ms'),
  ),
  ...[100, LONG_LAG_MS].map((lagMs) =>
    scenario('A client loses the reply to its create, and reconnects to a server that lags', (cast) =>
      laggingServer(cast, lagMs),
    ),
  ),
  ...LOSSES.flatMap((loss) => [expireAfterLostCreate(loss), leaveAfterLostCreate(loss)]),
  scenario("The holder's write is lost, and its old session expires while the retry is on the way", (cast) =>
    writeArrivesLate(cast, '6500ms', [{ 'lose-request': { client: cast.first, op: 'setData', optional: true } }]),
  ),
  scenario("The holder's delete is lost, and its session expires before the retry", ({ first, root }) => [
    ...lock(first, root),
    { 'lose-request': ownDelete(first, root) },
    { [first]: `unlock ${root}`, async: true, expect: ['ok', ...SESSION_ERRORS] },
    ...expireWhenDisconnected(first),
  ]),
];

/** Counts the lock's requests in a run without faults, and returns runs that lose or delay each of them in turn. */
export function sweepRequests(submission: Submission): HiddenRunSetting[] {
  const { calls } = playLock(submission, scenario('No faults', (cast) => contend(cast, {}))(0), 'hidden.yaml');
  const [, waiter] = calls.filter(({ name }) => name === 'acquire');
  const callOf = (name: FunctionName) => calls.find((call) => call.name === name && call.client === waiter?.client);
  const sentAt = (name: FunctionName): readonly number[] => callOf(name)?.sentAt.slice(0, SWEPT_REQUESTS_MAX) ?? [];
  const opsOf = (name: FunctionName): string[] => [
    ...new Set(callOf(name)?.replies.map(({ operation }) => operation.op)),
  ];
  const releasedAt = calls.find(({ name }) => name === 'release')?.start.at ?? Infinity;
  const beforeWait = sentAt('acquire').filter((at) => at < releasedAt);
  return [
    ...FUNCTIONS.flatMap((name) => sentAt(name).flatMap((_, skip) => LOSSES.map((loss) => loseOne(name, loss, skip)))),
    ...LOSSES.flatMap((loss) => sentAt('acquire').map((_, skip) => loseDuringRecovery('acquire', loss, skip))),
    ...LOSSES.flatMap((loss) => [0, 1].map((skip) => loseDuringRecovery('release', loss, skip))),
    ...sentAt('acquire').map((_, skip) => loseWhileLagging(skip + 1)),
    ...(['acquire', 'release'] as const).flatMap((name) => opsOf(name).map((op) => loseMany(name, op))),
    ...beforeWait.flatMap((_, skip) =>
      skip === 0 ? [] : [releaseBefore(skip), leaveBefore(skip), expireBefore(skip)],
    ),
  ];
}

/** Returns the scenario for each seed. The name picks the random stream. */
function scenario(name: string, lines: (cast: Cast) => Lines): (seed: number) => string {
  return (seed) => {
    const below = makeRandomInt(makeKey(`${name} ${seed}`), RANDOM_STREAM);
    const first = pickFrom(below, NAMES);
    const others = NAMES.filter((each) => each !== first);
    const [second = '', third = ''] = below(2) === 0 ? others : others.toReversed();
    const root = pickFrom(below, ['/lock', '/till-lock']);
    const clients = [
      { name: first, servers: pickFrom(below, ['s3', 's1, s3']), timeout: '9s', connectDelay: '100ms' },
      { name: second, servers: 's1, s2', timeout: '30s', connectDelay: '100ms' },
      { name: third, servers: 's2, s3', timeout: '30s', connectDelay: '100ms' },
    ];

    const script = [
      { until: 'all serving' },
      { until: `${first} is connected` },
      { [first]: `multi { create ${root}; create /till 0 }` },
      { [second]: 'sync /' },
      { [third]: 'sync /' },
      ...lines({ first, second, third, root, below }),
    ];

    return formatScenarioYaml({ name, seed, clients, script });
  };
}

const lock = (client: string, root: string): Lines => [{ [client]: `lock ${root}`, expect: 'ok', within }];
const ask = (client: string, root: string, expect: readonly string[] = ['ok']): Lines => [
  { [client]: `lock ${root}`, async: true, expect },
];
const unlock = (client: string, root: string): Lines => [{ [client]: `unlock ${root}`, expect: 'ok', within }];
const awaitTurn = (client: string): Lines => [{ until: `${client} is idle`, within }];
const write = (client: string, root: string, expect: readonly string[] = ['ok']): Lines => [
  { [client]: `guarded-set ${root} /till ${client}`, expect, within },
];
const takeTurn = (client: string, root: string): Lines => [...awaitTurn(client), ...unlock(client, root)];

/** A lock may write elsewhere first, for example to make sure that its root exists. */
const ownCreate = (client: string, root: string) => ({ client, op: 'create', path: `${root}/*` });
const ownDelete = (client: string, root: string) => ({ client, op: 'delete', path: `${root}/*` });

function enqueue(client: string, root: string, expect?: readonly string[]): Lines {
  return [...ask(client, root, expect), { until: `${root}/${client}-* exists on leader`, within }, { wait: '20ms' }];
}

function takeTurns({ first, second, third, root }: Cast): Lines {
  return [
    ...lock(first, root),
    ...enqueue(second, root),
    ...enqueue(third, root),
    ...write(first, root),
    ...unlock(first, root),
    ...enqueue(first, root),
    ...[second, third, first].flatMap((client) => takeTurn(client, root)),
  ];
}

/**
 * The second client waits, writes, and releases, with faults before each of its functions. The third gets the lock only
 * if it cleans up.
 */
function contend(
  { first, second, third, root }: Cast,
  faults: Partial<Record<FunctionName | 'waiting', Lines>>,
  hold = '300ms',
): Lines {
  return [
    ...lock(first, root),
    ...(faults.acquire ?? []),
    ...ask(second, root),
    ...(faults.waiting ?? []),
    { wait: hold },
    ...unlock(first, root),
    ...awaitTurn(second),
    ...(faults.guardedSet ?? []),
    ...write(second, root, ['ok', 'CONNECTIONLOSS']),
    ...enqueue(third, root),
    ...(faults.release ?? []),
    ...unlock(second, root),
    ...takeTurn(third, root),
  ];
}

/** Usually the holder outlasts the reconnection. Sometimes it releases before the second client is back. */
const pickHold = (below: RandomInt): string => (below(4) === 0 ? '20ms' : RECOVERY);

function loseOne(name: FunctionName, loss: Loss, skip: number): HiddenRunSetting {
  const what = loss === 'lose-reply' ? `The reply to request ${skip + 1}` : `Request ${skip + 1}`;
  return scenario(`${what} of ${name} is lost`, (cast) => {
    const faults = { [name]: [{ [loss]: { client: cast.second, skip, optional: true } }] };
    return contend(cast, faults, name === 'acquire' ? pickHold(cast.below) : '20ms');
  });
}

/** The second loss hits the code that looks for the znode, which no run with one fault reaches. */
function loseDuringRecovery(name: 'acquire' | 'release', loss: Loss, skip: number): HiddenRunSetting {
  const [op, selectWrite] = name === 'acquire' ? ['create', ownCreate] : ['delete', ownDelete];
  return scenario(`The connection breaks during a ${op}, and again soon after`, (cast) => {
    const client = cast.second;
    const faults = [
      { [loss]: selectWrite(client, cast.root) },
      {
        [loss === 'lose-reply' ? 'lose-request' : 'lose-reply']: {
          client,
          skip: loss === 'lose-reply' ? skip + 1 : skip,
          optional: true,
        },
      },
    ];
    return contend(cast, { [name]: faults }, pickHold(cast.below));
  });
}

function describeLostCreate(loss: Loss): string {
  return loss === 'lose-reply' ? 'The reply to a create is lost' : 'A create is lost';
}

function expireAfterLostCreate(loss: Loss): HiddenRunSetting {
  return scenario(
    `${describeLostCreate(loss)}, and the session expires before the retry`,
    ({ first, second, root }) => [
      ...lock(first, root),
      { [loss]: ownCreate(second, root) },
      ...ask(second, root, SESSION_ERRORS),
      ...expireWhenDisconnected(second),
    ],
  );
}

function expireWhenDisconnected(client: string): Lines {
  return [{ until: `${client} is not connected`, within }, { expire: client }, ...awaitTurn(client)];
}

/** A lock may wait with other code after it has recovered. */
function leaveAfterLostCreate(loss: Loss): HiddenRunSetting {
  return scenario(`${describeLostCreate(loss)}, and later the client ahead leaves`, (cast) => [
    { [loss]: ownCreate(cast.third, cast.root) },
    ...waiterLeaves(cast, [{ wait: RECOVERY }, { [cast.second]: 'close', async: true }]),
  ]);
}

function loseMany(name: FunctionName, op: string): HiddenRunSetting {
  return scenario(`A request of ${name} is lost ${LOSSES_IN_A_ROW} times in a row`, (cast) => {
    const fault = { 'lose-request': { client: cast.second, op, times: LOSSES_IN_A_ROW, optional: true } };
    return contend(cast, { [name]: [fault] });
  });
}

/**
 * s2 accepts the session, but hasn't applied the create that s1 has. s1 then goes down, so every further attempt
 * reaches s2 too.
 */
function laggingServer(cast: Cast, leastLagMs: number, more: Lines = []): Lines {
  const { second: client, root, below } = cast;
  const lagMs = leastLagMs + below(3000);
  const acquire = [
    { move: { client, to: 's1' } },
    { wait: '200ms' },
    { 'lose-reply': ownCreate(client, root) },
    ...more,
    { delay: { type: 'OP', ...ownCreate(client, root), by: '100ms' } },
  ];

  const waiting = [
    // s2 would refuse the session if it had also missed a write that came before the create.
    { wait: '50ms' },
    { stall: { server: 's2', thread: 'CommitProcessor', for: `${lagMs}ms` } },
    { until: `${root}/${client}-* exists on s1`, within },
    { wait: '20ms' },
    { kill: 's1' },
  ];

  return contend(cast, { acquire, waiting }, `${lagMs + 500}ms`);
}

function loseWhileLagging(skip: number): HiddenRunSetting {
  return scenario(`A client reconnects to a lagging server, and then request ${skip + 1} of acquire is lost`, (cast) =>
    laggingServer(cast, LONG_LAG_MS, [{ 'lose-request': { client: cast.second, skip, optional: true } }]),
  );
}

/** Ends while the request that follows `skip` others is still on its way. */
function askSlowly(client: string, root: string, skip: number, expect?: readonly string[]): Lines {
  return [
    { delay: { type: 'OP', client, skip, by: '300ms', optional: true } },
    ...ask(client, root, expect),
    { wait: '100ms' },
  ];
}

function releaseBefore(skip: number): HiddenRunSetting {
  return scenario(
    `The holder releases just before request ${skip + 1} of acquire arrives`,
    ({ first, second, root }) => [
      ...lock(first, root),
      ...askSlowly(second, root, skip),
      ...unlock(first, root),
      ...takeTurn(second, root),
    ],
  );
}

function leaveBefore(skip: number): HiddenRunSetting {
  return scenario(
    `The client ahead leaves just before request ${skip + 1} of acquire arrives`,
    ({ first, second, third, root }) => [
      ...lock(first, root),
      ...enqueue(second, root, SESSION_ERRORS),
      ...askSlowly(third, root, skip),
      { [second]: 'close', async: true },
      { wait: '500ms' },
      ...unlock(first, root),
      ...takeTurn(third, root),
    ],
  );
}

function expireBefore(skip: number): HiddenRunSetting {
  return scenario(
    `The session expires just before request ${skip + 1} of acquire arrives`,
    ({ first, second, root }) => [
      ...lock(first, root),
      ...askSlowly(second, root, skip, SESSION_ERRORS),
      { expire: second },
      ...awaitTurn(second),
    ],
  );
}

function waiterLeaves({ first, second, third, root }: Cast, leave: Lines): Lines {
  return [
    ...lock(first, root),
    ...enqueue(second, root, SESSION_ERRORS),
    ...enqueue(third, root),
    ...leave,
    ...awaitTurn(second),
    { wait: '300ms' },
    ...write(first, root),
    ...unlock(first, root),
    ...takeTurn(third, root),
  ];
}

function overtake({ first, second, root }: Cast): Lines {
  return [
    { delay: { type: 'OP', ...ownCreate(second, root), by: '1s' } },
    ...ask(second, root),
    { wait: '100ms' },
    ...lock(first, root),
    { wait: '1200ms' },
    ...unlock(first, root),
    ...takeTurn(second, root),
  ];
}

function holderExpires({ first, second, third, root }: Cast, lateWrite: Lines): Lines {
  return [
    ...lock(first, root),
    ...enqueue(second, root),
    ...enqueue(third, root),
    { pause: first },
    { expire: first },
    ...awaitTurn(second),
    { resume: first },
    { until: `${first} is closed` },
    { open: first },
    { until: `${first} is connected` },
    ...lateWrite,
    { [first]: `unlock ${root}`, expect: ['ok', 'NONODE'], within },
    ...write(second, root),
    ...unlock(second, root),
    ...takeTurn(third, root),
  ];
}

/** The old session of 9 s expires after anything that `guardedSet` reads first, and before its write arrives. */
function writeArrivesLate({ first, second, root }: Cast, writeAfter: string, faults: Lines = []): Lines {
  return [
    ...lock(first, root),
    { open: first },
    { wait: writeAfter },
    ...enqueue(second, root),
    { [first]: 'sync /' },
    ...faults,
    { delay: { type: 'OP', client: first, op: 'setData', by: '5s', optional: true } },
    ...write(first, root, ['NONODE', 'CONNECTIONLOSS']),
    ...takeTurn(second, root),
  ];
}

/** The old session's znode has the same client's name, but belongs to another call. */
function holderStartsOver({ first, second, root }: Cast): Lines {
  return [
    ...lock(first, root),
    ...enqueue(second, root),
    { open: first },
    { until: `${first} is connected` },
    { 'lose-request': ownCreate(first, root) },
    ...ask(first, root),
    ...takeTurn(second, root),
    ...takeTurn(first, root),
  ];
}

function leaderCrashes({ first, second, third, root, below }: Cast): Lines {
  return [
    ...lock(first, root),
    ...enqueue(second, root),
    ...ask(third, root),
    { wait: `${below(5000)}us` },
    { kill: 'leader' },
    { wait: `${below(500)}ms` },
    { start: 'all' },
    { until: 'all serving' },
    ...unlock(first, root),
    ...takeTurn(second, root),
    ...takeTurn(third, root),
  ];
}
