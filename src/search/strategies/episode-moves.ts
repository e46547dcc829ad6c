/**
 * Moves (abstract test steps) of the `episodes` strategy. Replication bugs take several epochs to show, so moves are
 * grouped into fault patterns, such as "a write that only the leader logs, then a crash of the leader". Each run draws
 * its patterns, their number, and the time and target of every move.
 */

import type { Action } from '../../actions/action.ts';
import { unreachable } from '../../base/assert.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { COMMIT, COMMIT_WORKER, FOLLOWER_REQUEST, PREP, SESSION_TRACKER } from '../../zookeeper/server/thread-kinds.ts';
import {
  LEARNER_HANDLER,
  LEARNER_HANDLER_SENDER,
  QUORUM_PEER,
  SNAPSHOT,
  SYNC,
  WORKER_RECEIVER,
} from '../../zookeeper/zab/thread-kinds.ts';
import type { Workload } from './generated-operations.ts';
import { pickFrom, type RandomInt } from './plan.ts';

/**
 * Target of a move, resolved when the move is made. `touched` is the target of the previous move. `joining` is a
 * running server that has not joined a leader yet.
 */
export type TargetRole = 'leader' | 'follower' | 'touched' | 'joining' | 'down' | 'up' | 'any';

/**
 * Events after which a crash can be triggered. Most are disk and network effects that matter for recovery. `learn` is a
 * change that exists only in memory.
 */
export const CRASH_TRIGGERS = ['write', 'append', 'rename', 'sync', 'send', 'learn', 'any'] as const;
/**
 * Event after which a fault can be injected. `catch-up`: a transaction was applied during synchronization. `answer` and
 * `event`: a reply or a watch event reached one of the server's clients. `stepOf`: a thread of this kind took a step.
 * With `isNewest`, only the newest such thread counts. `messageTo`: any server sent a message to the client with this
 * index. The fault hits that server. `messageTypesOneIn`: the server sent or received a message. Only a random subset
 * of the message types counts, so that rare ones get hit too.
 */
export type FaultTrigger =
  | (typeof CRASH_TRIGGERS)[number]
  | 'catch-up'
  | 'answer'
  | 'event'
  | { readonly stepOf: number; readonly isNewest?: boolean }
  | { readonly messageTo: number }
  | { readonly messageTypesOneIn: number };

/**
 * Events at which a synchronizing learner is interrupted. `rename` is drawn most often, because later steps rely on
 * renamed files.
 */
const SYNC_INTERRUPT_TRIGGERS: readonly FaultTrigger[] = ['rename', 'rename', 'append', 'sync', 'send', 'learn', 'any'];

export type Disturbance =
  | { readonly type: 'kill' | 'stop' | 'pause' | 'resume' | 'start' | 'isolate' }
  /** Kills all other servers. With `power` they also lose unsynced data. */
  | { readonly type: 'kill-others'; readonly power?: boolean }
  /**
   * Breaks the server's connection to the leader. With `atOnce` both ends notice immediately and packets in flight are
   * lost.
   */
  | { readonly type: 'break'; readonly atOnce?: boolean }
  /**
   * Breaks the server's connection to client number `who`. Only the first `keep` of the messages on their way to the
   * client arrive.
   */
  | { readonly type: 'break-client'; readonly who: number; readonly keep: number }
  /** Makes every snapshot of the server unreadable. */
  | { readonly type: 'damage' }
  | { readonly type: 'power-loss'; readonly keep: 'none' | 'drawn' | 'all'; readonly tearsMiddle?: true }
  | {
      readonly type: 'disk';
      readonly what: 'failing' | 'full' | 'slow' | 'late-names' | 'healthy';
      readonly draw: number;
    }
  /** Stalls all threads of a kind, or only the newest one. */
  | { readonly type: 'stall'; readonly kind: number; readonly newest: boolean; readonly forUs: number }
  /** Stalls all threads of a kind on the servers other than this one and the leader. */
  | { readonly type: 'stall-others'; readonly kind: number; readonly forUs: number }
  | { readonly type: 'delay'; readonly towards: TargetRole; readonly byUs: number; readonly skip: number };

