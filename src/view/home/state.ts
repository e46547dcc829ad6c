/**
 * The state of the home page's demo: three servers, their links, and which of them have Alice's note on disk.
 * view-model.ts derives it from a run.
 */

export interface HomeServer {
  readonly name: string;
  /** on: the process is running. off: the process is stopped. dark: the server has no power. */
  readonly power: 'on' | 'off' | 'dark';
  readonly role: 'leads' | 'follows' | 'waits';
  /** The server's current epoch. */
  readonly epoch: number;
  /**
   * written: on this disk, but not yet on a majority.
   * saved: on this disk, and on a majority or confirmed to alice.
   */
  readonly note: 'none' | 'written' | 'saved';
}

export interface HomeState {
  readonly servers: readonly HomeServer[];
  /** The links that are cut, as pairs of server names. */
  readonly cuts: readonly (readonly [string, string])[];
  /** Name of the server that Alice is connected to; null for none. */
  readonly caller: string | null;
  /** Whether alice's write has been confirmed to her. */
  readonly isConfirmed: boolean;
}

/** Whether both servers are running and the link between them is intact. */
export function canCommunicate(
  { servers, cuts }: Pick<HomeState, 'servers' | 'cuts'>,
  one: string,
  other: string,
): boolean {
  const isOn = (name: string): boolean => servers.some((server) => server.name === name && server.power === 'on');
  return isOn(one) && isOn(other) && !cuts.some((ends) => ends.includes(one) && ends.includes(other));
}

/** Returns the leader that has at least one reachable follower; null for none. */
export function leaderWithFollower(moment: HomeState): HomeServer | null {
  const { servers } = moment;
  const leads = ({ name, role }: HomeServer): boolean =>
    role === 'leads' && servers.some((other) => other.role === 'follows' && canCommunicate(moment, name, other.name));
  return servers.find(leads) ?? null;
}

/**
 * Whether every server that can reach the leader follows it. Without a leader, whether no two servers can reach each
 * other.
 */
export function isEnsembleSettled(moment: HomeState): boolean {
  const leader = leaderWithFollower(moment);
  const names = moment.servers.map(({ name }) => name);
  if (leader === null) {
    return !names.some((one) => names.some((other) => one !== other && canCommunicate(moment, one, other)));
  }
  return moment.servers.every(
    ({ name, role }) => name === leader.name || role === 'follows' || !canCommunicate(moment, name, leader.name),
  );
}
