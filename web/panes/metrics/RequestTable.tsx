/** The run's requests in one sentence, and in a table with a row for each fault. */
import type { ReactElement } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import type { RequestReport, RequestTotals } from '../../../src/view/live/request-totals.ts';
import { OutcomeMark } from '../../browser/ui/OutcomeMark.tsx';
import { useStore } from '../../store/store.ts';
import { measuredText } from '../../text/fault-result.ts';
import {
  latencyCell,
  formatOutage,
  REQUEST_METRICS_TEXT as TEXT,
  summarizeRequests,
  type RequestKind,
} from '../../text/metrics.ts';

const OUTCOMES = ['confirmed', 'failed', 'unknown', 'lost'] as const;
const DURATIONS = ['p50', 'p99', 'outageUs'] as const;

export function RequestTable({
  report,
  kind,
}: {
  readonly report: RequestReport;
  readonly kind: RequestKind;
}): ReactElement {
  const { whole, faultless, faults, earlierFaults } = report;
  const outcomes = OUTCOMES.filter((outcome) => outcome !== 'lost' || report.canDetectLoss || whole.lost > 0);
  const measured = useStore(({ live }) => live.results.slice(-1).map(measuredText).join());
  const [before, figure, after] = summarizeRequests(report, kind);
  return (
    <div className="metrics-report">
      <div>
        <p className="metrics-sentence">
          {before}
          <b>{figure}</b>
          {after}
        </p>
        <p className="small muted">
          {TEXT.method(kind)} {measured} {earlierFaults > 0 && TEXT.earlier(earlierFaults)}
        </p>
      </div>
      <table>
        <thead>
          <tr>
            <th scope="col">{TEXT.during(kind)}</th>
            {outcomes.map((outcome) => (
              <th key={outcome} scope="col" data-zero={(outcome === 'lost' && whole.lost === 0) || undefined}>
                <OutcomeMark outcome={outcome} /> <span>{TEXT.outcomes[outcome]}</span>
              </th>
            ))}
            {DURATIONS.map((name) => (
              <th key={name} scope="col" data-duration={name}>
                {TEXT.durations[name]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {faults.length > 0 && <Row title={TEXT.noFault} outcomes={outcomes} totals={faultless} />}
          {faults.map(({ fault, totals }, i) => (
            <Row
              key={earlierFaults + i}
              title={fault.text}
              time={TEXT.period(fault.from, fault.to)}
              outcomes={outcomes}
              totals={totals}
            />
          ))}
          <Row title={TEXT.wholeRun} outcomes={outcomes} totals={whole} />
        </tbody>
      </table>
    </div>
  );
}

interface RowProps {
  readonly title: string;
  readonly time?: string;
  readonly outcomes: readonly (typeof OUTCOMES)[number][];
  readonly totals: RequestTotals;
}

function Row({ title, time, outcomes, totals }: RowProps): ReactElement {
  return (
    <tr>
      <th scope="row">
        {title} {time !== undefined && <time>{time}</time>}
      </th>
      {outcomes.map((outcome) => (
        <td key={outcome} className={totals[outcome] === 0 ? 'muted' : outcome === 'lost' ? 'error' : ''}>
          {formatCount(totals[outcome])}
        </td>
      ))}
      {DURATIONS.map((name) => (
        <td key={name} data-duration={name}>
          {name === 'outageUs' ? formatOutage(totals) : latencyCell(totals[name])}
        </td>
      ))}
    </tr>
  );
}
