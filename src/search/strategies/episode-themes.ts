/**
 * The `themes` strategy: each run focuses on one theme, to reach sequences that randomly combined fault patterns rarely
 * produce. The themes follow past ZooKeeper bugs: joining during writes, failed elections, fuzzy or damaged snapshots,
 * ending sessions, and competing recipes. Times, targets, and faults are random.
 */

import { unreachable } from '../../base/assert.ts';
import { makeKey, streamOf } from '../../base/random.ts';
import type { EpisodeMove } from './episode-moves.ts';
import {
  SESSION_SETUP_MOVES,
  withFixedEnsemble,
  finalCheckMoves,
  EPISODE_OBSERVATION_US,
  type EpisodeConfig,
} from './episodes.ts';
import {
  makeRandomInt,
  pickFrom,
  SHORT_TIMEOUT_ENSEMBLE,
  FAST_RETRANSMIT_NETWORK,
  type RandomInt,
  type FixedEnsemble,
  type ScenarioHeader,
} from './plan.ts';
import {
  expiringZnodeMoves,
  sharedFollowerMoves,
  competingRecipeMoves,
  REQUEST_BURST_LIMITS,
  requestBurstMoves,
  sessionEndMoves,
  syncThenReadMoves,
  changingServerMoves,
  watchRaceMoves,
} from './theme-clients.ts';
import {
  WAIT_FOR_REPLIES,
  CREATE_TEST_ZNODE,
  FINISH_PENDING_CALLS,
  REOPEN_SESSIONS,
  drawWriteMoves,
} from './theme-moves.ts';
import {
  failedElectionMoves,
  divergedLogMoves,
  REJOIN_STATES,
  rejoinMoves,
  repeatedAckMoves,
  resyncMoves,
  unreplicatedWriteMoves,
} from './theme-replication.ts';
import {
  damagedSnapshotMoves,
  recreatedNodeMoves,
  fuzzySnapshotMoves,
  unfinishedSnapshotMoves,
} from './theme-snapshots.ts';

const COMMON_THEMES = [...REJOIN_STATES, 'epochs', 'snapshots', 'sessions', 'programs'] as const;
const THEMES = [
  ...COMMON_THEMES,
  ...COMMON_THEMES,
  'snapshots',
  'snapshots',
  'stray',
  'stray',
  'holes',
  'questions',
  'questions',
] as const;
type Theme = (typeof THEMES)[number];

const CONFIG_STREAM = streamOf('themes');

/** Time within which the longest session of the theme `sessions` must have expired, in microseconds. */
const EXPIRY_US = 4_000_000;

export function drawThemeConfig(seed: string, fixed: FixedEnsemble | null = null): EpisodeConfig {
  const below = makeRandomInt(makeKey(`themes ${seed}`), CONFIG_STREAM);
  const theme = pickFrom(below, THEMES);
  const { servers = '3', observers = '0', ...settings } = drawThemeSettings(theme, below);
  const usesRecipes = theme === 'programs';
  const timeout = drawSessionTimeout(theme, below);
  const head: ScenarioHeader = {
    mode: pickFrom(below, ['fine', 'fine', 'fine', 'coarse'] as const),
    ensemble: { servers, observers, ...SHORT_TIMEOUT_ENSEMBLE, preAllocSize: '0', ...settings },
    network: FAST_RETRANSMIT_NETWORK,
    clients: ['c1', 'c2', 'c3'].map((name) => ({ name, timeout, connectDelay: '100ms' })),
  };

  const moves: EpisodeMove[] = [...SESSION_SETUP_MOVES];
  if (usesRecipes) moves.push({ type: 'operate', kind: 'places', near: null }, WAIT_FOR_REPLIES);
  for (let n = 1 + below(4); n > 0; n--) moves.push(...drawRound(theme, below));
  if (usesRecipes) moves.push({ type: 'end-clients' }, { type: 'start-all' });

  // Kill a client and create container and TTL znodes, so that the session and those znodes must expire during the rest
  // of the run.
  if (theme === 'sessions') moves.push(...expiringZnodeMoves(), { type: 'client', what: 'kill', to: 'any', who: 0 });
  const config: EpisodeConfig = {
    seed,
    flavor: 'themes',
    voters: Number(servers),
    observers: Number(observers),
    clients: head.clients.length,
    head,
    moves: [
      ...moves,
      { type: 'calm' },
      ...(theme === 'questions'
        ? requestBurstMoves(below)
        : [...(theme === 'sessions' ? sharedFollowerMoves() : []), ...finalCheckMoves(below)]),
    ],
    watchUs: theme === 'sessions' ? EXPIRY_US : EPISODE_OBSERVATION_US,
  };

  return fixed === null ? config : withFixedEnsemble(config, fixed);
}

