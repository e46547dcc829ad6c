/** The stored results of a built-in experiment: on its card, and on its page until a run has finished there. */
import { useMemo, type ReactElement } from 'react';
import { layOutSpread } from '../../../src/experiment/plot/spread-plot.ts';
import { restoreResults } from '../../../src/experiment/stored-results.ts';
import { PlotImage } from '../../browser/ui/PlotView.tsx';
import { plotCaption } from '../../text/what-if.ts';
import { LEADING_MEASUREMENTS } from './leading-measurement.ts';
import { findStoredResults } from './stored-results.ts';

const IMAGE = { width: 340, height: 132 };

interface Props {
  readonly id: string;
  readonly title: string;
  readonly className: string;
  /** It goes before the caption. */
  readonly note?: string;
}

export function StoredPlot({ id, title, className, note }: Props): ReactElement | null {
  const results = findStoredResults(id, LEADING_MEASUREMENTS.get(title));
  const plot = useMemo(() => {
    if (results === undefined) return null;
    const rowHeight = IMAGE.height / results.rows.length;
    return layOutSpread(restoreResults(results), results.measurement, {
      width: IMAGE.width,
      rowHeight,
      isCompact: true,
    });
  }, [results]);
  if (results === undefined || plot === null) return null;

  const names = results.variables.map(({ name }) => name);
  return (
    <div className={className}>
      <p className="small muted">
        {note} {plotCaption(id, results.measurement, names)}
      </p>
      <PlotImage plot={plot} />
    </div>
  );
}
