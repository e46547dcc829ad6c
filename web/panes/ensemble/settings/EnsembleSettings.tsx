/** The buttons that set the ensemble's size, its traffic, its network, and chaos. */
import { lazy, type ReactElement } from 'react';
import { DialogTrigger } from 'react-aria-components';
import { Button } from '../../../browser/ui/Button.tsx';
import { Popover } from '../../../browser/ui/Popover.tsx';
import { Switch } from '../../../browser/ui/Switch.tsx';
import { LiveSuspense } from '../../../run/LiveSuspense.tsx';
import { showPane, showPopup } from '../../../run/navigate.ts';
import { usePopup } from '../../../run/use-popup.ts';
import { isChaosOn } from '../../../store/state.ts';
import { getState, useStore } from '../../../store/store.ts';
import { isPaneVisible } from '../../../store/visible-panes.ts';
import { ensembleSizeLabel } from '../../../text/ensemble.ts';
import { CHAOS_TEXT, ENSEMBLE_SIZE_TEXT, NETWORK_TEXT } from '../../../text/network.ts';
import { TRAFFIC_TEXT, trafficLabel } from '../../../text/traffic.ts';
import { setChaosEnabled } from '../actions.ts';
import { isSending } from '../traffic.ts';
import '../ensemble.css';

// A popover waits for its contents, so that it opens at its full size.
const EnsembleSizeSettings = lazy(async () => ({ default: (await import('./SizeSettings.tsx')).EnsembleSizeSettings }));
const TrafficSettings = lazy(async () => ({ default: (await import('./TrafficSettings.tsx')).TrafficSettings }));

export function EnsembleSettings(): ReactElement {
  const size = useStore(({ stage, isBroad }) => ensembleSizeLabel(stage, !isBroad));
  const traffic = useStore(({ live }) => trafficLabel(live.clients.filter(isSending)));
  const isNetworkOpen = useStore(({ popup }) => popup === 'network');
  const hasChaos = useStore(isChaosOn);
  const hasPrograms = useStore(({ stage }) => stage.application?.hasPrograms === true);
  return (
    <>
      <DialogTrigger {...usePopup('size')}>
        <Button hasMenu>{size}</Button>
        <LiveSuspense>
          <Popover title={ENSEMBLE_SIZE_TEXT.title} className="settings">
            <EnsembleSizeSettings />
          </Popover>
        </LiveSuspense>
      </DialogTrigger>
      {!hasPrograms && (
        <DialogTrigger>
          <Button icon="pen" className="ensemble-control" hasMenu aria-label={`${TRAFFIC_TEXT.title}: ${traffic}`}>
            <span>{traffic}</span>
          </Button>
          <LiveSuspense>
            <Popover title={TRAFFIC_TEXT.title} className="settings">
              <TrafficSettings />
            </Popover>
          </LiveSuspense>
        </DialogTrigger>
      )}
      <Button
        icon="wave"
        className="ensemble-control"
        hasMenu
        aria-haspopup="dialog"
        aria-expanded={isNetworkOpen}
        onPress={showNetwork}
      >
        <span>{NETWORK_TEXT.title}</span>
      </Button>
      <Switch className="btn ensemble-chaos" isSelected={hasChaos} onChange={(isOn) => void setChaosEnabled(isOn)}>
        {CHAOS_TEXT.title}
      </Switch>
    </>
  );
}

/** These settings open beside the picture, which shows their effect. */
function showNetwork(): void {
  if (!isPaneVisible(getState(), 'ensemble')) showPane('ensemble');
  showPopup('network');
}
