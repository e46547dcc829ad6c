/**
 * Lab 1's situations. Any order of the IDs may break a tie, so the scripts name servers by their roles, and give each
 * role to both followers.
 */

import type { HiddenRunSetting } from '../lab.ts';
import { logAlone, moveTo, situation, startAndServe, write, type Lines } from './script.ts';

const START: Lines = [{ until: 'all serving' }, ...write(8), { pick: 'leader', as: 'old' }];

/** `behind` and `ahead` have to elect `ahead` by themselves. Then the third server returns. */
const ELECT: Lines = [{ kill: 'all' }, ...startAndServe('behind, ahead'), ...write(1), { start: 'all' }];
const NEXT_EPOCH: Lines = [{ kill: 'all' }, ...startAndServe('all')];
const MISSED_EPOCH: Lines = [{ kill: 'all' }, ...startAndServe('old, ahead'), ...write(1), ...ELECT];

const HISTORIES: Readonly<Record<string, Lines>> = {
  'has missed a write': [{ kill: 'behind' }, ...write(1), ...ELECT],
  'has missed an election': [{ kill: 'all' }, ...startAndServe('old, ahead'), ...ELECT],
  'has missed an election and its writes': MISSED_EPOCH,
};

function pickFollowers(lower: string, higher: string): Lines {
  return [
    { pick: 'follower', as: lower },
    { pick: `followers except ${lower}`, as: higher },
  ];
}

/** The longest log belongs to a deposed leader, which `other` has to beat although the newer epoch has no writes. */
function olderEpoch(other: string): Lines {
  return [
    ...START,
    ...pickFollowers('lower', 'higher'),
    ...logAlone('old', 2),
    { until: 'new leader' },
    { until: 'lower, higher serving' },
    { kill: 'all' },
    ...startAndServe(`old, ${other}`),
    { start: 'all' },
  ];
}

const serverNames = (count: number): string[] => Array.from({ length: count }, (_, i) => `s${i + 1}`);

/** The smallest majority loses power and has to recover without the others. */
function bareMajority(servers: number, running: readonly string[]): HiddenRunSetting {
  const lines = [
    ...START,
    { 'power-loss': 'all' },
    { disconnect: 'alice' },
    ...startAndServe(running.join(', ')),
    ...write(1),
    { start: 'all' },
  ];
  return situation(`Only ${running.join(', ')} of ${servers} servers restart after a power failure`, lines, {
    ensemble: { servers },
  });
}

/**
 * The leader's side is as large as it can be without a majority. Whatever it commits there is lost when the other
 * servers take over.
 */
function leaderInMinority(servers: number): HiddenRunSetting {
  const side = servers > 3 ? ['alice', 'old', 'friend'] : ['alice', 'old'];
  const others = servers > 3 ? 'all except old except friend' : 'all except old';
  const lines = [
    ...START,
    { pick: 'follower', as: 'friend' },
    { pick: others, as: 'others' },
    ...moveTo('old'),
    { partition: [side, ['others']] },
    { alice: 'create /minority', async: true },
    { wait: '100ms' },
    { 'power-loss': 'all' },
    { heal: 'all' },
    { disconnect: 'alice' },
    { start: 'others' },
    // The script can't wait for a leader, because two of four servers mustn't elect one.
    { wait: '3s' },
    { start: 'all' },
  ];
  return situation(`A partition leaves the leader of ${servers} servers without a majority`, lines, {
    ensemble: { servers },
  });
}

export const VOTE_SITUATIONS: readonly HiddenRunSetting[] = [
  ...(['lower', 'higher'] as const).flatMap((id) => {
    const roles = id === 'lower' ? pickFollowers('behind', 'ahead') : pickFollowers('ahead', 'behind');
    const name = (what: string): string => `The follower with the ${id} ID ${what}`;
    return [
      ...Object.entries(HISTORIES).map(([what, lines]) => situation(name(what), [...START, ...roles, ...lines])),
      situation(name('has joined a new epoch, but missed its first write'), [
        ...START,
        ...NEXT_EPOCH,
        ...roles,
        { kill: 'behind' },
        ...write(1),
        ...ELECT,
      ]),
      situation(name('has a newer epoch than a deposed leader with a longer log'), olderEpoch(id)),
    ];
  }),
  ...[3, 4, 5].flatMap((servers) => {
    const majority = Math.floor(servers / 2) + 1;
    const names = serverNames(servers);
    return [
      bareMajority(servers, names.slice(0, majority)),
      bareMajority(servers, names.slice(-majority)),
      leaderInMinority(servers),
    ];
  }),
];

export const TENTH_EPOCH: HiddenRunSetting = situation('A server has missed the tenth epoch', [
  { until: 'all serving' },
  { repeat: 8, do: NEXT_EPOCH },
  ...START,
  ...pickFollowers('behind', 'ahead'),
  ...MISSED_EPOCH,
]);
