/** Each server's status and timers at the cursor, and one server's state and disk. */
import { useMemo, useState, type ReactElement } from 'react';
import { truncateText, escapeControlChars } from '../../../src/base/text.ts';
import { PaneNote } from '../../browser/ui/Pane.tsx';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { formatJsonValue } from '../../../src/lab/trace/payloads.ts';
import {
  diskTitle,
  noneSinceEventText,
  serverStatusText,
  TRACE_TEXT,
  variablesTitle,
  writtenAtEventText,
} from '../../text/trace.ts';
import '../../panes/inspect/inspect.css';
import { EventLink, ExpandableList, ExpandableText } from './parts.tsx';
import { subjectOf } from '../../../src/lab/trace/arrivals.ts';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { serverStatesAfter, type ServerState } from '../../../src/lab/trace/server-state.ts';
import { traceViewerStore } from '../../run/lab-trace/store.ts';

export function TraceServers({ run }: { readonly run: TracedRun }): ReactElement {
  const { event } = traceViewerStore.use();
  const servers = useMemo(() => serverStatesAfter(run, event), [run, event]);

  // The disk that's shown follows the cursor's server. The user can pick another one until the cursor moves.
  const [choice, setChoice] = useState({ event: 0, name: '' });
  const latest = run.events.findLast((each, i) => i < event && run.servers.includes(subjectOf(each)));
  const shown =
    servers.find(({ name }) => name === (choice.event === event ? choice.name : subjectOf(latest))) ?? servers[0];
  const disk = [...(shown?.disk ?? [])].sort(([, a], [, b]) => b.event - a.event);
  return (
    <div className="inspector">
      <PaneNote>{TRACE_TEXT.after}</PaneNote>
      <table className="trace-servers">
        <thead>
          <tr>
            {[TRACE_TEXT.server, TRACE_TEXT.status, TRACE_TEXT.applied, TRACE_TEXT.timers].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {servers.map((server) => (
            <ServerRow key={server.name} server={server} />
          ))}
        </tbody>
      </table>
      {shown !== undefined && shown.variables.size > 0 && (
        <div>
          <h3>{variablesTitle(shown.name)}</h3>
          <ExpandableList items={[...shown.variables]} row={diskRow} />
        </div>
      )}
      <div>
        <div className="trace-disk-head">
          <h3>{diskTitle(shown?.name ?? '')}</h3>
          {servers.length > 1 && (
            <SegmentedControl
              label={TRACE_TEXT.server}
              options={run.servers.map((name) => ({ id: name, label: name }))}
              value={shown?.name ?? null}
              onChange={(name) => setChoice({ event, name })}
            />
          )}
        </div>
        {disk.length === 0 && <p className="muted">{TRACE_TEXT.empty}</p>}
        <ExpandableList items={disk} row={diskRow} />
      </div>
    </div>
  );
}

function diskRow([key, { value, event }]: readonly [
  string,
  { readonly value: unknown; readonly event: number },
]): ReactElement {
  return (
    <>
      <p>
        <b>{escapeControlChars(truncateText(key))}</b> <EventLink event={event}>{writtenAtEventText(event)}</EventLink>
      </p>
      <ExpandableText key={`${key} ${event}`} text={formatJsonValue(value)} />
    </>
  );
}

const TIMERS_MAX = 8;

function ServerRow({
  server: { name, isUp, isIsolated, epoch, applied, timers, timerEnded },
}: {
  readonly server: ServerState;
}): ReactElement {
  return (
    <tr className={isUp ? undefined : 'muted'}>
      <th scope="row">{name}</th>
      <td>{serverStatusText(isUp, isIsolated, epoch)}</td>
      <td>{applied}</td>
      <td>
        {[...timers].slice(0, TIMERS_MAX).map(([timer, event]) => (
          <EventLink key={timer} event={event}>
            {timer.trim() === '' ? formatJsonValue(timer) : escapeControlChars(truncateText(timer, 24))}
          </EventLink>
        ))}
        {timers.size > TIMERS_MAX && `+${timers.size - TIMERS_MAX}`}
        {timers.size === 0 &&
          (isUp ? <EventLink event={timerEnded}>{noneSinceEventText(timerEnded)}</EventLink> : TRACE_TEXT.none)}
      </td>
    </tr>
  );
}
