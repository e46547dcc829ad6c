/** Space-time diagram with every message of the run: one line for each node, and time from left to right. */
import { useCallback, useMemo, useState, type ReactElement } from 'react';
import type { SpaceTimeViewModel } from '../../../src/view/space-time/window.ts';
import { sendQuery } from '../../run/connection.ts';
import { setSelection } from '../../run/select.ts';
import { goTo, step } from '../../run/controller.ts';
import { getState, useStore } from '../../store/store.ts';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';
import type { SpaceTimeChart } from './chart.ts';
import { describeEvent, describeHovered } from './describe.ts';
import { DescriptionLine } from './DescriptionLine.tsx';
import { SpaceTimeDiagram, type DiagramSource } from './Diagram.tsx';
import type { HoveredObject } from './geometry.ts';
import { DiagramToolbar } from './Toolbar.tsx';
import { useRunView } from './use-run-view.ts';
import { useUnstartedClients } from '../../store/unstarted-clients.ts';
import './messages.css';

const OPEN_RUN: DiagramSource = {
  async ask(request) {
    return (await sendQuery('spaceTime', request)) ?? null;
  },
  now: () => ({ event: getState().cursor.event, node: getState().selectedServer }),
  goTo,
  step,
  choose: (node) => setSelection({ kind: getState().run?.nodes[node]?.kind === 'server' ? 'server' : 'client', node }),
  keys: `${SPACE_TIME_TEXT.keys} ${SPACE_TIME_TEXT.causesKey}`,
};

export function AllMessagesView(): ReactElement {
  const run = useStore((state) => state.run);
  const { event, at, head } = useStore((state) => state.cursor);
  const unchecked = useStore((state) => state.spaceTime.hidden);
  const unstarted = useUnstartedClients();
  const hidden = useMemo(() => [...new Set([...unchecked, ...unstarted])], [unchecked, unstarted]);
  const view = useRunView();
  const [chart, setChart] = useState<SpaceTimeChart | null>(null);
  const [isAway, setAway] = useState(false);
  const [viewModel, setViewModel] = useState<SpaceTimeViewModel | null>(null);
  const [found, setFound] = useState<HoveredObject | null>(null);
  const names = useMemo(() => (run?.nodes ?? []).map(({ name }) => name), [run]);
  const here = useMemo(
    () => (viewModel === null || event === 0 ? null : describeEvent(viewModel, event, at, names)),
    [viewModel, event, at, names],
  );

  const showViewModel = useCallback((next: SpaceTimeViewModel) => {
    setViewModel(next);
    setFound(null);
  }, []);

  return (
    <div className="messages-tab">
      <DiagramToolbar chart={chart} isAway={isAway} names={names} />
      {run !== null && (
        <SpaceTimeDiagram
          key={`${run.name} ${run.nodes.length}`}
          source={OPEN_RUN}
          view={view}
          names={names}
          hidden={hidden}
          chart={chart}
          slider={{ event, head, text: here === null ? SPACE_TIME_TEXT.nothing : `${here.who} ${here.text}` }}
          onChart={setChart}
          onAway={setAway}
          onViewModel={showViewModel}
          onFound={setFound}
        />
      )}
      <DescriptionLine
        description={viewModel === null || found === null ? here : describeHovered(viewModel, found, names)}
      />
    </div>
  );
}