/**
 * States to wait for.
 * `synchronising`: some server is being synchronized.
 * `answered`: every client has its replies.
 */
export type AwaitedState = 'led' | 'joined' | 'synchronising' | 'answered';

export type EpisodeMove =
  | { readonly type: 'wait'; readonly us: number }
  | { readonly type: 'until'; readonly what: AwaitedState; readonly withinUs: number }
  /**
   * A random operation by a random client. `kind` selects the generator. `near` restricts the choice to that server's
   * clients; null allows all.
   */
  | {
      readonly type: 'operate';
      readonly kind: 'write' | 'read' | 'service' | 'places' | 'recipe' | Workload;
      readonly near: TargetRole | null;
    }
  /** A specific operation, sent by client number `who`. */
  | { readonly type: 'invoke'; readonly who: number | 'last'; readonly operation: Submission }
  | {
      readonly type: 'client';
      readonly what: 'move' | 'disconnect' | 'kill' | 'start' | 'pause' | 'resume' | 'open';
      readonly to: TargetRole;
      /**
       * Index of the client; random if omitted. `last` is the last client, which may be an extra one that other moves
       * don't use.
       */
      readonly who?: number | 'last';
    }
  | { readonly type: 'do'; readonly role: TargetRole; readonly what: Disturbance }
  /**
   * Applies `what` right after an event of kind `progress`. Each such event triggers it with a chance of one in
   * `oneIn`.
   */
  | {
      readonly type: 'after';
      readonly role: TargetRole;
      readonly progress: FaultTrigger;
      readonly oneIn: number;
      readonly what: Disturbance;
    }
  /**
   * An action of a verb that no other move covers. `server` is the move's target, and `client` a random one. A hunt
   * counts it as `fault`.
   */
  | {
      readonly type: 'act';
      readonly role: TargetRole;
      readonly action: (server: number, client: number) => Action;
      readonly fault?: string;
    }
  | { readonly type: 'start-all' }
  /**
   * `last-writes`: one client changes all the workload's znodes in one transaction, so every watch on them must fire.
   * `last-reads`: each client reads.
   */
  | { readonly type: 'last-writes' | 'last-reads' }
  /** Kills all clients, so that they release their locks and stop waiting. */
  | { readonly type: 'end-clients' }
  | { readonly type: 'kill-all'; readonly power: boolean }
  /**
   * Lets only a majority of the voters run, so that knowledge must pass from one quorum to the next. `away` is the
   * index of the first voter left out; random if omitted.
   */
  | { readonly type: 'quorum'; readonly away?: number }
  /** Kills the servers that are up, and starts those that are down. */
  | { readonly type: 'swap' }
  /** Makes all links lose packets until the faults are cleared. */
  | { readonly type: 'packet-loss'; readonly perMillion: number }
  | { readonly type: 'heal' }
  | { readonly type: 'calm' };

export const FAULT_PATTERNS = [
  'writes',
  'reads',
  'crash-at-work',
  'crash-in-sync',
  'break-in-sync',
  'alone',
  're-elect',
  'lag',
  'pause',
  'stall',
  'delay',
  'power',
  'disk',
  'clients',
  'crash-at-client',
  'restart-all',
  'snapshots',
  'quorum',
] as const;
export type FaultPattern = (typeof FAULT_PATTERNS)[number];

/**
 * Kinds of threads to stall. These are the ones that race with each other in ZooKeeper. Repeated entries are drawn more
 * often.
 */
const STALLABLE_THREADS = [
  SYNC,
  SYNC,
  SYNC,
  SYNC,
  QUORUM_PEER,
  COMMIT,
  COMMIT_WORKER,
  PREP,
  LEARNER_HANDLER,
  LEARNER_HANDLER_SENDER,
  FOLLOWER_REQUEST,
  SNAPSHOT,
  WORKER_RECEIVER,
  SESSION_TRACKER,
] as const;

