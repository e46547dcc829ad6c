/** Lists what happened from a fault to the recovery, for the result card. */
import { makeNameLookup } from '../../../src/ensemble/names.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { eventsBetween } from '../../../src/simulation/timeline.ts';
import { isNarrated, needsSubject } from '../../../src/text/narration/narrate.ts';
import { narrateBriefly } from '../../../src/text/narration/event-lines.ts';
import { describeExit } from '../../../src/text/narration/exits.ts';
import { countUpToEvent } from '../../../src/view/record/binary-search.ts';
import { obstaclesBegunAt } from '../../../src/view/record/fault-spans.ts';
import { truncateRowText } from '../../../src/view/timeline/event-row.ts';
import { describeIsolation } from '../../../src/view/timeline/key-event-list.ts';
import { allCauses, branchHistory } from '../causes.ts';
import { activeBranch, headEnsemble, type Session } from '../session.ts';
import { expiryText } from '../../text/application.ts';
import { listLinkSeries, type FaultAction } from '../../../src/view/live/fault-actions.ts';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import type { ResultCause } from '../../../src/view/live/story-entries.ts';
import { LOOP_TURNS, type Departure } from '../../../src/view/live/loops.ts';
import type { EventLog } from '../../../src/view/record/event-log.ts';
import { FATAL_EXIT_TEXT, INCOMPLETE_TEXT, mechanismText, REASONS } from '../../text/mechanisms.ts';
import { clauseText } from '../../text/injected-faults.ts';
import { unneededEvents, type ReplayReport } from '../../../src/explain/replay/report.ts';
import { listSuspectedFaults } from '../../../src/view/live/circumstances.ts';
import { describeOutsiders } from '../../../src/view/end-state-text.ts';
import { ofSimulatedClients } from '../../../src/view/facts/session-ends.ts';

type Reason = readonly [event: number | undefined, text: string];

const CAUSES_MAX = 12;
const TURNING_POINTS: ReadonlySet<string> = new Set([
  'acted',
  'node-down',
  'left-role',
  'sync-plan',
  'client-state',
  'session-expired',
]);

/**
 * Lists the key events behind a result: the faults that the replays haven't cleared, their repairs, the causes of the
 * new leader (or else of the first lost client connection), and what the servers and clients went through.
 */
export function resultCauses(session: Session, result: FaultResult, replays: ReplayReport | null): ResultCause[] {
  const { eventLog } = activeBranch(session);
  const { faults } = eventLog.live;
  const { event } = result;
  const cleared = new Set(unneededEvents(replays));
  for (const { event: id, isRepair, ends } of faults.actions) {
    if (isRepair && ends.length > 0 && ends.every((each) => cleared.has(each))) cleared.add(id);
  }

  const roles = during(result, eventLog.processes.servers);
  const leader = roles.findLast(({ role }) => role === 'leader');
  const effect = leader ?? during(result, faults.interruptions)[0] ?? roles[0];
  const chain = new Set(effect === undefined ? [] : allCauses(session, effect.event).map((cause) => cause.event));
  const turningPoints = during(result, eventLog.keyEvents).filter(
    (each) => chain.has(each.event) && each.notes.some(({ type }) => TURNING_POINTS.has(type)),
  );
  const series = listLinkSeries(faults.actions.slice(0, countUpToEvent(faults.actions, event)));
  const seriesAt = new Map(series.flatMap((each) => each.map((fault) => [fault.event, each])));

  // A series has one row, at its last action.
  const rowOf = (id: number): number => seriesAt.get(id)?.at(-1)?.event ?? id;
  const onePerRow = (list: FaultAction[]): FaultAction[] => [
    ...new Map(list.map((fault) => [rowOf(fault.event), fault])).values(),
  ];
  const suspected = onePerRow(listSuspectedFaults(eventLog, result).filter((fault) => !cleared.has(fault.event)));
  const earlier = suspected
    .filter((fault) => replays !== null && fault.event < result.faults[0].event)
    .slice(-CAUSES_MAX);
  const reasons: Reason[] = [
    ...earlier.map((fault): Reason => [fault.event, REASONS.earlier]),
    ...explainFaults([...earlier, ...during(result, suspected).slice(0, CAUSES_MAX)]),
    ...quorumChanges(eventLog, result),
    [findSurvivedFault(eventLog, result)?.event, REASONS.quorumKept],
    ...[...turningPoints.slice(-CAUSES_MAX), effect].map(withoutReason),
    ...serverEvents(eventLog, result),
    ...clientEvents(eventLog, result),
    ...decidingFacts(eventLog, result, suspected),
  ];

  const events = new Set(
    reasons
      .flatMap(([id]) => id ?? [])
      .filter((id) => !cleared.has(id))
      .map(rowOf),
  );

  const causes = [...events].flatMap((id) => {
    const reason = reasons.flatMap(([own = 0, text]) => (rowOf(own) === id && text !== '' ? text : [])).join(' ');
    return describeEvent(session, id).map((step) => ({
      ...step,
      text: clauseText(seriesAt.get(id) ?? [], 'present') ?? step.text,
      reason,
    }));
  });

  return [
    ...causes,
    ...remainingOutsiders(result),
    ...leaderTimeouts(session, events, result),
    ...fatalExits(eventLog, result).filter(
      (exit) => !causes.some(({ event, text }) => event === exit.event && text.includes(exit.text)),
    ),
  ].sort((a, b) => a.event - b.event);
}

