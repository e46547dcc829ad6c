/**
 * Leads a test framework through a sweep: one run that lists a test's requests, and then a rerun for each request and
 * fault. Each run calls `begin` and `end` around the test's body, and `result` after its teardown.
 */

import * as z from 'zod/mini';
import { pluralize } from '../../base/english.ts';
import { watchRequests, type ClientRequest } from '../client-requests.ts';
import { controlError, parseControlInput } from '../control-input.ts';
import type { ServedEnsemble } from '../start-serving.ts';
import { isLeftOut, planSweep, SWEEP_FAULTS, type SweepPlan } from './plan.ts';
import { formatSweepReport, groupOf, outcomeOf, type Rerun } from './report.ts';

interface SweepProgress {
  readonly verdict: 'continue' | 'passed' | 'failed';
  /** Whether the report refers to this run's recording. */
  readonly keep: boolean;
  readonly report: string;
  /** Why a sweep that passed proves little. */
  readonly warning?: string;
  /** For each rerun of a sweep that failed, the JSON of the `only` option that repeats it. */
  readonly repeats?: readonly string[];
}

const OPTIONS = z.strictObject({
  reruns: z._default(z.int().check(z.positive()), 100),
  seconds: z._default(z.number().check(z.positive()), 300),
  timeout: z.optional(z.number().check(z.positive(), z.lte(86_400))),
  without: z._default(z.array(z.enum(SWEEP_FAULTS)), []),
  strict: z._default(z.boolean(), false),
  only: z.optional(
    z.strictObject({
      fault: z.enum(SWEEP_FAULTS),
      request: z.string(),
      line: z.string(),
      timeoutMs: z.int().check(z.positive()),
    }),
  ),
});
const OPTIONS_USAGE = `A sweep takes reruns, seconds, and timeout (positive numbers), strict (a boolean), and without (a list from ${SWEEP_FAULTS.join(', ')}).`;
const RESULT = z.strictObject({
  skipped: z._default(z.boolean(), false),
  error: z.optional(
    z.strictObject({
      types: z.array(z.string()).check(z.minLength(1)),
      message: z.string(),
      place: z.string(),
      subtest: z.optional(z.string()),
      recording: z.string(),
    }),
  ),
});
const RESULT_USAGE = 'Send {}, {"skipped": true}, or an "error" with types, message, place, and recording.';
const NOTHING_TO_SWEEP =
  'Nothing was swept. The test\'s body must send requests through zablab.app(NAME), which needs the options "--app", NAME, and `without` must leave a fault.';
const NO_RERUN_FINISHED =
  'No rerun with a fault reached the end of the test, so the sweep may not have checked its assertions. Retry requests after a connection error.';
/** Time that a rerun gets to recover from its fault. */
const RECOVERY_MS = 30_000;

export class Sweep {
  readonly #options: z.infer<typeof OPTIONS>;
  readonly #startedMs = performance.now();
  readonly #requests: ClientRequest[] = [];
  readonly #reruns: Rerun[] = [];
  #plan: SweepPlan | null = null;
  #timeoutMs = 0;
  #refusals: string[] = [];
  #hasFired = (): boolean => false;
  #unwatch = (): void => undefined;

  /** Throws InputError. */
  constructor(options: unknown) {
    this.#options = parseControlInput(OPTIONS, options, OPTIONS_USAGE, "the sweep's options");
    const { only, without, timeout } = this.#options;
    if (only === undefined) return;

    const { fault, request, line, timeoutMs } = only;
    if (isLeftOut(fault, without)) {
      throw controlError(`this rerun's fault was ${fault}, which "without" now leaves out. Run the whole sweep.`);
    }

    this.#timeoutMs = timeout === undefined ? timeoutMs : Math.ceil(timeout * 1000);
    const omissions = [`every fault but ${fault} at ${request}. Run the whole sweep to try the others`];
    this.#plan = { requests: [request], cases: [{ fault, request, line }], omissions };
  }

