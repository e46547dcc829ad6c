/** Small parts of a trace's panes. A program can print megabytes, so long texts and lists unfold on request. */
import { useState, type ReactElement, type ReactNode } from 'react';
import { truncateText } from '../../../src/base/text.ts';
import { showMoreText, showAllText } from '../../text/trace.ts';
import { goTo } from '../../run/lab-trace/store.ts';

export function EventLink({ event, children }: { readonly event: number; readonly children: ReactNode }): ReactElement {
  return (
    <button type="button" className="link trace-link" onClick={() => goTo(event)}>
      {children}
    </button>
  );
}

/** The narrator puts the program's own data in backticks. */
export function Sentence({ text }: { readonly text: string }): ReactElement {
  return (
    <>{text.split(/`([^`]*)`/).map((part, i) => (i % 2 === 0 ? part : <code key={`${i} ${part}`}>{part}</code>))}</>
  );
}

const TEXT_MAX = 600;

export function ExpandableText({ text }: { readonly text: string }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const isCut = !isOpen && text.length > TEXT_MAX;
  return (
    <div className="trace-value" translate="no">
      <code>{isCut ? truncateText(text, TEXT_MAX) : text}</code>{' '}
      {isCut && (
        <button type="button" className="link trace-link" onClick={() => setOpen(true)}>
          {showAllText(text.length)}
        </button>
      )}
    </div>
  );
}

const ITEMS_MAX = 100;

export function ExpandableList<T>({
  items,
  row,
}: {
  readonly items: readonly T[];
  readonly row: (item: T) => ReactNode;
}): ReactElement {
  const [count, setCount] = useState(ITEMS_MAX);
  return (
    <ol className="trace-list">
      {items.slice(0, count).map((item, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- the list never changes order
        <li key={i}>{row(item)}</li>
      ))}
      {items.length > count && (
        <li>
          <button type="button" className="link trace-link" onClick={() => setCount(count + ITEMS_MAX)}>
            {showMoreText(Math.min(ITEMS_MAX, items.length - count))}
          </button>
        </li>
      )}
    </ol>
  );
}
