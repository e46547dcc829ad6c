/** The map that What if? opens with, which `npm run generate` stores. */
import type { MapCell } from '../../../../src/experiment/outages/cells.ts';
import type { OutageMap } from '../../../../src/experiment/outages/map.ts';
import stored from './ready.generated.json?raw';
import { addFinishedMap } from './run-map.ts';

interface ReadyMap {
  readonly text: string;
  readonly map: OutageMap;
  readonly cells: readonly MapCell[];
}

export const READY_MAP = JSON.parse(stored) as ReadyMap;

addFinishedMap(READY_MAP.text, READY_MAP.map, READY_MAP.cells);
