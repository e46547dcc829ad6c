/**
 * Judges a test's scenario, and collects what went wrong without failing the test. A test can outlast its scenario, so
 * the scenario is judged in passing, at the moment when `zablab run` would end it. A random fault can spoil any check
 * that comes after it, so such a check only gets a warning.
 */

import type { Action } from '../actions/action.ts';
import { isControlVerb } from '../actions/catalog.ts';
import type { EventRecord } from '../kernel/world.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { scriptStateOf } from '../simulation/driver.ts';
import { violatedText, violationsInEventOrder } from '../simulation/failure-text.ts';
import { failsRun, type ExpectationResult } from '../simulation/outcome.ts';
import { buildRunResult } from '../simulation/result.ts';
import type { Run } from '../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../simulation/scenario-checker.ts';
import { hasEnded, hasPendingWork } from '../simulation/simulation.ts';
import type { ArmedRule } from '../simulation/warnings/armed-faults.ts';
import { listWarnings } from '../simulation/warnings/list-warnings.ts';
import { describeUnfiredRule, listUnfiredFaults } from '../simulation/warnings/unfired-faults.ts';
import { NO_PLACE, type RunWarning, type WarningKind } from '../simulation/warnings/warning.ts';
import { groupFailures, timesClause, type LineFailure } from '../text/failures.ts';
import type { ViolationRecord } from './errors.ts';
import { findCaller } from './stack-frames.ts';
import { recordOpenClaims, type Claim, type WatchedTest } from './unchecked-claims.ts';
import { makeSingleRunPrinter, type TestWarning, type WarningPrinter } from './warning-printer.ts';

interface RunningTest {
  readonly run: Run;
  readonly simulation: ScenarioSimulation;
  readonly violation: ViolationRecord | null;
  readonly fail: (property: string, sentence: string) => void;
  readonly listOpenConditions: () => Claim[];
}

type DiskAction = Extract<Action, { readonly type: 'disk' }>;

const IDLE_FAULT_KINDS: readonly WarningKind[] = ['no-effect', 'never-fired'];
/** Many of the command's other warnings hold only at a run's end, or are about what the test's own code may yet do. */
const PRINTED_KINDS: readonly WarningKind[] = [
  ...IDLE_FAULT_KINDS,
  'timeout-changed',
  'exit',
  'releases-differ',
  'other-version',
];

export class TestWarnings {
  /** Null keeps the run quiet. */
  printer: WarningPrinter | null = makeSingleRunPrinter();
  /** The actions that `forSeeds` has injected. */
  readonly drawn: Action[] = [];
  readonly #test: RunningTest;
  readonly #source: string;
  readonly #own: TestWarning[] = [];
  /** As JSON, because adding a client replays the run with copies of its actions. */
  readonly #optional: string[] = [];
  /** The scenario's failures that didn't fail the test; null until it has ended. */
  #verdict: readonly TestWarning[] | null;
  /** How many of the script's results came before any drawn fault, and have been judged. */
  #judgedLines = 0;
  /** The drawn faults on disks that no operation has met yet. */
  #waitingOnDisks: readonly DiskAction[] = [];
  /** The index of the first script line that came after a drawn fault. */
  #firstDisturbedLine = Infinity;
  /** How far the scenario had come at the last printing, which most waits don't change. */
  #printedProgress = '';
  #watched: WatchedTest | null = null;
  /** In a fork, the IDs of the claims that were open when it began. Its own are excused, since tests drop forks. */
  readonly #inherited: readonly string[] | null = null;

  constructor(test: RunningTest, forked?: TestWarnings) {
    const { source, lines, clicks, document } = test.run.scenario;
    const { expect = [], always = [], eventually = [] } = document;
    this.#test = test;
    this.#source = source;
    this.#verdict = [lines, clicks, expect, always, eventually].every(({ length }) => length === 0) ? [] : null;
    if (forked === undefined) return;

    this.printer = forked.printer;
    this.drawn.push(...forked.drawn);
    this.#own.push(...forked.#own);
    this.#optional.push(...forked.#optional);
    this.#verdict = forked.#verdict;
    this.#firstDisturbedLine = forked.#firstDisturbedLine;
    this.#judgedLines = forked.#judgedLines;
    this.#watched = forked.#watched;
    this.#inherited = forked.#listRunClaims().map(({ id }) => id);
  }

  /** Whether the scenario has checks ahead that could still fail the test. */
  get hasOpenChecks(): boolean {
    return this.#verdict === null && this.drawn.length === 0;
  }

  get hasUnfiredFault(): boolean {
    return this.#test.run.monitor.outcome.account.unfired.some((rule) => !this.#isExcused(rule));
  }

  /** Call this if nobody will call `endTest`. */
  watchForEarlyEnd(): void {
    this.#watched = { caller: findCaller(), checkedInForks: new Set(), hasThrown: false };
    this.recordClaims();
  }

