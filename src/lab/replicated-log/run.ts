/** Plays one run of lab 7. The student's program runs on every server of a simulated world, according to a plan. */

import { assert } from '../../base/assert.ts';
import { hashText, makeHash, rollText } from '../../base/hash.ts';
import { nextTime, runInput, runNext } from '../../kernel/run.ts';
import { makeWorld } from '../../kernel/world.ts';
import { firstNonLinearizableCall } from '../../properties/history/linearizability.ts';
import {
  onReply,
  scheduleNextRequest,
  replaceUnsentRequests,
  isClientIdle,
  makeClients,
  unansweredCalls,
  onRefusal,
  describeWaitingClient,
} from './clients.ts';
import { describeNonLinearizableReply, describeMissingTimers } from './diagnosis.ts';
import { detectFaultPoints } from './fault-points.ts';
import {
  endAllFaults,
  crashServer,
  injectFault,
  makeLinkQuality,
  recordEntry,
  startServer,
  releaseServerProcess,
} from './faults.ts';
import {
  makeRuleViolation,
  checkAppliedEntry,
  checkOneLeaderPerEpoch,
  checkAllCaughtUp,
  checkDiskCapacity,
  makeLogCheckerState,
  type RuleViolation,
} from './invariants.ts';
import { makeSeededDraws, type LogRunPlan } from './plan.ts';
import {
  parseProgramAction,
  reportedState,
  type ProgramAction,
  type JsonObject,
  type StudentProcessProvider,
} from './protocol.ts';
import { isAwaitedEvent, advanceScript } from './script-runner.ts';
import { playCase } from './search/play-case.ts';
import { countPoint, holdsBack, makeSearchState, searchTimerBias } from './search/points.ts';
import { FSYNC_TIMES, logNotesOf, serverProgram } from './server.ts';
import { parseStack } from './source-lines.ts';
import { scheduleTask, type RunEntry, type LogRun, type RunOutcome, type ScheduledTask } from './state.ts';

export const LINES_MAX = 30_000;
/**
 * Maximum time without progress after the last fault, in virtual microseconds. Within it, a client must receive an
 * answer, or all servers must have applied the whole log.
 */
const PROGRESS_TIMEOUT_US = 5_000_000;
/** Extra writes stop this long after the last fault, because each reply extends the run. */
const EXTRA_WRITES_END_US = 30_000_000;

export function executePlan(plan: LogRunPlan, programs: StudentProcessProvider): RunOutcome {
  const run = startRun(plan, programs);
  while (run.violation === null && !isPlanFinished(run)) {
    run.violation = checkLimits(run);
    if (run.violation === null) runNextEvent(run);
  }
  closeRun(run);
  return outcomeSoFar(run);
}

export function startRun(plan: LogRunPlan, programs: StudentProcessProvider): LogRun {
  const run = openRun(plan, programs);
  plan.faults.forEach((fault) => {
    if (fault.led === null) scheduleTask(run, fault.at * 1000, 'fault', () => injectFault(run, fault));
  });

  if (plan.script === null) scheduleTask(run, plan.calm * 1000, 'calm', () => endAllFaults(run));
  for (const node of run.names.keys()) scheduleTask(run, 0, 'start', () => startServer(run, node));
  for (const client of run.clients.list) scheduleNextRequest(run, client);
  if (plan.script?.search !== undefined) {
    run.search.moves = playCase(run, plan.script.search, makeSeededDraws(plan.seed));
  }

  if (plan.script !== null) scheduleTask(run, 0, 'cue', () => advanceScript(run));
  return run;
}

export const isPlanFinished = (run: LogRun): boolean => run.isCalm && findUnfinishedWork(run) === null;

export const nextEventTime = ({ tasks, world }: LogRun): number => Math.min(tasks[0]?.at ?? Infinity, nextTime(world));

/** Checks that the next event is within the limits on time and messages. */
export function checkLimits(run: LogRun): RuleViolation | null {
  // A script can leave a server far behind, and a correct program may be slow or wasteful in catching it up.
  const slack = run.plan.script === null ? 1 : 2;
  if (nextEventTime(run) > run.lastProgressAt + slack * PROGRESS_TIMEOUT_US) return livenessViolation(run);
  return run.lines > slack * LINES_MAX ? messageLimitViolation(run) : null;
}

