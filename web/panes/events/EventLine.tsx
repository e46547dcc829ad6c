/** One row of an event list. Clicking it moves the cursor there and selects the event. */
import { memo, type ReactElement } from 'react';
import { zxidText } from '../../../src/base/zxid.ts';
import type { EventRow } from '../../../src/view/timeline/event-row.ts';
import { setSelection } from '../../run/select.ts';
import { goTo } from '../../run/controller.ts';
import type { Highlight } from '../../run/highlight.ts';
import { useStore } from '../../store/store.ts';
import { eventRowTitle } from '../../text/events.ts';
import { EventButton } from './EventButton.tsx';

export function isHighlighted({ node, text, folded }: EventRow, { nodes, path, zxid }: Highlight): boolean {
  const word = zxid === null ? path : zxidText(zxid);
  return word === null
    ? (folded?.nodes ?? [node]).some((each) => nodes.includes(each))
    : text.split(/[\s,;:()]+/).includes(word);
}

export function showEvent(event: number): void {
  goTo(event);
  setSelection({ kind: 'event' });
}

interface Props extends EventRow {
  readonly isNow: boolean;
  readonly isFuture: boolean;
  /** Whether the row concerns what's selected in another pane. */
  readonly isSelected: boolean;
  readonly isStop: boolean;
}

export const EventLine = memo(
  ({
    event,
    at,
    subject,
    text,
    folded,
    isNoteworthy,
    isFault,
    isNow,
    isFuture,
    isSelected,
    isStop,
  }: Props): ReactElement => {
    const first = folded?.isTraffic === true ? Infinity : (folded?.firstEvent ?? event);
    const step = useStore(({ explanation }) =>
      explanation?.steps.findLast((each) => each.event <= event && each.event >= first),
    );
    return (
      <EventButton
        {...{ at, subject, isNow, isStop, isFault, isSelected }}
        title={eventRowTitle(event, text)}
        isQuiet={isFuture || !isNoteworthy}
        step={step === undefined ? null : { number: step.number, isBad: step.kind === 'violation' }}
        onSelect={() => showEvent(event)}
      >
        {text}
        {folded !== undefined && folded.detail !== '' && <small>{folded.detail}</small>}
      </EventButton>
    );
  },
);
