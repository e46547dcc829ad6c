/** "What takes us down?": the answer, the layout's fields, the grid of faults, and the selected cell. */
import type { ReactElement } from 'react';
import { capitalize } from '../../../../src/base/english.ts';
import {
  describeCaveat,
  describeFailedRuns,
  describeHeadline,
  describeLayout,
  describeOtherCells,
  listFindings,
} from '../../../../src/experiment/outages/answer.ts';
import { formatMapSvg } from '../../../../src/experiment/outages/map-svg.ts';
import { Button } from '../../../browser/ui/Button.tsx';
import { downloadBlob } from '../../../panes/editor/download.ts';
import { MAP_TEXT as TEXT } from '../../../text/outages.ts';
import { EXPERIMENT_TEXT } from '../../../text/what-if.ts';
import { CellDetails } from './CellDetails.tsx';
import { LayoutForm, type LayoutActions } from './LayoutForm.tsx';
import { MapGrid } from './MapGrid.tsx';
import { drawMap, openMapRun, selectCell, stopMap, useMaps, type DrawnMap } from './run-map.ts';
import './map.css';

interface Props extends LayoutActions {
  /** The map's scenario. */
  readonly text: string;
}

export function MapView({ text, ...actions }: Props): ReactElement | null {
  const { maps, running } = useMaps();
  const drawn = maps[text];
  if (drawn === undefined) return null;

  const { map, cells, pending } = drawn;
  const findings = listFindings(cells);
  const [first] = findings;
  const selected = drawn.selected ?? (first === undefined ? 0 : cells.indexOf(first.example));
  const saveSvg = (): void =>
    downloadBlob(new Blob([formatMapSvg(map, cells)], { type: 'image/svg+xml' }), 'outages.svg');

  return (
    <section className="outage-map" aria-label={map.name}>
      <div className="outage-answer">
        <h2>{running === text && first === undefined ? TEXT.working : describeHeadline(map, cells)}</h2>
        <p className="muted">{capitalize(describeLayout(map))}</p>
        {findings.map(({ title, cells: own, example }) => (
          <Button
            key={title}
            isOn={example === cells[selected]}
            onPress={() => selectCell(text, cells.indexOf(example))}
          >
            {title} <span className="muted">{TEXT.findingSize(own.length)}</span>
          </Button>
        ))}
        <Button icon="download" onPress={saveSvg}>
          {TEXT.svg}
        </Button>
      </div>
      {pending.length > 0 && <Progress text={text} drawn={drawn} isRunning={running === text} />}
      <Failures drawn={drawn} />
      <div className="outage-columns">
        <MapGrid drawn={drawn} selected={selected} onSelect={(index) => selectCell(text, index)} />
        <CellDetails text={text} drawn={drawn} index={selected} />
        <LayoutForm key={text} map={map} {...actions} />
      </div>
      <p className="muted">
        {pending.length === 0 && describeOtherCells(map, cells)} {describeCaveat(map)}
      </p>
    </section>
  );
}

interface ProgressProps {
  readonly text: string;
  readonly drawn: DrawnMap;
  readonly isRunning: boolean;
}

function Progress({ text, drawn: { map, cells, pending }, isRunning }: ProgressProps): ReactElement {
  const done = cells.length - pending.length;
  const count = TEXT.progress(done, cells.length);

  return (
    <div className="outage-progress">
      <b className="num">{count}</b>
      <progress aria-label={count} max={cells.length} value={done} />
      <Button icon={isRunning ? 'stop' : 'play'} onPress={() => (isRunning ? stopMap() : drawMap(text, map))}>
        {isRunning ? EXPERIMENT_TEXT.stop : EXPERIMENT_TEXT.resume}
      </Button>
    </div>
  );
}

function Failures({ drawn: { map, failed } }: { readonly drawn: DrawnMap }): ReactElement[] {
  return describeFailedRuns(failed).map(({ text, example }) => (
    <p key={text} className="error">
      {text} <Button onPress={() => void openMapRun(map, example, null)}>{TEXT.openFailed}</Button>
    </p>
  ));
}
