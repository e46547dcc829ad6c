/**
 * Turns a visitor's attempt into the home page's animation. Copies of Alice's note fly from the leader to the servers
 * that lacked it.
 */

import { leaderWithFollower, type HomeState } from './state.ts';
import { chooseVerdict, type DataLossAttempt } from './verdict.ts';

export interface HomeAnimationStep {
  readonly moment: HomeState;
  /** Copies of Alice's note that are in flight, by server name. */
  readonly flights: readonly { readonly from: string; readonly to: string }[];
  /** Display time in milliseconds. */
  readonly ms: number;
}

/** How long a step is displayed, in milliseconds: one without movement, and one with notes in flight. */
const STILL_MS = 700;
const FLIGHT_MS = 1700;

export function buildAnimationSteps({ before, moments }: DataLossAttempt): readonly HomeAnimationStep[] {
  return moments.flatMap((moment, i) => {
    const old = moments[i - 1] ?? before;
    const leader = leaderWithFollower(moment);
    const hadNone = moment.servers.filter(
      ({ name, note }, at) => note !== 'none' && old.servers[at]?.note === 'none' && name !== leader?.name,
    );
    const step = { moment, flights: [], ms: STILL_MS };
    if (leader === null || hadNone.length === 0) return [step];

    const servers = moment.servers.map((server) =>
      hadNone.includes(server) ? { ...server, note: 'none' as const } : server,
    );
    const flights = hadNone.map(({ name }) => ({ from: leader.name, to: name }));
    return [{ moment: { ...moment, servers }, flights, ms: FLIGHT_MS }, step];
  });
}

/**
 * Returns the index of the first animation step from which the verdict on the last attempt stays true, and so can be
 * shown.
 */
export function firstVerdictStep(attempts: readonly DataLossAttempt[]): number {
  const last = attempts.at(-1);
  if (last === undefined) return 0;

  const { says } = chooseVerdict(attempts);
  const earlier = attempts.slice(0, -1);
  const steps = buildAnimationSteps(last);
  const isTrue = (step: HomeAnimationStep): boolean =>
    chooseVerdict([...earlier, { ...last, moments: [step.moment] }]).says === says;
  let first = steps.length;
  while (first > 0 && steps.slice(first - 1).every(isTrue)) first -= 1;
  return Math.min(first, steps.length - 1);
}