export function runNextEvent(run: LogRun): void {
  const [task] = run.tasks;
  if (task !== undefined && task.at <= nextTime(run.world)) perform(run, task);
  else runNext(run.world);
  processEvent(run);
  if (run.isCalm) offerWrite(run);
}

export function closeRun(run: LogRun): void {
  run.processes.forEach((_, node) => releaseServerProcess(run, node));
}

export function outcomeSoFar(run: LogRun): RunOutcome {
  const history = [...run.calls, ...unansweredCalls(run.clients)];
  const odd = firstNonLinearizableCall(history);
  const isOdd = odd !== null && (run.violation === null || run.violation.rule === 'liveness');
  const { plan, names, entries, calls, lines, isLeaderless } = run;
  const [compaction] = run.compactions;
  return {
    plan,
    names,
    violation: isOdd ? describeNonLinearizableReply(odd, history) : run.violation,
    entries,
    calls,
    attempts: run.clients.attempts,
    lines,
    hash: hashText(run.hash),
    isLeaderless,
    points: run.search.recorded,
    firstCompaction: compaction === undefined ? null : entries.indexOf(compaction),
  };
}

function openRun(plan: LogRunPlan, programs: StudentProcessProvider): LogRun {
  const names = Array.from({ length: plan.servers }, (_, i) => `s${i + 1}`);
  const seed = plan.script?.search?.worldSeed ?? plan.seed;
  const quality = { ...makeLinkQuality(plan, plan.delay), duplicatesPerMillion: plan.twice * 1000 };
  const network = { ...quality, retransmitUs: 200_000, retransmissionsMax: 4, keepaliveUs: 0 };
  const program = serverProgram({
    names,
    room: plan.disk,
    biasOf: (node) =>
      run.script.favored.length === 0
        ? searchTimerBias(run, node)
        : run.script.favored.includes(node)
          ? 'first'
          : 'last',
    holdsBack: (node, entry, action) => {
      if (!holdsBack(run, node, entry, action)) return false;
      recordEntry(run, -1, {
        event: 'hold',
        from: names[node] ?? '',
        to: names[action.to] ?? '',
        message: action.message,
      });
      return true;
    },
    answer: (node, line, cause) => receive(run, node, line, cause),
  });

  const specs = names.map((name) => ({ name, program, fsyncTimes: FSYNC_TIMES }));
  const run: LogRun = {
    plan,
    programs,
    names,
    world: makeWorld({ seed: `log ${seed}`, mode: 'fine', network, driver: null }, specs),
    tasks: [],
    entries: [],
    calls: [],
    book: makeLogCheckerState(names),
    clients: makeClients(plan, makeSeededDraws(seed)),
    processes: names.map(() => null),
    plannedCrashes: names.map(() => null),
    hash: makeHash(),
    cuts: [],
    cutLinks: [],
    isManual: false,
    leader: -1,
    formerLeader: -1,
    resting: -1,
    leads: 0,
    isLeaderless: false,
    isCalm: false,
    calmAt: 0,
    retired: [],
    script: { next: 0, roles: [...names.keys()], favored: [], waiting: null, hasGivenUp: false, repetitions: 0 },
    search: makeSearchState(),
    variables: names.map(() => new Map<string, string>()),
    compactions: new Set(),
    offeredTo: 0,
    lines: 0,
    lastProgressAt: plan.calm * 1000,
    violation: null,
  };

  return run;
}

function perform(run: LogRun, task: ScheduledTask): void {
  run.tasks.shift();
  runInput(run.world, task.at, { type: task.name }, task.act);
}

/**
 * Passes a line to a server's program, and validates the answer. Its actions are executed one by one later, so a crash
 * can prevent some of them.
 */
