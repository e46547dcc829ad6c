/** Worker that runs one job at a time, each until it is done or canceled. */
import { HangError, runChunk } from '../../../src/search/hunt/chunk.ts';
import { mergeCoverage, makeStateCoverage } from '../../../src/search/hunt/coverage.ts';
import { findDecisiveEvent } from '../../../src/explain/divergence/decisive-difference.ts';
import { extractHuntBase } from '../../../src/search/strategies/base-scenario.ts';
import { startOnsetSearch, type OnsetSearch } from '../../../src/explain/onset.ts';
import { summarizeOnset } from '../../../src/explain/report/onset-chart.ts';
import { startReportCollector } from '../../../src/explain/report/collect.ts';
import { writeHuntedScript } from '../../../src/search/from-script/hunted-script.ts';
import { startRefinement } from '../../../src/search/hunt/refine.ts';
import { startFaultSearch, type FaultSearchResult } from '../../../src/search/hunt/fault-search.ts';
import type { Grade } from '../../../src/lab/grade.ts';
import type { LabTask } from '../../../src/lab/sandbox/grade-task.ts';
import { PROPERTY_IDS } from '../../../src/properties/catalog.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { isApplication } from '../../../src/simulation/application-rules.ts';
import { reportedInvariant } from '../../../src/simulation/outcome.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { JOB_FAILURES } from '../../text/jobs.ts';
import { sendHeartbeats } from '../heartbeat.ts';
import { logInternalError } from '../internal-error.ts';
import { loadSandboxIfNeeded } from '../load-sandbox.ts';
import { readRun } from '../read-run.ts';
import type {
  FaultSearchInput,
  RunJobInput,
  FromJobWorker,
  JobKind,
  Jobs,
  OnsetAnalysisProgress,
  SweepProgress,
  ToJobWorker,
} from './jobs.ts';

type JobHandlers = {
  readonly [K in JobKind]: (
    requested: Jobs[K]['requested'],
    sign: (sign: Jobs[K]['sign']) => void,
  ) => Jobs[K]['result'] | Promise<Jobs[K]['result']>;
};

/** Milliseconds between two progress messages. The job also checks for a cancellation then. */
const PROGRESS_INTERVAL_MS = 120;

let isCanceled = false;
/** States that this worker's hunt has reached. */
const seen = makeStateCoverage();

const JOB_HANDLERS: JobHandlers = {
  huntSetup: (requested) => {
    const { scenario, options, session } = readRun(requested, 'scenario');
    if (!requested.fromScript && !isApplication(scenario.document)) {
      return { ensemble: extractHuntBase(scenario).ensemble };
    }
    if (session !== null) throw new InputError(scenario.placeOf([]), JOB_FAILURES.recording);
    return { ensemble: null, script: writeHuntedScript(scenario, options, requested.clicks) };
  },
  chunk: (task, sign) =>
    runChunk(task, {
      now: () => performance.now(),
      supervise: (run, seed) => {
        if (seed === task.hangsAt) throw new HangError();
        sign(seed);
        return run();
      },
      onRun: ({ result, find }, effects) => {
        const newStates = [...result.coverage].filter((state) => !seen.has(state));
        const isNew = mergeCoverage(seen, result.coverage) > 0;
        sign({ events: result.events, newStates, effects, box: find !== null ? 'found' : isNew ? 'new' : 'old' });
      },
    }),
  checkChange: async (requested) => (await import('./check-change.ts')).checkChange(requested),
  sweep,
  refine,
  changedRun: async (requested, sign) => {
    const { steps, result } = (await import('./changed-run.ts')).startChangedRunJob(requested);
    await runSteps(steps, () => sign(null));
    return result();
  },
  alters: async (requested) => (await import('./changed-run.ts')).runScenarioTrial(requested),
  onset,
  faultSearch,
  grade,
  prepareGrade: async (task) => {
    const { labOfTask, loadInterpreters } = await import('../../../src/lab/sandbox/grade-task.ts');
    await loadInterpreters(labOfTask(task));
  },
  previewGrade: async (task) => (await import('../../../src/lab/sandbox/grade-task.ts')).previewGrade(task),
  picture: async ({ text, event }, sign) => (await import('./picture-moment.ts')).pictureMoment(text, event, sign),
  liveLog: async (setup) => (await import('./live-log.ts')).playLiveLog(setup),
  explain: async ({ text }) => (await import('./explain-file.ts')).explainFile(text),
  compare: async ({ text }) => (await import('./compare-file.ts')).compareFile(text),
  files: async (files, sign) => (await import('./read-files.ts')).readFiles(files, sign),
  excerpt: async (wanted, sign) => (await import('./read-files.ts')).readLogExcerpt(wanted, () => sign(null)),
  experiment: async (requested, sign) => (await import('./experiment.ts')).checkExperiment(requested, sign),
  measure: async (requested, sign) => (await import('./experiment.ts')).measureSetting(requested, sign),
  outage: async (requested, sign) => (await import('./experiment.ts')).measureMapRun(requested, sign),
  cures: async (requested, sign) => (await import('./experiment.ts')).tryCures(requested, sign),
  blame: async (requested, sign) => (await import('./experiment.ts')).blameRun(requested, sign),
  latencies: async (requested, sign) => (await import('./experiment.ts')).recordSetting(requested, sign),
  decisive: (requested) => {
    const { scenario, options } = readRun(requested, 'scenario');
    return findDecisiveEvent(scenario, options);
  },
};