  /** Call this whenever the test has made a claim, or may have checked one. */
  recordClaims(): void {
    const watched = this.#watched;
    if (watched === null) return;

    const claims = this.#listRunClaims();
    if (this.#inherited === null) return recordOpenClaims(watched, [...claims, ...this.#test.listOpenConditions()]);

    for (const id of this.#inherited) if (!claims.some((claim) => claim.id === id)) watched.checkedInForks.add(id);
  }

  /** Call this when the simulation throws. Its test has been told, and can't be expected to go on. */
  excuseClaims(): void {
    if (this.#watched === null) return;

    for (const id of this.#inherited ?? []) this.#watched.checkedInForks.add(id);
    if (this.#inherited !== null) return;

    this.#watched.hasThrown = true;
    recordOpenClaims(this.#watched, []);
  }

  /** Adds a warning about the test's own code, and prints it. */
  add(about: Omit<TestWarning, 'place'>): void {
    const warning = { ...about, place: NO_PLACE };
    if (!this.#own.some(({ text }) => text === warning.text)) this.#own.push(warning);
    this.#print([warning]);
  }

  recordDrawn(action: Action): void {
    if (this.drawn.length === 0) {
      this.#firstDisturbedLine = Math.max(0, scriptStateOf(this.#test.run.ensemble.world).line);
    }
    this.drawn.push(action);
    if (action.type === 'disk') this.#waitingOnDisks = [...this.#waitingOnDisks, action];
  }

  /** Call this for each event. */
  followDisks(record: EventRecord): void {
    if (this.#waitingOnDisks.length > 0) {
      this.#waitingOnDisks = this.#waitingOnDisks.filter((action) => !meetsDiskFault(record, action));
    }
  }

  /** Fails the test if a line of the script has failed. Call this for each event. */
  judgeLines(): void {
    const { decided } = this.#test.simulation.monitor.outcome;
    if (decided.length === this.#judgedLines || this.drawn.length > 0) return;

    const failed = decided.slice(this.#judgedLines).filter(failsRun);
    this.#judgedLines = decided.length;
    this.#failTest(failed);
  }

  /** Returns the drawn actions, except for those that still wait for a packet or a disk's operation. */
  listEffectiveDrawn(): Action[] {
    const { unfired } = this.#test.simulation.monitor.outcome.account;
    const waiting: Action[] = [...unfired.map(({ action }) => action), ...this.#waitingOnDisks];
    return this.drawn.filter((action) => !waiting.includes(action));
  }

  /** Call this between events, when the test will do nothing more before the time `until`. */
  judgeIfEnded(until: number): void {
    if (this.#verdict !== null) return;

    const { simulation } = this.#test;
    if (simulation.monitor.endsAt(hasPendingWork(simulation)) > until || !hasEnded(simulation)) return;

    this.#verdict = this.#judge();
    // The test's own faults can still fire.
    this.#print(this.#listPrinted(true).filter(({ place }) => place.line !== 0));
  }

  /** Prints what the scenario has got wrong so far. */
  printNew(): void {
    this.recordClaims();

    const { decided, account } = this.#test.simulation.monitor.outcome;
    const progress = `${decided.length} ${account.warnings.length} ${this.#verdict?.length}`;
    if (progress === this.#printedProgress) return;

    this.#printedProgress = progress;
    this.#print([...this.#listFailures(), ...this.#listPrinted(false)]);
  }

  /** Reports what's still open when a test ends. Only `forSeeds` knows that moment. */
  endTest(): void {
    this.#verdict ??= this.#judge();
    this.printNew();
    if (this.drawn.length > 0) return;

    const atEnd = this.#listPrinted(true);
    const unfired = atEnd.filter(({ kind, place }) => kind === 'never-fired' && place.line === 0);
    for (const { text } of unfired) this.#test.fail('scenario', `${text}. If that's intended, add "optional: true"`);
    this.#print(atEnd.filter((warning) => !unfired.includes(warning)));
  }

  /** Call this for the actions of a test's fault that says `optional`. */
  excuse(actions: readonly Action[]): void {
    this.#optional.push(...actions.map((action) => JSON.stringify(action)));
  }

  list(): RunWarning[] {
    return [...this.#listFailures(), ...this.#listRunWarnings(true), ...this.#own];
  }

  #print(warnings: readonly TestWarning[]): void {
    for (const warning of warnings) this.printer?.(warning, { source: this.#source, seed: this.#test.run.seed });
  }

  /** Returns the open claims that a fork carries on. */
  #listRunClaims(): Claim[] {
    const { run, violation } = this.#test;
    if (violation !== null) {
      return [
        { id: 'violation', problem: `never threw its violation (${violation.sentence})`, advice: 'Await sim.check().' },
      ];
    }

    const { account, excusesLapses } = run.monitor.outcome;
    const unfired = account.unfired.filter((rule) => !this.#isExcused(rule) && (rule.line === null || !excusesLapses));
    const faults = listUnfiredFaults(run.scenario, { unfired }, run.ensemble.world).map(({ name, reason }) => ({
      id: name,
      problem: `hasn't fired "${name}", because ${reason}`,
      advice: `If that's intended, add "optional: true".`,
    }));
    return [...this.#listScenarioClaims(), ...faults];
  }

  /** Returns the first check that the scenario hasn't reached, if there is one. */
  #listScenarioClaims(): Claim[] {
    if (this.#verdict !== null) return [];

    const { scenario, ensemble } = this.#test.run;
    const remaining = scenario.lines.slice(Math.max(0, scriptStateOf(ensemble.world).line));
    const isCheck = ({ verb, expect }: ScriptLine): boolean => verb === 'check' || expect !== undefined;
    const line = remaining.find((each) => isCheck(each) || each.verb === 'until');
    const key = (['expect', 'eventually'] as const).find((each) => (scenario.document[each] ?? []).length > 0);
    if (line === undefined && key === undefined) return [];

    return [
      {
        id: 'scenario',
        problem: `hasn't checked ${line === undefined ? `its scenario's "${key}"` : `"${line.text}"`}`,
        advice: "If the test ends here, advance it past the scenario's end, or use runExperiment.",
        isWait: key === undefined && !remaining.some(isCheck),
      },
    ];
  }

  #isExcused({ action }: ArmedRule): boolean {
    return this.drawn.includes(action) || this.#optional.includes(JSON.stringify(action));
  }

  #judge(): TestWarning[] {
    const { run, simulation } = this.#test;
    const { expectations, unexpected } = buildRunResult(run, simulation);

    // Any other violation has failed the test already.
    const atEnd = unexpected.filter(
      ({ id }) => !run.monitor.checker.violations.some(({ property }) => property === id),
    );
    const violations = violationsInEventOrder({ properties: atEnd });

    // An unhandled rejection is the program's mistake, whatever caused it.
    const fatal = violations.find(({ kind }) => this.drawn.length === 0 || kind === 'rejection');
    if (fatal !== undefined) this.#test.fail(fatal.property, violatedText(run, fatal));
    if (this.drawn.length === 0) this.#failTest(expectations.filter(failsRun));
    if (fatal !== undefined || this.drawn.length === 0) return [];

    const warnings = violations.map((violation): TestWarning => ({
      kind: 'failed',
      text: violatedText(run, violation),
      subject: violation.property,
      place: NO_PLACE,
    }));
    return [...this.#describeFailedLines(expectations), ...warnings];
  }

  #failTest(failed: readonly ExpectationResult[]): void {
    if (failed.length > 0) this.#test.fail('scenario', groupFailures(failed).map(describeFailedLine).join('\n'));
  }

  #listFailures(): readonly TestWarning[] {
    const { decided } = this.#test.simulation.monitor.outcome;
    return this.#verdict ?? this.#describeFailedLines(decided.slice(this.#judgedLines));
  }

  #describeFailedLines(results: readonly ExpectationResult[]): TestWarning[] {
    const failed = results.filter((result) => failsRun(result) && !this.#isPreempted(result));
    return groupFailures(failed).map((failure) => ({
      kind: 'failed',
      text: describeFailedLine(failure),
      place: failure.place,
    }));
  }

  #listPrinted(isOver: boolean): RunWarning[] {
    const { warnings, unfired } = this.#test.simulation.monitor.outcome.account;
    if (warnings.length + unfired.length === 0) return [];

    return this.#listRunWarnings(isOver).filter(({ kind }) => PRINTED_KINDS.includes(kind));
  }

  #listRunWarnings(isOver: boolean): RunWarning[] {
    const { run, simulation } = this.#test;
    const excusedRules = simulation.monitor.outcome.account.unfired.filter((rule) => this.#isExcused(rule));
    const excusedTexts = excusedRules.map((rule) => describeUnfiredRule(rule, run.ensemble.world));

    const isExcused = (warning: RunWarning): boolean =>
      excusedTexts.includes(warning.text) || this.#isPreempted(warning);
    return listWarnings(run, simulation, isOver).filter(
      (warning) => !(IDLE_FAULT_KINDS.includes(warning.kind) && isExcused(warning)),
    );
  }

  /** Whether this is about one of the script's faults, whose target a drawn fault may have taken away. */
  #isPreempted({ place }: Pick<RunWarning, 'place'>): boolean {
    const disturbed = this.#test.run.scenario.lines.slice(this.#firstDisturbedLine);
    return disturbed.some((line) => line.place === place && line.verb !== 'operation' && !isControlVerb(line.verb));
  }
}

function describeFailedLine({ line, mismatch, times }: LineFailure): string {
  return `"${line}" failed${timesClause(times)}: ${mismatch}`;
}

function meetsDiskFault(record: EventRecord, { node, faults }: DiskAction): boolean {
  if (record.node !== node) return false;
  if (faults.slow !== undefined) return record.effect?.type === 'fsync';

  const { input } = record;
  return input?.type === 'failed' && 'error' in input && input.error !== 'broken';
}
