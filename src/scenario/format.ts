/**
 * Formats the data of a scenario as a readable YAML file. Each entry has its own line, and short values stay on one
 * line.
 */

import { Document, isCollection, isMap, isPair, isScalar, isSeq, stringify, visit } from 'yaml';
import { escapeControlChars } from '../base/text.ts';
import { SCRIPT_FILE } from '../programs/files.ts';

/** Longest map or list that stays on one line, in characters of JSON. */
const FLOW_MAX = 120;

/**
 * Formats the data. Scalars are written as strings, so numbers need no quotes. Control characters are escaped, so that
 * editors and terminals show them.
 */
export function formatScenarioYaml(plain: Readonly<Record<string, unknown>>): string {
  const document = new Document(stringifyScalars(plain), { schema: 'failsafe', aliasDuplicateObjects: false });
  visit(document, {
    Scalar: (_, scalar) => {
      if (typeof scalar.value === 'string' && escapeControlChars(scalar.value, '\n\t') !== scalar.value) {
        scalar.type = 'QUOTE_DOUBLE';
      }
    },
    Pair: (_, pair) => {
      const key = isScalar(pair.key) ? pair.key.value : '';
      // Writes the description as a folded paragraph, and the sections in BLOCK_SECTIONS with one entry on each line.
      if (key === 'about' && isScalar(pair.value)) pair.value.type = 'BLOCK_FOLDED';
      else if (isScalar(pair.value) && SCRIPT_FILE.test(String(key))) pair.value.type = 'BLOCK_LITERAL';
      else if (!BLOCK_SECTIONS.some((name) => name === key) && isCollection(pair.value)) {
        pair.value.flow = isShort(pair.value);
      }
    },
    Seq: (_, seq, path) => {
      const parent = path.at(-1);
      if (isSeq(parent) || isMap(parent)) seq.flow = isShort(seq);
    },
    Map: (key, map, path) => {
      // Writes a client with options, or a click, on one line.
      const list = path.at(-2);
      const isClick = isPair(list) && isScalar(list.key) && list.key.value === 'clicks';
      if (typeof key === 'number' && map.items.length > 1 && (isClick || map.has('name'))) map.flow = true;
    },
  });
  return escapeControlChars(
    document.toString({ lineWidth: 140, flowCollectionPadding: true, doubleQuotedAsJSON: true }),
    '\n\t',
  );
}

/** Formats a value as YAML on one line. */
export function formatFlowYaml(value: unknown): string {
  return stringify(stringifyScalars(value), { schema: 'failsafe', collectionStyle: 'flow', lineWidth: 0 }).trim();
}

const BLOCK_SECTIONS = ['clients', 'script', 'schedule', 'clicks', 'expect', 'program'] as const;

function isShort(node: { readonly toJSON: () => unknown }): boolean {
  return JSON.stringify(node.toJSON()).length <= FLOW_MAX;
}

function stringifyScalars(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(stringifyScalars);
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, stringifyScalars(each)]));
}
