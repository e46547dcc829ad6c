// Rules for tests: names are unique, and only test/support/suites.ts may skip tests.

import { tierOf } from '../support/tiers.ts';
import {
  type Finding,
  finding,
  isNode,
  lineOf,
  memberNameOf,
  nameOf,
  type Node,
  nodesOf,
  type Rule,
  type Source,
} from './source.ts';

const grouping = new Set(['describe', 'suite']);
const testing = new Set(['test', 'it']);
const leavingOut = new Set(['skip', 'only', 'todo', 'skipIf', 'runIf', 'fails']);
const leftOut = new Set(['xit', 'xtest', 'xdescribe', 'fit', 'fdescribe']);

const isTest = (source: Source): boolean => source.path.startsWith('test/');

export const uniqueNames: Rule = {
  name: 'no two tests of a file have the same name',
  check: (sources) => {
    const found: Finding[] = [];
    for (const source of sources.filter(isTest)) {
      const seen = new Map<string, number>();
      for (const { name, start } of listTestNames(source)) {
        const other = seen.get(name);
        if (other === undefined) seen.set(name, lineOf(source, start));
        else found.push(finding(source, start, `'${name}' is the name of the test in line ${other} too`));
      }
    }
    return found;
  },
  bad: [
    { 'test/a.test.ts': "test('x', f); test('x', g);" },
    { 'test/a.test.ts': "describe('d', () => { test('x', f); }); describe('d', () => { it('x', f); });" },
  ],
  good: [
    { 'test/a.test.ts': "describe('d', () => { test('x', f); }); describe('e', () => { test('x', f); });" },
    { 'test/a.test.ts': "test('x', f);", 'test/b.test.ts': "test('x', f);" },
  ],
};

/** Returns the full name of each test, including the names of its groups. */
function listTestNames(source: Source): { name: string; start: number }[] {
  const calls = nodesOf(source.program).filter(({ node }) => node.type === 'CallExpression');
  const callsOf = (names: ReadonlySet<string>): Node[] =>
    calls
      .map(({ node }) => node)
      .filter((node) => names.has(rootOf(node['callee']) ?? '') && titleOf(source, node) !== '');
  const groups = callsOf(grouping);

  return callsOf(testing).map((test) => {
    const around = groups.filter(({ start, end }) => start <= test.start && test.end <= end);
    return { name: [...around, test].map((call) => titleOf(source, call)).join(' > '), start: test.start };
  });
}

/** Returns `test` for both `test(...)` and `test.for(rows)(...)`. */
function rootOf(callee: unknown): string | null {
  if (!isNode(callee)) return null;
  if (callee.type === 'CallExpression') return rootOf(callee['callee']);
  return callee.type === 'MemberExpression' ? rootOf(callee['object']) : nameOf(callee);
}

/**
 * Returns the first argument if it is a string or template, as written in the source. Otherwise returns an empty
 * string.
 */
function titleOf(source: Source, call: Node): string {
  const first: unknown = Array.isArray(call['arguments']) ? call['arguments'][0] : null;
  if (!isNode(first)) return '';
  if (typeof first['value'] === 'string') return first['value'];

  const isText = first.type === 'TemplateLiteral';
  return isText ? source.text.slice(first.start, first.end) : '';
}

export const noneLeftOut: Rule = {
  name: 'no test is left out but by the suite helper',
  check: (sources) =>
    sources
      .filter((source) => isTest(source) && source.path !== 'test/support/suites.ts')
      .flatMap((source) => {
        const found: Finding[] = [];
        for (const { node } of nodesOf(source.program)) {
          const member = memberNameOf(node);
          const root = rootOf(node);
          const isMember =
            member !== null &&
            leavingOut.has(member) &&
            root !== null &&
            /^(test|it|describe|suite|bench|context|ctx)$/.test(root);

          const isName = node.type === 'CallExpression' && leftOut.has(nameOf(node['callee']) ?? '');
          if (isMember || isName) {
            found.push(
              finding(source, node.start, `${member ?? root}: every test runs, or its suite says what to install`),
            );
          }
        }
        return found;
      }),
  bad: [
    "test.skip('x', f);",
    "describe.only('x', f);",
    "it.todo('x');",
    "test.skipIf(a)('x', f);",
    "xit('x', f);",
    "test('x', (context) => context.skip());",
  ].map((text) => ({ 'test/a.test.ts': text })),
  good: [{ 'test/a.test.ts': "test.for(rows)('x', f); kind.skip.has('x');" }],
};

const NEEDS_MORE =
  /\b(?:exec|execFile|spawn)Sync\((?!\s*process\.execPath)|\b(?:symlinkSync|findChromium|skipPacking)\(/g;

export const onlyNode: Rule = {
  name: 'the quick tier and the static checks need only Node',
  check: (sources) =>
    sources
      .filter(({ path }) => path.endsWith('.test.ts') && ['lint', 'quick'].includes(tierOf(path)))
      .flatMap((source) =>
        [...source.text.matchAll(NEEDS_MORE)].map(({ index }) =>
          finding(source, index, 'move this test to another tier'),
        ),
      ),
  bad: [{ 'test/a.test.ts': "execFileSync('git');" }, { 'test/a.test.ts': 'symlinkSync(a, b);' }],
  good: [{ 'test/a.slow.test.ts': "execFileSync('git');" }, { 'test/a.test.ts': 'spawnSync(process.execPath);' }],
};

/** Returns golden files that no test compares. `goldens` are paths below test/golden. */
export function orphans(goldens: readonly string[], tests: string): string[] {
  const beginnings = [...tests.matchAll(/([\w-]+\/[\w-]*)\$\{/g)].map(([, beginning = '']) => beginning);
  return goldens.filter((path) => !tests.includes(path) && !beginnings.some((beginning) => path.startsWith(beginning)));
}
