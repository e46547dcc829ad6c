/** Messages, for embeds and lessons: a sequence chart of one exchange, or a space-time diagram of the whole run. */
import type { ReactElement } from 'react';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import { update, useStore } from '../../store/store.ts';
import { PANE_TITLES } from '../../text/page.ts';
import { AllMessagesView } from './AllMessages.tsx';
import { CursorChart } from './SequenceView.tsx';

export function MessagesPane(): ReactElement {
  const showsAll = useStore((state) => state.spaceTime.showsAll);
  const hasHeader = useStore((state) => state.lessonProgress === null);
  const toggle = (): void => update((draft) => void (draft.spaceTime.showsAll = !showsAll));
  const button = (
    <button type="button" className="btn messages-toggle" aria-pressed={showsAll} onClick={toggle}>
      {PANE_TITLES.wholeRun}
    </button>
  );

  return (
    <>
      {showsAll ? <AllMessagesView /> : <CursorChart />}
      {hasHeader ? <PaneControls>{button}</PaneControls> : button}
    </>
  );
}
