/** The run's requests in one sentence, and in a table with a row for each fault. */
import type { ReactElement } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import type { RequestReport, RequestTotals } from '../../../src/view/live/request-totals.ts';
import { OutcomeMark } from '../../browser/ui/OutcomeMark.tsx';
import { formatDuration, formatOutage, REQUEST_METRICS_TEXT as TEXT, summarizeRequests, type RequestKind } from '../../text/metrics.ts';

const OUTCOMES = ['confirmed', 'failed', 'unknown', 'lost'] as const;
const DURATIONS = ['p50', 'p99', 'outageUs'] as const;

export function RequestTable({ report, kind }: { readonly report: RequestReport; readonly kind: RequestKind }): ReactElement {
  const { whole, faultless, faults, earlierFaults } = report;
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
          {TEXT.method(kind)} {earlierFaults > 0 && TEXT.earlier(earlierFaults)}
        </p>
      </div>
      <table>
        <thead>
          <tr>
            <th scope="col">{TEXT.during(kind)}</th>
            {OUTCOMES.map((outcome) => (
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
          {faults.length > 0 && <Row title={TEXT.noFault} totals={faultless} />}
          {faults.map(({ fault, totals }, i) => (
            <Row key={earlierFaults + i} title={fault.text} time={TEXT.period(fault.from, fault.to)} totals={totals} />
          ))}
          <Row title={TEXT.wholeRun} totals={whole} />
        </tbody>
      </table>
    </div>
  );
}

function Row({ title, time, totals }: { readonly title: string; readonly time?: string; readonly totals: RequestTotals }): ReactElement {
  return (
    <tr>
      <th scope="row">
        {title} {time !== undefined && <time>{time}</time>}
      </th>
      {OUTCOMES.map((outcome) => (
        <td key={outcome} className={totals[outcome] === 0 ? 'muted' : outcome === 'lost' ? 'error' : ''}>
          {formatCount(totals[outcome])}
        </td>
      ))}
      {DURATIONS.map((name) => (
        <td key={name} data-duration={name}>
          {name === 'outageUs' ? formatOutage(totals) : formatDuration(totals[name])}
        </td>
      ))}
    </tr>
  );
}