const READ: EpisodeMove = { type: 'operate', kind: 'read', near: null };
const BREAK: Disturbance = { type: 'break' };
const CRASH_TARGETS = ['leader', 'follower', 'any'] as const;
/** Messages to a client that trigger a crash of its server. */
const CLIENT_MESSAGE_TRIGGERS = ['answer', 'event'] as const;

const PAUSES_US = [0, 300, 1500, 6000, 30_000, 200_000] as const;
const STALLS_US = [2000, 10_000, 60_000, 300_000, 1_500_000] as const;

export function drawPatternMoves(pattern: FaultPattern, below: RandomInt): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const moment = (): EpisodeMove => ({ type: 'wait', us: pick(PAUSES_US) });
  const writes = (most: number, near: TargetRole | null = null): EpisodeMove[] =>
    Array.from({ length: 1 + below(most) }, () => [{ type: 'operate', kind: 'write', near } as const, moment()]).flat();
  const crash = (): Disturbance =>
    below(3) === 0 ? { type: 'power-loss', keep: pick(['none', 'drawn']) } : { type: 'kill' };
  const comeback = (): EpisodeMove[] =>
    below(2) === 0 ? [moment(), { type: 'do', role: 'touched', what: { type: 'start' } }] : [];
  const start: EpisodeMove = { type: 'do', role: 'down', what: { type: 'start' } };
  const after = (role: TargetRole, what: Disturbance, progress?: FaultTrigger) =>
    drawTriggeredFault(below, role, what, progress);
  const settle = (): EpisodeMove => drawRecoveryWait(below);
  switch (pattern) {
    case 'writes':
      return writes(4);
    case 'reads':
      return [
        { type: 'operate', kind: pick(['read', 'service'] as const), near: pick(['any', 'follower', 'touched']) },
        moment(),
      ];
    case 'crash-at-work':
      return [...writes(3), after(pick(['leader', 'follower', 'any']), crash()), ...comeback()];
    case 'crash-in-sync':
      return [start, after(pick(['touched', 'touched', 'leader']), crash()), ...comeback()];
    case 'break-in-sync':
      return [start, ...writes(2), after('touched', { type: 'break' }), settle(), ...writes(1)];
    case 'alone':
      return leaderOnlyWriteMoves(below, writes, crash);
    case 're-elect':
      return [{ type: 'do', role: 'leader', what: { type: 'kill' } }, ...comeback(), settle(), ...writes(1)];
    case 'lag':
      return [
        { type: 'do', role: pick(['follower', 'any']), what: crash() },
        ...writes(4),
        moment(),
        start,
        ...writes(1),
      ];
    case 'pause':
      return pauseMoves(below, writes);
    case 'stall':
      return [{ type: 'do', role: pick(['leader', 'follower', 'touched']), what: drawStall(below) }, ...writes(2)];
    case 'delay':
      return [{ type: 'do', role: pick(['leader', 'any']), what: drawDelay(below) }, ...writes(2)];
    case 'power':
      return [
        ...writes(2),
        after('any', { type: 'power-loss', keep: pick(['none', 'none', 'drawn']) }),
        ...maybeSecondPowerLoss(below),
        { type: 'start-all' },
      ];
    case 'disk':
      return [
        ...diskMoves(below, writes),
        ...comeback(),
        { type: 'do', role: 'touched', what: { type: 'disk', what: 'healthy', draw: 0 } },
      ];
    case 'clients':
      return [
        {
          type: 'client',
          what: pick(['move', 'move', 'disconnect', 'kill', 'start']),
          to: pick(['any', 'follower', 'touched']),
        },
        ...writes(1),
      ];
    case 'crash-at-client':
      return [
        READ,
        ...writes(3),
        after(pick(CRASH_TARGETS), below(3) === 0 ? BREAK : crash(), pick(CLIENT_MESSAGE_TRIGGERS)),
        ...writes(1),
        ...comeback(),
      ];
    case 'restart-all':
      return [{ type: 'kill-all', power: below(3) === 0 }, moment(), { type: 'start-all' }, settle(), ...writes(1)];
    case 'quorum':
      return quorumMoves(below, writes, crash, settle);
    case 'snapshots':
      return [...writes(4), ...writes(4), after('any', crash(), 'write'), start];
    default:
      return unreachable(pattern);
  }
}