function receive(
  run: LogRun,
  node: number,
  line: JsonObject,
  cause: number,
): { entry: number; actions: readonly ProgramAction[] } {
  const { names, entries, processes, world } = run;
  const actions: ProgramAction[] = [];
  const response: string[] = [];
  const recorded: RunEntry = { at: world.now, server: node, line, actions: [], printed: actions, response, cause };
  const entry = entries.push(recorded) - 1;
  const process = processes[node];
  assert(process !== undefined && process !== null, 'a server that runs has a process');
  const text = JSON.stringify(line);
  run.lines += 1;
  const said = process.ask(text);
  rollText(run.hash, text);
  if ('protocolError' in said) {
    const rule = said.isLate ? 'response time limit' : 'I/O protocol';
    run.violation = makeRuleViolation(rule, `${names[node]} received ${text.slice(0, 200)} and ${said.protocolError}`, [
      entry,
    ]);
    return { entry, actions: [] };
  }

  for (const each of said.actions) {
    const { stack } = each;
    const answer = JSON.stringify(stack === undefined ? each : { ...each, stack: undefined });
    rollText(run.hash, answer);
    response.push(answer);
    const state = reportedState(each);
    if (state !== null) {
      recordState(run, recorded, state);
      continue;
    }

    const action = parseProgramAction(each, names);
    if (typeof action !== 'string') {
      actions.push(typeof stack === 'string' ? { ...action, lines: parseStack(stack) } : action);
    } else {
      run.violation ??= makeRuleViolation(
        'I/O protocol',
        `${names[node]} printed ${answer.slice(0, 200)}, but ${action}.`,
        [entry],
      );
    }
  }

  return { entry, actions };
}

function recordState({ variables }: LogRun, entry: RunEntry, state: JsonObject): void {
  const known = variables[entry.server];
  for (const [name, value] of Object.entries(state)) {
    const text = JSON.stringify(value);
    if (known?.get(name) !== text) entry.state = { ...entry.state, [name]: value };
    known?.set(name, text);
  }
}

/**
 * Processes the last event: notifies the clients, checks the rules, and crashes a server that has reached its planned
 * fault point.
 */
function processEvent(run: LogRun): void {
  const { node } = run.world.record;
  for (const note of logNotesOf(run.world.record)) {
    const moments = detectFaultPoints(run, note);
    if (note.type === 'did') {
      run.entries[note.entry]?.actions.push(note.action);
      run.violation ??= check(run, node, note.action, note.entry);
    }

    if (run.search.moves !== null) countPoint(run, node, note);
    const planned = run.plannedCrashes[node] ?? null;
    if (planned !== null && moments.includes(planned.moment)) {
      runInput(run.world, run.world.now, { type: 'crash' }, () => crashServer(run, node, planned.lasts));
    }

    if (isAwaitedEvent(run, node, moments)) {
      runInput(run.world, run.world.now, { type: 'cue' }, () => advanceScript(run));
    }
  }
}

function check(run: LogRun, node: number, action: ProgramAction, entry: number): RuleViolation | null {
  const { book: ledger, names, plan } = run;
  switch (action.do) {
    case 'persist':
      return checkDiskCapacity(ledger, names, node, action.values, plan.disk, entry);
    case 'apply':
      return checkAppliedEntry(ledger, names, node, action.index, action.entry, entry);
    case 'lead':
      return recordLeadership(run, node, action.epoch, entry);
    case 'reply':
      // Without leaders, faults hit the server that answered last.
      if (run.isLeaderless && run.leader !== node) [run.formerLeader, run.leader] = [run.leader, node];
      return onReply(run, node, action, entry);
    case 'refuse':
      onRefusal(run, action);
      return null;
    default:
      return null;
  }
}

function recordLeadership(run: LogRun, node: number, epoch: number | null, entry: number): RuleViolation | null {
  if (epoch === null) {
    if (!run.isLeaderless) beginWithoutLeaders(run);
    return null;
  }

  const isNew = !run.book.epochs.has(epoch);
  const violation = checkOneLeaderPerEpoch(run.book, run.names, node, epoch, entry);
  if (violation !== null || !isNew) return violation;

  if (epoch >= Math.max(...run.book.epochs.keys())) [run.formerLeader, run.leader] = [run.leader, node];
  run.leads += 1;
  for (const fault of run.plan.faults) {
    if (fault.led === run.leads) {
      scheduleTask(run, run.world.now + fault.at * 1000, 'fault', () => injectFault(run, fault));
    }
  }

  return null;
}

