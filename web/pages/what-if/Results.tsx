/** An experiment's answer, a dot for each run, and what held or didn't. */
import { useMemo, useRef, useState, type ReactElement } from 'react';
import { composeAnswer } from '../../../src/experiment/answer.ts';
import { listAssignments, settingAt } from '../../../src/experiment/experiment.ts';
import { listFindings } from '../../../src/experiment/findings.ts';
import { findMeasurement, type RunOutcome } from '../../../src/experiment/outcome.ts';
import { formatExperimentSvg } from '../../../src/experiment/plot/experiment-svg.ts';
import { layOutSpread } from '../../../src/experiment/plot/spread-plot.ts';
import { listShown, mainMeasurement, pickExampleRun, type Summary } from '../../../src/experiment/summary.ts';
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
import { openExperimentRun } from './run-experiment.ts';
import { createStore } from '../../browser/create-store.ts';
import { describeRealism } from '../../../src/experiment/realism.ts';

interface Props {
  readonly summary: Summary;
}

/** The measurement that the user chose to plot. It's kept here so that it survives a visit to one of the runs. */
const choice = createStore<{ readonly name: string | null }>({ name: null });

const STATUS_ICONS = { passed: 'ok', failed: 'bad', excused: 'bad', inconclusive: 'help', warning: 'warning' } as const;

export function Results({ summary }: Props): ReactElement {
  const { experiment, runs, rows } = summary;
  const room = useRef<HTMLDivElement>(null);
  const { width } = useSize(room);
  const { name: chosen } = choice.use();
  const name = useMemo(() => listShown(summary).find((each) => each === chosen) ?? mainMeasurement(summary), [summary, chosen]);
  const rowHeight = rows.length > 6 || width < 520 ? 46 : 72;
  const plot = useMemo(() => layOutSpread(summary, name, { width, rowHeight }), [summary, name, width, rowHeight]);
  const answer = composeAnswer(summary, name);
  return (
    <section className="experiment-card experiment-results" aria-label={TEXT.results}>
      <p className="experiment-answer">
        {answer.length === 0 && <span className="muted">{runs.length === 0 ? TEXT.waiting : TEXT.unmeasured(name)}</span>}
        {answer.map(({ text, isFigure }, i) => (isFigure ? <b key={i}>{text}</b> : text))}
      </p>
      <div className="experiment-tools">
        <SegmentedControl
          label={TEXT.measurement}
          options={listShown(summary).map((id) => ({ id, label: id }))}
          value={name}
          onChange={(next) => choice.set({ name: next })}
        />
        <span className="small muted gap">{TEXT.dots}</span>
        <Exports summary={summary} name={name} />
      </div>
      <div className="experiment-plot" ref={room}>
        {width > 0 && (
          <PlotView
            plot={plot}
            label={TEXT.marks}
            keyOf={({ run }) => `${run.setting} ${run.seed}`}
            groupOf={({ run }) => run.setting}
            renderTooltip={({ run }) => <RunTooltip summary={summary} run={run} name={name} />}
            onOpen={({ run }) => void openExperimentRun(experiment, run)}
          />
        )}
      </div>
      <p className="small muted">{describeRealism(experiment)}</p>
      <Findings summary={summary} />
    </section>
  );
}

function RunTooltip({ summary, run, name }: Props & { readonly run: RunOutcome; readonly name: string }): ReactElement {
  const names = [...new Set([name, ...summary.experiment.shown])].slice(0, 3);
  return (
    <>
      <p>
        <b>{TEXT.seed(run.seed)}</b> <span className="muted">{listAssignments(summary.experiment, run.setting).join(', ')}</span>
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
      {listFindings(summary).map(({ status, text, occurrences }) => {
        const [first] = occurrences;
        return (
          <li key={text}>
            <Icon name={STATUS_ICONS[status]} />
            <p>
              {text} {first !== undefined && TEXT.inRuns(occurrences.reduce((sum, { count }) => sum + count, 0))}{' '}
              {first !== undefined && (
                <button type="button" className="link" onClick={() => void openExperimentRun(summary.experiment, first.example)}>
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

function Exports({ summary, name }: Props & { readonly name: string }): ReactElement {
  const [isDrawing, setDrawing] = useState(false);
  const save = (text: string, type: string, ending: string): void =>
    downloadBlob(new Blob([text], { type }), scenarioFileName(ending, summary.experiment.name));
  const saveSvg = async (): Promise<void> => {
    setDrawing(true);
    try {
      save(await drawSvg(summary, name), 'image/svg+xml', '.svg');
    } catch (error) {
      notify({ id: 'export', of: 'page', kind: 'warning', title: TEXT.exportFailed, text: jobFailureMessage(error), offers: [] });
    }
    setDrawing(false);
  };
  const isEmpty = summary.runs.length === 0;
  return (
    <div className="actions">
      <Button icon="download" isDisabled={isEmpty} isPending={isDrawing} onPress={() => void saveSvg()}>
        {isDrawing ? TEXT.drawing : TEXT.svg}
      </Button>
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
  const data = await worker.run('latencies', { text: settingAt(summary.experiment, run.setting).text, seed: run.seed }).finally(worker.end);
  return formatExperimentSvg(summary, name, { run, data });
}
