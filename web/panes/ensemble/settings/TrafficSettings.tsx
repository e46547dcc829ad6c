/** What the clients do in the background, how often, and how many of them there are. */
import type { ReactElement } from 'react';
import { TRAFFIC_KINDS } from '../../../../src/view/live/traffic.ts';
import { Button } from '../../../browser/ui/Button.tsx';
import { SegmentedControl } from '../../../browser/ui/Segmented.tsx';
import { useStore } from '../../../store/store.ts';
import { listText } from '../../../text/lists.ts';
import { TRAFFIC_TEXT } from '../../../text/traffic.ts';
import { addClient, removeClient, setTraffic } from '../actions.ts';
import { currentTraffic, isOnStage } from '../traffic.ts';
import './settings.css';

const RATES = [0, 1, 10, 100];

export function TrafficSettings(): ReactElement {
  const rate = useStore(({ live }) => currentTraffic(live).rate);
  const kind = useStore(({ live }) => currentTraffic(live).kind);
  const activities = useStore(({ live }) => live.clients);
  const isRecorded = useStore(({ run }) => run?.recorded !== null);
  const clients = activities.filter(isOnStage).map(({ name }) => name);
  const hasSpare = clients.length < activities.length;
  const hasAdded = activities.some(({ spare }) => spare === 'added');
  return (
    <div className="settings-block">
      <h2 className="settings-title">{TRAFFIC_TEXT.title}</h2>
      <h3>{TRAFFIC_TEXT.rate}</h3>
      <SegmentedControl
        label={TRAFFIC_TEXT.rate}
        options={RATES.map((id) => ({ id, label: id === 0 ? TRAFFIC_TEXT.off : id }))}
        value={rate}
        isWide
        isDisabled={clients.length === 0}
        onChange={(chosen) => void setTraffic({ rate: chosen, kind })}
      />
      <h3>{TRAFFIC_TEXT.kind}</h3>
      <SegmentedControl
        label={TRAFFIC_TEXT.kind}
        options={TRAFFIC_KINDS.map((id) => ({ id, label: TRAFFIC_TEXT.kinds[id] }))}
        value={kind}
        isWide
        isDisabled={clients.length === 0}
        onChange={(chosen) => void setTraffic({ rate: rate === null || rate === 0 ? 1 : rate, kind: chosen })}
      />
      <div className="settings-row">
        <h3>{TRAFFIC_TEXT.clients}</h3>
        <p className="traffic-names">{listText(clients, 'client')}</p>
        <span className="setting-stepper">
          <Button
            variant="plain"
            icon="minus"
            aria-label={TRAFFIC_TEXT.remove}
            isDisabled={!hasAdded}
            onPress={() => void removeClient()}
          />
          <output>{clients.length}</output>
          <Button
            variant="plain"
            icon="plus"
            aria-label={TRAFFIC_TEXT.add}
            isDisabled={isRecorded}
            onPress={() => void addClient()}
          />
        </span>
      </div>
      <p>{hasSpare || isRecorded ? TRAFFIC_TEXT.applies : `${TRAFFIC_TEXT.applies} ${TRAFFIC_TEXT.restarts}`}</p>
    </div>
  );
}
