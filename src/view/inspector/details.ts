/** The details that the inspector shows for one object: sections of named values, some of which are links. */

import type { Selection } from './selection.ts';

/** Target of a link: another object, or another moment of the run. */
export type DetailLinkTarget = Selection | { readonly kind: 'moment'; readonly event: number };

export interface DetailValue {
  readonly text: string;
  readonly to: DetailLinkTarget | null;
}

export interface DetailRow {
  /** Identifies the row across moments, so that changes can be found. */
  readonly key: string;
  readonly name: string;
  readonly value: readonly DetailValue[];
}

export interface DetailSection {
  readonly key: string;
  readonly title: string;
  readonly rows: readonly DetailRow[];
  /** Whether the section is collapsed at first. */
  readonly isFolded: boolean;
}

export interface InspectorDetails {
  readonly title: string;
  readonly about: string;
  readonly sections: readonly DetailSection[];
}

export function detailValue(text: string, to: DetailLinkTarget | null = null): DetailValue {
  return { text, to };
}

export function detailRow(key: string, name: string, value: string | readonly DetailValue[]): DetailRow {
  return { key, name, value: typeof value === 'string' ? [detailValue(value)] : value };
}

/** Builds an object's details. Sections without rows are omitted. */
export function makeDetails(title: string, about: string, sections: readonly DetailSection[]): InspectorDetails {
  return { title, about, sections: sections.filter(({ rows }) => rows.length > 0) };
}

export function detailSection(
  key: string,
  title: string,
  rows: readonly (DetailRow | null)[],
  isFolded = false,
): DetailSection {
  return { key, title, rows: rows.filter((each) => each !== null), isFolded };
}

export function detailRowText({ value }: DetailRow): string {
  return value.map(({ text }) => text).join('');
}

/** Inserts commas between the values. */
export function joinWithCommas(pieces: readonly DetailValue[]): DetailValue[] {
  return pieces.flatMap((each, i) => (i === 0 ? [each] : [detailValue(', '), each]));
}

export interface RowChange {
  readonly key: string;
  readonly name: string;
  /** Text before the change; empty if the row did not exist. */
  readonly before: string;
  readonly after: string;
}

/** Returns the rows whose text differs, in display order, with removed rows last. */
export function rowChanges(before: readonly DetailSection[], after: readonly DetailSection[]): RowChange[] {
  const old = new Map(rowsOf(before).map((each) => [each.key, each]));
  const changes = rowsOf(after).flatMap((each): RowChange[] => {
    const was = old.get(each.key);
    old.delete(each.key);
    const left = was === undefined ? '' : detailRowText(was);
    const right = detailRowText(each);
    return left === right ? [] : [{ key: each.key, name: each.name, before: left, after: right }];
  });
  return [
    ...changes,
    ...[...old.values()].map((each) => ({ key: each.key, name: each.name, before: detailRowText(each), after: '' })),
  ];
}

function rowsOf(sections: readonly DetailSection[]): DetailRow[] {
  return sections.flatMap(({ rows }) => rows);
}
