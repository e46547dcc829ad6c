/** Full description of one event: its input, its effect, its notes and the fields that it changed. */

import type { TraceEvent } from '../../actions/trace-event.ts';
import type { Effect, Item } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { describeNoteAt } from '../../text/narration/event-lines.ts';
import { EVENT_TEXT } from '../../text/narration/events.ts';
import { actorText, effectText, eventRow, isItem, itemTitle, type EventRow } from '../timeline/event-row.ts';
import { formatFields, formatFieldsInline, type FormattedField } from './field-text.ts';
import { connectionPeer } from './part-names.ts';
import type { StatePartChange } from './state-diff.ts';

export interface NoteDetails {
  readonly type: string;
  readonly sentence: string;
  readonly operands: readonly FormattedField[];
}

export interface EventDetails extends EventRow {
  /** Name of the thread, disk, link or script that acted, or of the user. */
  readonly actor: string;
  readonly input: { readonly title: string; readonly detail: string } | null;
  readonly effect: { readonly title: string; readonly detail: string } | null;
  /** Id of the event that caused this one; 0 for none. */
  readonly cause: number;
  readonly notes: readonly NoteDetails[];
  readonly changes: readonly StatePartChange[];
}

export function eventDetails(
  event: TraceEvent,
  ensemble: Ensemble,
  names: NameLookup,
  changes: readonly StatePartChange[],
): EventDetails {
  const { input, effect } = event;
  return {
    ...eventRow(event, ensemble, names),
    actor: actorText(event, ensemble),
    input: input === null ? null : { title: inputTitle(input, event.node, ensemble, names), detail: itemDetail(input) },
    effect:
      effect === null
        ? null
        : { title: effectTitle(effect, event.node, ensemble, names), detail: effectDetail(effect) },
    cause: event.cause,
    notes: event.notes.map((note) => ({
      type: note.type,
      sentence: describeNoteAt(note, names.node(event.node), names),
      operands: formatFields(note, ['type', 'txn', 'action']),
    })),
    changes,
  };
}

function inputTitle(item: Item, node: number, ensemble: Ensemble, names: NameLookup): string {
  const peer = 'link' in item && typeof item.link === 'number' ? connectionPeer(ensemble, node, item.link) : null;
  return peer === null ? itemTitle(item) : EVENT_TEXT.from(itemTitle(item), names.node(peer));
}

function itemDetail(item: Item): string {
  const packet = 'packet' in item && isItem(item.packet) ? item.packet : item;
  return formatFieldsInline(packet, ['type', 'txn', 'record', 'operation', 'link', 'password']);
}

function effectTitle(effect: Effect, node: number, ensemble: Ensemble, names: NameLookup): string {
  const peer = effect.type === 'send' ? connectionPeer(ensemble, node, effect.link) : null;
  const title = effectText(effect, ensemble);
  return peer === null ? title : EVENT_TEXT.to(title, names.node(peer));
}

function effectDetail(effect: Effect): string {
  if (effect.type === 'send') return itemDetail(effect.packet);
  if (effect.type === 'append') return itemDetail(effect.record);
  if (effect.type === 'enqueue' || effect.type === 'start') return itemDetail(effect.item);
  return effect.type === 'atomic' ? effect.effects.map((each) => each.type).join(', ') : '';
}
