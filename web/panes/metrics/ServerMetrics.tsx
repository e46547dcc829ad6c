/** The Servers view of the Metrics tab: client connections, lock holders, leaders, and server metrics over virtual time. */
import type { CSSProperties, MouseEvent, ReactElement } from 'react';
import type { ClientLane, SessionExpiryMark } from '../../../src/view/record/lanes.ts';
import type { MetricChart, MetricsViewModel } from '../../../src/view/record/metrics.ts';
import { shortTimeText } from '../../../src/text/time.ts';
import { goTo } from '../../run/controller.ts';
import { useHighlight } from '../../run/highlight.ts';
import { useQuery } from '../../run/use-query.ts';
import { useStore } from '../../store/store.ts';
import {
  METRIC_TEXT,
  formatMetricValue,
  lostSessionText,
  multipleLeadersText,
  METRICS_PANE_TEXT,
} from '../../text/metrics.ts';
import { PaneNote } from '../../browser/ui/Pane.tsx';
import { axisTicks } from '../messages/axis.ts';

/** Size of a chart's coordinate system. The chart is stretched to the panel's width. */
const WIDTH = 1000;
const HEIGHT = 40;

export function ServerMetrics(): ReactElement {
  const viewModel = useQuery('metrics', null);
  if (viewModel === undefined || viewModel.times.length === 0) {
    return <p className="empty">{METRICS_PANE_TEXT.nothing}</p>;
  }
  return (
    // The section scrolls, so keyboards must be able to focus it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section className="metrics metrics-servers" aria-label={METRICS_PANE_TEXT.title} tabIndex={0}>
      <div>
        <Summary viewModel={viewModel} />
        <Lanes viewModel={viewModel} />
        <TimeAxis viewModel={viewModel} />
      </div>
      <dl className="metrics-figures">
        {viewModel.figures.map((figure) => (
          <div key={figure.name} title={METRICS_PANE_TEXT.most(formatMetricValue(figure.name, figure.max))}>
            <dt>{METRIC_TEXT[figure.name].title}</dt>
            <dd>
              <b className="num">{formatMetricValue(figure.name, figure.now)}</b>
              <Chart figure={figure} viewModel={viewModel} />
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

interface Props {
  readonly viewModel: MetricsViewModel;
}

/** Number of lost sessions that the summary names. The lanes show all. */
const REPORTED_MAX = 3;

/** Reports a deposed leader and lost sessions. Without either, the pane's header says how many servers are serving. */
function Summary({ viewModel: { lanes } }: Props): ReactElement {
  const claims = useStore((state) => multipleLeadersText(state.stage.servers));
  const serving = useStore(({ stage: { servers } }) =>
    METRICS_PANE_TEXT.now(servers.filter((server) => server.serving).length, servers.length),
  );
  const lost = lanes.clients
    .flatMap(({ name, expired }) => expired.map((each) => ({ name, ...each })))
    .toSorted((a, b) => b.at - a.at);
  return (
    <div className="small">
      <PaneNote>{serving}</PaneNote>
      <p>{claims}</p>
      {lost.slice(0, REPORTED_MAX).map((each) => (
        <p key={`${each.name} ${each.at}`}>{lostSessionText(each.name, each)}</p>
      ))}
    </div>
  );
}

interface Row extends Pick<ClientLane, 'name' | 'spans'> {
  readonly expired: readonly SessionExpiryMark[];
  readonly kind: 'client' | 'lock' | 'leader';
}

function Lanes({ viewModel }: Props): ReactElement {
  const { lanes, times, here } = viewModel;
  const share = timeToPercent(viewModel);
  const { nodes, client } = useHighlight();
  const all = useStore((state) => state.run?.nodes);
  const selected = [client, ...nodes.map((node) => all?.[node]?.name)];
  const rows: readonly Row[] = [
    ...lanes.clients.map((lane) => ({ ...lane, kind: 'client' as const })),
    ...lanes.locks.map(({ path, spans }) => ({
      name: METRICS_PANE_TEXT.holds(path),
      spans,
      expired: [],
      kind: 'lock' as const,
    })),
    { name: METRICS_PANE_TEXT.leads, spans: lanes.leaders, expired: [], kind: 'leader' },
  ];

  return (
    <ul className="metrics-lanes" aria-label={METRICS_PANE_TEXT.clients}>
      {rows.map(({ name, spans, expired, kind }) => (
        <li key={`${kind} ${name}`} className={kind} aria-current={selected.includes(name)}>
          <b title={name}>{name}</b>
          <div>
            {expired.map(({ at }) => (
              <s key={at} style={spanStyle(share, spans.findLast(({ from }) => from < at)?.to ?? at, at)} />
            ))}
            {spans.map((span) => (
              <span
                key={span.from}
                className="metrics-span"
                aria-current={selected.includes(span.name)}
                title={METRICS_PANE_TEXT.span(span.name, shortTimeText(span.from), shortTimeText(span.to))}
                style={spanStyle(share, span.from, span.to)}
              >
                {span.name}
              </span>
            ))}
            {expired.map(({ at }) => (
              <i key={at} style={{ left: share(at) }} title={METRICS_PANE_TEXT.expired(name, shortTimeText(at))}>
                <span aria-hidden="true">✕</span>
                <span className="hidden">{METRICS_PANE_TEXT.expired(name, shortTimeText(at))}</span>
              </i>
            ))}
            {here !== -1 && <em style={{ left: share(times[here] ?? 0) }} />}
          </div>
        </li>
      ))}
      {lanes.moreClients > 0 && <li className="muted">{METRICS_PANE_TEXT.more(lanes.moreClients)}</li>}
    </ul>
  );
}

/** Returns the horizontal position of a time, as a percentage of the axis. */
function timeToPercent({ times, to }: MetricsViewModel): (at: number) => string {
  const from = times[0] ?? 0;
  return (at) => `${((Math.min(to, Math.max(from, at)) - from) / (to - from)) * 100}%`;
}

function spanStyle(share: (at: number) => string, from: number, to: number): CSSProperties {
  return { left: share(from), right: `calc(100% - ${share(to)})` };
}

const TICKS = 4;

function TimeAxis({ viewModel }: Props): ReactElement {
  const share = timeToPercent(viewModel);
  return (
    <div className="metrics-axis" aria-hidden="true">
      {axisTicks('time', viewModel.times[0] ?? 0, viewModel.to, TICKS).map(({ place, text }) => (
        <span key={place} style={{ left: share(place) }}>
          {text}
        </span>
      ))}
    </div>
  );
}

interface ChartProps {
  readonly figure: MetricChart;
  readonly viewModel: MetricsViewModel;
}

function Chart({ figure, viewModel: { times, events, to, here } }: ChartProps): ReactElement {
  const from = times[0] ?? 0;
  const span = to - from;
  const x = (i: number): number => (((times[i] ?? from) - from) / span) * WIDTH;
  const go = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    const at = from + ((clientX - left) / width) * span;
    goTo(events[times.findLastIndex((time) => time <= at)] ?? 0);
  };

  return (
    <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true" onClick={go}>
      <title>{METRICS_PANE_TEXT.chart}</title>
      <path className="metrics-area" d={stepAreaPath(figure, x)} />
      <path d={stepLinePath(figure, x)} />
      {here !== -1 && <path d={`M${x(here)} 0V${HEIGHT}`} />}
    </svg>
  );
}

function topOf(value: number, max: number): string {
  return (HEIGHT - 1 - (value / Math.max(1e-9, max)) * (HEIGHT - 3)).toFixed(1);
}

/** Area of a step chart. A value holds until the next one; missing values leave a gap. */
function stepAreaPath({ values, max }: MetricChart, x: (i: number) => number): string {
  return values
    .map((value, i) => {
      if (value === null || value === 0) return '';
      const end = i + 1 < values.length ? x(i + 1) : WIDTH;
      return `M${x(i).toFixed(1)} ${HEIGHT}V${topOf(value, max)}H${end.toFixed(1)}V${HEIGHT}Z`;
    })
    .join('');
}

/** Line above the area. */
function stepLinePath({ values, max }: MetricChart, x: (i: number) => number): string {
  return values
    .map((value, i) => {
      if (value === null) return '';
      const start =
        (values[i - 1] ?? null) === null ? `M${x(i).toFixed(1)} ${topOf(value, max)}` : `V${topOf(value, max)}`;
      return `${start}H${(i + 1 < values.length ? x(i + 1) : WIDTH).toFixed(1)}`;
    })
    .join('');
}
