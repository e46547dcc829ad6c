/** Applies and ends the faults of a run: crashes, partitions, and slow links. */

import { setLinkQuality } from '../../kernel/link-path.ts';
import { healAll, partition, setBlocked } from '../../kernel/network-faults.ts';
import type { LinkQuality } from '../../kernel/network-state.ts';
import { boot, powerLoss } from '../../kernel/node.ts';
import { postItem } from '../../kernel/thread.ts';
import type { PlannedFault, LogRunPlan } from './plan.ts';
import type { JsonObject, ProgramAction } from './protocol.ts';
import { SERVER_THREAD_ID, type ProgramInput } from './server.ts';
import { scheduleTask, type LogRun } from './state.ts';

const FAULT_FREE_LATENCIES_US = [1000, 2000, 3000, 5000];
/** Number of different message latencies, evenly spaced within the plan's range. */
const LATENCY_STEPS = 64;

export function makeLinkQuality({ lost }: LogRunPlan, [least, most]: LogRunPlan['delay']): LinkQuality {
  const latencies = Array.from(
    { length: LATENCY_STEPS },
    (_, i) => least * 1000 + Math.floor(((most - least) * 1000 * i) / (LATENCY_STEPS - 1)),
  );
  return { latencies, lossPerMillion: lost * 1000 };
}

export function recordEntry(run: LogRun, server: number, line: JsonObject): void {
  run.entries.push({ at: run.world.now, server, line, actions: [], cause: -1 });
}

export function startServer(run: LogRun, node: number): void {
  if (run.processes[node] !== null || run.retired.includes(node)) return;
  run.processes[node] = run.programs.take();
  run.book.applied[node] = 0;
  run.variables[node]?.clear();
  boot(run.world, node);
}

export function releaseServerProcess({ processes, programs, plannedCrashes }: LogRun, node: number): void {
  const process = processes[node] ?? null;
  if (process !== null) programs.giveBack(process);
  processes[node] = null;
  plannedCrashes[node] = null;
}

/**
 * With `script`, the server stays down until a script command restarts it or the faults end. With `forever`, it never
 * restarts.
 */
export function crashServer(run: LogRun, node: number, lasts: PlannedFault['lasts'] | 'script' | 'forever'): void {
  if (lasts === 'forever') run.retired.push(node);
  if (run.processes[node] === null) return;

  releaseServerProcess(run, node);
  powerLoss(run.world, node, { keep: 'drawn', torn: false });
  recordEntry(run, node, { event: 'crash', isFinal: lasts === 'forever' });
  if (lasts === 'script' || lasts === 'forever') return;
  if (lasts !== 'relay') return scheduleTask(run, run.world.now + lasts * 1000, 'start', () => startServer(run, node));

  const former = run.resting;
  run.resting = node;
  if (former !== -1) scheduleTask(run, run.world.now, 'start', () => startServer(run, former));
}

/** Servers that a fault affects now. */
function victimsOf(
  { names, leader, formerLeader, leads, processes }: LogRun,
  who: PlannedFault['who'],
): readonly number[] {
  const first = Math.max(0, leader);
  if (who === 'leader') return [first];

  if (who === 'follower') {
    return [
      Math.max(
        0,
        processes.findIndex((process, node) => process !== null && node !== first),
      ),
    ];
  }

  // The leader's partner changes with each epoch, so that a stale ack from an earlier epoch can wrongly complete a
  // majority.
  if (who === 'leader and another') return [first, (first + 1 + (leads % (names.length - 1))) % names.length];
  if (who === 'all but the former leader') return [...names.keys()].filter((node) => node !== formerLeader);
  return who;
}

export function injectFault(run: LogRun, { do: kind, who, lasts: time, moment }: PlannedFault): void {
  if (run.isCalm || run.isManual) return;
  const nodes = victimsOf(run, who);
  const [first = 0] = nodes;
  const lasts = time === 'relay' ? 0 : time;
  if (kind === 'cut') {
    if (nodes.length === 0 || nodes.length === run.names.length) return;
    addPartition(run, nodes);
    scheduleTask(run, run.world.now + lasts * 1000, 'heal', () => heal(run, nodes));
  } else if (kind === 'slow') {
    slow(run, first, run.plan.slow);
    scheduleTask(run, run.world.now + lasts * 1000, 'fast', () => slow(run, first, run.plan.delay));
  } else if (moment === 'now') {
    for (const node of nodes) crashServer(run, node, time);
  } else if (run.processes[first] !== null) {
    run.plannedCrashes[first] = { moment, lasts: time };
  }
}

