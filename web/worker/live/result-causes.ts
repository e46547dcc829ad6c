/** Lists what happened from a fault to the recovery, for the result card. */
import { makeNameLookup } from '../../../src/ensemble/names.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { eventsBetween } from '../../../src/simulation/timeline.ts';
import { isNarrated, needsSubject } from '../../../src/text/narration/narrate.ts';
import { narrateBriefly } from '../../../src/text/narration/event-lines.ts';
import type { CausalStep } from '../../../src/view/causes/evidence.ts';
import { countUpToEvent } from '../../../src/view/record/binary-search.ts';
import { obstaclesBegunAt } from '../../../src/view/record/fault-spans.ts';
import { truncateRowText } from '../../../src/view/timeline/event-row.ts';
import { describeIsolation } from '../../../src/view/timeline/key-event-list.ts';
import { allCauses } from '../causes.ts';
import { activeBranch, headEnsemble, type Session } from '../session.ts';
import { expiryText } from '../../text/application.ts';

const CAUSES_MAX = 12;
const TURNING_POINTS: ReadonlySet<string> = new Set(['acted', 'node-down', 'left-role', 'sync-plan', 'client-state', 'session-expired']);

/**
 * Lists the key events behind the fault result at `event`: the causes of the new leader if there was an election, or else of the first lost
 * client connection. The list ends with the first write that was answered after a stall.
 */
export function resultCauses(session: Session, event: number): CausalStep[] {
  const { eventLog } = activeBranch(session);
  const { faults, requests, steps } = eventLog.live;
  const result = faults.results.find((each) => each.event === event);
  if (result === undefined) return [];
  const [first] = result.faults;
  const during = <T extends { readonly event: number }>(list: readonly T[]): readonly T[] =>
    list.slice(countUpToEvent(list, first.event), countUpToEvent(list, event));
  const roles = during(eventLog.lanes.phases);
  const effect = roles.findLast(({ role }) => role === 'leader') ?? during(faults.interruptions)[0] ?? roles.at(-1);
  const chain = effect === undefined ? [] : allCauses(session, effect.event).filter((cause) => cause.event >= first.event);
  const injected = [first, ...during(faults.actions).filter(({ isRepair }) => !isRepair)];
  const winning = roles.findLast(({ role }) => role === 'leader')?.node;
  // A leader is elected and established over its own links.
  const isElsewhere = (fault: typeof first): boolean => {
    const begun = obstaclesBegunAt(eventLog.faultSnapshots, fault.event);
    return (
      winning !== undefined &&
      fault.isQuorumPossible &&
      begun.length > 0 &&
      begun.every(({ nodes }) => nodes.length === 2 && !nodes.includes(winning))
    );
  };
  const suspects = injected.filter(
    (fault) => !(fault.sparesServers || isElsewhere(fault)) || chain.some((cause) => cause.event === fault.event),
  );
  const turningPoints = new Set(
    during(eventLog.keyEvents).flatMap((each) => (each.notes.some(({ type }) => TURNING_POINTS.has(type)) ? each.event : [])),
  );
  const recovery =
    result.impact.kind === 'stopped'
      ? during(requests.stalls).find(({ to }) => to >= (roles.findLast(({ role }) => role === 'leader')?.at ?? 0))
      : undefined;
  const winner = during(steps).findLast(({ facts }) => facts.kind === 'winner');
  const events = [
    ...(suspects.length > 0 ? suspects.slice(0, result.faults.length) : result.faults),
    winner,
    ...chain.filter((cause) => turningPoints.has(cause.event)).slice(-CAUSES_MAX),
    effect,
    recovery,
    ...(result.application?.expiries.slice(0, CAUSES_MAX) ?? []),
    result.application?.handover,
  ];
  return [...new Set(events.flatMap((each) => each?.event ?? []))].sort((a, b) => a - b).flatMap((id) => describeEvent(session, id));
}

function describeEvent(session: Session, id: number): CausalStep[] {
  const names = makeNameLookup(headEnsemble(session));
  const expiry = activeBranch(session).eventLog.live.application.expiries.find(({ event }) => event === id);
  if (expiry !== undefined) return [{ event: id, at: expiry.at, subject: '', text: expiryText(names.node(expiry.node), expiry.deleted) }];
  return eventsBetween(checkpointsOf(activeBranch(session).simulation), id, id).flatMap(({ at, node, notes }) => {
    const who = names.node(node);
    const narrated = notes.filter((each) => isNarrated(each, 'story'));
    const line = narrateBriefly(narrated, { names, who, txn: null, isStartup: false }).at(-1);
    if (line === undefined) return [];
    const words = describeIsolation(activeBranch(session).eventLog, id) ?? { subject: needsSubject(line.note) ? who : '', text: line.text };
    return truncateRowText({ event: id, at, ...words });
  });
}
