// Small changes to a correct answer: those of `npm run mutate`, other slips that students make, and rewrites that
// change nothing.

import { parseSync, type Node } from 'oxc-parser';
import { findMutants } from '../../../scripts/mutation-testing/mutants.ts';
import { childrenOf } from '../../../scripts/mutation-testing/syntax-tree.ts';
import { hashString } from '../../../src/base/hash.ts';
import { REPAIRED } from '../repair/fixes.ts';
import { solutionOf } from '../solutions.ts';

export interface ChangedAnswer {
  readonly lab: string;
  /** The line, and what changed in it. */
  readonly title: string;
  readonly source: string;
  /** Whether the change is known not to affect the answer's behavior. */
  readonly isRewrite: boolean;
}

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

type TextOf = (node: Node) => string;

const MIRRORED: Readonly<Record<string, string>> = {
  '<': '>',
  '>': '<',
  '<=': '>=',
  '>=': '<=',
  '===': '===',
  '!==': '!==',
};
const OTHER_OPERATORS: Readonly<Record<string, readonly string[]>> = {
  '===': ['<=', '>='],
  '!==': ['<', '>'],
  '>': ['<', '!=='],
};
/** Names that are easy to mix up. */
const VOTE_FIELDS = ['peerEpoch', 'electionEpoch', 'zxid', 'leader'];
const NAME_GROUPS = [
  ['sids', 'voters'],
  ['peerLastZxid', 'lastProcessedZxid', 'newest'],
  ['epochOf', 'counterOf'],
];

/** Returns the first `count` changes, in an order that depends only on the seed. */
export function sampleChanges(lab: string, seed: string, count: number): ChangedAnswer[] {
  const correct = lab === 'repair' ? REPAIRED : solutionOf(lab);
  const textOf: TextOf = ({ start, end }) => correct.slice(start, end);
  const nodes = listNodes(parseSync('answer.ts', correct).program);
  const mutants = findMutants('answer.ts', correct).map(({ start, end, replacement }) => ({
    start,
    end,
    text: replacement ?? ';',
  }));

  const apply = ({ start, end, text }: Edit, isRewrite: boolean): ChangedAnswer => ({
    lab,
    title: `${correct.slice(0, start).split('\n').length}: ${correct.slice(start, end)} → ${text}`.replaceAll(
      /\s+/g,
      ' ',
    ),
    source: correct.slice(0, start) + text + correct.slice(end),
    isRewrite,
  });

  const editsOf = (change: typeof slipsOf): Edit[] =>
    nodes.flatMap((node) => change(node, textOf).map((text) => ({ start: node.start, end: node.end, text })));
  const all = [
    ...[...mutants, ...editsOf(slipsOf)].map((edit) => apply(edit, false)),
    ...editsOf(rewritesOf).map((edit) => apply(edit, true)),
  ];

  const distinct = [...new Map(all.map((change) => [change.source, change])).values()].filter(
    ({ source }) => source !== correct,
  );
  return distinct.toSorted((a, b) => hashString(seed + a.source) - hashString(seed + b.source)).slice(0, count);
}

function listNodes(node: Node): Node[] {
  const isType = node.type.startsWith('TS') && node.type !== 'TSAsExpression';
  if (isType || node.type === 'ImportDeclaration') return [];
  const isDeclared = (child: Node): boolean =>
    ('params' in node && node.params.some((each) => each === child)) || ('id' in node && node.id === child);
  return [node, ...childrenOf(node).flatMap((child) => (isDeclared(child) ? [] : listNodes(child)))];
}

function slipsOf(node: Node, textOf: TextOf): string[] {
  if (node.type === 'IfStatement') return [';', textOf(node.consequent)];
  if (node.type === 'LogicalExpression') return [textOf(node.left), textOf(node.right)];
  if (node.type === 'Literal' && typeof node.value === 'number') return [`(${node.value + 1})`, `(${node.value - 1})`];

  if (node.type === 'BinaryExpression') {
    return (OTHER_OPERATORS[node.operator] ?? []).map(
      (operator) => `${textOf(node.left)} ${operator} ${textOf(node.right)}`,
    );
  }

  if (node.type === 'Identifier') {
    return NAME_GROUPS.find((group) => group.includes(node.name))?.filter((name) => name !== node.name) ?? [];
  }

  if (
    node.type === 'MemberExpression' &&
    VOTE_FIELDS.includes(textOf(node.property)) &&
    node.object.type === 'Identifier'
  ) {
    return [
      ...VOTE_FIELDS.map((field) => `${textOf(node.object)}.${field}`),
      ...['candidate', 'mine'].map((vote) => `${vote}.${textOf(node.property)}`),
    ];
  }

  if (node.type === 'ObjectExpression') {
    return node.properties.map((_, i) => `{ ${node.properties.toSpliced(i, 1).map(textOf).join(', ')} }`);
  }

  if (node.type === 'ArrayExpression') {
    return listSlips(node.elements.flatMap((each) => (each === null ? [] : textOf(each))));
  }

  return node.type === 'CallExpression' ? callSlips(textOf(node), node.arguments.map(textOf)) : [];
}

/** Leaves out one element, or moves it. */
function listSlips(elements: readonly string[]): string[] {
  const lists = elements.flatMap((element, from) => {
    const others = elements.toSpliced(from, 1);
    return [others, ...elements.map((_, to) => others.toSpliced(to, 0, element))];
  });
  return lists.map((list) => `[${list.join(', ')}]`);
}

/** Leaves out a retry, an error's handler, or the last argument, or swallows every error. */
function callSlips(call: string, args: readonly string[]): string[] {
  const [last] = args.slice(-1);
  if (call.startsWith('patiently(')) return [`(${last})()`, `(${last})().catch(() => [])`];
  if (call.startsWith('ignore(')) {
    return ['() => {}', ...args.map((_, i) => `ignore(${args.toSpliced(i, 1).join(', ')})`)];
  }
  return call.startsWith('zk.') && args.length > 1 && call.endsWith(`, ${last})`)
    ? [`${call.slice(0, -`, ${last})`.length)})`]
    : [];
}

function rewritesOf(node: Node, textOf: TextOf): string[] {
  if (node.type === 'IfStatement' && node.alternate === null) {
    return [`if (!(${textOf(node.test)})) {} else ${textOf(node.consequent)}`];
  }
  if (node.type === 'ArrayExpression') return [`[...${textOf(node)}]`];
  if (node.type !== 'BinaryExpression' || !(node.operator in MIRRORED)) return [];
  return [`(${textOf(node.right)}) ${MIRRORED[node.operator]} (${textOf(node.left)})`];
}