async function refine(
  { found, settings }: Jobs['refine']['requested'],
  sign: (sign: Jobs['refine']['sign']) => void,
): Promise<Jobs['refine']['result']> {
  const { refinement, steps } = startRefinement(found, settings);
  await runSteps(steps, () => sign({ progress: refinement.progress, extended: refinement.extended }));
  return refinement.result();
}

async function sweep(requested: RunJobInput, sign: (sign: SweepProgress) => void): Promise<SweepProgress> {
  const { steps, progress } = (await import('./sweep.ts')).startSweepJob(requested);
  await runSteps(steps, () => sign(progress()));
  return progress();
}

async function grade(task: LabTask, sign: (sign: Jobs['grade']['sign']) => void): Promise<Grade> {
  const { gradeInSandbox } = await import('../../../src/lab/sandbox/grade-task.ts');
  return gradeInSandbox(task, (runs) => {
    sign({ runs });
    return true;
  });
}

async function faultSearch(
  requested: FaultSearchInput,
  sign: (sign: Jobs['faultSearch']['sign']) => void,
): Promise<FaultSearchResult | null> {
  const { event, first, every } = requested;
  const { scenario, options } = readRun(requested, 'scenario');
  const { search, steps } = startFaultSearch(scenario, options, event, first, every);
  const report = (): void => sign(search);
  await runSteps(steps, report);
  report();
  return search.found;
}

async function onset(
  requested: RunJobInput,
  sign: (sign: OnsetAnalysisProgress) => void,
): Promise<Jobs['onset']['result']> {
  const { scenario, options } = readRun(requested, 'scenario');
  const reported = PROPERTY_IDS.find((id) => id === reportedInvariant(scenario));
  const open =
    (reported && startOnsetSearch(scenario, reported, {}, options)) ?? startOnsetSearch(scenario, null, {}, options);
  if (open === null) return null;

  await runSteps(open.steps, () => sign(onsetProgress(open)));
  sign(onsetProgress(open));
  const { slices, report } = startReportCollector(openRun(scenario, { ...options, traced: true }));
  while (slices.next().done !== true) continue;
  return summarizeOnset(open.onset, report());
}

function onsetProgress({ onset: { violation, points, runs, runsMax } }: OnsetSearch): OnsetAnalysisProgress {
  return { property: violation.property, event: violation.event, points, runs, runsMax };
}

/** Runs the steps and reports progress. Returns false if the job was canceled. */
async function runSteps(steps: Generator<void>, sign: () => void): Promise<boolean> {
  let last = performance.now();
  while (steps.next().done !== true) {
    if (performance.now() - last < PROGRESS_INTERVAL_MS) continue;
    sign();
    await new Promise((resolve) => setTimeout(resolve, 0));
    if (isCanceled) return false;

    last = performance.now();
  }
  return true;
}

function post(message: FromJobWorker): void {
  self.postMessage(message, { transfer: [] });
}

sendHeartbeats(() => post({ type: 'busy' }));

self.addEventListener('message', ({ data }: MessageEvent<ToJobWorker>) => {
  if (data.kind === 'finishEarly') isCanceled = true;
  else void doJob(data.kind, data.requested);
});

async function doJob<K extends JobKind>(kind: K, requested: Jobs[K]['requested']): Promise<void> {
  isCanceled = false;
  try {
    if ('text' in requested) await loadSandboxIfNeeded(requested.text);
    if ('settings' in requested) await loadSandboxIfNeeded(requested.settings.script ?? '');
    const result = await JOB_HANDLERS[kind](requested, (sign) => post({ type: 'sign', sign }));
    post({ type: 'done', result });
  } catch (error) {
    logInternalError(error);
    post({ type: 'failed', message: error instanceof InputError ? error.message : String(error) });
  }
}
