/** Chooses the ZooKeeper release whose bugs the run has. */
import { lazy, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import type { RunInfo } from '../../protocol/protocol.ts';
import { RUN_BAR_TEXT, releaseName } from '../../text/run-bar.ts';
import { LazyPopup } from '../../run/LazyPopup.tsx';
import { usePopup } from '../../run/use-popup.ts';

// Loaded lazily, because the list needs the whole bug catalog.
const Releases = lazy(async () => ({ default: (await import('./Releases.tsx')).ReleaseMenuItems }));

export function ReleaseMenu({ run }: { readonly run: RunInfo }): ReactElement | null {
  const popup = usePopup('release');
  // Until the run has a release, the way here is the scenario's menu.
  if (run.preset === 'fixed' && !popup.isOpen) return null;
  return (
    <MenuTrigger {...popup}>
      <Button variant="plain" hasMenu>
        <span className="muted">{RUN_BAR_TEXT.release}</span> {releaseName(run.preset)}
      </Button>
      {popup.isOpen && (
        <LazyPopup onClose={() => popup.onOpenChange(false)}>
          <Releases current={run.preset} />
        </LazyPopup>
      )}
    </MenuTrigger>
  );
}
