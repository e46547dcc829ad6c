/**
 * Runs a simulation together with the user's programs. Virtual time advances only while a program or the test waits for
 * it.
 *
 * The runtime stops after each event that replies to a program and after each timer, until programs have nothing left
 * to do at that time. Their calls are recorded in the run's log, so the run can be replayed without them.
 */

import type { Action } from '../actions/action.ts';
import { actionToScriptLine } from '../actions/line.ts';
import { notesOf, type ActionNote, type EventNote } from '../actions/note.ts';
import { establishedLeader } from '../actions/server-ref.ts';
import { assert } from '../base/assert.ts';
import { own, peek } from '../base/parts.ts';
import { threadId } from '../base/step.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { clientRefAt } from '../ensemble/memory.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import { clientView, isServer } from '../ensemble/views.ts';
import { reportAt } from '../ensemble/with-program.ts';
import { nodeOf, threadRef } from '../kernel/node-index.ts';
import type { ZooKeeperReply } from '../programs/program.ts';
import { describeViolation } from '../properties/catalog.ts';
import { invariantLabel } from '../properties/names.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { parseLiveLine } from '../simulation/parse-line.ts';
import type { Run } from '../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../simulation/scenario-checker.ts';
import {
  advanceSimulation,
  applyInput,
  forkSimulation,
  hasPendingWork,
  nextEventTime,
  openSimulation,
  advanceTimeTo,
} from '../simulation/simulation.ts';
import { describeProgramFailure } from '../text/narration/programs.ts';
import type { Submission } from '../zookeeper/client/items.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import { SEND_THREAD } from '../zookeeper/client/thread-kinds.ts';
import type { ErrorCode } from '../zookeeper/server/protocol.ts';
import { ClientCalls } from './client-calls.ts';
import type { ViolationRecord } from './errors.ts';
import type { TimedFault, FaultSource } from './faults.ts';
import { HeldRequests } from './held-requests.ts';
import { afterRealTime, waitForPendingPromises } from './settle.ts';
import { TestWarnings } from './test-warnings.ts';
import { VirtualTimerQueue } from './timers.ts';
import type { Claim } from './unchecked-claims.ts';

interface PendingCall {
  readonly node: number;
  readonly isSequence: boolean;
  readonly onAnswer: (answer: ZooKeeperReply) => void;
}

/** A caller that waits for a condition. Time advances as long as there is one. */
interface Waiter {
  readonly isDone: () => boolean;
  /** Time at which the wait ends without success, in virtual microseconds. */
  readonly limit: number;
  readonly resolve: (isSo: boolean) => void;
  readonly reject: (error: unknown) => void;
}

interface UserInvariant {
  readonly name: string;
  readonly holds: () => boolean;
  /** Deadline in virtual microseconds by which the condition must have held once; null if it must always hold. */
  readonly by: number | null;
}

export interface RuntimeHooks {
  /** Called for each note that concerns a client's program, in the order of the events. */
  readonly onNote: (node: number, note: EventNote) => void;
  /** Called when a client's process has restarted and is connected again. */
  readonly onRestart: (node: number) => void;
}

const ELECTION_MAX_US = 60_000_000;
/** Real milliseconds after which a call is rejected if nothing advances virtual time. */
const STALLED_CALL_TIMEOUT_MS = 2000;
const BOOT_MAX_US = 1_000_000;

/** Types of client notes that are passed on to programs. */
const RECEIVED: readonly string[] = [
  'client-returned',
  'client-sequence-done',
  'client-event',
  'client-state',
  'node-up',
  'node-down',
];

export class ProgramRuntime {
  run: Run;
  simulation: ScenarioSimulation;
  readonly timers: VirtualTimerQueue;
  readonly calls: ClientCalls = new ClientCalls(this);
  readonly heldRequests = new HeldRequests();
  /** About the test's own programs. */
  readonly warnings = new Set<string>();
  readonly testWarnings: TestWarnings;
  /** The clients that the test has given a `program`. */
  readonly clientsWithPrograms = new Set<string>();
  #hooks: RuntimeHooks = { onNote: () => undefined, onRestart: () => undefined };
  readonly #calls = new Map<number, PendingCall>();
  readonly #listeners = new Map<string, Set<(node: number, note: EventNote) => void>>();
  #rules: UserInvariant[] = [];
  #waits: Waiter[] = [];
  #isDriving = false;
  #isBeginning = false;
  /** Work that takes real time, during which virtual time doesn't pass. */
  readonly #holds: Promise<unknown>[] = [];
  /**
   * Cancels the real-time timeout for a call that was made while virtual time isn't advancing; null if there is no such
   * timeout.
   */
  #alarm: (() => void) | null = null;
  #heard: { readonly node: number; readonly note: EventNote }[] = [];
  /** Whether the notes wait until programs have handled the replies before them. */
  #isHolding = false;
  /** Nodes of clients that have restarted and are not connected yet. */
  #starting: readonly number[] = [];
  /** Whether programs may have something to do at the current time. */
  #isStirred = true;
  violation: ViolationRecord | null = null;
  #source: FaultSource | null = null;
  /** When the source of faults was set and removed. */
  #exposure = { from: 0, to: Infinity };
  /** Injected faults that had an effect. */
  readonly faults: TimedFault[] = [];

