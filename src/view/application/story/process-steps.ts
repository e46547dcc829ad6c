/**
 * Decides which acts become steps. Programs loop forever, so Story tells an act only if its pattern is new since the
 * last disturbance, or if it follows such an act at once. That tells each routine round once, and again after each
 * fault. The repeats are only counted.
 */

import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { isSimulatedClient } from '../../../ensemble/memory.ts';
import { nodeOf } from '../../../kernel/node-index.ts';
import { reportedValue } from '../../../programs/state.ts';
import type { LiveHistory } from '../../live/history.ts';
import type { NextStep, Step } from '../../live/steps.ts';
import { countUpToEvent } from '../../record/binary-search.ts';
import type { EventLog } from '../../record/event-log.ts';
import { append } from '../history.ts';
import { hasSentRequest } from '../picture/exchanges.ts';
import type { Act, Activity, PlacedAct, ProcessFacts } from './acts.ts';
import { likenessOf, patternOf } from './patterns.ts';
import { isDelivery, listProcessActs, recordProcess } from './process-acts.ts';
import { findRequest } from './record.ts';
import { findExpiry, findStrike, recordWrite } from './remote-acts.ts';
import { areAlike, CONNECTION_ACTS, isProcessStep, joinRow, ROUND_US, type ProcessStep } from './rows.ts';

/**
 * A loop within one round is told this many times. Its last read matters more than its last write, because the process
 * acts on it.
 */
const LOOPS_MAX = 3;
const READ_LOOPS_MAX = 6;
/** After a disturbance, playback pauses for at most this many requests and watch events. */
const HOLDS_MAX = 10;
/** Next stops only once at similar steps, or at a caller's failed calls, within this time. */
const SERIES_US = 2_000_000;

/** Records the latest event of a run with programs, and returns its step. */
export function recordProcessStep(eventLog: EventLog, ensemble: Ensemble): NextStep | null {
  const activity = recordActivity(eventLog, ensemble);
  if (activity === null || isAboutUnusedSession(eventLog, ensemble, activity)) return null;

  const { live } = eventLog;
  const { id, at } = ensemble.world.record;
  const { node, acts } = activity;
  const client = nodeOf(ensemble.world, node).name;
  const pattern = patternOf(activity);
  const recent = listStepsSinceDisturbance(live, acts[0]);
  const earlier = recent.filter(({ facts }) => facts.pattern === pattern);
  const original = isOutcomeOfStrike(live, activity) ? undefined : earlier.at(-1);
  if (original !== undefined && !isWorthRepeating(activity, recent, earlier, at)) {
    if (isCounted(acts[0], original, recent, at)) {
      append(live.story.repeats, original.sequence.first, { event: id, at });
    }

    if (acts[0].kind === 'write') {
      const facts = { ...original.facts, client, acts, since: at, isNew: false };
      live.story.routineWrites.push({ event: id, at, facts });
    }
    return null;
  }

  const previous = live.steps.findLast(
    (step) => at - step.at > ROUND_US || step.focus?.node === node || step.facts.kind === 'fault',
  );
  const open = previous !== undefined && isProcessStep(previous) && at - previous.at <= ROUND_US ? previous : null;
  const joined = open && joinRow(open.facts.acts, acts);
  if (joined !== null && joined.length === open?.facts.acts.length) return null;

  const row = joined === null ? null : open;
  const facts: ProcessFacts = {
    kind: 'process',
    client,
    acts: joined ?? acts,
    since: row?.facts.since ?? at,
    place: acts[0].place,
    pattern,
    likeness: likenessOf(client, joined ?? acts),
    isNew: original === undefined,
  };

  const isAside = isPartial(live, ensemble, activity, facts) || isMinor(live, facts);
  const path = facts.acts.flatMap(pathsOf).at(-1);
  return {
    sequence: row?.sequence ?? { topic: 'process', first: id, count: 1, isBrief: false },
    index: 1,
    facts,
    focus: { node, ...(path !== undefined && { path }) },
    ...(isAside && { isAside }),
    ...((isAside || !deservesHold(live, activity, recent, at)) && { isQuiet: true }),
  };
}

function recordActivity(eventLog: EventLog, ensemble: Ensemble): Activity | null {
  const { world } = ensemble;
  const { node } = world.record;
  if (node === -1) return null;

  const strike = findStrike(eventLog, ensemble);
  if (!isSimulatedClient(world, node)) {
    return recordWrite(eventLog, ensemble) ?? findExpiry(eventLog, ensemble) ?? strike;
  }

  recordProcess(eventLog.live.story, ensemble);
  const [first, ...rest] = listProcessActs(eventLog, ensemble);
  return first === undefined ? strike : { node, acts: [first, ...rest] };
}

function isAboutUnusedSession({ exchanges }: EventLog, { world }: Ensemble, { node, acts }: Activity): boolean {
  const isAboutSession = acts.every(
    ({ kind }) => kind === 'expiry' || (kind !== 'unfrozen' && CONNECTION_ACTS.includes(kind)),
  );
  return isAboutSession && !hasSentRequest(exchanges, node, world.events);
}

