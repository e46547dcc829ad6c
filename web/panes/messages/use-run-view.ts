/** Hook that says what the diagram shows of the open run. */
import { useEffect, useMemo, useState } from 'react';
import type { CausalCone } from '../../../src/view/space-time/causal-cone.ts';
import { sendQuery } from '../../run/connection.ts';
import { useHighlight } from '../../run/highlight.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { useStore } from '../../store/store.ts';
import type { DiagramView } from './Diagram.tsx';
import { axisPosition } from './geometry.ts';

export function useRunView(): DiagramView {
  const { axis, showsPings } = useStore((state) => state.spaceTime);
  const cursor = useStore((state) => state.cursor);
  const branch = useStore((state) => state.branches.branches[state.branches.active]?.id ?? 0);
  const selection = useHighlight();
  const cone = useCone();
  return useMemo(() => {
    const here = axisPosition(axis, cursor.event, cursor.time);
    const end = axisPosition(axis, cursor.head, cursor.headTime);
    return { axis, showsPings, cone, cursor: here, end, branch, selection };
  }, [axis, showsPings, cone, cursor, branch, selection]);
}

/** Causal cone of the event at the cursor; null during playback. The previous cone stays until the new one is known. */
function useCone(): CausalCone | null {
  const event = useStore((state) => state.cursor.event);
  const branch = useStore((state) => state.branches.active);
  const isWanted = useStore((state) => state.spaceTime.showsCauses && !isRunPlaying(state));
  const [known, setKnown] = useState<{ readonly branch: number; readonly cone: CausalCone | null }>({
    branch,
    cone: null,
  });

  useEffect(() => {
    if (!isWanted) return undefined;
    let isOver = false;
    const find = async (): Promise<void> => {
      const cone = await sendQuery('causalCone', { event });
      if (!isOver && cone !== undefined) setKnown({ branch, cone });
    };

    void find();
    return () => {
      isOver = true;
    };
  }, [event, branch, isWanted]);

  return isWanted && known.branch === branch ? known.cone : null;
}