/** In a leaderless protocol, faults planned for the nth leader are scheduled by time instead, this far apart. */
const LEADERLESS_FAULT_INTERVAL_MS = 350;

function beginWithoutLeaders(run: LogRun): void {
  run.isLeaderless = true;
  for (const fault of run.plan.faults) {
    if (fault.led !== null) {
      scheduleTask(run, run.world.now + (fault.led * LEADERLESS_FAULT_INTERVAL_MS + fault.at) * 1000, 'fault', () =>
        injectFault(run, fault),
      );
    }
  }
}

/**
 * Sends one more write if the clients are done, some server is behind, and the leader hasn't committed anything yet.
 * Without a no-op entry, a Raft leader can't tell which entries of earlier terms are committed until it commits one of
 * its own.
 */
function offerWrite(run: LogRun): void {
  const { book: ledger, clients, leader, leads } = run;
  const [client] = clients.list;
  if (client === undefined || run.offeredTo === leads || !clients.list.every(isClientIdle)) return;
  if (run.world.now > run.calmAt + EXTRA_WRITES_END_US || findUnfinishedWork(run) === null) return;

  const newest = ledger.log.at(-1);
  const election = ledger.epochs.get(Math.max(...ledger.epochs.keys()));
  if (newest === undefined || election === undefined || (newest.by === leader && newest.at >= election.at)) return;

  run.offeredTo = leads;
  replaceUnsentRequests(run, client, [{ op: 'put', key: 'x' }]);
}

/** Describes the first thing that is still missing at the end of a run; null if nothing is. */
function findUnfinishedWork(run: LogRun, since = ''): RuleViolation | null {
  const waiting = describeWaitingClient(run.clients);
  if (waiting !== null) return { ...makeRuleViolation('liveness', `${waiting}, ${since}.`), symptom: 'no reply' };
  if (run.plan.servers === 1) return null;

  if (run.plan.clients.length > 0) {
    return checkAllCaughtUp(
      run.book,
      run.names,
      run.retired,
      run.calls.some(({ op }) => op !== 'get'),
      since,
    );
  }

  const isLed = run.isLeaderless || (run.leader !== -1 && run.processes[run.leader] !== null);
  return isLed ? null : { ...makeRuleViolation('liveness', `There is no leader, ${since}.`), lacksLeader: true };
}

function messageLimitViolation({ entries }: LogRun): RuleViolation {
  return makeRuleViolation(
    'message limit',
    `The servers received more than ${LINES_MAX} events in one run. Look for a message loop or a very short timer.`,
    [entries.length - 1],
  );
}

/** A clause that says why faults don't explain the lack of progress. */
function faultsClause({ entries, retired, names, calmAt, plan }: LogRun): string {
  const time = `${Math.round(calmAt / 1000) / 1000} s`;
  const gone = retired.map((node) => names[node]).join(' and ');
  if (gone !== '') return `although a majority (all but ${gone}) has been up and connected since ${time}`;

  const hadFaults = plan.lost > 0 || entries.some(({ server, line }) => server === -1 || line['event'] === 'crash');
  return hadFaults ? `although all faults ended at ${time}` : 'although there were no faults';
}

function livenessViolation(run: LogRun): RuleViolation | null {
  const open = findUnfinishedWork(run, faultsClause(run));
  if (open === null) return null;

  const isOwn = ({ line: { event } }: RunEntry): boolean =>
    event === 'message' || event === 'timer' || event === 'start';
  const lastOnes = run.names.map((_, node) =>
    run.entries.findLastIndex((entry) => entry.server === node && isOwn(entry)),
  );
  const requested = run.entries.findLastIndex(({ line }) => line['event'] === 'request');
  return {
    ...open,
    text: open.text + describeMissingTimers(run.entries, run.names),
    entries: [...open.entries, ...lastOnes, requested].filter((entry) => entry !== -1),
  };
}
