/** Builds the command that starts a student's program, depending on its language. Java and Go are compiled first. */

import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { extname, join, parse } from 'node:path';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { stripTypes } from '../../library/sandbox/strip-types.ts';
import { InputError } from '../../scenario/input-error.ts';
import { tidyToolOutput } from './student-workspace.ts';

/** Error for a missing compiler or interpreter on the grader's machine. The student loses no points for it. */
export class MissingToolError extends Error {}

type SourceFile = readonly [name: string, source: string];

export type ProgramSource = Pick<LabTask, 'file' | 'source' | 'helpers' | 'around'>;

/** The JVM's own defaults grow with the machine, and would exceed the sandbox's limit. */
const JVM_OPTIONS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:CompressedClassSpaceSize=64m'];
const JAVAC_OPTIONS = [...JVM_OPTIONS, '-Xmx256m'].map((option) => `-J${option}`);

/**
 * Writes the program into the folder and returns its command line. Throws InputError if it does not compile.
 * `wrapCompiler` returns the command line that runs a compiler's.
 */
export function prepareStudentProgram(
  { file, source, helpers = {}, around = '' }: ProgramSource,
  folder: string,
  wrapCompiler = (argv: readonly string[]): readonly string[] => argv,
): string[] {
  const node = around === '' ? process.execPath : 'node';
  const write = ([name, text]: SourceFile): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };

  // A task may come from a queue, so its names must not lead out of the folder.
  const others = Object.entries(helpers).filter(
    ([name]) => /^\w[\w.-]*$/.test(name) && extname(name) === extname(file),
  );
  /** Compiles the main file alone if possible, so that an unrelated file next to it does no harm. */
  const build = (compiler: string, options: readonly string[], main: SourceFile): void => {
    const parts = others.filter(
      ([name, text]) => name !== main[0] && !name.endsWith('_test.go') && !HAS_MAIN.test(text),
    );
    try {
      compile(compiler, wrapCompiler([compiler, ...options, write(main)]), file, folder);
    } catch (error) {
      if (!(error instanceof InputError) || parts.length === 0) throw error;
      compile(compiler, wrapCompiler([compiler, ...options, ...[main, ...parts].map(write)]), file, folder);
    }
  };

  switch (extname(file)) {
    case '.py':
      importedBy(source, others).forEach(write);
      // A container has its own Python, but Windows rarely has one named `python3`.
      return [
        around === '' || process.platform === 'win32' ? findPython() : 'python3',
        '-S',
        write(['log.py', source]),
      ];
    case '.java': {
      const main = mainClassOf(source);
      build('javac', [...JAVAC_OPTIONS, '-proc:none', '-encoding', 'UTF-8', '-d', folder], [`${main}.java`, source]);
      return ['java', ...JVM_OPTIONS, '-Xshare:auto', '-Xmx128m', '-cp', folder, main];
    }
    case '.go':
      // Windows needs the extension, and other systems ignore it.
      build('go', ['build', '-o', join(folder, 'log.exe')], ['log.go', source]);
      return [join(folder, 'log.exe')];
    case '.ts':
      write(['package.json', '{ "type": "module" }']);
      for (const [name, text] of importedBy(source, others)) {
        write([`${parse(name).name}.js`, transpileToJavaScript(text, name)]);
      }
      return [node, write(['log.js', transpileToJavaScript(source, 'log.ts')])];
    default: {
      const isModule = /^\s*(import|export)\b/m.test(source);
      write(['package.json', JSON.stringify({ type: isModule ? 'module' : 'commonjs' })]);
      importedBy(source, others).forEach(write);
      return [node, write(['log.js', source])];
    }
  }
}