function during<T extends { readonly event: number }>(
  { faults: [first], event }: FaultResult,
  list: readonly T[],
): T[] {
  return list.slice(countUpToEvent(list, first.event - 1), countUpToEvent(list, event));
}

function withoutReason(each: { readonly event: number } | null | undefined): Reason {
  return [each?.event, ''];
}

/** What the faults' general mechanisms don't tell about this run. */
function decidingFacts({ live }: EventLog, result: FaultResult, faults: readonly FaultAction[]): Reason[] {
  const { impact, nonVoters, end } = result;
  const reasons: Reason[] = [];
  if (nonVoters.length > 0) {
    reasons.push([faults.findLast(({ isQuorumPossible }) => !isQuorumPossible)?.event, REASONS.nonVoters(nonVoters)]);
  }

  if (listDepartures(live, result).length > 0 || end.leader === null) return reasons;

  const clock = faults.findLast(
    ({ action, targets }) => action.type === 'clock' && action.percent < 100 && targets[0] === end.leader,
  );
  if (impact.kind === 'unnoticed' && result.traffic === 'writes') reasons.push([clock?.event, REASONS.noTimeout]);
  return reasons;
}

/** Faults that work the same way share one explanation. */
function explainFaults(faults: readonly FaultAction[]): Reason[] {
  const texts = faults.map(mechanismText);
  return texts.map((text, i) => [faults[i]?.event, texts.lastIndexOf(text) === i ? text : '']);
}

/** The repairs, and the actions that took the quorum away. */
function quorumChanges({ live: { faults } }: EventLog, result: FaultResult): Reason[] {
  const changes = during(result, faults.actions).flatMap(({ event, isQuorumPossible, isRepair }): Reason[] => {
    const wasPossible = faults.actions[countUpToEvent(faults.actions, event) - 2]?.isQuorumPossible ?? true;
    if (wasPossible !== isQuorumPossible) return [[event, isQuorumPossible ? REASONS.quorumBack : REASONS.quorumLost]];
    return isRepair ? [[event, '']] : [];
  });
  return changes.slice(-CAUSES_MAX);
}

/** The last fault that took a server away from the leader, if the leader carried on without it. */
function findSurvivedFault({ live, faultSnapshots }: EventLog, result: FaultResult): FaultAction | undefined {
  const { elected, impact, faults } = result;
  if (elected !== null || impact.kind === 'still-stopped' || faults.some((each) => !each.hasQuorum)) return undefined;

  const suspected = faults.filter(({ sparesServers, isOnClients }) => !sparesServers && !isOnClients);
  const isTotal = ({ event, verb }: FaultAction): boolean =>
    ['restart', 'upgrade', 'remove'].includes(verb) ||
    obstaclesBegunAt(faultSnapshots, event).some(({ severity }) => severity === 'total');
  const [departure] = listDepartures(live, result);
  return suspected.findLast(isTotal) ?? suspected.findLast(({ event }) => event < (departure?.event ?? 0));
}

function listDepartures({ departures }: EventLog['live'], result: FaultResult): Departure[] {
  return [...departures.values()].flatMap((own) => during(result, own)).sort((a, b) => a.event - b.event);
}

/**
 * A follower only sees its connection close when the leader has timed out on it, and the narration leaves that timeout
 * out.
 */
function leaderTimeouts(session: Session, events: ReadonlySet<number>, result: FaultResult): ResultCause[] {
  const branch = activeBranch(session);
  const { eventAt } = branchHistory(branch);
  return listDepartures(branch.eventLog.live, result)
    .filter(({ event, note }) => events.has(event) && note.why === 'leader-lost')
    .flatMap(({ event }) => allCauses(session, event))
    .filter(
      ({ event }) =>
        !events.has(event) && eventAt(event)?.notes.some((note) => note.type === 'handler-closed' && 'limit' in note),
    )
    .map((cause) => ({ ...cause, reason: '' }));
}

/** That a server is cut off is plain from its fault. */
function remainingOutsiders({ end, event, at }: FaultResult): ResultCause[] {
  const outsiders = end.outsiders.filter(({ why }) => why !== 'cut-off');
  return outsiders.length === 0
    ? []
    : [{ event, at, subject: '', text: INCOMPLETE_TEXT, reason: describeOutsiders(outsiders).join(' ') }];
}

