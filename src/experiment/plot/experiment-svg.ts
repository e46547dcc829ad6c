/** The picture of an experiment: its question and answer, the spread over the seeds, and the requests of one run. */

import { formatAnswer } from '../answer.ts';
import { describeRun } from '../experiment.ts';
import { describeWarning, listDistinctWarnings } from '../findings.ts';
import type { RunOutcome } from '../outcome.ts';
import { describePresets } from '../realism.ts';
import type { Summary } from '../summary.ts';
import { describeSize } from '../table.ts';
import type { LatencyData } from './latency-data.ts';
import { layOutLatencies } from './latency-plot.ts';
import { layOutSpread } from './spread-plot.ts';
import { formatSvg, type SvgPanel } from './svg.ts';

const WIDTH = 852;
const WARNINGS_MAX = 3;

/** `example` adds the lower panel, unless that run made no requests. */
export function formatExperimentSvg(
  summary: Summary,
  name: string,
  example: { readonly run: RunOutcome; readonly data: LatencyData } | null,
): string {
  const { experiment } = summary;
  const shown = example !== null && example.data.requests.length > 0 ? example : null;
  const panels: SvgPanel[] = [
    {
      title: name,
      note: `${describeSize(summary)}. Each dot is one run${experiment.seeds.length > 1 ? ', and the bar is the median' : ''}. ${describePresets(experiment)}`,
      plot: layOutSpread(summary, name, { width: WIDTH, circled: shown?.run ?? null }),
    },
  ];

  if (shown !== null) {
    const note = `${describeRun(experiment, shown.run)}. Each mark is a request, at the time it was due. A line marks each fault, which is shaded while it lasts.`;
    panels.push({
      title: 'Latency in the circled run',
      note,
      plot: layOutLatencies(shown.data, { width: WIDTH, height: 280 }),
    });
  }

  return formatSvg({
    title: experiment.name,
    notes: [formatAnswer(summary, name), ...listDistinctWarnings(summary).slice(0, WARNINGS_MAX).map(describeWarning)],
    panels,
  });
}
