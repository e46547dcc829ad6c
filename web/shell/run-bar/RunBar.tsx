/** The bar below the site header, with everything that applies to the whole run. */
import { lazy, useRef, type ReactElement } from 'react';
import { DialogTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { closeEditor, openEditor } from '../../run/navigate.ts';
import { EnsembleSettings } from '../../panes/ensemble/settings/EnsembleSettings.tsx';
import { hasSettingsInRunBar, isPaneVisible } from '../../store/visible-panes.ts';
import { useStore } from '../../store/store.ts';
import { RUN_BAR_TEXT } from '../../text/run-bar.ts';
import { BranchMenu } from './BranchMenu.tsx';
import { BugSwitch } from './BugSwitch.tsx';
import { ReleaseMenu } from './ReleaseMenu.tsx';
import { RunStatus } from './RunStatus.tsx';
import { Scoreboard } from './Scoreboard.tsx';
import { SeedPopover } from './SeedPopover.tsx';
import { TitleMenu } from './TitleMenu.tsx';
import { useFit } from './use-fit.ts';
import { Warnings } from './Warnings.tsx';
import { usePopup } from '../../run/use-popup.ts';

const Share = lazy(async () => ({ default: (await import('../share/Share.tsx')).ShareOptions }));

export function RunBar(): ReactElement {
  const run = useStore((state) => state.run);
  const hasSettings = useStore(hasSettingsInRunBar);
  const bar = useRef<HTMLDivElement>(null);
  useFit(bar);
  return (
    <div className="run-bar" ref={bar}>
      <TitleMenu />
      {run !== null && (
        <>
          <div className="run-settings">
            <BugSwitch />
            {hasSettings && <EnsembleSettings />}
            {run.recorded === null && <ReleaseMenu run={run} />}
            {run.recorded === null && <SeedPopover seed={run.seed} />}
            <BranchMenu isOptional />
          </div>
          <Scoreboard />
          <RunStatus />
          <Warnings />
          <Actions />
        </>
      )}
    </div>
  );
}

function Actions(): ReactElement {
  const isEditing = useStore((state) => isPaneVisible(state, 'editor'));
  const share = usePopup('share');
  return (
    <div className="run-actions">
      <Button
        icon="code"
        aria-label={RUN_BAR_TEXT.edit}
        isOn={isEditing}
        onPress={() => (isEditing ? closeEditor() : openEditor())}
      >
        <span className="run-long">{RUN_BAR_TEXT.edit}</span>
        <span className="run-short">{RUN_BAR_TEXT.editInShort}</span>
      </Button>
      <DialogTrigger {...share}>
        <Button icon="link">
          <span>{RUN_BAR_TEXT.share}</span>
        </Button>
        <Popover title={RUN_BAR_TEXT.share} className="share" placement="bottom end">
          <LiveSuspense fallback={null}>
            <Share />
          </LiveSuspense>
        </Popover>
      </DialogTrigger>
    </div>
  );
}
