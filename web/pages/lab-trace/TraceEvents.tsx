/** Story's most detailed levels: the events as a virtual list that follows the cursor, with a search and filters. */
import { useVirtualizer } from '@tanstack/react-virtual';
import { useCallback, useDeferredValue, useEffect, useMemo, useRef, type ReactElement } from 'react';
import { truncateText, escapeControlChars } from '../../../src/base/text.ts';
import { Icon } from '../../browser/icons.tsx';
import { Chip } from '../../browser/ui/Chip.tsx';
import { EVENTS_TEXT } from '../../text/events.ts';
import { eventNumberText } from '../../text/timeline.ts';
import { formatJsonValue } from '../../../src/lab/trace/payloads.ts';
import { serverFilterLabel, TRACE_TEXT } from '../../text/trace.ts';
import { EventButton, timeColumnStyle } from '../../panes/events/EventButton.tsx';
import { filterEvents, type EventFilter } from '../../run/lab-trace/filter.ts';
import { deliveredAction, subjectOf } from '../../../src/lab/trace/arrivals.ts';
import {
  loggedOutput,
  payloadOf,
  describeWithoutSubject,
  describeResponse,
  type TracedRun,
} from '../../run/lab-trace/indexed-trace.ts';
import { goTo, traceViewerStore } from '../../run/lab-trace/store.ts';
import { isBadStep } from '../../run/lab-trace/story-level.ts';

export function TraceEvents({
  run,
  mode,
}: {
  readonly run: TracedRun;
  readonly mode: EventFilter['mode'];
}): ReactElement {
  const { search: typed, only } = traceViewerStore.use();
  const search = useDeferredValue(typed);
  const shown = useMemo(() => filterEvents(run, { mode, search, only }), [run, mode, search, only]);
  const isSilent = mode === 'output' && search === '' && only === null;
  return (
    <>
      <div className="events-tools">
        <label className="text-field">
          <Icon name="find" />
          <input
            type="search"
            value={typed}
            aria-label={EVENTS_TEXT.search}
            placeholder={TRACE_TEXT.searchHint}
            onChange={({ target }) => traceViewerStore.set({ search: target.value })}
          />
        </label>
        {only !== null && (
          <Chip removeLabel={TRACE_TEXT.anyone} onRemove={() => traceViewerStore.set({ only: null })}>
            {serverFilterLabel(only)}
          </Chip>
        )}
      </div>
      {shown.length === 0 ? (
        <output className="empty">{isSilent ? TRACE_TEXT.noOutput : TRACE_TEXT.noMatch}</output>
      ) : (
        <Rows run={run} shown={shown} />
      )}
    </>
  );
}

function Rows({ run, shown }: { readonly run: TracedRun; readonly shown: readonly number[] }): ReactElement {
  const { event } = traceViewerStore.use();
  const box = useRef<HTMLDivElement>(null);

  // oxlint-disable-next-line react/incompatible-library -- this only matters to the React Compiler, which the build doesn't use
  const virtual = useVirtualizer({
    count: shown.length,
    getScrollElement: () => box.current,
    getItemKey: useCallback((index: number) => shown[index] ?? 0, [shown]),
    estimateSize: () => 44,
    overscan: 4,
    useFlushSync: false,
  });

  const reached = Math.max(
    0,
    shown.findLastIndex((each) => each <= event),
  );

  useEffect(() => {
    // After a jump, the events before and after it are equally interesting.
    const isNear = virtual.getVirtualIndexes().includes(reached);
    virtual.scrollToIndex(reached, { align: isNear ? 'auto' : 'center' });
  }, [virtual, reached, shown]);

  const items = virtual.getVirtualItems();
  const stop = items.some(({ index }) => index === reached) ? reached : virtual.range?.startIndex;
  return (
    <div className="events-list">
      <div className="events-scroller trace-events" ref={box}>
        <ol
          aria-label={EVENTS_TEXT.list}
          style={{ ...timeColumnStyle(run.events), height: virtual.getTotalSize(), paddingTop: items[0]?.start }}
        >
          {items.map(({ key, index }) => (
            <li
              key={key}
              ref={virtual.measureElement}
              data-index={index}
              data-now={shown[index] === event || undefined}
              aria-posinset={index + 1}
              aria-setsize={shown.length}
            >
              <Row run={run} number={shown[index] ?? 0} cursor={event} isStop={index === stop} />
            </li>
          ))}
        </ol>
      </div>
    </div>
  );
}

/** A row shows this many characters of a payload or of debug output. The Inspect pane has the rest. */
const PREVIEW_LENGTH = 200;

interface RowProps {
  readonly run: TracedRun;
  readonly number: number;
  readonly cursor: number;
  readonly isStop: boolean;
}

function Row({ run, number, cursor, isStop }: RowProps): ReactElement | null {
  const event = run.events[number - 1];
  if (event === undefined) return null;

  const step = run.steps.indexOf(number) + 1;
  const payload = payloadOf(deliveredAction(run, event));
  const response = describeResponse(run, event);
  const output = loggedOutput(event);
  return (
    <EventButton
      at={event.at}
      subject={subjectOf(event)}
      title={eventNumberText(number)}
      step={step === 0 ? null : { number: step, isBad: isBadStep(run, number) }}
      isNow={number === cursor}
      isFault={event.type === 'crash' || event.type === 'network'}
      isQuiet={number > cursor}
      isStop={isStop}
      onSelect={() => goTo(number)}
    >
      {truncateText(
        `${describeWithoutSubject(run, event)}${response === '' ? '' : `. ${response}`}`,
        2 * PREVIEW_LENGTH,
      )}
      {payload !== undefined && <code>{truncateText(formatJsonValue(payload), PREVIEW_LENGTH)}</code>}
      {output.length > 0 && <samp>{escapeControlChars(truncateText(output.join(' · '), PREVIEW_LENGTH))}</samp>}
    </EventButton>
  );
}
