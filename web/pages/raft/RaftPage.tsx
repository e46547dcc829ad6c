/** Zab beside Raft: five predictions, each played on both sides from recordings, and a closing screen. */
import { useEffect, type ReactElement } from 'react';
import { useStore } from '../../store/store.ts';
import { RAFT_STEPS, RAFT_TEXT } from '../../text/raft.ts';
import { parseRaftId } from './address.ts';
import { Closing } from './Closing.tsx';
import { Prediction } from './Prediction.tsx';
import '../learn/lesson-page.css';
import './raft.css';

export function RaftPage(): ReactElement {
  const id = useStore(({ route }) => route.id);
  // Playback moves the address on, so even a link to the same place has to start afresh.
  const visit = useStore(({ navigations }) => navigations);
  const named = parseRaftId(id);
  const place = named ?? { step: 1, run: null, ms: null };
  const step = RAFT_STEPS[place.step - 1];

  // The steps share one scrolling area. React would take scrollTo's promise for a cleanup.
  useEffect(() => {
    document.querySelector('main')?.scrollTo(0, 0);
  }, [visit]); // oxlint-disable-line react/exhaustive-effect-dependencies

  if (step === undefined) return <Closing />;
  const warning = named === null ? RAFT_TEXT.unknown(`“${id}”`) : null;
  return <Prediction key={visit} step={step} place={place} warning={warning} />;
}
