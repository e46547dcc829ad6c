/** Story rests on a finished chart, so this says how many steps are out of view below it, and scrolls to them. */
import { useEffect, useState, type ReactElement, type RefObject } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { STORY_TEXT } from '../../text/story.ts';

type List = RefObject<HTMLElement | null>;

const LATER_ROWS = '.story-open ~ .story-row:not([data-upcoming])';

export function LaterSteps({ list }: { readonly list: List }): ReactElement | null {
  const count = useCountBelow(list);
  if (count === 0) return null;

  return (
    <button type="button" className="link story-later" onClick={() => scrollToRowsBelow(list.current)}>
      {STORY_TEXT.laterSteps(count)}
      <Icon name="down" size={12} />
    </button>
  );
}

function useCountBelow(list: List): number {
  const [count, setCount] = useState(0);

  useEffect(() => {
    const box = list.current;
    if (box === null) return undefined;

    const measure = (): void => setCount(listRowsBelow(box).length);
    // The list's content changes its size whenever a row comes or goes.
    const observer = new ResizeObserver(measure);
    for (const part of [box, ...box.children]) observer.observe(part);
    box.addEventListener('scroll', measure);

    return () => {
      observer.disconnect();
      box.removeEventListener('scroll', measure);
    };
  }, [list]);

  return count;
}

/** Returns the later rows that aren't wholly in view. */
function listRowsBelow(box: HTMLElement): Element[] {
  const edge = box.getBoundingClientRect().bottom + 1;
  return [...box.querySelectorAll(LATER_ROWS)].filter((row) => row.getBoundingClientRect().bottom > edge);
}

/** Puts the first of them at the top. It gets the focus, because the button may go. */
function scrollToRowsBelow(box: HTMLElement | null): void {
  const [first] = box === null ? [] : listRowsBelow(box);
  if (box === null || first === undefined) return;

  box.scrollTop += first.getBoundingClientRect().top - box.getBoundingClientRect().top;
  first.querySelector('button')?.focus({ preventScroll: true });
}
