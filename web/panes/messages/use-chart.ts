/** Keeps a sequence chart up to date as the cursor moves. */
import { useState } from 'react';
import { OUTSIDE_FRAMES, useQuery } from '../../run/use-query.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { useStore } from '../../store/store.ts';
import { heldExchange } from '../../store/story.ts';
import type { ChartRequest, ChartResult } from '../../worker/sequence-chart.ts';

export interface LiveChart {
  /** Undefined until the worker has replied. */
  readonly result: ChartResult | undefined;
  /** Folds or unfolds the row with this key. */
  readonly toggle: (key: string) => void;
}

/** How long a write stays during playback, in real microseconds. */
const READING_US = 2_000_000;
/** A larger ensemble's election has too many votes to go through with every frame. */
const SERVERS_PER_FRAME_MAX = 9;

export function useChart(subject: Pick<ChartRequest, 'step' | 'zxid'>): LiveChart {
  const { begun = 0, seen = 0 } = useStore(heldExchange) ?? {};
  const holdUs = useStore((state) =>
    isRunPlaying(state) ? Math.max(1, Math.round(state.pace.factor * READING_US)) : 0,
  );
  const isLarge = useStore(({ stage }) => stage.servers.length > SERVERS_PER_FRAME_MAX);

  // A wait grows without any event.
  const restingAt = useStore(({ playback, cursor }) =>
    playback.kind === 'playing' || playback.kind === 'stepping' ? -1 : cursor.time,
  );
  const [unfolded, setUnfolded] = useState<readonly string[]>([]);

  const options = { dependsOn: `${restingAt} ${isLarge}`, ...(isLarge && OUTSIDE_FRAMES) };
  const result = useQuery('sequenceChart', { ...subject, begun, seen, holdUs, unfolded }, options);
  return {
    result,
    toggle: (key) => setUnfolded(unfolded.includes(key) ? unfolded.filter((each) => each !== key) : [...unfolded, key]),
  };
}
