/**
 * An experiment's result in a lesson's step. It draws stored results if there are any, and otherwise runs the
 * experiment.
 */
import { useEffect, useMemo, useRef, useState, type ReactElement } from 'react';
import { formatAnswer } from '../../../../src/experiment/answer.ts';
import { layOutSpread } from '../../../../src/experiment/plot/spread-plot.ts';
import { restoreResults } from '../../../../src/experiment/stored-results.ts';
import { mainMeasurement, type Summary } from '../../../../src/experiment/summary.ts';
import type { StepExperiment as ExperimentChoice } from '../../../../src/scenario/lesson/beats.ts';
import { PlotImage } from '../../../browser/ui/PlotView.tsx';
import { useSize } from '../../../browser/use-size.ts';
import { experimentIdOf } from '../../../run/open-experiment.ts';
import { findScenario } from '../../../run/scenarios.ts';
import { EMBEDDED } from '../../../store/embed.ts';
import { addressOf } from '../../../store/route.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import { EXPERIMENT_TEXT, plotCaption } from '../../../text/what-if.ts';
import { loadExperiment, resumeExperiment, stopExperiment, useExperiment } from '../../what-if/run-experiment.ts';
import { findStoredResults } from '../../what-if/stored-results.ts';
import { scenarioKind } from '../../../../src/scenario/header.ts';

const ROW_HEIGHT = 24;

export function StepExperiment({ name, measurement }: ExperimentChoice): ReactElement {
  const scenario = findScenario(name);
  const text = scenario !== null && scenarioKind(scenario.text) === 'experiment' ? scenario.text : null;
  const [id, setId] = useState<string | null>(null);
  useEffect(() => void (text !== null && experimentIdOf(text).then(setId)), [text]);
  const stored = id === null ? undefined : findStoredResults(id, measurement);
  const restored = useMemo(() => stored && restoreResults(stored), [stored]);
  if (text === null) return <p className="error">{GUIDE_TEXT.noExperiment(name)}</p>;
  return (
    <figure className="lesson-experiment">
      <figcaption>
        <b>{scenario?.title}</b>
      </figcaption>
      {restored !== undefined && id !== null && <Result id={id} summary={restored} measurement={measurement} />}
      {restored === undefined && id !== null && <LiveResult id={id} measurement={measurement} />}
      {id !== null && EMBEDDED === null && (
        <a className="link" href={addressOf('experiment', id)}>
          {GUIDE_TEXT.openExperiment}
        </a>
      )}
    </figure>
  );
}

function LiveResult({
  id,
  measurement,
}: {
  readonly id: string;
  readonly measurement: string | undefined;
}): ReactElement {
  const { id: open, summary, error } = useExperiment();
  useEffect(() => void loadExperiment(id), [id]);
  useEffect(() => {
    if (open !== id) return undefined;
    // An earlier visit to this step may have left the experiment unfinished.
    stopExperiment();
    resumeExperiment();
    return stopExperiment;
  }, [open, id]);

  if (open !== id || summary === null) {
    return <p className="muted">{(open === id && error) || EXPERIMENT_TEXT.loading}</p>;
  }

  return <Result id={id} summary={summary} measurement={measurement} />;
}

function Result({
  id,
  summary,
  measurement,
}: {
  readonly id: string;
  readonly summary: Summary;
  readonly measurement: string | undefined;
}): ReactElement {
  const room = useRef<HTMLDivElement>(null);
  const { width } = useSize(room);
  const name = measurement ?? mainMeasurement(summary);
  const plot = useMemo(
    () => layOutSpread(summary, name, { width, rowHeight: ROW_HEIGHT, isCompact: true }),
    [summary, name, width],
  );

  const variables = summary.experiment.variables.map((each) => each.name);
  return (
    <div ref={room}>
      {variables.length > 0 && <p className="muted">{plotCaption(id, name, variables)}</p>}
      {width > 0 && <PlotImage plot={plot} />}
      <p>
        {formatAnswer(summary, name) ||
          (summary.runs.length === 0 ? EXPERIMENT_TEXT.waiting : EXPERIMENT_TEXT.unmeasured(name))}
      </p>
    </div>
  );
}
