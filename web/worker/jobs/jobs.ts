/**
 * The jobs that run in their own workers beside the open run: hunting, experiments, explaining counterexamples,
 * grading, and reading files.
 */
import type { Experiment, RunKey } from '../../../src/experiment/experiment.ts';
import type { RunOutcome as MeasuredRun } from '../../../src/experiment/outcome.ts';
import type { CureCandidate } from '../../../src/experiment/outages/cures.ts';
import type { Diagnosis } from '../../../src/experiment/outages/diagnose.ts';
import type { OutageMap } from '../../../src/experiment/outages/map.ts';
import type { OutageOutcome } from '../../../src/experiment/outages/measure.ts';
import type { LatencyData } from '../../../src/experiment/plot/latency-data.ts';
import type { Violation } from '../../../src/properties/catalog.ts';
import type { ChunkReport, ChunkTask } from '../../../src/search/hunt/chunk.ts';
import type { HuntSettings, HuntSetup } from '../../../src/search/hunt/campaign.ts';
import type { HuntCounterexample } from '../../../src/search/hunt/hunt-state.ts';
import type { Refinement } from '../../../src/search/hunt/refine.ts';
import type { OnsetPoint } from '../../../src/explain/onset.ts';
import type { OnsetSummary } from '../../../src/explain/report/onset-chart.ts';
import type { FaultSearchProgress, FaultSearchResult } from '../../../src/search/hunt/fault-search.ts';
import type { SweepSummary } from '../../../src/search/sweep/summary.ts';
import type { ChangeInput, CheckedChange } from './check-change.ts';
import type { ComparisonSummary } from './compare-file.ts';
import type { ExplainedRun } from './explain-file.ts';
import type { Grade, GradedItem } from '../../../src/lab/grade.ts';
import type { LabTask } from '../../../src/lab/sandbox/grade-task.ts';
import type { ManualAction } from '../../../src/scenario/click.ts';
import type { RunOutcome } from '../../protocol/run-grid.ts';
import type { Overrides } from '../../protocol/protocol.ts';
import type { DroppedFile, LogExcerpt, DroppedFilesResult } from './read-files.ts';
import type { LiveLogResult, LiveLogSetup } from './live-log.ts';
import type { BugEffect, OwnChange } from '../../../src/search/effect/effect.ts';
import type { ChangedRun } from '../../../src/explain/changed-run/changed-run.ts';
import type { PicturedMoment } from './picture-moment.ts';

interface Job<Requested, Sign, Result> {
  readonly requested: Requested;
  /** Progress message, sent several times a second during the job. */
  readonly sign: Sign;
  readonly result: Result;
}

/** Run that is open on the page. */
export interface RunJobInput {
  readonly text: string;
  readonly seed: string | null;
  readonly overrides: Overrides;
  readonly clicks: readonly ManualAction[];
}

/**
 * A run, and the event after which to search for faults that break it. `first` and `every` divide the seeds among
 * several workers.
 */
export interface FaultSearchInput extends RunJobInput {
  /** Null for the end of the script. */
  readonly event: number | null;
  readonly first: number;
  readonly every: number;
}

export interface OnsetAnalysisProgress {
  readonly property: string;
  /** Event of the violation. */
  readonly event: number;
  readonly points: readonly OnsetPoint[];
  readonly runs: number;
  readonly runsMax: number;
}

export interface SweepProgress extends SweepSummary {
  /** Number of runs in the whole sweep. */
  readonly size: number;
}

interface OwnCode {
  /** A scenario with the code of the hunt's own bugs; empty if it has none. */
  readonly text: string;
}

