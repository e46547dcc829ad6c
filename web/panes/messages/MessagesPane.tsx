/** The Messages tab: a sequence chart of one exchange, or a space-time diagram of the whole run. */
import type { ReactElement } from 'react';
import './messages.css';
import { useStore } from '../../store/store.ts';
import { AllMessagesView } from './AllMessages.tsx';
import { SequenceView } from './SequenceView.tsx';

export function MessagesPane(): ReactElement {
  const showsAll = useStore((state) => state.spaceTime.showsAll);
  return <div className="messages-tab">{showsAll ? <AllMessagesView /> : <SequenceView />}</div>;
}