  constructor(run: Run, simulation: ScenarioSimulation = openSimulation(run), forked?: TestWarnings) {
    this.run = run;
    this.simulation = simulation;
    this.testWarnings = new TestWarnings(this, forked);
    simulation.onEvent = (ensemble) => this.#observe(ensemble);
    this.timers = new VirtualTimerQueue(
      (node) => peek(this.ensemble.world.parts, nodeOf(this.ensemble.world, node).part).paused,
    );

    const { lines, document } = run.scenario;
    // Fast-forwards through the first election, unless the scenario has a script, which may need to observe it.
    if (this.ensemble.world.events === 0 && lines.length === 0 && document.start !== 'none') this.#skipElection();
  }

  /** Copies the runtime at this moment, without the user's programs and invariants. */
  fork(): ProgramRuntime {
    const simulation = forkSimulation(this.simulation);
    const { ensemble, monitor } = simulation;
    return new ProgramRuntime({ ...this.run, ensemble, monitor }, simulation, this.testWarnings);
  }

  /**
   * Switches to a prepared run that extends this one, for example with another client. The new run is first replayed up
   * to the current event.
   */
  moveTo(run: Run): void {
    const { events, now } = this.ensemble.world;
    const simulation = openSimulation(run);
    advanceSimulation(simulation, { until: now, events });
    advanceTimeTo(simulation, now);
    assert(run.ensemble.world.events === events && run.ensemble.world.now === now, 'a run goes the same way again');

    // The replay didn't run the test's programs, so it lacks their reports.
    for (const { node } of this.ensemble.clients) {
      own(run.ensemble.world.parts, clientRefAt(run.ensemble.world, node)).report = reportAt(this.ensemble.world, node);
    }

    simulation.onEvent = this.simulation.onEvent;
    this.run = run;
    this.simulation = simulation;
  }

  /** Starts a new process and advances time until it accepts calls, without running any program. */
  start(node: number): void {
    this.enter({ type: 'start', node });
    const { world } = this.ensemble;
    const isReady = (): boolean => threadRef(world, node, threadId(SEND_THREAD, 0)) !== null;
    advanceSimulation(this.simulation, { until: this.now + BOOT_MAX_US, stops: isReady });
    this.#deliver();
    this.#starting = this.#starting.filter((starting) => starting !== node);
  }

  #skipElection(): void {
    const { clients } = this.ensemble;
    const isReady = (): boolean =>
      establishedLeader(this.ensemble) !== null && clients.every(({ node }) => this.#isConnected(node));
    advanceSimulation(this.simulation, { until: ELECTION_MAX_US, stops: isReady });
    this.#heard = [];
  }

