// Keeps names, comments, and text in American spelling.

import { type Finding, finding, isNode, nameOf, type Node, nodesOf, type Rule, type Source } from './source.ts';

const BRITISH = [
  /\b(?:synchron|minim|initial|serial|recogn|summar|author|normal|organ|optim|random|linear|visual|custom)is(?:e[sd]?|ing|ations?|able)\b/i,
  /\b(?:behaviour|colour|neighbour|fl?avour|honour)\w*|\b(?:modell|labell)(?:ed|ing)\b|\b(?:catalogue|centre)s?\b/i,
];
/** Libraries use these in their names, so only users' text is held to them. */
const BRITISH_IN_TEXT = [...BRITISH, /\bcancell(?:ed|ing)\b|\b(?:acknowledgement|licence)s?\b/i];

/** Released fields of JSON output, rules, and traces. */
const RELEASED = new Set(['modelled', 'notModelled', 'initialisesLastProposed', 'synchronise', 'synchronising']);

/** The search knows both spellings, the log reader quotes ZooKeeper, and tests try any input. */
const QUOTES_OTHERS = /^(?:src\/(?:text\/search\/(?:synonyms|topics)\.ts$|serverlog\/)|test\/)/;

/** Functions whose string arguments users never read. Changing the name of a random stream would change every run. */
const INTERNAL_CALLS = new Set(['assert', 'makeKey', 'streamOf']);

/** Code in backticks, paths, and hyphenated names don't count. */
export function findBritishSpellings(text: string, patterns = BRITISH_IN_TEXT): string[] {
  if (!patterns.some((pattern) => pattern.test(text))) return [];
  const prose = text.replaceAll(/`[^`]*`|\S*\w[-/]\w\S*/g, '_');
  return patterns
    .flatMap((pattern) => pattern.exec(prose)?.[0] ?? [])
    .map((word) => `"${word}" needs American spelling`);
}

export const americanSpelling: Rule = {
  name: 'names, comments, and text use American spelling',
  check: (sources) => sources.flatMap(findingsIn),
  bad: [
    'const COLOURS = [];',
    '// Summarises the run.\nconst a = 1;',
    'const a = `${who} was cancelled`;',
    '<a title="Minimise it" />;',
  ].map((text) => ({ 'web/a.tsx': text })),
  good: [
    { 'src/a.ts': "const kind = 'modelled'; const { notModelled } = makeKey('a colour');" },
    { 'src/a.ts': "const a = 'run `zablab minimise` or lessons/old-colour';" },
    { 'src/text/search/synonyms.ts': "const a = ['minimize it', 'minimise it'];" },
  ],
};

function findingsIn(source: Source): Finding[] {
  const found: Finding[] = [];
  for (const { value, start } of source.comments) {
    for (const message of findBritishSpellings(value, BRITISH)) found.push(finding(source, start, message));
  }
  for (const { node, parent } of nodesOf(source.program)) {
    for (const message of checkNode(source, node, parent)) found.push(finding(source, node.start, message));
  }
  return found;
}

/** Most names occur many times, so each is checked only once. */
const checkedNames = new Map<string, string[]>();

function checkName(name: string): string[] {
  let messages = checkedNames.get(name);
  if (messages === undefined) {
    messages = RELEASED.has(name)
      ? []
      : findBritishSpellings(name.replaceAll(/(?<=[a-z\d])(?=[A-Z])|_/g, ' '), BRITISH);
    checkedNames.set(name, messages);
  }
  return messages;
}

function checkNode({ path }: Source, node: Node, parent: Node | null): string[] {
  const name = node.type === 'Identifier' ? nameOf(node) : null;
  if (name !== null) return checkName(name);

  const text = textOf(node);
  // A single lowercase word is a key or an ID rather than prose.
  if (!/\S\s+\S|^\s*[A-Z][a-z]/.test(text) || QUOTES_OTHERS.test(path)) return [];
  return parent?.type === 'CallExpression' && INTERNAL_CALLS.has(nameOf(parent['callee']) ?? '')
    ? []
    : findBritishSpellings(text);
}

/** Returns the text of a literal, with … for each expression in a template, or '' for any other node. */
function textOf(node: Node): string {
  if (node.type === 'Literal' || node.type === 'JSXText') return typeof node['value'] === 'string' ? node['value'] : '';
  if (node.type !== 'TemplateLiteral' || !Array.isArray(node['quasis'])) return '';
  return node['quasis']
    .filter(isNode)
    .map(({ value }) => (value as { readonly cooked: string }).cooked)
    .join('…');
}