function drawTriggeredFault(
  below: RandomInt,
  role: TargetRole,
  what: Disturbance,
  trigger?: FaultTrigger,
): EpisodeMove {
  const progress = trigger ?? pickFrom(below, CRASH_TRIGGERS);
  return { type: 'after', role, progress, oneIn: pickFrom(below, [1, 2, 4, 8]), what };
}

/**
 * Inserts operations of recipes between the other moves. A client may wait for a lock as long as its holder lives.
 * Therefore all clients are killed before liveness is checked.
 */
export function addRecipeMoves(moves: EpisodeMove[], first: number, below: RandomInt): void {
  const places: EpisodeMove = { type: 'operate', kind: 'places', near: null };
  moves.splice(first, 0, places, { type: 'wait', us: 1000 }, { type: 'until', what: 'answered', withinUs: 300_000 });
  for (let n = 6 + below(12); n > 0; n--) {
    const together = Array.from({ length: 1 + below(4) }, (): EpisodeMove => ({
      type: 'operate',
      kind: 'recipe',
      near: null,
    }));
    // Repeats the creation of the parent nodes, because the first attempt may have lost its connection.
    if (below(4) === 0) together.unshift(places);
    moves.splice(first + 3 + below(moves.length - first - 2), 0, ...together, {
      type: 'wait',
      us: pickFrom(below, PAUSES_US),
    });
  }
  moves.push({ type: 'end-clients' }, { type: 'start-all' });
}

function drawRecoveryWait(below: RandomInt): EpisodeMove {
  const what = pickFrom(below, ['led', 'joined', 'joined'] as const);
  return { type: 'until', what, withinUs: pickFrom(below, [400_000, 3_000_000, 3_000_000]) };
}

type DrawWrites = (most: number, near?: TargetRole | null) => EpisodeMove[];

/** Pauses a server. The pause may be shorter or longer than its connections' timeouts. */
function pauseMoves(below: RandomInt, writes: DrawWrites): EpisodeMove[] {
  return [
    { type: 'do', role: pickFrom(below, ['leader', 'any'] as const), what: { type: 'pause' } },
    { type: 'wait', us: pickFrom(below, [100_000, 900_000, 2_500_000]) },
    ...writes(2),
    { type: 'do', role: 'touched', what: { type: 'resume' } },
    ...writes(1, 'touched'),
  ];
}

function diskMoves(below: RandomInt, writes: DrawWrites): EpisodeMove[] {
  const what = pickFrom(below, ['failing', 'full', 'slow'] as const);
  return [{ type: 'do', role: 'any', what: { type: 'disk', what, draw: below(1000) } }, ...writes(3)];
}

/**
 * Creates writes that only the leader has logged. The other servers are down or cut off, and the leader is away when
 * they continue.
 */
function leaderOnlyWriteMoves(below: RandomInt, writes: DrawWrites, crash: () => Disturbance): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const away: Disturbance = pick([{ type: 'isolate' }, { type: 'isolate' }, { type: 'kill-others' }] as const);
  const gone: EpisodeMove =
    below(3) === 0
      ? { type: 'after', role: 'touched', progress: 'sync', oneIn: 1 + below(3), what: crash() }
      : { type: 'do', role: 'touched', what: crash() };

  const back: EpisodeMove[] = pick([
    [{ type: 'start-all' }],
    [{ type: 'heal' }, { type: 'do', role: 'touched', what: { type: 'start' } }],
    [{ type: 'heal' }, { type: 'until', what: 'led', withinUs: 3_000_000 }],
    [
      { type: 'until', what: 'led', withinUs: 3_000_000 },
      { type: 'heal' },
      { type: 'do', role: 'touched', what: { type: 'start' } },
    ],
  ] as const).slice();

  const death: EpisodeMove[] = below(3) === 0 ? [] : [gone];
  return [
    { type: 'do', role: 'leader', what: away },
    ...writes(2, 'touched'),
    { type: 'wait', us: pick([500, 3000, 20_000]) },
    ...death,
    { type: 'wait', us: pick([500, 20_000, 900_000]) },
    ...back,
    ...(below(2) === 0 ? writes(2) : []),
  ];
}