function drawSessionTimeout(theme: Theme, below: RandomInt): string {
  if (theme === 'programs' || theme === 'sessions') return pickFrom(below, ['600ms', '1200ms']);
  // A ping can wake a stuck server. With this timeout, pings are further apart than the liveness deadline (I-LIVE), so
  // they can't hide a stuck request.
  return theme === 'questions' ? '20s' : '4s';
}

/** Returns ensemble settings that make the theme's situation more frequent. */
function drawThemeSettings(theme: Theme, below: RandomInt): Readonly<Record<string, string>> {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  switch (theme) {
    case 'behind':
      // With these limits only a snapshot can bring the server up to date.
      return {
        commitLogCount: pick(['1', '2']),
        snapshotSizePermille: '-1',
        forceSnapshotSync: pick(['false', 'false', 'true']),
      };
    case 'ahead':
      return { commitLogCount: pick(['2', '500', '500', '500']), snapshotSizePermille: pick(['-1', '330']) };
    case 'unwritten':
      // With five servers a quorum remains without the slow leader. The small commit log makes the leader read its log
      // file.
      return { servers: pick(['3', '5', '5']), commitLogCount: pick(['1', '1', '2']), snapshotSizePermille: '330' };
    case 'stray':
      return { commitLogCount: pick(['1', '1', '2']), snapshotSizePermille: pick(['-1', '-1', '330']) };
    case 'holes':
      return { servers: '5', snapshotSizePermille: '330' };
    case 'epochs':
      return { observers: pick(['0', '1', '1']) };
    case 'snapshots':
      return {
        snapCount: pick(['2', '3', '4']),
        commitLogCount: pick(['1', '2', '500']),
        snapshotSizePermille: pick(['-1', '330']),
        ...(below(2) === 0 ? { purgeInterval: '1h' } : {}),
      };
    case 'questions':
      return REQUEST_BURST_LIMITS;
    case 'sessions':
    case 'programs':
      return {};
    default:
      return unreachable(theme);
  }
}

function drawRound(theme: Theme, below: RandomInt): EpisodeMove[] {
  switch (theme) {
    case 'behind':
    case 'ahead':
    case 'unwritten':
      return rejoinMoves(theme, below);
    case 'stray':
      return pickFrom(below, [unreplicatedWriteMoves, resyncMoves])(below);
    case 'holes':
      return pickFrom(below, [divergedLogMoves, repeatedAckMoves])(below);
    case 'epochs':
      return failedElectionMoves(below);
    case 'snapshots':
      return pickFrom(below, [
        damagedSnapshotMoves,
        fuzzySnapshotMoves,
        fuzzySnapshotMoves,
        recreatedNodeMoves,
        recreatedNodeMoves,
        unfinishedSnapshotMoves,
      ])(below);
    case 'sessions':
      return [
        ...REOPEN_SESSIONS,
        CREATE_TEST_ZNODE,
        ...FINISH_PENDING_CALLS,
        ...pickFrom(below, [
          sessionEndMoves,
          sessionEndMoves,
          watchRaceMoves,
          watchRaceMoves,
          changingServerMoves,
          syncThenReadMoves,
        ])(below),
      ];
    case 'programs':
      return competingRecipeMoves(below);
    case 'questions':
      return [CREATE_TEST_ZNODE, ...drawWriteMoves(below, 6, null), WAIT_FOR_REPLIES];
    default:
      return unreachable(theme);
  }
}
