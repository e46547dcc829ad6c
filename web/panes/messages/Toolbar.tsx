/** Header controls of the diagram with all messages. */
import type { ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import type { SpaceTimeView } from '../../store/state.ts';
import { update, useStore } from '../../store/store.ts';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';
import { downloadBlob, scenarioFileName } from '../editor/download.ts';
import type { SpaceTimeChart } from './chart.ts';
import { exportSpaceTimeSvg } from './export.ts';
import { ZoomButtons } from './ZoomButtons.tsx';
import { useUnstartedClients } from '../../store/unstarted-clients.ts';

interface Props {
  readonly chart: SpaceTimeChart | null;
  readonly isAway: boolean;
  readonly names: readonly string[];
}

function updateSpaceTimeView(change: Partial<SpaceTimeView>): void {
  update((draft) => void Object.assign(draft.spaceTime, change));
}

export function DiagramToolbar({ chart, isAway, names }: Props): ReactElement {
  const { axis, hidden, showsPings, showsCauses } = useStore((state) => state.spaceTime);
  const unstarted = useUnstartedClients();
  const toggleLine = (node: number): void =>
    updateSpaceTimeView({ hidden: hidden.includes(node) ? hidden.filter((each) => each !== node) : [...hidden, node] });
  return (
    <PaneControls>
      <ZoomButtons chart={chart} isAway={isAway} />
      <MenuTrigger>
        <Button hasMenu>{SPACE_TIME_TEXT.view}</Button>
        <Menu title={SPACE_TIME_TEXT.view}>
          <MenuItem
            label={SPACE_TIME_TEXT.causes}
            keys="W"
            isChecked={showsCauses}
            onAction={() => updateSpaceTimeView({ showsCauses: !showsCauses })}
          />
          <MenuItem
            label={SPACE_TIME_TEXT.pings}
            isChecked={showsPings}
            onAction={() => updateSpaceTimeView({ showsPings: !showsPings })}
          />
          <MenuItem
            label={SPACE_TIME_TEXT.time}
            isChecked={axis === 'time'}
            onAction={() => updateSpaceTimeView({ axis: axis === 'time' ? 'order' : 'time' })}
          />
          <MenuSeparator />
          <Submenu label={SPACE_TIME_TEXT.lines}>
            {names.map(
              (name, node) =>
                !unstarted.includes(node) && (
                  <MenuItem
                    key={name}
                    label={name}
                    isChecked={!hidden.includes(node)}
                    onAction={() => toggleLine(node)}
                  />
                ),
            )}
          </Submenu>
          <MenuItem label={SPACE_TIME_TEXT.save} onAction={() => void save()} />
        </Menu>
      </MenuTrigger>
    </PaneControls>
  );
}

async function save(): Promise<void> {
  const file = await exportSpaceTimeSvg();
  if (file !== null) downloadBlob(new Blob([file], { type: 'image/svg+xml' }), scenarioFileName('-diagram.svg'));
}