/**
 * Switches to a different majority and draws its outcome from QUORUM_OUTCOMES. Half of the time, one of its servers is
 * slowed down.
 */
function quorumMoves(
  below: RandomInt,
  writes: DrawWrites,
  crash: () => Disturbance,
  settle: () => EpisodeMove,
): EpisodeMove[] {
  const moves: EpisodeMove[] = [{ type: 'quorum' }];
  if (below(2) === 0) moves.push({ type: 'do', role: 'touched', what: drawSlowdown(below) });
  switch (pickFrom(below, QUORUM_OUTCOMES)) {
    case 'works':
      return [
        ...moves,
        settle(),
        ...writes(2),
        { type: 'until', what: 'answered', withinUs: pickFrom(below, [30_000, 300_000, 300_000]) },
      ];
    case 'interrupted':
      return [
        ...moves,
        { type: 'until', what: 'synchronising', withinUs: 2_000_000 },
        {
          type: 'after',
          role: pickFrom(below, ['touched', 'touched', 'up'] as const),
          progress: pickFrom(below, SYNC_INTERRUPT_TRIGGERS),
          oneIn: pickFrom(below, [1, 1, 2, 3]),
          what: below(4) === 0 ? { type: 'break' } : crash(),
        },
      ];
    case 'diverges':
      return [
        ...moves,
        settle(),
        { type: 'do', role: 'leader', what: { type: 'kill-others' } },
        ...writes(1, 'touched'),
        { type: 'wait', us: pickFrom(below, [500, 3000, 20_000]) },
        { type: 'do', role: 'touched', what: crash() },
      ];
    case 'unled':
      return [
        ...moves,
        {
          type: 'after',
          role: 'up',
          progress: pickFrom(below, ['rename', 'send', 'learn'] as const),
          oneIn: pickFrom(below, [1, 2, 8]),
          what: crash(),
        },
        { type: 'kill-all', power: false },
      ];
    case 'established':
      return [
        ...moves,
        { type: 'until', what: 'led', withinUs: 2_000_000 },
        { type: 'wait', us: pickFrom(below, [0, 0, 300, 3000]) },
        { type: 'do', role: pickFrom(below, ['touched', 'touched', 'leader', 'up'] as const), what: crash() },
      ];
    default:
      return moves;
  }
}

/**
 * What can happen to a new majority.
 * `works`: it commits writes.
 * `interrupted`: a server fails during synchronization.
 * `established`: a server fails just after the leader is established.
 * `diverges`: only the leader logs a write.
 * `unled`: no leader emerges.
 * Repeated entries are drawn more often.
 */
const QUORUM_OUTCOMES = [
  ...([
    'works',
    'works',
    'works',
    'interrupted',
    'interrupted',
    'interrupted',
    'established',
    'established',
    'established',
  ] as const),
  ...(['diverges', 'diverges', 'unled'] as const),
];

function drawSlowdown(below: RandomInt): Disturbance {
  return below(4) === 0 ? { type: 'disk', what: 'slow', draw: below(1000) } : drawStall(below);
}

function maybeSecondPowerLoss(below: RandomInt): EpisodeMove[] {
  return below(2) === 0 ? [] : [{ type: 'do', role: 'any', what: { type: 'power-loss', keep: 'none' } }];
}

function drawStall(below: RandomInt): Disturbance {
  return {
    type: 'stall',
    kind: STALLABLE_THREADS[below(1000) % STALLABLE_THREADS.length] ?? SYNC,
    newest: false,
    forUs: pickFrom(below, STALLS_US),
  };
}

function drawDelay(below: RandomInt): Disturbance {
  return {
    type: 'delay',
    towards: pickFrom(below, ['leader', 'follower', 'touched', 'any'] as const),
    byUs: 2000 + below(80_000),
    skip: below(6),
  };
}
