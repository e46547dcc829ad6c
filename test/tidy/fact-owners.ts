// Narrators may choose and word facts, but not derive them again.

import { finding, isNode, memberNameOf, nameOf, nodesOf, type Node, type Rule } from './source.ts';

const SNAPSHOT_READERS = ['src/view/record/fault-spans.ts', 'src/view/record/fault-changes.ts'];
/** The invariants and the searches err on the side of a fault. */
const CAUTIOUS = /^src\/(actions\/action-effect\.ts|properties\/|search\/|library\/faults\.ts)/;
const NARRATORS = /^(src\/view|src\/explain|web)\//;

export const factOwners: Rule = {
  name: "views and explanations ask a fact's owner",
  check: (sources) =>
    sources.flatMap((source) =>
      nodesOf(source.program).flatMap(({ node, parent }) => {
        const message = findDerivation(source.path, node, parent);
        return message === null ? [] : finding(source, node.start, message);
      }),
    ),
  bad: [
    { 'src/view/a.ts': "export const a = faultEffectOf(action) === 'heal';" },
    { 'src/measurements/a.ts': "export const a = faultEffectOf(action) === 'heal';" },
    { 'src/explain/a.ts': "export const a = { role: 'repair' };" },
    { 'src/explain/a.ts': "export const a = describe(notes, 'repair');" },
    { 'src/view/a.ts': 'export const { paused } = serverView(ensemble, node);' },
    { 'src/view/a.ts': 'export const a = serverView(ensemble, node).paused;' },
    { 'src/view/lesson/a.ts': 'export const { state } = serverView(ensemble, node);' },
    { 'src/explain/a.ts': 'export const a = snapshot.onsets.size;' },
    { 'web/worker/a.ts': 'export const { onsets = [] } = snapshot;' },
  ],
  good: [
    { 'src/properties/a.ts': "export const a = faultEffectOf(action) === 'heal';" },
    { 'src/view/record/fault-spans.ts': 'export const a = snapshot.onsets.size;' },
    { 'src/explain/a.ts': 'export const onsets = [1];' },
    { 'src/explain/a.ts': "export const a = note.role === 'repair';" },
    { 'src/view/lesson/a.ts': 'export const { currentEpoch } = serverView(ensemble, node);' },
  ],
};

function findDerivation(path: string, node: Node, parent: Node | null): string | null {
  if (nameOf(node) === 'faultEffectOf' && /^(src|web)\//.test(path) && !CAUTIOUS.test(path)) {
    return "faultEffectOf: read the role of the action's note";
  }

  if (!NARRATORS.test(path)) return null;

  const isAssigned = parent?.type === 'Property' || parent?.type === 'CallExpression';
  if (node['value'] === 'repair' && isAssigned) return "'repair': read the role of the action's note";

  const owned = path.startsWith('src/view/lesson/') ? ['paused', 'power', 'state'] : ['paused'];
  const misread = listServerViewFields(node).find((each) => owned.includes(each));
  if (misread !== undefined) return `${misread}: ask src/view/facts/processes.ts`;

  const field = parent?.type === 'ObjectPattern' ? nameOf(node['key']) : memberNameOf(node);
  return field === 'onsets' && !SNAPSHOT_READERS.includes(path)
    ? 'onsets: ask fault-spans.ts or fault-changes.ts'
    : null;
}

/** Returns the fields that an expression or a declaration takes straight from a call of `serverView`. */
function listServerViewFields(node: Node): string[] {
  const source = node['object'] ?? node['init'];
  if (!isNode(source) || nameOf(source['callee']) !== 'serverView') return [];

  const pattern = node['id'];
  const properties = isNode(pattern) && Array.isArray(pattern['properties']) ? pattern['properties'] : [];
  return [memberNameOf(node), ...properties.filter(isNode).map((each) => nameOf(each['key']))].filter(
    (name) => name !== null,
  );
}
