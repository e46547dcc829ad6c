/** The events that match a search. The run stays where it is until the user picks one. */
import type { ReactElement } from 'react';
import { useQuery } from '../../run/use-query.ts';
import { useStore } from '../../store/store.ts';
import { EVENTS_TEXT, matchCountText, searchProgressText } from '../../text/events.ts';
import { timeColumnStyle } from './EventButton.tsx';
import { EventLine } from './EventLine.tsx';

interface Props {
  readonly text: string;
  /** Limits the search to the events after the first number, up to the second. */
  readonly within?: readonly [number, number] | null;
}

export function SearchResults({ text, within = null }: Props): ReactElement {
  const result = useQuery('searchEvents', { text, within }, { isPartial: (part) => part.searched < part.of });
  const { rows = [], total = 0, searched = 0, of = -1 } = result ?? {};
  const current = useStore(({ cursor }) => rows.findLastIndex(({ event }) => event <= cursor.event));
  const isExact = useStore(({ cursor }) => rows[current]?.event === cursor.event);
  return (
    <div className="events-scroller">
      <p className="events-count">
        <output>
          {(searched === of || total > 0) &&
            matchCountText(total, rows.length, result?.isOfWrites === true ? 'write' : 'event')}
        </output>{' '}
        {searched < of && searchProgressText(searched, of)}
      </p>
      <ol style={timeColumnStyle(rows)} aria-label={EVENTS_TEXT.results}>
        {rows.map((row, i) => (
          <li key={`${row.event} ${i}`} data-now={(i === current && isExact) || undefined}>
            <EventLine
              {...row}
              isNow={i === current && isExact}
              isFuture={i > current}
              isSelected={false}
              isStop={i === Math.max(0, current)}
            />
          </li>
        ))}
      </ol>
    </div>
  );
}
