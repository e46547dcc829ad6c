/** Matches event notes against the patterns in a scenario's expectations: type, node and operands. */

import type { EventNote } from '../actions/note.ts';
import { resolveNodes, type NameBindings } from '../actions/server-ref.ts';
import { zxidText } from '../base/zxid.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { matchesPath } from '../ensemble/request-pattern.ts';
import { findServer } from '../ensemble/views.ts';
import { makesLate } from '../kernel/network-note.ts';
import type { Expectation, NoteMatch } from '../scenario/document.ts';

/** Names of operands that hold server ids. `NODE_OPERANDS` lists those that hold node indexes. */
const SID_OPERANDS = ['sid', 'leader', 'from', 'peer', 'voters', 'members', 'acks', 'have'];
const NODE_OPERANDS = ['server', 'node', 'sender', 'receiver', 'other'];

/**
 * Whether the note matches the pattern. Names such as `leader` refer to the state at this event. `mine.leader` refers
 * to a nested operand. Zxids are written as epoch and counter, lists with commas.
 */
export function matchesNote(wanted: NoteMatch, note: EventNote, ensemble: Ensemble, bindings: NameBindings): boolean {
  if (wanted['note'] !== note.type) return false;

  // Released scripts mean a hold or a delay by this note, so a drop or a duplicate has to be asked for.
  if (note.type === 'packet-caught' && !makesLate(note) && wanted['action'] === undefined) return false;

  for (const [key, value] of Object.entries(wanted)) {
    if (key === 'note') continue;
    const ok =
      key === 'at'
        ? resolveNodes(ensemble, value, bindings).includes(ensemble.world.record.node)
        : matchesOperand(key, value, note, ensemble, bindings);
    if (!ok) return false;
  }
  return true;
}

/** Whether one operand has the expected value. */
function matchesOperand(
  key: string,
  value: string,
  note: EventNote,
  ensemble: Ensemble,
  bindings: NameBindings,
): boolean {
  const name = key.slice(key.lastIndexOf('.') + 1);
  const found = operandOf(note, key.split('.'));
  if (found === undefined) return false;
  if (operandText(name, found) === value) return true;
  if (value.startsWith('/') && typeof found === 'string') return matchesPath(value, found);
  if (!namesNodes(name)) return false;

  const isSid = SID_OPERANDS.includes(name);
  const nodes = resolveNodes(ensemble, value, bindings);
  const numbers = nodes.map((node) => (isSid ? (findServer(ensemble, node)?.sid ?? -1) : node));
  const list: readonly unknown[] = Array.isArray(found) ? found : [found];
  return numbers.length > 0 && list.length === numbers.length && numbers.every((number) => list.includes(number));
}

/** Whether a pattern may name servers or clients under this key. */
export function namesNodes(key: string): boolean {
  const name = key.slice(key.lastIndexOf('.') + 1);
  return SID_OPERANDS.includes(name) || NODE_OPERANDS.includes(name);
}

export function operandOf(root: unknown, path: readonly string[]): unknown {
  let value = root;
  for (const part of path) {
    if (typeof value !== 'object' || value === null) return undefined;
    const entry: readonly [string, unknown] | undefined = Object.entries(value).find(([key]) => key === part);
    value = entry?.[1];
  }
  return value;
}

export function operandText(name: string, value: unknown): string {
  if (Array.isArray(value)) return value.map((each) => operandText(name, each)).join(', ');
  if (typeof value === 'number' && (/zxid/i.test(name) || ZXID_OPERANDS.includes(name))) return zxidText(value);
  return String(value);
}

/** Operands that hold zxids although their names do not say so. */
const ZXID_OPERANDS = ['expected', 'history', 'snapshot', 'minCommittedLog', 'maxCommittedLog'];

export function formatNoteMatch(wanted: NoteMatch): string {
  const { note = '', at, ...operands } = wanted;
  const rest = Object.entries(operands).map(([key, value]) => `${key} ${value}`);
  return `${note}${at === undefined ? '' : ` at ${at}`}${rest.length === 0 ? '' : ` with ${rest.join(', ')}`}`;
}

/** Patterns of an expectation about the trace; none for any other. */
export function expectedNotePatterns(expectation: Expectation): readonly NoteMatch[] {
  if ('order' in expectation) return expectation.order;
  return 'trace' in expectation ? [expectation.trace] : [];
}
