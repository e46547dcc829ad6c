/** The workbench panes that a lesson's step shows beside its stage. */
import { useEffect, type ComponentType, type ReactElement } from 'react';
import type { BeatInfo, RunInfo } from '../../protocol/protocol.ts';
import { refreshFrame } from '../../run/controller.ts';
import { PANE_NAMES, PANES, type PaneName } from '../../store/panes.ts';
import { update } from '../../store/store.ts';

export type PaneView = ComponentType<{ readonly name: PaneName }>;

export function LessonPanes({
  beat,
  run,
  Pane,
  names,
}: {
  readonly names: readonly string[];
  readonly beat: BeatInfo;
  readonly run: RunInfo;
  readonly Pane: PaneView;
}): ReactElement {
  const clients = run.nodes.filter(({ kind }) => kind === 'client');
  const named = [...beat.show, ...beat.lines.map(({ verb }) => verb)].flatMap(
    (each) => clients.find(({ name }) => name === each) ?? [],
  );
  const node = named[0]?.node;
  const panes = names.flatMap((name) => PANE_NAMES.find((pane) => pane === name) ?? []);
  const key = panes.join();
  useEffect(() => {
    if (node !== undefined) update((draft) => void (draft.consoleNode = node));
  }, [node]);

  // A frame has data only for the panes that were visible when it was requested.
  useEffect(() => (key === '' ? undefined : refreshFrame()), [key]);
  return (
    <div className="lesson-panes">
      {panes.map((pane) => (
        <section key={pane} aria-label={PANES[pane].title}>
          <h2>{PANES[pane].title}</h2>
          <div className="pane-body">
            <Pane name={pane} />
          </div>
        </section>
      ))}
    </div>
  );
}