export interface Jobs {
  /** What a hunt takes from the open run. An application is always hunted from its script. */
  readonly huntSetup: Job<RunJobInput & { readonly fromScript: boolean }, never, HuntSetup>;
  readonly checkChange: Job<ChangeInput, never, CheckedChange>;
  readonly sweep: Job<RunJobInput, SweepProgress, SweepProgress>;
  /**
   * Runs a batch of seeds. The seed `hangsAt` is reported as a hang without being run. Each progress message has a
   * finished run or the current seed.
   */
  readonly chunk: Job<
    ChunkTask & OwnCode & { readonly hangsAt?: number },
    | {
        readonly events: number;
        readonly box: RunOutcome;
        readonly newStates: readonly number[];
        readonly effects: readonly BugEffect[];
      }
    | number,
    ChunkReport
  >;
  /**
   * Extends a hunt's counterexample into harm and minimizes it. If the job is canceled, the result is the best one so
   * far.
   */
  readonly refine: Job<
    OwnCode & { readonly found: HuntCounterexample; readonly settings: HuntSettings },
    Pick<Refinement, 'progress' | 'extended'>,
    HuntCounterexample
  >;
  /**
   * Finds a short run that the user's rules altered. Null if no replay differed. If the job is canceled, the result is
   * the best one so far.
   */
  readonly changedRun: Job<
    OwnCode & { readonly settings: HuntSettings; readonly change: OwnChange },
    null,
    ChangedRun | null
  >;
  /** Whether one of a hunt's bugs changes a scenario's run. */
  readonly alters: Job<
    OwnCode & { readonly settings: HuntSettings; readonly bug: string; readonly scenarioText: string },
    never,
    boolean
  >;
  /** Explains a scenario's leading violation. null: it has none. */
  readonly explain: Job<{ readonly text: string }, never, ExplainedRun | null>;
  /** Compares a scenario's run with and without its bugs. */
  readonly compare: Job<{ readonly text: string }, never, ComparisonSummary | null>;
  /** Searches continuations of the run for a violation. The result is null if the job was canceled. */
  readonly faultSearch: Job<FaultSearchInput, FaultSearchProgress, FaultSearchResult | null>;
  /** Finds the point at which a violation becomes likely. The result is null if the run violates no invariant. */
  readonly onset: Job<RunJobInput, OnsetAnalysisProgress, OnsetSummary | null>;
  /** Grades a student's program for a lab. */
  readonly grade: Job<LabTask, { readonly runs: number }, Grade>;
  /** Loads what grading needs, without running the program. */
  readonly prepareGrade: Job<LabTask, never, void>;
  /** The first public test that the program fails, if any. */
  readonly previewGrade: Job<LabTask, never, GradedItem | null>;
  readonly picture: Job<{ readonly text: string; readonly event: number }, PicturedMoment, PicturedMoment>;
  readonly liveLog: Job<LiveLogSetup, never, LiveLogResult>;
  /** Event of the decision that the violation depends on; null if no single one exists. */
  readonly decisive: Job<RunJobInput, never, number | null>;
  /** Parses an experiment and checks each of its settings. */
  readonly experiment: Job<{ readonly text: string }, null, Experiment | OutageMap>;
  /** One run of a map, and the cures for one that stays down. */
  readonly outage: Job<{ readonly text: string }, null, OutageOutcome>;
  readonly cures: Job<{ readonly text: string; readonly candidates: readonly CureCandidate[] }, null, Diagnosis>;
  /** One run of an experiment. `text` is its setting's. */
  readonly measure: Job<RunKey & { readonly text: string }, null, MeasuredRun>;
  /** The bugs that cause a violation in one of its runs. */
  readonly blame: Job<
    { readonly text: string; readonly seed: string; readonly violation: Violation },
    null,
    readonly string[]
  >;
  readonly latencies: Job<{ readonly text: string; readonly seed: string }, null, LatencyData>;
  /** Reads data directories and logs of real servers. */
  readonly files: Job<readonly DroppedFile[], number, DroppedFilesResult>;
  /** Reads the lines around one line of a log. */
  readonly excerpt: Job<{ readonly file: File; readonly line: number }, null, LogExcerpt>;
}

export type JobKind = keyof Jobs;

export type ToJobWorker =
  | { readonly [K in JobKind]: { readonly kind: K; readonly requested: Jobs[K]['requested'] } }[JobKind]
  /** Ends the current job early, with the result so far. */
  | { readonly kind: 'finishEarly' };

export type FromJobWorker =
  | { readonly type: 'busy' }
  | { readonly type: 'sign'; readonly sign: unknown }
  | { readonly type: 'done'; readonly result: unknown }
  /** Reports an error in the user's text, or a bug in Zablab. */
  | { readonly type: 'failed'; readonly message: string };
