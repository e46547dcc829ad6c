/**
 * Lists what one event changed: each part of the simulation's state that was replaced, with its owner and its fields
 * before and after.
 */

import { diffParts, peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { LINK, type LinkPart } from '../../kernel/network-state.ts';
import { STATE_PART_LABELS } from '../../text/narration/events.ts';
import { HIDDEN_FIELDS, formatListEntries, formatFieldValue } from './field-text.ts';
import { nameStateParts } from './part-names.ts';

export interface FieldChange {
  readonly name: string;
  /** Whether the field is a list. Then `before` holds the removed entries and `after` the added ones. */
  readonly isList: boolean;
  /** Value before the event; empty if the field did not exist. */
  readonly before: string;
  readonly after: string;
}

export interface StatePartChange {
  /** Node index; -1 for the network and the script. */
  readonly node: number;
  readonly part: string;
  readonly how: 'made' | 'changed' | 'ended';
  readonly changes: readonly FieldChange[];
}

const CHANGES_MAX = 12;
const PARTS_MAX = 40;

export function diffEnsembleState(before: Ensemble, after: Ensemble): StatePartChange[] {
  const old = nameStateParts(before);
  const now = nameStateParts(after);
  const found: StatePartChange[] = [];
  for (const slot of diffParts(before.world.parts, after.world.parts).slice(0, PARTS_MAX)) {
    const wasThere = kindAt(before, slot) !== null;
    const isThere = kindAt(after, slot) !== null;
    if (!wasThere && !isThere) continue;

    const owner = now.get(slot) ??
      old.get(slot) ?? { node: -1, name: kindAt(after, slot) ?? kindAt(before, slot) ?? 'part' };
    const how = !wasThere ? 'made' : isThere ? 'changed' : 'ended';
    const changes = how === 'changed' ? fieldChanges(entriesAt(before, slot), entriesAt(after, slot)) : [];
    if (how === 'changed' && changes.length === 0) continue;

    found.push({ node: owner.node, part: owner.name, how, changes });
  }

  return found.sort((a, b) => a.node - b.node || (a.part < b.part ? -1 : a.part > b.part ? 1 : 0));
}

function kindAt({ world }: Ensemble, slot: number): string | null {
  return world.parts.kinds[slot]?.name ?? null;
}

function fieldChanges(old: Entries, now: Entries): FieldChange[] {
  const names = [...new Set([...old.keys(), ...now.keys()])].filter((name) => !HIDDEN_FIELDS.has(name));
  const changes: FieldChange[] = [];
  for (const name of names) {
    const a = old.get(name);
    const b = now.get(name);
    const change = a === b ? null : fieldChange(name, a, b);
    if (change !== null) changes.push(change);
  }
  return changes.slice(0, CHANGES_MAX);
}

function fieldChange(name: string, before: unknown, after: unknown): FieldChange | null {
  const left = formatListEntries(before, name);
  const right = formatListEntries(after, name);
  if (left !== null && right !== null) {
    const gone = multisetDifference(left, right);
    const come = multisetDifference(right, left);
    return gone.length + come.length === 0
      ? null
      : { name, isList: true, before: gone.join(', '), after: come.join(', ') };
  }

  const was = before === undefined ? '' : formatFieldValue(before, name);
  const is = after === undefined ? '' : formatFieldValue(after, name);
  return was === is ? null : { name, isList: false, before: was, after: is };
}

/** Returns the multiset difference: the entries of `list` that are not matched by one in `other`. */
function multisetDifference(list: readonly string[], other: readonly string[]): string[] {
  const left = other.slice();
  return list.filter((text) => {
    const at = left.indexOf(text);
    if (at !== -1) left.splice(at, 1);
    return at === -1;
  });
}

type Entries = ReadonlyMap<string, unknown>;

/**
 * Returns the fields of a record or the entries of a table. For a connection, returns its state and the packets in
 * flight in each direction.
 */
function entriesAt({ world }: Ensemble, slot: number): Entries {
  if (world.parts.kinds[slot] === LINK) return linkEntries(world, peek<LinkPart>(world.parts, slot));
  const value = world.parts.values[slot];
  if (value instanceof Map) return new Map([...value].map(([key, entry]: [unknown, unknown]) => [String(key), entry]));
  return typeof value === 'object' && value !== null
    ? new Map<string, unknown>(Object.entries(value))
    : new Map<string, unknown>();
}

function linkEntries(world: Ensemble['world'], { state, answer, ends, flows }: Readonly<LinkPart>): Entries {
  const [one = '', other = ''] = ends.map(({ node }) => world.nodes[node]?.name ?? '');
  return new Map<string, unknown>([
    ['state', state],
    ['answer', answer?.how ?? null],
    [STATE_PART_LABELS.endOf(one), ends[0].state],
    [STATE_PART_LABELS.endOf(other), ends[1].state],
    [STATE_PART_LABELS.way(one, other), flows[0].queue],
    [STATE_PART_LABELS.way(other, one), flows[1].queue],
    [STATE_PART_LABELS.endOfWay(one, other), flows[0].end?.how ?? null],
    [STATE_PART_LABELS.endOfWay(other, one), flows[1].end?.how ?? null],
  ]);
}
