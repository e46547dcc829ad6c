/**
 * One build with every planted bug behind a switch, for tests. Each edited function gets a copy, and calls it while
 * that bug is on.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseSync } from 'oxc-parser';
import { normalizePath, type Plugin } from 'vite';
import { buildAlteredWorker } from '../mutation-testing/build.ts';
import { applyEdits, readPlantedBugs, type PlantedBug } from './planted-bug.ts';
import type { withPlantedBug } from './switch.ts';

type Patch = Pick<PlantedBug, 'id' | 'edits'>;

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SWITCH = JSON.stringify(fileURLToPath(new URL('switch.ts', import.meta.url)));

/** Returns the exports of the module `entry`, bundled with its own copy of the simulator, and the switch for that copy. */
export async function importWithPlantedBugs<Module>(
  entry: URL,
  extra: readonly Patch[] = [],
): Promise<Module & { readonly withPlantedBug: typeof withPlantedBug }> {
  const bugs = [...readPlantedBugs(), ...extra];
  const planting: Plugin = {
    name: 'zablab-planted-bugs',
    enforce: 'pre',
    transform: {
      filter: { id: /src\/zookeeper\/.*\.ts$/ },
      handler: (source, path) => addSwitches(normalizePath(relative(ROOT, path)), source, bugs),
    },
  };

  const folder = mkdtempSync(join(tmpdir(), 'zablab-planted-'));
  try {
    writeFileSync(
      join(folder, 'entry.mjs'),
      `export * from ${JSON.stringify(fileURLToPath(entry))}; export * from ${SWITCH};`,
    );
    await buildAlteredWorker(join(folder, 'entry.mjs'), planting, join(folder, 'out'));
    return (await import(pathToFileURL(join(folder, 'out', 'entry.mjs')).href)) as Module & {
      readonly withPlantedBug: typeof withPlantedBug;
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function addSwitches(file: string, source: string, allBugs: readonly Patch[]): string {
  const bugs = allBugs.filter(({ edits }) => edits.some((edit) => edit.file === file));
  if (bugs.length === 0) return source;

  const originals = listStatements(file, source);
  const imports = new Set([`import { isPlanted } from ${SWITCH};`]);
  const switches: { readonly at: number; readonly code: string }[] = [];
  for (const { id, edits } of bugs) {
    for (const { text, isImport, declared } of listStatements(file, applyEdits(file, source, edits))) {
      if (originals.some((each) => each.text === text)) continue;
      if (isImport) {
        imports.add(text);
        continue;
      }

      const original = originals.find((each) => each.declared?.name === declared?.name)?.declared;
      if (original === undefined) {
        throw new Error(`${id} may only edit functions and add imports, but in ${file} it has: ${text}`);
      }

      const copy = text.replace(/^export /, '');
      switches.push({
        at: original.bodyAt,
        code: `if (isPlanted(${JSON.stringify(id)})) return (${copy})(...arguments);`,
      });
    }
  }

  const lastFirst = switches.toSorted((a, b) => b.at - a.at);
  return [lastFirst.reduce((text, { at, code }) => text.slice(0, at) + code + text.slice(at), source), ...imports].join(
    '\n',
  );
}

/** Returns the top-level statements. `declared` is set for a function. */
function listStatements(file: string, source: string) {
  return parseSync(file, source).program.body.map((statement) => {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    const { id, body } = node?.type === 'FunctionDeclaration' ? node : { id: null, body: null };
    return {
      text: source.slice(statement.start, statement.end),
      isImport: statement.type === 'ImportDeclaration',
      declared: id === null || body === null ? undefined : { name: id.name, bodyAt: body.start + 1 },
    };
  });
}