  /** Arms the run's fault. The first run has none, and its timeout is 0 for no limit. */
  begin({ gateway, armed, act }: ServedEnsemble): { timeoutMs: number } {
    this.end();
    this.#refusals = [];
    if (this.#plan === null) this.#unwatch = watchRequests(gateway, 'sent', (request) => this.#requests.push(request));
    const next = this.#plan?.cases[this.#reruns.length];
    if (next !== undefined) {
      const before = armed.unfired();
      act(next.line);
      const own = [...armed.unfired().keys()].find((key) => !before.has(key));
      this.#hasFired = () => !armed.unfired().has(own);
    }

    return { timeoutMs: this.#timeoutMs };
  }

  /**
   * The sweep's fault may remove the target of the test's own. The fixture then throws, which says nothing about the
   * application.
   */
  noteRefusals(texts: readonly string[]): void {
    this.#refusals.push(...texts);
  }

  end(): { requestCount: number } {
    this.#unwatch();
    return { requestCount: this.#requests.length };
  }

  result(serving: ServedEnsemble, body: unknown): SweepProgress {
    const { error = null, skipped } = parseControlInput(RESULT, body, RESULT_USAGE);
    if (this.#plan === null) {
      if (error === null && !skipped) return this.#makePlan(serving);
      return {
        verdict: 'failed',
        keep: error !== null,
        report: "Nothing was swept, because the test doesn't pass without faults.",
      };
    }

    const current = this.#plan.cases[this.#reruns.length];
    if (current === undefined) throw controlError('the sweep is over. Start another with POST /sweep.');

    const refusal = this.#refusals.find((text) => error?.message.startsWith(text) === true);
    const rerun: Rerun =
      refusal === undefined
        ? {
            ...current,
            error,
            hasFired: this.#hasFired(),
            obstacle: skipped ? 'the test or one of its subtests was skipped' : null,
          }
        : {
            ...current,
            error: null,
            hasFired: this.#hasFired(),
            obstacle: `the test's own fault was refused (${refusal})`,
          };

    const keep = this.#isFailure(rerun) && !this.#reruns.some((each) => groupOf(each) === groupOf(rerun));
    this.#reruns.push(rerun);
    this.#hasFired = () => false;
    const budget = this.#spentBudget();
    if (budget === '' && this.#reruns.length < this.#plan.cases.length) {
      return { verdict: 'continue', keep, report: '' };
    }

    const report = formatSweepReport(this.#plan, this.#reruns, budget, this.#options.strict);
    if (this.#hasFailed()) return { verdict: 'failed', keep, report, repeats: this.#listRepeats() };
    if (this.#reruns.some((each) => outcomeOf(each) === 'passed')) return { verdict: 'passed', keep, report };
    return { verdict: 'passed', keep, report: `${report}\n${NO_RERUN_FINISHED}`, warning: NO_RERUN_FINISHED };
  }

  #makePlan({ gateway: { ensemble } }: ServedEnsemble): SweepProgress {
    const { without, timeout } = this.#options;
    this.#timeoutMs = Math.ceil(
      timeout === undefined ? RECOVERY_MS + 3 * (performance.now() - this.#startedMs) : timeout * 1000,
    );

    this.#plan = planSweep(this.#requests, {
      without,
      containerCheckMs: ensemble.spec.server.containerCheckIntervalMs ?? Infinity,
      isStandalone: ensemble.servers.length === 1,
    });

    if (this.#plan.cases.length === 0) return { verdict: 'failed', keep: false, report: NOTHING_TO_SWEEP };
    return { verdict: 'continue', keep: false, report: '' };
  }

  #spentBudget(): string {
    const { reruns, seconds } = this.#options;
    if (this.#reruns.length >= reruns) return pluralize(reruns, 'rerun');
    return performance.now() - this.#startedMs >= seconds * 1000 ? `${seconds} s` : '';
  }

  #hasFailed(): boolean {
    return (
      this.#reruns.some((each) => this.#isFailure(each)) || this.#reruns.every((each) => outcomeOf(each) === 'untested')
    );
  }

  #isFailure(rerun: Rerun): boolean {
    return rerun.error !== null && (this.#options.strict || outcomeOf(rerun) === 'failed');
  }

  /** The last rerun carries the verdict although its own fault may be harmless, so it repeats the first failure instead. */
  #listRepeats(): string[] {
    const failure = this.#reruns.find((each) => this.#isFailure(each));
    const repeated = failure === undefined ? this.#reruns : [...this.#reruns.slice(0, -1), failure];
    return repeated.map(({ fault, request, line }) =>
      JSON.stringify({ fault, request, line, timeoutMs: this.#timeoutMs }),
    );
  }
}
