/** Each server's role over time, and the events. */
import { scaleUtc } from 'd3';
import { useRef, useState, type CSSProperties, type ReactElement } from 'react';
import { formatTimeOfDay } from '../../../src/serverlog/read/timestamp.ts';
import type { TimeSpan } from '../../../src/serverlog/source.ts';
import type { Incident, IncidentLane } from '../../../src/view/incident.ts';
import { Slider } from '../../browser/ui/Slider.tsx';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { useSize } from '../../browser/use-size.ts';
import {
  roleBarText,
  INCIDENT_TEXT,
  laneText,
  twoLeadersText,
  silentLeaderText,
  stepThroughText,
} from '../../text/incident.ts';
import { LogLocationLink, LogTime } from './QuotedLine.tsx';

const VISIBLE_ROWS = { closed: 3, open: 13 };

export function IncidentTimeline({ incident }: { readonly incident: Incident }): ReactElement {
  const { events, eventCount, focus, lanes } = incident;
  const [cursor, setCursor] = useState<number | null>(null);
  const rows = cursor !== null || events.length <= VISIBLE_ROWS.open ? VISIBLE_ROWS.open : VISIBLE_ROWS.closed;
  const first = Math.max(0, Math.min(cursor === null ? focus : cursor - Math.floor(rows / 2), events.length - rows));
  const shown = events.slice(first, first + rows).map((event, i) => ({ ...event, index: first + i }));
  const now = cursor === null ? undefined : events[cursor];
  return (
    <section>
      <div className="incident-heading">
        <h3>{INCIDENT_TEXT.timeline}</h3>
        {events.length > VISIBLE_ROWS.open && (
          <button
            type="button"
            className="incident-link"
            aria-expanded={cursor !== null}
            onClick={() => setCursor(cursor === null ? focus : null)}
          >
            {cursor === null ? stepThroughText(events.length, eventCount) : INCIDENT_TEXT.fewer}
          </button>
        )}
      </div>
      <div className="incident-card">
        {lanes.length > 0 && <Lanes incident={incident} nowMs={now?.atMs ?? null} />}
        {cursor !== null && (
          <div className="incident-slider">
            <Slider
              label={INCIDENT_TEXT.events}
              value={cursor}
              minValue={0}
              maxValue={events.length - 1}
              step={1}
              onChange={setCursor}
              valueText={`${cursor + 1} / ${events.length}`}
            />
          </div>
        )}
        <ol className="incident-events">
          {shown.map((event) => (
            <li key={event.index} aria-current={event.index === cursor ? 'true' : undefined}>
              <LogTime atMs={event.atMs} />
              <span>
                <b>{event.server}</b> {event.text}
              </span>
              <LogLocationLink place={event} />
            </li>
          ))}
          {shown.length === 0 && <li className="incident-none">{INCIDENT_TEXT.noEvents}</li>}
        </ol>
      </div>
    </section>
  );
}

/** Approximate widths in pixels, to leave out labels that wouldn't fit. */
const WIDTH = { character: 6.5, padding: 24, tick: 120, badge: 20 };

interface Ruler {
  readonly xOf: (atMs: number) => number;
  readonly boxOf: (span: TimeSpan) => CSSProperties;
  /** The text if it fits in the span. */
  readonly fitted: (text: string, span: TimeSpan) => string;
}

function Lanes({ incident, nowMs }: { readonly incident: Incident; readonly nowMs: number | null }): ReactElement {
  const { window, lanes, twoLeaders } = incident;
  const track = useRef<HTMLDivElement>(null);
  const { width } = useSize(track);
  const scale = scaleUtc([window.fromMs, window.toMs], [0, width]).clamp(true);
  const ruler: Ruler = {
    xOf: (atMs) => scale(atMs),
    boxOf: ({ fromMs, toMs }) => ({ left: scale(fromMs), width: Math.max(2, scale(toMs) - scale(fromMs) - 1) }),
    fitted: (text, { fromMs, toMs }) =>
      text.length * WIDTH.character + WIDTH.padding < scale(toMs) - scale(fromMs) ? text : '',
  };

  const ticks = scale.ticks(Math.max(1, Math.floor(width / WIDTH.tick))).filter((tick) => scale(tick) < width - 60);
  const tickText = (tick: Date): string =>
    window.toMs - window.fromMs > 86_400_000
      ? tick.toISOString().slice(5, 16).replace('T', ' ')
      : formatTimeOfDay(tick.getTime()).slice(0, ticks.some((each) => each.getTime() % 1000 !== 0) ? 12 : 8);

  return (
    <div className="incident-lanes">
      <div className="incident-names" aria-hidden="true">
        {lanes.map(({ name }) => (
          <b key={name}>{name}</b>
        ))}
      </div>
      <div ref={track} className="incident-tracks">
        {ticks.map((tick) => (
          <span key={tick.getTime()} className="incident-tick" style={{ left: scale(tick) }} aria-hidden="true">
            {tickText(tick)}
          </span>
        ))}
        {twoLeaders !== null && (
          <span className="incident-overlap" style={ruler.boxOf(twoLeaders)} title={twoLeadersText(twoLeaders)}>
            <b>{ruler.fitted(twoLeadersText(twoLeaders), twoLeaders)}</b>
          </span>
        )}
        {lanes.map((lane) => (
          <Lane key={lane.name} lane={lane} incident={incident} ruler={ruler} />
        ))}
        {nowMs !== null && nowMs >= window.fromMs && nowMs <= window.toMs && (
          <span className="incident-now" style={{ left: scale(nowMs) }} />
        )}
      </div>
    </div>
  );
}

function Lane({
  lane,
  incident: { rootCause },
  ruler,
}: {
  readonly lane: IncidentLane;
  readonly incident: Incident;
  readonly ruler: Ruler;
}): ReactElement {
  const silence = rootCause?.silence?.server === lane.name ? rootCause.silence : null;
  const marks: { readonly step: number; readonly x: number }[] = [];
  for (const [i, { server, quotes }] of (rootCause?.evidence ?? []).entries()) {
    if (server === lane.name && quotes[0] !== undefined) {
      marks.push({ step: i + 1, x: Math.max(ruler.xOf(quotes[0].atMs), (marks.at(-1)?.x ?? -Infinity) + WIDTH.badge) });
    }
  }
  return (
    <div className="incident-lane">
      <span className="hidden">{laneText(lane)}</span>
      <div aria-hidden="true">
        {lane.bars.map((bar) => (
          <span
            key={`${bar.fromMs} ${bar.state}`}
            className="incident-span"
            data-state={bar.state}
            style={ruler.boxOf(bar)}
            title={roleBarText(bar)}
          >
            {ruler.fitted(
              roleBarText(bar),
              silence !== null && silence.fromMs >= bar.fromMs && silence.fromMs < bar.toMs
                ? { ...bar, toMs: silence.fromMs }
                : bar,
            )}
          </span>
        ))}
        {silence !== null && (
          <span
            className="incident-span"
            data-state="silent"
            style={ruler.boxOf(silence)}
            title={silentLeaderText(silence)}
          >
            <b>{ruler.fitted(silentLeaderText(silence), silence)}</b>
          </span>
        )}
        {marks.map(({ step, x }) => (
          <span key={step} className="incident-mark" style={{ left: x }}>
            <StepBadge step={step} />
          </span>
        ))}
      </div>
    </div>
  );
}