/** Marks a separate program, such as a spare copy of the submission. */
const HAS_MAIN = /\bstatic\s+void\s+main\b|^func main\(/m;

/**
 * Returns the files that `source` imports, directly or not. Others are left out, because they could be broken or hide a
 * standard module.
 */
function importedBy(source: string, files: readonly SourceFile[]): SourceFile[] {
  const imports = source.match(/^\s*(?:import|from)\s.*|\b(?:from|import|require)\s*\(?\s*['"].*/gm) ?? [];
  const words = new Set(imports.flatMap((line) => line.match(/[\w-]+/g) ?? []));
  const direct = files.filter(([name]) => words.has(name.split('.')[0] ?? ''));
  const rest = files.filter((each) => !direct.includes(each));
  return direct.length === 0 ? [] : [...direct, ...importedBy(direct.map(([, text]) => text).join('\n'), rest)];
}

/**
 * Removes the types, and points imports of './name' and './name.ts' at './name.js'. Stack traces keep the file's own
 * name.
 */
function transpileToJavaScript(source: string, file: string): string {
  const script = stripTypes(source, file).replaceAll(
    /(\b(?:from|import)\s*\(?\s*['"]\.\/[\w.-]+?)(?:\.[jt]s)?(?=['"])/g,
    '$1.js',
  );
  return `${script}\n//# sourceURL=${file}\n`;
}

/**
 * Returns the path of the Python interpreter. `python3` itself may be a wrapper script that takes ten times as long to
 * start.
 */
function findPython(): string {
  const options = { encoding: 'utf8', env: { ...process.env, PYTHONUTF8: '1' } } as const;
  for (const name of ['python3', 'python', 'py']) {
    const { status, stdout } = spawnSync(
      name,
      ['-c', 'import sys; assert sys.version_info[0] == 3; print(sys.executable)'],
      options,
    );
    if (status === 0) return stdout.trim();
  }
  throw new MissingToolError("couldn't run `python3`, `python`, or `py`. Install Python 3 and grade again");
}

/** Returns the name of the class that contains `main`. Java requires a public class to be in a file of the same name. */
function mainClassOf(source: string): string {
  const before = source.slice(0, Math.max(0, source.search(/\bstatic\s+void\s+main\b/)));
  return [...before.matchAll(/^\s*(?:public\s+|final\s+)*class\s+(\w+)/gm)].at(-1)?.[1] ?? 'Log';
}

/** A compiler that exceeds the first limit gets another try, because the machine may have been slow or suspended. */
const COMPILE_MS = { first: 120_000, second: 1_200_000 };
/** Maximum number of lines quoted from compiler errors. */
const LINES_MAX = 100;

/** Settings of the Go compiler. They disable C code and downloads of packages, which could run untrusted code. */
const GO_ENV = { CGO_ENABLED: '0', GOPROXY: 'off', GO111MODULE: 'off', GOTOOLCHAIN: 'local' };

function compile(
  compiler: string,
  argv: readonly string[],
  file: string,
  folder: string,
  limitMs = COMPILE_MS.first,
): void {
  const [command = compiler, ...args] = argv;
  try {
    execFileSync(command, args, {
      cwd: folder,
      encoding: 'utf8',
      stdio: 'pipe',
      timeout: limitMs,
      env: { ...process.env, ...GO_ENV },
    });
  } catch (error) {
    if (!(error instanceof Error)) throw error;

    const isLate = 'code' in error && error.code === 'ETIMEDOUT';
    if (isLate && limitMs === COMPILE_MS.first) return compile(compiler, argv, file, folder, COMPILE_MS.second);
    if (isLate) throw new MissingToolError(`\`${compiler}\` didn't finish within ${limitMs / 1000} s`);

    if (!('status' in error) || error.status === null || error.status === undefined) {
      throw new MissingToolError(
        `couldn't run \`${compiler}\` (${error.message.split('\n')[0]}). Install ${compiler === 'go' ? 'Go' : 'a JDK'} and grade again`,
      );
    }

    const said = 'stderr' in error && typeof error.stderr === 'string' ? error.stderr : error.message;
    const lines = tidyToolOutput(said, folder).split('\n').slice(0, LINES_MAX);
    throw new InputError({ file, line: 0, column: 0 }, `doesn't compile: ${lines[0] ?? ''}`, lines.slice(1));
  }
}