/** Sets the latency of all messages to a server, until all faults end. */
function slow(run: LogRun, node: number, delay: LogRunPlan['delay']): void {
  if (run.isCalm) return;
  for (const from of run.names.keys()) setLinkQuality(run.world, from, node, makeLinkQuality(run.plan, delay));
  recordEntry(run, -1, { event: 'slow', server: run.names[node] ?? '', delay });
}

function heal(run: LogRun, side: readonly number[]): void {
  if (!run.cuts.includes(side)) return;
  setCuts(
    run,
    run.cuts.filter((each) => each !== side),
  );
  recordEntry(run, -1, { event: 'heal', side: side.map((node) => run.names[node] ?? '') });
}

/** Replaces the current partitions: each group in `sides` is cut off from all other servers. */
export function setPartitions(run: LogRun, sides: LogRun['cuts']): void {
  const isAmong = (cuts: LogRun['cuts'], side: readonly number[]): boolean =>
    cuts.some((each) => each.join() === side.join());
  for (const side of run.cuts) if (!isAmong(sides, side)) heal(run, side);
  for (const side of sides) if (!isAmong(run.cuts, side)) addPartition(run, side);
}

function addPartition(run: LogRun, side: readonly number[]): void {
  setCuts(run, [...run.cuts, side]);
  recordEntry(run, -1, { event: 'cut', side: side.map((node) => run.names[node] ?? '') });
}

function setCuts(run: LogRun, cuts: LogRun['cuts']): void {
  run.cuts = cuts;
  healAll(run.world);
  for (const side of cuts) partition(run.world, [side]);
  for (const [a, b] of run.cutLinks) {
    setBlocked(run.world, a, b, true);
    setBlocked(run.world, b, a, true);
  }
}

export function setServerLink(run: LogRun, ends: readonly [number, number], isCut: boolean): void {
  const others = run.cutLinks.filter((link) => !link.every((node) => ends.includes(node)));
  run.cutLinks = isCut ? [...others, ends] : others;
  setCuts(run, run.cuts);
  recordEntry(run, -1, { event: 'link', from: run.names[ends[0]] ?? '', to: run.names[ends[1]] ?? '', isCut });
}

type SendAction = Extract<ProgramAction, { do: 'send' }>;

/** Delivers a message that the entry `cause` sent, across any partition. */
export function deliverMessage({ entries, names, world }: LogRun, cause: number, { to, message }: SendAction): void {
  const line = { event: 'message', now: 0, from: names[entries[cause]?.server ?? 0] ?? '', message };
  const input: ProgramInput = { type: 'heard', line, cause };
  postItem(world, to, SERVER_THREAD_ID, input);
}

/** Delivers the last `count` different messages that one server sent to another, whether or not they arrived before. */
export function replayMessages(run: LogRun, from: number, to: number, count: number, isReversed: boolean): void {
  const newestFirst = new Map<string, readonly [number, SendAction]>();
  for (let cause = run.entries.length - 1; cause >= 0 && newestFirst.size < count; cause--) {
    const entry = run.entries[cause];
    if (entry?.server !== from) continue;
    for (const action of entry.actions.toReversed()) {
      if (action.do !== 'send' || action.to !== to || newestFirst.size === count) continue;
      const text = JSON.stringify(action.message);
      if (!newestFirst.has(text)) newestFirst.set(text, [cause, action]);
    }
  }
  const messages = [...newestFirst.values()];
  for (const [cause, action] of isReversed ? messages : messages.reverse()) deliverMessage(run, cause, action);
}

export function endAllFaults(run: LogRun): void {
  run.isCalm = true;
  run.calmAt = run.lastProgressAt = run.world.now;
  run.script.favored = [];
  Object.assign(run.search, { candidate: null, watched: [] });
  if (run.cuts.length > 0) recordEntry(run, -1, { event: 'heal' });
  setCuts(run, []);
  for (const from of run.names.keys()) {
    for (const to of run.names.keys()) {
      setLinkQuality(run.world, from, to, { latencies: FAULT_FREE_LATENCIES_US, lossPerMillion: 0 });
    }
  }

  for (const node of run.names.keys()) {
    run.plannedCrashes[node] = null;
    startServer(run, node);
  }
}
