/** Explains a workload's outage through the one wait that it measures. */
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { ongoingOutages, type Wait } from '../../measurements/outages.ts';
import type { MeasurementState } from '../../measurements/state.ts';
import type { Threshold } from '../../scenario/workloads/measurement-names.ts';
import { decisive, stepOf, type Account } from './account.ts';
import { causeOf } from './cause.ts';
import { findNotes, type Scene } from './record.ts';
import { quorumHistory } from './servers.ts';
import { accountForConnection, connectionHistory } from './connection.ts';

/** By the name of the measurement, such as `app outage`. */
export type LongestWaits = Map<string, Wait>;

export function recordLongestWaits(longest: LongestWaits, { changes }: MeasurementState): void {
  for (const change of changes ?? []) if (change.type === 'waited') keepIfLonger(longest, change.wait);
}

function keepIfLonger(longest: LongestWaits, wait: Wait): void {
  const name = `${wait.workload} outage`;
  const known = longest.get(name);
  if (known === undefined || wait.to - wait.from > known.to - known.from) longest.set(name, wait);
}

/** Undefined unless the threshold is an upper limit on an outage, and a wait has reached it. */
export function findLongestWait(ended: LongestWaits, state: MeasurementState, ensemble: Ensemble, threshold: Threshold): Wait | undefined {
  const longest = new Map(ended);
  for (const wait of ongoingOutages(state, ensemble)) keepIfLonger(longest, wait);
  const wait = longest.get(threshold.name);
  return wait !== undefined && threshold.than === 'below' && wait.to - wait.from >= threshold.limit ? wait : undefined;
}

export function accountForWait(scene: Scene, { node, from, to, isUnfinished }: Wait): Account {
  const { names, evidence, failedConnects } = scene;
  const isDuring = ({ at }: { readonly at: number }): boolean => at >= from && at <= to;
  const since = evidence.entries.findLast(({ at }) => at < from)?.event ?? 0;
  const attempt = failedConnects.findLast((each) => each.node === node && isDuring(each));
  const steps = [
    ...connectionHistory(scene, node, since),
    ...quorumHistory(
      scene,
      [
        node,
        ...findNotes(scene, 'client-state', node)
          .filter(isDuring)
          .flatMap(({ note }) => note.server ?? []),
      ],
      since,
    ),
    ...(attempt === undefined ? [] : [stepOf(scene, attempt)]),
  ].filter(({ at }) => at <= to);
  const leader = findNotes(scene, 'established').findLast(isDuring);
  const facts = {
    client: names.node(node),
    from,
    to: isUnfinished ? null : to,
    leader: leader ? { name: names.node(leader.node), at: leader.at } : null,
  };
  const because = isUnfinished && to >= scene.ensemble.world.now ? accountForConnection(scene, node).cause : null;
  return {
    cause: causeOf('longest-wait', facts, { because }),
    // What was already wrong when the wait began must survive a long history.
    steps: steps.map((step) => (step.at <= from ? decisive(step) : step)),
  };
}