  #isConnected(node: number): boolean {
    return clientView(this.ensemble, node).state === 'CONNECTED';
  }

  get ensemble(): Ensemble {
    return this.run.ensemble;
  }

  /** Virtual microseconds. */
  get now(): number {
    return this.ensemble.world.now;
  }

  setHooks(hooks: RuntimeHooks): void {
    this.#hooks = hooks;
  }

  /** Sets the source of faults; null for no further faults. */
  setFaultSource(source: FaultSource | null): void {
    if (source !== null) this.#exposure = { from: this.now, to: Infinity };
    else if (this.#source !== null) this.#exposure.to = this.now;
    this.#source = source;
  }

  /** The virtual time for which the run has had a source of faults. */
  get exposedUs(): number {
    return Math.min(this.now, this.#exposure.to) - this.#exposure.from;
  }

  on(type: string, listener: (node: number, note: EventNote) => void): () => void {
    const listeners = this.#listeners.get(type) ?? new Set();
    this.#listeners.set(type, listeners.add(listener));
    return () => void listeners.delete(listener);
  }

  addInvariant(rule: UserInvariant): void {
    this.#rules.push(rule);
    this.testWarnings.recordClaims();
  }

  /** Returns the test's `eventually` conditions that haven't held yet. */
  listOpenConditions(): Claim[] {
    return this.#rules
      .filter(({ by }) => by !== null && this.violation === null)
      .map(({ name, holds }) => ({
        id: `eventually ${name}`,
        problem: `hasn't seen "${name}" become true`,
        advice: 'If the test ends here, advance it until that holds, or use forSeeds.',
        isMet: holds,
      }));
  }

  /** Plays on after a test's last statement, until its `eventually` conditions and its scenario's checks are decided. */
  async finishChecks(): Promise<void> {
    const deadline = Math.max(...this.#rules.map(({ by }) => by ?? -Infinity));
    if (deadline >= 0) {
      await this.advanceUntil(() => this.#rules.every(({ by }) => by === null), Math.max(deadline, this.now));
    }

    if (!this.testWarnings.hasOpenChecks) return;

    // A fault would only excuse the remaining checks.
    this.setFaultSource(null);
    const isJudged = (): boolean => !this.testWarnings.hasOpenChecks;
    const plannedEnd = (): number => Math.max(this.now, this.run.monitor.endsAt(hasPendingWork(this.simulation)));
    await this.advanceUntil(() => isJudged() || this.run.monitor.outcome.scriptDone, plannedEnd());
    await this.advanceUntil(isJudged, plannedEnd());
  }

  /**
   * Applies an action or a line to the run. All changes from outside pass through here. `written` is their form in
   * files and links.
   */
  enter(what: Action | ScriptLine, written = serializeAction(this.ensemble, what)): readonly ActionNote[] {
    const acted = applyInput(this.simulation, what, { at: this.now, ...(written === null ? {} : { written }) });
    this.#deliver();
    return acted;
  }

  /** Sends a client's request. `onAnswer` is called before the program continues and before any later event. */
  call(
    node: number,
    operation: Submission,
    onAnswer: (error: ErrorCode) => void = () => undefined,
  ): Promise<ZooKeeperReply> {
    return new Promise((resolve, reject) => {
      const send = (): boolean =>
        this.#send(node, operation, (answer) => {
          onAnswer(answer.error);
          resolve(answer);
        });

      const isClosing = operation.op === 'closeSession';
      if (isClosing) this.heldRequests.flush(node);

      const isHeld = !isClosing && this.heldRequests.hold(this.ensemble, node, send);
      if (isHeld || send()) this.#rejectIfTimeStalls(reject);
    });
  }

  /** Returns false if the request has its answer already. */
  #send(node: number, operation: Submission, onAnswer: PendingCall['onAnswer']): boolean {
    const call = this.ensemble.world.events + 1;
    this.#calls.set(call, { node, isSequence: isSequence(operation), onAnswer });
    if (this.enter({ type: 'invoke', node, call, operation }).some(({ applied }) => applied)) return true;

    // No process exists to send the request, so it certainly had no effect.
    this.#answer(call, { error: 'CONNECTIONLOSS', result: null, output: [] });
    return false;
  }

  /**
   * Rejects a call made outside `run` if nothing advances time within STALLED_CALL_TIMEOUT_MS. Without this, its caller
   * would wait forever.
   */
  #rejectIfTimeStalls(fail: (error: Error) => void): void {
    if (this.#isDriving || this.#isBeginning || this.#alarm !== null) return;
    this.#alarm = afterRealTime(STALLED_CALL_TIMEOUT_MS, () => {
      this.#alarm = null;
      fail(
        new Error(
          "virtual time isn't advancing, so this call would never complete. Make client calls inside run, until, or advance, as in `await sim.run(() => client.get(path))`",
        ),
      );
    });
  }

  sleep(ms: number, node = -1): Promise<void> {
    return new Promise((resolve) => void this.timers.add(this.now + Math.round(ms * 1000), node, resolve));
  }

  /** Starts a program in the background. An error that it throws is reported as a violation. */
  begin(client: string, program: () => Promise<void>): void {
    this.#isStirred = true;
    this.#isBeginning = true;
    const running = program();
    this.#isBeginning = false;
    running.catch((error: unknown) => this.failProgram(client, error));
  }

  failProgram(client: string, error: unknown): void {
    this.fail('a program failed', `${client}'s program failed: ${String(error)}`, error);
  }

  /** The violation's cause has the stack trace. */
  failAssertion(client: string, message: string): void {
    this.fail(
      'I-APP',
      `${invariantLabel('I-APP')} violated: ${client} ${describeProgramFailure('assertion', message, null)}`,
      new Error(message),
    );
  }

  /** Lets programs run before time advances any further. */
  wakePrograms(): void {
    this.#isStirred = true;
  }

  /**
   * Keeps other waiters from advancing time until `work` is done, so that the run doesn't depend on how long that
   * takes.
   */
  holdTime<T>(work: Promise<T>): Promise<T> {
    if (this.#isDriving) this.#holds.push(work);
    return work;
  }

  /** Resolves when programs have nothing left to do at the current time. */
  protected settled(): Promise<void> {
    return waitForPendingPromises();
  }

  /**
   * Advances time until `isDone` holds, and resolves with true. Resolves with false at `limit`, or when a property is
   * violated.
   *
   * Several callers can wait at once. One loop runs the events for all of them, so that each continues at its own
   * moment.
   */
  advanceUntil(isDone: () => boolean, limit: number): Promise<boolean> {
    this.#isStirred = true;
    return new Promise((resolve, reject) => {
      this.#waits.push({ isDone, limit, resolve, reject });
      if (!this.#isDriving) void this.#drive();
    });
  }

  async #drive(): Promise<void> {
    this.#isDriving = true;
    this.#alarm?.();
    this.#alarm = null;
    try {
      while (this.#waits.length > 0) {
        if (!this.#isStirred) this.#advanceToNextWakeup();
        if (!this.#isStirred) continue;

        this.#isStirred = false;
        await this.settled();
        while (this.#holds.length > 0) await Promise.allSettled(this.#holds.splice(0)).then(() => this.settled());
        if (this.#isHolding) this.#release();
        else this.#judge();
      }
    } catch (error) {
      for (const { reject } of this.#waits.splice(0)) reject(error);
    } finally {
      this.#isDriving = false;
    }
  }

  /** Advances to the next moment at which a program has something to do or a wait ends. */
  #advanceToNextWakeup(): void {
    this.heldRequests.sendReady(this.ensemble);
    if (this.#isStirred) return;

    const ready = this.#waits.find(({ isDone }) => this.violation !== null || isDone());
    if (ready !== undefined) return this.#endWait(ready, this.violation === null);

    const [next] = this.#waits.toSorted((a, b) => a.limit - b.limit);
    assert(next !== undefined, 'somebody waits');
    const { limit } = next;
    const due = Math.min(this.timers.nextAt, this.#source?.nextAt() ?? Infinity);

    // A timer fires before the events of the same microsecond.
    const until = Math.min(limit, due - 1);
    this.testWarnings.judgeIfEnded(until);
    if (this.violation !== null) return;

    if (Math.min(due, nextEventTime(this.simulation)) > limit) {
      advanceTimeTo(this.simulation, limit);
      this.#judge();
      return this.#endWait(next, false);
    }

    const isSomethingToDo = (): boolean =>
      this.#isStirred ||
      this.#heard.length > 0 ||
      this.heldRequests.hasReady(this.ensemble) ||
      this.violation !== null ||
      this.#starting.some((node) => this.#isConnected(node)) ||
      this.#waits.some(({ isDone }) => isDone());

    const stops = (): boolean => {
      if (isSomethingToDo()) return true;
      this.testWarnings.judgeIfEnded(until);
      return this.violation !== null;
    };

    const stop = advanceSimulation(this.simulation, { until, stops });
    this.#deliver();
    if (stop === 'asked' || due > limit) return;

    advanceTimeTo(this.simulation, due);
    if (this.timers.nextAt <= due) this.timers.fire();
    else this.#doFault();
    this.#isStirred = true;
  }

  /** Ends a wait. Its caller acts before time advances for the others. */
  #endWait(wait: Waiter, isSo: boolean): void {
    this.#waits = this.#waits.filter((other) => other !== wait);
    this.#isStirred = this.#waits.length > 0;
    wait.resolve(isSo);
  }

  #doFault(): void {
    const what = this.#source?.next(this.ensemble) ?? null;
    if (what === null) return;

    const at = this.now;
    const acted =
      typeof what === 'string' ? this.enter(parseLiveLine(this.ensemble, what, 'forSeeds'), what) : this.enter(what);
    if (acted.some(({ applied }) => applied)) this.faults.push({ at, what });
    for (const { action, applied } of acted) if (applied) this.testWarnings.recordDrawn(action);
  }

  #observe(ensemble: Ensemble): void {
    const { record } = ensemble.world;
    this.testWarnings.followDisks(record);

    const notes = notesOf(record);
    for (const note of notes) {
      if (RECEIVED.includes(note.type) && !isServer(ensemble, record.node) && record.node !== ensemble.outside?.node) {
        this.#heard.push({ node: record.node, note });
      }

      const listeners = this.#listeners.get(note.type);
      if (listeners === undefined) continue;

      this.#isStirred = true;
      for (const listener of listeners) listener(record.node, note);
    }

    if (notes.length > 0 && this.#rules.length > 0) this.#judge();
    const [violation] = this.run.monitor.checker.violations;
    if (violation !== undefined && this.violation === null) {
      const { property, event, at } = violation;
      this.violation = {
        property,
        sentence: `${invariantLabel(property)} violated: ${describeViolation(violation, makeNameLookup(ensemble))}`,
        event,
        at: at / 1000,
      };
    }

    this.testWarnings.judgeLines();
  }

  #judge(): void {
    const remaining = this.#rules.filter(({ name, holds, by }) => {
      if (this.violation !== null) return true;
      const isSo = holds();
      if (by === null && !isSo) this.fail(name, name);
      else if (by !== null && !isSo && this.now >= by) this.fail(name, `${name}: didn't become true in time`);
      return by === null || !isSo;
    });
    this.#rules = remaining;
  }

  /** Fails the test, unless it has failed already. */
  fail(property: string, sentence: string, cause?: unknown): void {
    this.violation ??= { property, sentence, event: this.ensemble.world.events, at: this.now / 1000, cause };
    this.testWarnings.recordClaims();
  }

  #release(): void {
    this.#isHolding = false;
    this.#deliver();
  }

  /** Passes the collected notes on to programs, in the order of the events. */
  #deliver(): void {
    if (this.#isHolding) return;
    const received = this.#heard.splice(0);
    let hasAnswered = false;
    for (const [i, { node, note }] of received.entries()) {
      this.#isStirred = true;
      // Listeners run at once, but promises later. As in Java, a program must see its failed request before the change
      // of state.
      if (note.type === 'client-state' && hasAnswered && this.#isDriving) {
        this.#isHolding = true;
        this.#heard.unshift(...received.slice(i));
        return;
      }
      hasAnswered ||=
        note.type === 'client-returned' && note.operation.op !== 'closeSession' && this.#calls.has(note.call);
      if (note.type === 'node-up') this.#starting = [...this.#starting, node];
      else if (note.type === 'node-down') this.#end(node);
      else if (note.type === 'client-returned' && this.#calls.get(note.call)?.isSequence === false) {
        this.#answer(note.call, { error: note.error, result: note.result, output: [] });
      } else if (note.type === 'client-sequence-done') {
        this.#answer(note.call, { error: note.error, result: null, output: note.output });
      } else this.#hooks.onNote(node, note);
    }

    const ready = this.#starting.filter((node) => this.#isConnected(node));
    this.#starting = this.#starting.filter((node) => !ready.includes(node));
    for (const node of ready) this.#hooks.onRestart(node);
  }

  /** Removes the calls and timers of a process that has ended. Their promises never settle. */
  #end(node: number): void {
    this.#starting = this.#starting.filter((starting) => starting !== node);
    this.timers.end(node);
    this.heldRequests.drop(node);
    this.calls.handlers.delete(node);
    for (const [call, { node: caller }] of this.#calls) if (caller === node) this.#calls.delete(call);
  }

  #answer(call: number, answer: ZooKeeperReply): void {
    const requested = this.#calls.get(call);
    this.#calls.delete(call);
    this.#isStirred = true;
    if (requested === undefined) return;

    this.#source?.onAnswer?.(requested.node, this.now);
    requested.onAnswer(answer);
  }
}

/** Writes an action as a line of the scenario language in JSON, without its time. Null if no line can express it. */
function serializeAction({ world }: Ensemble, what: Action | ScriptLine): string | null {
  if ('verb' in what) return null;

  // A drawn partition may list a client that the test doesn't have.
  const exists = (node: number): boolean => node !== world.nodes.length;
  const action =
    what.type === 'partition' ? { ...what, groups: what.groups.map((group) => group.filter(exists)) } : what;

  // A lone server's links all lead to that client, which no line can name. An empty partition is just as harmless, and
  // also takes one event.
  const isOnMissingLink = world.nodes.length === 1 && farEndOf(action) === world.nodes.length;
  const line = actionToScriptLine(
    isOnMissingLink ? { type: 'partition', groups: [] } : action,
    world.nodes.map(({ name }) => name),
  );
  if (line === null) return null;

  const { async: _, ...said } = line;
  return JSON.stringify(said);
}

/** Returns the node at the far end of a fault on one link; undefined for other actions. */
function farEndOf(action: Action): number | undefined {
  if (action.type === 'cut') return action.to;
  if (action.type === 'break') return action.b;
  return action.type === 'message-rule' ? action.match.to : undefined;
}
