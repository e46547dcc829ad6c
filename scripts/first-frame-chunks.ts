/**
 * Bundles what the workbench needs for its first frame into a few files. By default, every module that two lazy pages
 * share is a request. The first frame's panes and text must import only types from files that load the simulator, or
 * the page downloads a second copy of it.
 */

import { realpathSync } from 'node:fs';
import { normalizePath, type Rolldown } from 'vite';

interface ModuleGraph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null;
}

const HOME = ['web/main.tsx', 'web/pages/home/open.tsx'];
const WORKBENCH = [
  'web/workbench.tsx',
  'web/panes/ensemble/EnsemblePane.tsx',
  'web/panes/logs/LogsPane.tsx',
  'web/panes/znodes/ZnodesPane.tsx',
  'web/panes/story/StoryPane.tsx',
  'web/panes/timeline/TimelinePane.tsx',
];

const WORKER = 'web/worker.ts';
/** Each chunk has what its files import, apart from what the chunks before it have. */
const WORKER_CHUNKS = [
  ['messaging', WORKER],
  // Zod's index imports its JSON Schema generator, its English messages, and its memoizer, which no run needs.
  ['zod', 'node_modules/zod/v4/core/api.js'],
  [
    'json-schema',
    'node_modules/zod/v4/core/json-schema-processors.js',
    'node_modules/zod/v4/locales/en.js',
    'node_modules/zod/v4/core/memoizer.js',
  ],
  ['simulator', 'web/worker/home/handle-actions.ts'],
  ['handle-request', 'web/worker/handle-request.ts'],
] as const;

/** React Aria's index imports every control, but no pane has these in its first frame. */
const LATER_CONTROLS = /node_modules\/react-(?:aria|stately)\b.*\/(?:slider|combobox|listbox)\b/i;

/** What the home page needs too gets its own file, so that it doesn't pay for the workbench. */
export function pageChunks(): Rolldown.OutputOptions {
  let imports: { readonly home: Set<string>; readonly workbench: Set<string> } | undefined;
  const chunkOf = (id: string, graph: ModuleGraph): string | null => {
    // D3's index imports all of its packages, but the first frame uses few of them.
    const [, d3] = /node_modules\/(d3-[\w-]+|internmap)\//.exec(id) ?? [];
    if (d3 !== undefined) return d3;
    if (LATER_CONTROLS.test(id)) return null;

    imports ??= { home: listImports(HOME, graph), workbench: listImports(WORKBENCH, graph) };
    if (!imports.workbench.has(id)) return null;
    return imports.home.has(id) ? 'site' : 'workbench';
  };
  return { codeSplitting: { includeDependenciesRecursively: false, groups: [{ name: chunkOf }] } };
}

/** The same for the worker. Small files compress badly, and each one lists its imports and exports. */
export function workerChunks(): Rolldown.OutputOptions {
  const entry = moduleId(WORKER);
  const groups = WORKER_CHUNKS.map(([name, ...files], i) => {
    let imports: Set<string> | undefined;
    const chunkOf = (id: string, graph: ModuleGraph): string | null => {
      // The worker for background jobs is built with these options too.
      if (graph.getModuleInfo(entry) === null || id === entry) return null;
      imports ??= listImports(files, graph);
      return imports.has(id) ? name : null;
    };
    return { name: chunkOf, priority: WORKER_CHUNKS.length - i };
  });
  return { codeSplitting: { groups } };
}

const moduleId = (file: string): string => normalizePath(realpathSync(file));

function listImports(files: readonly string[], graph: ModuleGraph): Set<string> {
  const found = new Set(files.map(moduleId));
  for (const id of found) for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) found.add(imported);
  return found;
}
