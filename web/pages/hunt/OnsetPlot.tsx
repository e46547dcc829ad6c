/**
 * Chart of the share of runs that fail, over the events of the run. D3 computes the scales and paths; React renders
 * them.
 */
import { area, line, scaleLinear } from 'd3';
import { useRef, type MouseEvent, type ReactElement } from 'react';
import type { OnsetPoint, FailureRateRise } from '../../../src/explain/onset.ts';
import { useSize } from '../../browser/use-size.ts';
import type { OnsetAnalysisProgress } from '../../worker/jobs/jobs.ts';
import { ONSET_TEXT } from '../../text/hunt.ts';

const HEIGHT = 150;
const MARGINS = { left: 40, right: 10, top: 8, bottom: 22 } as const;

interface Props {
  readonly soFar: OnsetAnalysisProgress;
  readonly rise: FailureRateRise | null;
  readonly onEvent: (event: number) => void;
}

export function OnsetPlot({ soFar, rise, onEvent }: Props): ReactElement {
  const { points, event, property } = soFar;
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSize(box);
  const x = scaleLinear([0, event], [MARGINS.left, Math.max(MARGINS.left + 1, width - MARGINS.right)]);
  const y = scaleLinear([0, 1], [HEIGHT - MARGINS.bottom, MARGINS.top]);
  const xOf = (point: OnsetPoint): number => x(point.event);
  const yOf = ({ fails, runs }: OnsetPoint): number => y(fails / runs);
  const onClick = ({ currentTarget, clientX, detail }: MouseEvent): void => {
    // A click by keyboard has no position. It moves to the steepest rise.
    const place =
      detail === 0 ? (rise?.to.event ?? event) : x.invert(clientX - currentTarget.getBoundingClientRect().left);
    onEvent(Math.round(Math.min(event, Math.max(0, place))));
  };

  return (
    <div className="onset-plot" ref={box}>
      <button type="button" aria-label={ONSET_TEXT.viewModel(property)} onClick={onClick}>
        <svg width={width} height={HEIGHT} aria-hidden="true">
          {rise !== null && (
            <rect
              className="rise"
              x={xOf(rise.from)}
              y={MARGINS.top}
              width={Math.max(3, xOf(rise.to) - xOf(rise.from))}
              height={y(0) - MARGINS.top}
            />
          )}
          {[0, 0.5, 1].map((share) => (
            <g key={share}>
              <path className="rule" d={`M${MARGINS.left} ${y(share)}H${width - MARGINS.right}`} />
              <text x={MARGINS.left - 6} y={y(share) + 4} textAnchor="end">
                {share * 100}%
              </text>
            </g>
          ))}
          {x.ticks(4).map((tick) => (
            <text key={tick} x={x(tick)} y={HEIGHT - 6} textAnchor="middle">
              {tick}
            </text>
          ))}
          <path className="area" d={area<OnsetPoint>(xOf, y(0), yOf)(points) ?? ''} />
          <path className="curve" d={line<OnsetPoint>(xOf, yOf)(points) ?? ''} />
          {points.map((point) => (
            <circle key={point.event} cx={xOf(point)} cy={yOf(point)} r={3} />
          ))}
        </svg>
      </button>
      <details>
        <summary>{ONSET_TEXT.table}</summary>
        <Table points={points} onEvent={onEvent} />
      </details>
    </div>
  );
}

function Table({ points, onEvent }: Pick<OnsetAnalysisProgress, 'points'> & Pick<Props, 'onEvent'>): ReactElement {
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{ONSET_TEXT.after}</th>
          <th scope="col">{ONSET_TEXT.fails}</th>
        </tr>
      </thead>
      <tbody>
        {points.map(({ event, fails, runs }) => (
          <tr key={event}>
            <td>
              <button type="button" className="link" onClick={() => onEvent(event)}>
                {event}
              </button>
            </td>
            <td>{ONSET_TEXT.share(fails, runs)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
