/**
 * Turns a program's files into the modules that the interpreter runs. QuickJS's stack traces end at an `await` and
 * don't locate loops, so both get a marker with their line. So does each assertion, to tell whether a run reached it.
 * No line moves.
 */

import { parser } from '@lezer/javascript';
import { importCandidates, withoutComments } from '../../programs/files.ts';
import { mainFileOf, type ProgramFiles, type SourceLine } from '../../programs/program.ts';
import { InputError } from '../../scenario/input-error.ts';
import { HELPERS_FILE, HELPERS_SOURCE, PACKAGE_NAME } from './package-files.ts';
import { stripTypes } from './strip-types.ts';

export interface CompiledProgram {
  readonly main: string;
  readonly modules: ReadonlyMap<string, string>;
  /** The line of each marker, by its number. */
  readonly markers: readonly SourceLine[];
  /** The lines that call `assert`. */
  readonly assertions: readonly SourceLine[];
}

const ASSERT = /^(?!console\b)(?:[\w$#]+\s*\??\.)*assert$/;
const LOOPS: readonly string[] = ['ForStatement', 'WhileStatement', 'DoStatement'];

/** Throws InputError for invalid syntax or an import that isn't among the files. */
export function compileProgram(files: ProgramFiles): CompiledProgram {
  const markers: SourceLine[] = [];
  const names = Object.keys(files);
  const assertions: SourceLine[] = [];
  const scripts = Object.entries({ ...files, [HELPERS_FILE]: HELPERS_SOURCE }).map(
    ([file, source]) => [file, stripTypes(source, file, { keepUnusedImports: false })] as const,
  );
  for (const [file, source] of Object.entries(files)) {
    refuseNamespaces(
      file,
      source,
      scripts.map(([, script]) => script),
    );
  }

  const modules = scripts.map(
    ([file, script]) => [file, addMarkers(script, file, names, markers, assertions)] as const,
  );
  return { main: mainFileOf(files), modules: new Map(modules), markers, assertions };
}

/** Sucrase drops a namespace together with its values, so using one would fail only once the run gets there. */
function refuseNamespaces(file: string, source: string, scripts: readonly string[]): void {
  if (!/\b(?:namespace|module)\s+[\w.]+\s*\{/.test(source)) return;
  const cursor = parser.configure({ dialect: 'ts' }).parse(source).cursor();
  while (cursor.next(cursor.name !== 'AmbientDeclaration')) {
    if (cursor.name !== 'NamespaceDeclaration') continue;
    const [, name] =
      /^\w+\s+(\w+).*\bexport\s+(?:const|let|var|async|function|class|enum)\b/s.exec(
        source.slice(cursor.from, cursor.to),
      ) ?? [];
    if (name === undefined || !scripts.some((script) => new RegExp(`\\b${name}\\b`).test(withoutComments(script)))) {
      continue;
    }
    throw new InputError(
      { file, line: makeLineCounter(source)(cursor.from), column: 1 },
      `Zablab doesn't support TypeScript namespaces with values. Use an object instead: const ${name} = { … }`,
    );
  }
}

export function resolveImport(names: readonly string[], importer: string, specifier: string): string | undefined {
  return specifier === PACKAGE_NAME
    ? specifier
    : importCandidates(importer, specifier).find((name) => names.includes(name));
}

function addMarkers(
  script: string,
  file: string,
  names: readonly string[],
  markers: SourceLine[],
  assertions: SourceLine[],
): string {
  const asserted: SourceLine[] = [];
  const insertions: (readonly [at: number, text: string])[] = [];
  const lineAt = makeLineCounter(script);
  let isUnderstood = true;
  const cursor = parser.parse(script).cursor();
  while (cursor.next()) {
    const { name, from, to, node } = cursor;
    const mark = (): number => markers.push({ file, line: lineAt(from) }) - 1;
    if (cursor.type.isError) isUnderstood = false;
    if (name === 'AwaitExpression') {
      insertions.push([from + 'await'.length, ` __zablab.wait(__zablab.enter(${mark()}),`]);
      insertions.unshift([to, ')']);
    } else if (name === 'CallExpression' && ASSERT.test(script.slice(from, node.firstChild?.to))) {
      asserted.push({ file, line: lineAt(from) });
      insertions.push([from, ` __zablab.reach(${mark()},`]);
      insertions.unshift([to, ')']);
    } else if (LOOPS.includes(name)) {
      const body = node.getChild('Statement') ?? node.lastChild ?? node;
      insertions.push([body.from, `{__zablab.loop=${mark()};`]);
      insertions.unshift([body.to, '}']);
    } else if (name === 'ImportDeclaration' || (name === 'ExportDeclaration' && node.getChild('from') !== null)) {
      const quoted = node.getChild('String');
      if (quoted !== null) {
        checkImport(names, { file, line: lineAt(from) }, script.slice(quoted.from + 1, quoted.to - 1));
      }
    }
  }

  if (!isUnderstood) return script;
  assertions.push(...asserted);
  const ordered = insertions.toSorted(([a], [b]) => a - b);
  return (
    ordered.map(([at, text], i) => script.slice(ordered[i - 1]?.[0] ?? 0, at) + text).join('') +
    script.slice(ordered.at(-1)?.[0] ?? 0)
  );
}

/** The offsets must come in ascending order. */
function makeLineCounter(text: string): (offset: number) => number {
  let line = 1;
  let at = 0;
  return (offset) => {
    for (; at < offset; at++) if (text[at] === '\n') line += 1;
    return line;
  };
}

function checkImport(names: readonly string[], place: SourceLine, specifier: string): void {
  if (resolveImport(names, place.file, specifier) !== undefined) return;
  const reason = specifier.startsWith('.')
    ? 'It must be a JavaScript or TypeScript file under the scenario\'s directory, or one that\'s listed under "program"'
    : 'A program runs in a sandbox, so it can import only "zablab" and its own files, such as ./queue.js';
  throw new InputError({ ...place, column: 1 }, `can't import "${specifier}". ${reason}.`);
}
