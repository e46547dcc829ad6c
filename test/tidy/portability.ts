// Rules that keep the project working in any folder, and on file systems other than Linux's.

import { finding, isNode, memberNameOf, nameOf, nodesOf, type Finding, type Node, type Rule } from './source.ts';

/** These files read the path of a network address, or of a link in the manual. */
const READS_ADDRESSES = /^(web\/|src\/cli\/queue\/redis\.ts$|test\/browser\/first-frame\.ts$)/;

export const noPathnames: Rule = {
  name: "a URL's pathname is never a file's path",
  check: (sources) =>
    sources
      .filter(({ path, text }) => !READS_ADDRESSES.test(path) && text.includes('pathname'))
      .flatMap((source) =>
        nodesOf(source.program)
          .filter(({ node, parent }) => readsPathname(node, parent))
          .map(({ node }) =>
            finding(source, node.start, 'use fileURLToPath, because pathname has %20 for a space, and /C: on Windows'),
          ),
      ),
  bad: [
    { 'test/a.ts': "const folder = new URL('samples/', import.meta.url).pathname;" },
    { 'scripts/a.mjs': 'const { pathname: path } = url;' },
  ],
  good: [{ 'test/a.ts': "const location = { pathname: '/' };" }, { 'web/a.ts': 'const page = location.pathname;' }],
};

function readsPathname(node: Node, parent: Node | null): boolean {
  const isDestructured = parent?.type === 'ObjectPattern' && isNode(node['key']);
  return (isDestructured ? nameOf(node['key']) : memberNameOf(node)) === 'pathname';
}

const REFUSED_BY_WINDOWS = /[<>:"|?*\\]|[. ](\/|$)|(^|\/)(con|prn|aux|nul|com\d|lpt\d)([./]|$)/i;

/** Returns the files that Windows or macOS couldn't unpack. */
export function unportableNames(paths: readonly string[]): Finding[] {
  const byLowerCase = new Map(paths.map((path) => [path.toLowerCase(), path]));
  return paths.filter((path) => REFUSED_BY_WINDOWS.test(path) || byLowerCase.get(path.toLowerCase()) !== path);
}
