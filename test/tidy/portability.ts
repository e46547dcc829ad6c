// Rules that keep the project working in any folder, on file systems other than Linux's, and in the tested browsers.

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

/** The web UI loads nothing from these folders. */
const NODE_ONLY = /^(src\/(cli|gateway|node|real-server)|scripts|test)\//;

/** The compiler's `lib` has these for Node's sake, so it can't object to them in the web UI. */
const NOT_IN_BROWSERS = /^getOrInsert(Computed)?$/;

export const onlyBrowsersBuiltIns: Rule = {
  name: 'code that may run in a browser does without getOrInsert',
  check: (sources) =>
    sources
      .filter(({ path, text }) => !NODE_ONLY.test(path) && text.includes('getOrInsert'))
      .flatMap((source) =>
        nodesOf(source.program)
          .filter(({ node }) => NOT_IN_BROWSERS.test(memberNameOf(node) ?? ''))
          .map(({ node }) =>
            finding(source, node.start, 'use get and set, because Firefox ESR 140 has no getOrInsert'),
          ),
      ),
  bad: [{ 'web/a.ts': 'rows.getOrInsert(key, []);' }, { 'src/library/a.ts': 'rows.getOrInsertComputed(key, make);' }],
  good: [{ 'src/cli/a.ts': 'rows.getOrInsert(key, []);' }],
};
