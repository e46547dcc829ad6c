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
import { placeLabel, type Stretch } from './label-place.ts';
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

const labelWidth = (text: string): number => text.length * WIDTH.character + WIDTH.padding;

interface Ruler {
  readonly xOf: (atMs: number) => number;
  readonly boxOf: (span: TimeSpan) => CSSProperties;
  readonly stretchOf: (span: TimeSpan) => Stretch;
}

function Lanes({ incident, nowMs }: { readonly incident: Incident; readonly nowMs: number | null }): ReactElement {
  const { window, lanes, twoLeaders } = incident;
  const track = useRef<HTMLDivElement>(null);
  const { width } = useSize(track);
  const scale = scaleUtc([window.fromMs, window.toMs], [0, width]).clamp(true);
  const ruler: Ruler = {
    xOf: (atMs) => scale(atMs),
    boxOf: ({ fromMs, toMs }) => ({ left: scale(fromMs), width: Math.max(2, scale(toMs) - scale(fromMs) - 1) }),
    stretchOf: ({ fromMs, toMs }) => ({ from: scale(fromMs), to: scale(toMs) }),
  };
  const fitted = (text: string, span: TimeSpan): string =>
    placeLabel(labelWidth(text), ruler.stretchOf(span), []) === null ? '' : text;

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
            <b>{fitted(twoLeadersText(twoLeaders), twoLeaders)}</b>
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

  const badges = marks.map(({ x }) => ({ from: x - WIDTH.badge / 2, to: x + WIDTH.badge / 2 }));
  const covers = silence === null ? badges : [...badges, ruler.stretchOf(silence)];
  return (
    <div className="incident-lane">
      <span className="hidden">{laneText(lane)}</span>
      <div aria-hidden="true">
        {lane.bars.map((bar) => (
          <Bar
            key={`${bar.fromMs} ${bar.state}`}
            state={bar.state}
            text={roleBarText(bar)}
            span={bar}
            covers={covers}
            ruler={ruler}
          />
        ))}
        {silence !== null && (
          <Bar state="silent" text={silentLeaderText(silence)} span={silence} covers={badges} ruler={ruler} />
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

interface BarProps {
  readonly state: IncidentLane['bars'][number]['state'] | 'silent';
  readonly text: string;
  readonly span: TimeSpan;
  /** What's drawn on top of the bar. */
  readonly covers: readonly Stretch[];
  readonly ruler: Ruler;
}

function Bar({ state, text, span, covers, ruler }: BarProps): ReactElement {
  const stretch = ruler.stretchOf(span);
  const labelX = placeLabel(labelWidth(text), stretch, covers);
  return (
    <span className="incident-span" data-state={state} style={ruler.boxOf(span)} title={text}>
      {labelX !== null && <span style={{ marginLeft: labelX - stretch.from + WIDTH.padding / 4 }}>{text}</span>}
    </span>
  );
}
