/** What the history of a line's subject says, and the steps that all subjects share. */

import type { EventNote } from '../../actions/note.ts';
import { listWrittenSettings } from '../../actions/restart-settings.ts';
import { truncateText } from '../../base/text.ts';
import { isBlocked } from '../../kernel/link-path.ts';
import { findLinkChange } from '../../text/narration/cut-links.ts';
import { causalStep, withoutEchoes, type CausalStep } from '../../view/causes/evidence.ts';
import { changeAt } from '../../view/record/fault-changes.ts';
import { onsetsAmong } from '../../view/record/fault-spans.ts';
import type { RecordedNote } from '../steps/history.ts';
import type { Cause } from './cause.ts';
import type { Scene } from './record.ts';

export interface Account {
  /** Null unless the history proves it. */
  readonly cause: Cause | null;
  /** In any order. The decisive ones survive when a long history is shortened. */
  readonly steps: readonly CausalStep[];
}

const STEP_LENGTH_MAX = 200;
const PROCESS_NOTES: ReadonlySet<EventNote['type']> = new Set(['node-down', 'node-up', 'node-paused', 'node-resumed']);

export function withSteps({ cause, steps }: Account, ...more: readonly (readonly CausalStep[])[]): Account {
  return { cause, steps: [...steps, ...more.flat()] };
}

export function stepOf({ names }: Scene, { note, ...place }: RecordedNote): CausalStep {
  const step = causalStep({ ...place, notes: [note] }, names);
  const link = findLinkChange(note, names);
  return { ...step, text: truncateText(step.text, STEP_LENGTH_MAX), ...(link && { link }) };
}

export function decisive(step: CausalStep): CausalStep {
  return { ...step, isDecisive: true };
}

/** The steps for the notes that `isWanted` picks. */
export function stepsWhere(
  scene: Scene,
  isWanted: (note: EventNote, place: Omit<RecordedNote, 'note'>) => boolean,
): CausalStep[] {
  return scene.evidence.entries.flatMap(({ notes, ...place }) =>
    withoutEchoes(notes)
      .filter((note) => isWanted(note, place))
      .map((note) => stepOf(scene, { ...place, note })),
  );
}

/** Whether the network blocks either direction. A machine without power is just as silent, but it isn't cut off. */
export function isCut({ ensemble: { world } }: Scene, a: number, b: number): boolean {
  return isBlocked(world, a, b) || isBlocked(world, b, a);
}

/** The faults and repairs on and between these nodes, except those that were over by event `since`. */
export function faultsAmong(scene: Scene, nodes: readonly number[], since = 0): CausalStep[] {
  const { faultSnapshots } = scene.evidence;
  const isAmong = (touched: readonly number[]): boolean => touched.every((node) => nodes.includes(node));
  const lasting = onsetsAmong(faultSnapshots, since, nodes);
  const steps = stepsWhere(scene, (note, { node, event, at }) => {
    if (event < since && !lasting.includes(event) && !changesSettings(note)) return false;
    if (PROCESS_NOTES.has(note.type)) return nodes.includes(node) && (note.type !== 'node-up' || at > 0);
    if (note.type !== 'acted' || note.role === null) return false;
    if (note.upshot === 'already' && note.isProlonging !== true && note.action.type !== 'recover') return false;
    return nodes.includes(node) || changeAt(faultSnapshots, event)?.touched.some(isAmong) === true;
  });

  const active = onsetsAmong(faultSnapshots, Infinity, nodes);
  return steps.map((step) => (active.includes(step.event) ? decisive(step) : step));
}

/** Whether it's a restart with new settings, which outlast it. */
function changesSettings(note: EventNote): boolean {
  return note.type === 'acted' && note.action.type === 'restart' && listWrittenSettings(note.action).length > 0;
}
