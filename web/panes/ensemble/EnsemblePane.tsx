/** The Ensemble pane: the stage, its controls, and the active faults. */
import { useRef, type ReactElement } from 'react';
import { DialogTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { PaneControls, PaneNote } from '../../browser/ui/Pane.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { Switch } from '../../browser/ui/Switch.tsx';
import { showPopup } from '../../run/navigate.ts';
import { usePopup } from '../../run/use-popup.ts';
import { update, useStore } from '../../store/store.ts';
import { ensembleSizeLabel, quorumNote } from '../../text/ensemble.ts';
import { CHAOS_TEXT, NETWORK_TEXT, ENSEMBLE_SIZE_TEXT } from '../../text/network.ts';
import { TRAFFIC_TEXT, trafficLabel } from '../../text/traffic.ts';
import { PhoneDemonstrationMenu } from '../now/Demonstrations.tsx';
import { isChaosOn, setChaosEnabled } from './actions.ts';
import { FaultBar, SelectionBar } from './FaultBar.tsx';
import { LiveScene } from './LiveScene.tsx';
import { ChaosSettings } from './settings/ChaosSettings.tsx';
import { NetworkSettings } from './settings/NetworkSettings.tsx';
import { EnsembleSizeSettings } from './settings/SizeSettings.tsx';
import { TrafficSettings } from './settings/TrafficSettings.tsx';
import { isSending } from './traffic.ts';
import { APPLICATION_TEXT } from '../../text/application.ts';
import { TryBar } from './TryBar.tsx';
import './ensemble.css';

/** A longer label, such as one with observers, takes the room of the pane's title on a laptop. */
const SHORT_SIZE_MAX = '99 servers'.length;

export function EnsemblePane(): ReactElement {
  const besideLink = useRef<HTMLSpanElement>(null);
  const besideNetwork = useRef<HTMLSpanElement>(null);
  const count = useStore(({ stage }) => stage.servers.length);
  const size = useStore(({ stage, isBroad }) => ensembleSizeLabel(stage, !isBroad));
  const note = useStore(({ stage }) => quorumNote(stage));
  const traffic = useStore(({ live }) => trafficLabel(live.clients.filter(isSending)));
  const isNetworkOpen = useStore(({ popup }) => popup === 'network');
  const hasSelection = useStore(({ marked }) => marked.length > 0);
  const hasChaos = useStore(isChaosOn);
  const hasPrograms = useStore(({ stage }) => stage.application?.hasPrograms === true);
  const bar = hasPrograms ? <TryBar /> : <FaultBar />;
  return (
    <div className="ensemble-pane ensemble-body">
      <PaneNote>{count > 0 && !hasPrograms && note}</PaneNote>
      <PaneControls>
        <SceneToggle />
        <DialogTrigger {...usePopup('size')}>
          <Button hasMenu data-long={size.length > SHORT_SIZE_MAX || undefined}>
            {size}
          </Button>
          <Popover title={ENSEMBLE_SIZE_TEXT.title} className="settings">
            <EnsembleSizeSettings />
          </Popover>
        </DialogTrigger>
        {!hasPrograms && (
          <DialogTrigger>
            <Button icon="pen" className="ensemble-control" hasMenu aria-label={`${TRAFFIC_TEXT.title}: ${traffic}`}>
              {traffic}
            </Button>
            <Popover title={TRAFFIC_TEXT.title} className="settings">
              <TrafficSettings />
            </Popover>
          </DialogTrigger>
        )}
        <Button
          icon="wave"
          className="ensemble-control"
          hasMenu
          aria-haspopup="dialog"
          aria-expanded={isNetworkOpen}
          onPress={() => showPopup('network')}
        >
          {NETWORK_TEXT.title}
        </Button>
        <Switch className="btn ensemble-chaos" isSelected={hasChaos} onChange={(isOn) => void setChaosEnabled(isOn)}>
          {CHAOS_TEXT.title}
        </Switch>
      </PaneControls>
      <PhoneDemonstrationMenu />
      <span ref={besideLink} className="ensemble-anchor" />
      <span ref={besideNetwork} className="ensemble-anchor is-for-network" />
      <LiveScene beside={besideLink} />
      {hasSelection ? <SelectionBar /> : bar}
      <Popover
        title={NETWORK_TEXT.title}
        className="settings is-double"
        triggerRef={besideNetwork}
        placement="end top"
        isOpen={isNetworkOpen}
        onOpenChange={() => showPopup(null)}
      >
        <NetworkSettings />
        <ChaosSettings />
      </Popover>
    </div>
  );
}

function SceneToggle(): ReactElement | null {
  const hasApplication = useStore(({ stage }) => stage.application !== null);
  const showsServers = useStore((state) => state.showsServers);
  if (!hasApplication) return null;
  return (
    <Button
      icon="eye"
      label={showsServers ? APPLICATION_TEXT.showApplication : APPLICATION_TEXT.showServers}
      onPress={() => update((draft) => void (draft.showsServers = !showsServers))}
    />
  );
}
