/** An experiment's answer, a dot for each run, its lines' results, and what held or didn't. */
import { useMemo, useRef, useState, type ReactElement, type ReactNode } from 'react';
import { splitAnswer } from '../../../src/experiment/answer.ts';
import type { AnswerPart } from '../../../src/experiment/describe-runs.ts';
import { listAssignments, settingAt } from '../../../src/experiment/experiment.ts';
import { listRemarks } from '../../../src/experiment/findings.ts';
import { tabulateLines } from '../../../src/experiment/line-table.ts';
import { findMeasurement, type RunOutcome } from '../../../src/experiment/outcome.ts';
import { formatExperimentSvg } from '../../../src/experiment/plot/experiment-svg.ts';
import { layOutSpread } from '../../../src/experiment/plot/spread-plot.ts';
import { listAsked, mainMeasurement, pickExampleRun, type Summary } from '../../../src/experiment/summary.ts';
import { formatCsv } from '../../../src/experiment/table.ts';
import { describeMeasurement } from '../../../src/text/measurements.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { PlotView } from '../../browser/ui/PlotView.tsx';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { useSize } from '../../browser/use-size.ts';
import { downloadBlob, scenarioFileName } from '../../panes/editor/download.ts';
import { notify } from '../../run/notify.ts';
import { EXPERIMENT_TEXT as TEXT } from '../../text/what-if.ts';
import { jobFailureMessage, startJobClient } from '../../worker/jobs/job-client.ts';
import { LEADING_MEASUREMENTS } from './leading-measurement.ts';
import { Lines } from './Lines.tsx';
import { openExperimentRun } from './run-experiment.ts';
import { createStore } from '../../browser/create-store.ts';
import { describeRealism } from '../../../src/experiment/realism.ts';

interface Props {
  readonly summary: Summary;
}

/** The measurement that the user chose to plot. It's kept here so that it survives a visit to one of the runs. */
const choice = createStore<{ readonly name: string | null }>({ name: null });

const STATUS_ICONS = { passed: 'ok', failed: 'bad', excused: 'bad', inconclusive: 'help', warning: 'warning' } as const;

/** `stored` stands in until a run has finished. */
export function Results({ summary, stored }: Props & { readonly stored: ReactNode }): ReactElement {
  const { experiment, runs, rows } = summary;
  const room = useRef<HTMLDivElement>(null);
  const { width } = useSize(room);
  const { name: chosen } = choice.use();
  const name = useMemo(() => choosePlotted(summary, chosen), [summary, chosen]);
  const rowHeight = rows.length > 6 || width < 520 ? 46 : 72;
  const plot = useMemo(() => layOutSpread(summary, name, { width, rowHeight }), [summary, name, width, rowHeight]);
  const { headline, details } = splitAnswer(summary, name);
  const isMeasured = listAsked(summary).length > 0;
  const isStored = runs.length === 0 && Boolean(stored);
  const lines = useMemo(() => tabulateLines(summary), [summary]);
  return (
    <section className="experiment-card experiment-results" aria-label={TEXT.results}>
      <p className="experiment-answer">
        {headline.length === 0 && (
          <span className="muted">{runs.length === 0 ? TEXT.waiting : TEXT.unmeasured(name)}</span>
        )}
        <span className="experiment-headline">
          <AnswerText parts={headline} />
        </span>
        <AnswerText parts={details} />
      </p>
      {isMeasured && (
        <div className="experiment-tools">
          <SegmentedControl
            label={TEXT.measurement}
            options={listAsked(summary).map((id) => ({ id, label: id }))}
            value={name}
            onChange={(next) => choice.set({ name: next })}
          />
          <span className="small muted gap">{TEXT.dots}</span>
          <Exports summary={summary} name={name} />
        </div>
      )}
      <div className="experiment-plot" ref={room}>
        {isStored && stored}
        {width > 0 && isMeasured && !isStored && (
          <PlotView
            plot={plot}
            label={TEXT.marks}
            keyOf={({ run }) => `${run.setting} ${run.seed}`}
            groupOf={({ run }) => run.setting}
            renderTooltip={({ run }) => <RunTooltip summary={summary} run={run} name={name} />}
            onOpen={({ run }) => void openExperimentRun(experiment, run)}
          />
        )}
        {lines.rows.length > 0 && <Lines experiment={experiment} table={lines} width={width} />}
      </div>
      <p className="small muted">{describeRealism(experiment)}</p>
      <Findings summary={summary} />
      {!isMeasured && <Exports summary={summary} name={null} />}
    </section>
  );
}

