/** Copies the open run's scenario into the draft. It's a separate component so that playback doesn't render the pane. */
import { useEffect } from 'react';
import { useStore } from '../../store/store.ts';
import { syncDraftWithRun } from './draft.ts';

export function ScenarioSync(): null {
  const scenario = useStore((state) => state.scenario);
  const clicks = useStore((state) => state.clicks);
  const phase = useStore((state) => state.phase);
  const rejectedText = useStore((state) => state.rejectedText);
  const run = useStore((state) => state.run);
  useEffect(
    () => syncDraftWithRun({ scenario, run, clicks, phase, rejectedText }),
    [scenario, run, clicks, phase, rejectedText],
  );
  return null;
}