/** The servers that went down without any action. An exit has no note if the line before it has announced it. */
function fatalExits({ entries }: EventLog, { exits }: FaultResult): ResultCause[] {
  return exits.slice(0, CAUSES_MAX).map(({ event, at, subject }) => {
    const entry = entries[countUpToEvent(entries, event) - 1];
    const note =
      entry?.event === event ? entry.notes.find((each) => each.type === 'node-down' && each.how === 'exit') : undefined;
    return { event, at, subject, text: note === undefined ? FATAL_EXIT_TEXT : describeExit(note.why), reason: '' };
  });
}

function serverEvents({ live, processes }: EventLog, result: FaultResult): Reason[] {
  const departures = listDepartures(live, result);
  const winner =
    result.elected === null ? undefined : during(result, live.steps).findLast(({ facts }) => facts.kind === 'winner');
  const [first] = departures;

  // The causes of a new leader already include a follower that gave up.
  const trigger = result.elected === null || first?.note.role === 'LEADING' ? first : undefined;
  const turns = departures.filter(({ turn }) => turn >= LOOP_TURNS);
  const loop = turns.find(({ note }) => note.why !== 'leader-lost') ?? turns[0];
  const { impact } = result;
  const condition = impact.kind === 'still-stopped' ? impact.condition.kind : null;
  const failedAttempts =
    condition === 'electing' ? [...new Map(departures.toReversed().map((each) => [each.note.why, each])).values()] : [];
  const losses = new Set(live.requests.requests.map(({ lostBy }) => lostBy));
  return [
    ...[winner, trigger, ...failedAttempts].map(withoutReason),
    [loop?.event, REASONS.loop(turns.findLast(({ node }) => node === loop?.node)?.turn ?? 0)],
    [
      during(result, processes.servers).find(({ event }) => losses.has(event))?.event,
      condition === 'reconnecting' ? `${REASONS.lost} ${REASONS.refused}` : REASONS.lost,
    ],
  ];
}

function clientEvents({ expiries, live, keyEvents }: EventLog, result: FaultResult): Reason[] {
  const { impact, application, elected } = result;
  const others = [...during(result, ofSimulatedClients(expiries)).slice(0, CAUSES_MAX), application?.handover].map(
    withoutReason,
  );
  if (impact.kind === 'still-stopped') return others;

  const losses = during(result, live.faults.interruptions);
  const reconnectionAfter = (loss: (typeof losses)[number] | undefined): Reason =>
    withoutReason(
      during(result, keyEvents).find(
        ({ node, event, notes }) =>
          node === loss?.node &&
          event > loss.event &&
          notes.some((note) => note.type === 'client-state' && note.state === 'CONNECTED'),
      ),
    );
  if (impact.kind !== 'stopped') return [...others, reconnectionAfter(losses[0])];

  const last = during(result, live.requests.stalls).find(
    ({ to, hasResumed }) => hasResumed && to === impact.longest.to,
  )?.event;
  if (last === undefined) return others;

  // Without an election, an outage often ends because a client moves to another server.
  const answered = elected === null ? live.requests.requests.findLast(({ end }) => end?.event === last) : undefined;
  const loss = losses.findLast(({ node, event }) => node === answered?.node && event < last);
  return [
    ...others,
    withoutReason(loss),
    reconnectionAfter(loss),
    [last, impact.count > 1 ? REASONS.resumedAfterLongest : REASONS.resumed],
  ];
}

function describeEvent(session: Session, id: number): Omit<ResultCause, 'reason'>[] {
  const names = makeNameLookup(headEnsemble(session));
  const { live, expiries } = activeBranch(session).eventLog;
  const expiry = ofSimulatedClients(expiries).find(({ event }) => event === id);
  if (expiry !== undefined) {
    const [old = null] = live.steps.flatMap(({ event, facts }) =>
      event === id && facts.kind === 'session-end' ? [facts.old] : [],
    );
    const text = expiryText(names.node(expiry.node), expiry.deleted, old);
    return [{ event: id, at: expiry.at, subject: '', text, session: expiry.session }];
  }

  const action = live.faults.actions.find(
    ({ event, verb }) => event === id && ['restart', 'upgrade', 'reconfig'].includes(verb),
  );
  if (action !== undefined) return [{ event: id, at: action.at, subject: '', text: action.text }];
  return eventsBetween(checkpointsOf(activeBranch(session).simulation), id, id).flatMap(({ at, node, notes }) => {
    const who = names.node(node);
    const narrated = notes.filter((each) => isNarrated(each, 'story'));
    const line = narrateBriefly(narrated, { names, who, txn: null, isStartup: false }).at(-1);
    if (line === undefined) return [];

    const words = describeIsolation(activeBranch(session).eventLog, id) ?? {
      subject: needsSubject(line.note) ? who : '',
      text: line.text,
    };

    return truncateRowText({ event: id, at, ...words });
  });
}