function choosePlotted(summary: Summary, chosen: string | null): string {
  const asked = listAsked(summary);
  const leading = LEADING_MEASUREMENTS.get(summary.experiment.name);
  return asked.find((each) => each === chosen) ?? asked.find((each) => each === leading) ?? mainMeasurement(summary);
}

function AnswerText({ parts }: { readonly parts: readonly AnswerPart[] }): ReactElement {
  return <>{parts.map(({ text, isFigure }, i) => (isFigure ? <b key={i}>{text}</b> : text))}</>;
}

function RunTooltip({ summary, run, name }: Props & { readonly run: RunOutcome; readonly name: string }): ReactElement {
  const names = [...new Set([name, ...summary.experiment.shown])].slice(0, 3);
  return (
    <>
      <p>
        <b>{TEXT.seed(run.seed)}</b>{' '}
        <span className="muted">{listAssignments(summary.experiment, run.setting).join(', ')}</span>
      </p>
      {names.map((each) => {
        const measured = findMeasurement(run, each);
        return measured === undefined ? null : (
          <p key={each}>
            {each} <b>{describeMeasurement(measured)}</b>
          </p>
        );
      })}
      <p className="muted">{TEXT.open}</p>
    </>
  );
}

function Findings({ summary }: Props): ReactElement {
  return (
    <ul className="experiment-findings">
      {listRemarks(summary).map(({ status, text, occurrences, example = occurrences[0]?.example }) => {
        return (
          <li key={text}>
            <Icon name={STATUS_ICONS[status]} />
            <p>
              {text} {occurrences.length > 0 && TEXT.inRuns(occurrences.reduce((sum, { count }) => sum + count, 0))}{' '}
              {example !== undefined && (
                <button
                  type="button"
                  className="link"
                  onClick={() => void openExperimentRun(summary.experiment, example)}
                >
                  {TEXT.example}
                </button>
              )}
            </p>
          </li>
        );
      })}
    </ul>
  );
}

/** `name` is the plotted measurement; null if there's no plot. */
function Exports({ summary, name }: Props & { readonly name: string | null }): ReactElement {
  const [isDrawing, setDrawing] = useState(false);
  const save = (text: string, type: string, ending: string): void =>
    downloadBlob(new Blob([text], { type }), scenarioFileName(ending, summary.experiment.name));
  const saveSvg = async (plotted: string): Promise<void> => {
    setDrawing(true);
    try {
      save(await drawSvg(summary, plotted), 'image/svg+xml', '.svg');
    } catch (error) {
      notify({
        id: 'export',
        of: 'page',
        kind: 'warning',
        title: TEXT.exportFailed,
        text: jobFailureMessage(error),
        offers: [],
      });
    }
    setDrawing(false);
  };

  const isEmpty = summary.runs.length === 0;
  return (
    <div className="actions">
      {name !== null && (
        <Button icon="download" isDisabled={isEmpty} isPending={isDrawing} onPress={() => void saveSvg(name)}>
          {isDrawing ? TEXT.drawing : TEXT.svg}
        </Button>
      )}
      <Button icon="download" isDisabled={isEmpty} onPress={() => save(formatCsv(summary), 'text/csv', '.csv')}>
        {TEXT.csv}
      </Button>
    </div>
  );
}

/** The same image as `run --plot`. Its lower panel needs one run's requests, so that run is repeated. */
async function drawSvg(summary: Summary, name: string): Promise<string> {
  const run = pickExampleRun(summary, name);
  if (run === null) return formatExperimentSvg(summary, name, null);

  const worker = startJobClient();
  const data = await worker
    .run('latencies', { text: settingAt(summary.experiment, run.setting).text, seed: run.seed })
    .finally(worker.end);
  return formatExperimentSvg(summary, name, { run, data });
}
