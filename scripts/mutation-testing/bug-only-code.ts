/**
 * Finds the code that only runs with a bug enabled, by evaluating a file's conditions with the decisions of `fixed`. A
 * condition that depends on anything else counts as going both ways, so code that `fixed` can run is never included.
 */

import type { Node } from 'oxc-parser';
import { childrenOf } from './syntax-tree.ts';

export interface SourceRange {
  readonly start: number;
  readonly end: number;
}

/** Values of decisions, and of the constants in scope that were read from them, by name. */
type KnownValues = ReadonlyMap<string, unknown>;

/** Stands for a value that isn't known before the run. */
const UNKNOWN = Symbol('unknown');

/** `decisions` has the value of every decision in `fixed`, by name. */
export function findBugOnlyCode(program: Node, decisions: KnownValues): SourceRange[] {
  const ranges: SourceRange[] = [];
  const visit = (node: Node, known: KnownValues): void => {
    const skipped = skippedChildren(node, known);
    ranges.push(...skipped);
    for (const child of childrenOf(node)) if (!skipped.includes(child)) visit(child, withConstants(node, known));
  };

  visit(program, decisions);
  for (
    let unused = uncalledFunctions(program, ranges);
    unused.length > 0;
    unused = uncalledFunctions(program, ranges)
  ) {
    ranges.push(...unused);
  }

  return ranges;
}

export function isInRanges(ranges: readonly SourceRange[], { start, end }: SourceRange): boolean {
  return ranges.some((range) => range.start <= start && end <= range.end);
}

/**
 * Adds the constants that a block copies from decisions, as in `const drains =
 * ctx.decide.server.drainsRequestsBeforeCommit`.
 */
function withConstants(node: Node, known: KnownValues): KnownValues {
  if (node.type !== 'BlockStatement') return known;
  const constants = node.body.flatMap((each) =>
    each.type === 'VariableDeclaration' && each.kind === 'const' ? each.declarations : [],
  );
  const values = constants.flatMap(({ id, init }) => {
    const value = init === null ? UNKNOWN : evaluate(init, known);
    return id.type === 'Identifier' ? [[id.name, value] as const] : [];
  });
  return values.length === 0 ? known : new Map([...known, ...values]);
}

function evaluate(node: Node, known: KnownValues): unknown {
  if (node.type === 'Literal') return node.value;
  if (node.type === 'ParenthesizedExpression') return evaluate(node.expression, known);
  if (node.type === 'Identifier') return known.has(node.name) ? known.get(node.name) : UNKNOWN;
  if (node.type === 'MemberExpression') return isDecisionTable(node.object) ? evaluate(node.property, known) : UNKNOWN;
  if (node.type !== 'BinaryExpression' || (node.operator !== '===' && node.operator !== '!==')) return UNKNOWN;

  const [left, right] = [evaluate(node.left, known), evaluate(node.right, known)];
  return left === UNKNOWN || right === UNKNOWN ? UNKNOWN : (left === right) === (node.operator === '===');
}

/** Whether the expression has `decide` in its path, as `ctx.decide.zab` has. */
function isDecisionTable(node: Node): boolean {
  return node.type === 'Identifier'
    ? node.name === 'decide'
    : node.type === 'MemberExpression' && childrenOf(node).some(isDecisionTable);
}

/** Returns the way that a condition always goes, or null if it can go both ways. */
function outcomeOf(node: Node, known: KnownValues): boolean | null {
  if (node.type === 'ParenthesizedExpression') return outcomeOf(node.expression, known);
  if (node.type === 'UnaryExpression' && node.operator === '!') {
    const outcome = outcomeOf(node.argument, known);
    return outcome === null ? null : !outcome;
  }

  if (node.type === 'LogicalExpression' && node.operator !== '??') {
    const outcomes = [outcomeOf(node.left, known), outcomeOf(node.right, known)];
    const decisive = node.operator === '||';
    return outcomes.includes(decisive) ? decisive : outcomes.includes(null) ? null : !decisive;
  }

  const value = evaluate(node, known);
  return value === UNKNOWN ? null : Boolean(value);
}

/** Returns the branches that are never taken, and the statements after a `return` that always is. */
function skippedChildren(node: Node, known: KnownValues): Node[] {
  if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') {
    const outcome = outcomeOf(node.test, known);
    const skipped = outcome === null ? null : outcome ? node.alternate : node.consequent;
    return skipped === null ? [] : [skipped];
  }

  if (node.type === 'LogicalExpression' && node.operator !== '??') {
    return outcomeOf(node.left, known) === (node.operator === '||') ? [node.right] : [];
  }

  const statements = node.type === 'BlockStatement' ? node.body : node.type === 'SwitchCase' ? node.consequent : [];
  const last = statements.findIndex((each) => alwaysReturns(each, withConstants(node, known)));
  return last === -1 ? [] : statements.slice(last + 1);
}

function alwaysReturns(node: Node, known: KnownValues): boolean {
  if (node.type === 'BlockStatement') return node.body.some((each) => alwaysReturns(each, known));
  if (node.type === 'IfStatement') return outcomeOf(node.test, known) === true && alwaysReturns(node.consequent, known);
  return node.type === 'ReturnStatement';
}

/** Returns the file's private functions that are mentioned in `ranges`, and nowhere else. */
function uncalledFunctions(program: Node, ranges: readonly SourceRange[]): Node[] {
  const mentions = (node: Node, name: string): Node[] =>
    node.type === 'Identifier' && node.name === name
      ? [node]
      : childrenOf(node).flatMap((child) => mentions(child, name));
  return childrenOf(program).filter((node) => {
    if (node.type !== 'FunctionDeclaration' || node.id === null || isInRanges(ranges, node)) return false;
    const calls = mentions(program, node.id.name).filter((mention) => !isInRanges([node], mention));
    return calls.length > 0 && calls.every((call) => isInRanges(ranges, call));
  });
}
