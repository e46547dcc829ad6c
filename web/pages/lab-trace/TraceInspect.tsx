/** The event at the cursor in full: what the program received, and each action that it printed. */
import type { ReactElement } from 'react';
import { truncateText, escapeControlChars } from '../../../src/base/text.ts';
import type { TraceAction, TraceEvent } from '../../../src/lab/trace/schema.ts';
import { timeSpanText } from '../../../src/text/time.ts';
import { formatJsonValue } from '../../../src/lab/trace/payloads.ts';
import { actionText, causeText, deliveryText, lineText, TRACE_TEXT } from '../../text/trace.ts';
import '../../panes/inspect/inspect.css';
import { EventLink, ExpandableList, ExpandableText } from './parts.tsx';
import { deliveredAction, subjectOf } from '../../../src/lab/trace/arrivals.ts';
import {
  payloadOf,
  describeMissingDelivery,
  describeTraceEvent,
  timeOf,
  type TracedRun,
} from '../../run/lab-trace/indexed-trace.ts';
import { showLine, traceViewerStore } from '../../run/lab-trace/store.ts';
import { liveStore } from '../../run/lab-trace/live.ts';
import { LIVE_LOG_TEXT } from '../../text/live-log.ts';

export function TraceInspect({ run }: { readonly run: TracedRun }): ReactElement | null {
  const number = traceViewerStore.use().event;
  const { setup, end } = liveStore.use();
  const unfinished = setup !== null && end === null ? LIVE_LOG_TEXT.pending : TRACE_TEXT.ended;
  const event = run.events[number - 1];
  if (event === undefined) return null;

  const input = event.type === 'start' ? Object.fromEntries(event.disk) : payloadOf(deliveredAction(run, event));
  const isResponse = event.type !== 'crash' && run.servers.includes(subjectOf(event));
  const row = (action: TraceAction): ReactElement => <Action run={run} event={event} action={action} />;
  return (
    <div className="inspector">
      <div>
        <h3>{truncateText(describeTraceEvent(run, event), 300)}</h3>
        {'cause' in event && (
          <EventLink event={event.cause}>
            {causeText(event.type === 'timer', event.cause, timeSpanText(event.at - timeOf(run, event.cause)))}
          </EventLink>
        )}
      </div>
      {input !== undefined && (
        <div>
          <h4>{event.type === 'start' ? TRACE_TEXT.recovered : TRACE_TEXT.message}</h4>
          <ExpandableText key={number} text={formatJsonValue(input)} />
          <LineLinks action={deliveredAction(run, event)} />
        </div>
      )}
      {(isResponse || event.actions.length > 0) && (
        <div>
          <h4>{TRACE_TEXT.actions}</h4>
          {event.actions.length === 0 ? (
            <p className="muted">{TRACE_TEXT.noActions}</p>
          ) : (
            <ExpandableList key={number} items={event.actions} row={row} />
          )}
        </div>
      )}
      {event.state.length > 0 && (
        <div>
          <h4>{TRACE_TEXT.reported}</h4>
          <ExpandableText key={number} text={formatJsonValue(Object.fromEntries(event.state))} />
        </div>
      )}
      {event.dropped.length > 0 && (
        <div className="trace-dropped">
          <h4>{run.interrupted.has(event) ? TRACE_TEXT.crashed : unfinished}</h4>
          <ExpandableList key={number} items={event.dropped} row={row} />
        </div>
      )}
    </div>
  );
}

function Action({
  run,
  event,
  action,
}: {
  readonly run: TracedRun;
  readonly event: TraceEvent;
  readonly action: TraceAction;
}): ReactElement {
  const payload = payloadOf(action);
  const deliveries = run.deliveries.get(action) ?? [];
  const missing = event.actions.includes(action) ? describeMissingDelivery(run, action, event.at) : null;
  return (
    <>
      <p>
        <span>{actionText(action)}</span>
        {deliveries.map((arrival, i) => (
          <EventLink key={arrival} event={arrival}>
            {deliveryText(i > 0, timeOf(run, arrival) - event.at)}
          </EventLink>
        ))}
        {missing !== null && <span className="tag">{missing}</span>}
      </p>
      {payload !== undefined && <ExpandableText text={formatJsonValue(payload)} />}
      {action.do === 'log' && <ExpandableText text={escapeControlChars(action.text, '\n\t')} />}
      <LineLinks action={action} />
    </>
  );
}

function LineLinks({ action }: { readonly action: TraceAction | undefined }): ReactElement | null {
  if (action?.lines === undefined) return null;
  const places = new Map(action.lines.map((place) => [`${place.file}:${place.line}`, place]));
  return (
    <div className="trace-lines">
      {[...places].map(([text, place], i) => (
        <button key={text} type="button" className="link trace-link" onClick={() => showLine(action, place)}>
          {lineText(text, i > 0)}
        </button>
      ))}
    </div>
  );
}