/** Failing calls and struck messages last as long as their fault, so only another fault or a repair makes them new. */
function listStepsSinceDisturbance({ steps, story }: LiveHistory, act: Act): ProcessStep[] {
  const isLasting = act.kind === 'call' || act.kind === 'strike';
  const last = steps.findLastIndex((step) => step.facts.kind === 'fault' || (!isLasting && isDisturbance(step)));
  const start = isLasting ? 0 : (story.stimuli.at(-1)?.event ?? 0);
  return steps.slice(Math.max(last + 1, countUpToEvent(steps, start - 1))).filter(isProcessStep);
}

/** A delayed write is news when it arrives, even if other processes have made many like it meanwhile. */
function isOutcomeOfStrike({ steps }: LiveHistory, { node, acts: [act] }: Activity): boolean {
  if (act.kind !== 'write' && act.kind !== 'rejected') return false;

  const last = steps.findLast(({ focus }) => focus?.node === node)?.facts;
  return last?.kind === 'process' && last.acts[0].kind === 'strike';
}

function isDisturbance({ facts }: Step): boolean {
  if (facts.kind !== 'process') return facts.kind === 'established';
  return facts.acts[0].kind === 'expiry' || facts.acts[0].kind === 'strike';
}

function isWorthRepeating(
  { node, acts: [act] }: Activity,
  recent: readonly ProcessStep[],
  earlier: readonly ProcessStep[],
  at: number,
): boolean {
  if (act.kind === 'call' || act.kind === 'strike' || act.kind === 'failure') return false;
  if (CONNECTION_ACTS.includes(act.kind)) return earlier.length < LOOPS_MAX;

  const news = recent.findLast(({ facts }) => facts.isNew && facts.acts[0].kind !== 'call');
  const loops = earlier.filter((step) => step.focus?.node === node && at - step.at <= ROUND_US).length;
  return (
    news !== undefined &&
    at - news.at <= ROUND_US &&
    loops < (act.kind === 'read' || act.kind === 'watch' ? READ_LOOPS_MAX : LOOPS_MAX)
  );
}

/**
 * A row counts the repeats of its main act. A later round's reads and watch events follow from its writes, so counting
 * them would only add noise.
 */
function isCounted(act: PlacedAct, original: ProcessStep, recent: readonly ProcessStep[], at: number): boolean {
  const { acts } = (recent.findLast(({ sequence }) => sequence === original.sequence) ?? original).facts;
  const main = acts.find(({ kind }) => kind !== 'report') ?? acts[0];
  if (act.kind !== main.kind || act.place?.line !== main.place?.line) return false;
  return (act.kind !== 'read' && act.kind !== 'watch') || at - original.at <= ROUND_US;
}

/** Whether Next passes it, because another step of its row says more. */
function isPartial(
  { story }: LiveHistory,
  { world: { record } }: Ensemble,
  { node, acts }: Activity,
  facts: ProcessFacts,
): boolean {
  const [act, ...others] = acts;
  const latest = story.requests.get(node)?.at(-1);
  if (others.length > 0) return false;

  if (act.kind === 'report') {
    const announcesRequest = facts.acts.length === 1 && latest?.event === record.id;
    return announcesRequest || reportedValue(act.values, 'role') === undefined;
  }

  // Reads that were sent together count at the last.
  if (act.kind !== 'read' || !isDelivery(record.input) || record.input.type !== 'finished') return false;
  const request = findRequest(story, node, record.input.call);
  return request !== latest && request?.event === latest?.event && request?.place?.line === latest?.place?.line;
}

/**
 * Whether Next passes it, because another process has just done the same, or because it only continues a series of
 * failed calls.
 */
function isMinor({ steps }: LiveHistory, facts: ProcessFacts): boolean {
  const start = steps.findLastIndex((step) => facts.since - step.at > SERIES_US || step.facts.kind === 'fault');
  const latest = steps.slice(start + 1).filter(isProcessStep);
  const [act, ...others] = facts.acts;
  if (act.kind !== 'call' || others.length > 0) return latest.some((step) => areAlike(step.facts, facts));

  const isRetry = ({ facts: { client, acts } }: ProcessStep): boolean =>
    client === facts.client && acts[0].kind === 'call';
  return act.outcome !== 'answered' && latest.some((step) => isRetry(step) || areAlike(step.facts, facts));
}

/** Playback pauses only for what follows from a fault, so routine rounds run in real time. */
function deservesHold(
  { steps, faults, isChaosOn }: LiveHistory,
  { acts }: Activity,
  recent: readonly ProcessStep[],
  at: number,
): boolean {
  const [act] = acts;
  if (acts.some(({ kind }) => kind === 'failure')) return true;
  if (isChaosOn || act.kind === 'print') return false;
  if (act.kind === 'expiry' || act.kind === 'strike') return true;
  if (faults.actions.every(({ isRepair }) => isRepair)) return false;
  if (act.kind === 'call') return act.outcome === 'refused';
  if (CONNECTION_ACTS.includes(act.kind) || (act.kind === 'read' && act.outdated !== null)) return true;

  const holds = ({ isQuiet }: Step): boolean => isQuiet !== true;
  const isReaction = at - (steps.findLast(holds)?.at ?? -Infinity) <= ROUND_US;
  return isReaction && recent.filter(holds).length < HOLDS_MAX;
}

function pathsOf(act: Act): string[] {
  if (act.kind === 'write') return [act.changes[0].path];
  return 'path' in act && act.path !== '' ? [act.path] : [];
}
