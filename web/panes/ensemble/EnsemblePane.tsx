/** The Ensemble pane: the stage, and below it the active faults. */
import { lazy, useRef, type ReactElement } from 'react';
import { LazyPopup } from '../../run/LazyPopup.tsx';
import { showPopup } from '../../run/navigate.ts';
import { flushSync } from 'react-dom';
import { Button } from '../../browser/ui/Button.tsx';
import { PaneControls, PaneNote } from '../../browser/ui/Pane.tsx';
import { refreshFrame } from '../../run/controller.ts';
import { update, useStore } from '../../store/store.ts';
import { hasSettingsInRunBar } from '../../store/visible-panes.ts';
import { quorumNote } from '../../text/ensemble.ts';
import { PhoneDemonstrationMenu } from '../story/Demonstrations.tsx';
import { FaultBar, SelectionBar } from './FaultBar.tsx';
import { LiveScene } from './LiveScene.tsx';
import { EnsembleSettings } from './settings/EnsembleSettings.tsx';
import { APPLICATION_TEXT } from '../../text/application.ts';
import { TryBar } from './TryBar.tsx';
import { useSize } from '../../browser/use-size.ts';
import './ensemble.css';

const NetworkPopover = lazy(async () => ({ default: (await import('./settings/NetworkPopover.tsx')).NetworkPopover }));

export function EnsemblePane(): ReactElement {
  const besideLink = useRef<HTMLSpanElement>(null);
  const besideNetwork = useRef<HTMLSpanElement>(null);
  const foot = useRef<HTMLDivElement>(null);
  const { width } = useSize(foot);
  const hasPrograms = useStore(({ stage }) => stage.application?.hasPrograms === true);
  const note = useStore(({ stage }) => (stage.servers.length === 0 || hasPrograms ? '' : quorumNote(stage)));
  const isNetworkOpen = useStore(({ popup }) => popup === 'network');
  const hasSelection = useStore(({ markedNodes }) => markedNodes.length > 0);
  const hasHeader = useStore(
    (state) => !hasSettingsInRunBar(state) || state.isProjecting || state.lessonProgress !== null,
  );
  const bar = hasPrograms ? <TryBar /> : <FaultBar width={width} />;
  return (
    <div className="ensemble-pane ensemble-body">
      {hasHeader && (
        <>
          <PaneNote>{note !== '' && <span className="ensemble-quorum">{note}</span>}</PaneNote>
          <PaneControls>
            <SceneToggle isCompact />
            <EnsembleSettings />
          </PaneControls>
        </>
      )}
      <PhoneDemonstrationMenu />
      <span ref={besideLink} className="ensemble-anchor" />
      <span ref={besideNetwork} className="ensemble-anchor is-for-network" />
      <LiveScene beside={besideLink} />
      <div className="ensemble-foot" ref={foot}>
        {hasSelection ? <SelectionBar /> : bar}
        {!hasHeader && <p className="ensemble-quorum">{note}</p>}
        {!hasHeader && <SceneToggle isCompact={!hasPrograms} />}
      </div>
      {isNetworkOpen && (
        <LazyPopup onClose={() => showPopup(null)}>
          <NetworkPopover triggerRef={besideNetwork} />
        </LazyPopup>
      )}
    </div>
  );
}

function SceneToggle({ isCompact }: { readonly isCompact: boolean }): ReactElement | null {
  const hasApplication = useStore(({ stage, lessonProgress }) => stage.application !== null && lessonProgress === null);
  const showsServers = useStore((state) => state.showsServers);
  if (!hasApplication) return null;

  const label = showsServers ? APPLICATION_TEXT.showApplication : APPLICATION_TEXT.showServers;
  if (isCompact) return <Button className="scene-toggle" icon="eye" label={label} onPress={toggleScene} />;
  return (
    <Button className="scene-toggle" onPress={toggleScene}>
      {label}
    </Button>
  );
}

/** The servers come with other panes, so the button is replaced, and its successor needs the focus. */
function toggleScene(): void {
  flushSync(() => update((draft) => void (draft.showsServers = !draft.showsServers)));
  document.querySelector<HTMLElement>('.scene-toggle')?.focus();
  refreshFrame();
}
