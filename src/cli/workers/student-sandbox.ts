/**
 * Puts a student's program in bubblewrap, where it has no network, sees no other process, and can read only its own
 * files, its interpreter, and the system's programs and libraries.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, extname, isAbsolute, join, sep } from 'node:path';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { packageFolder } from '../package-root.ts';
import { MissingToolError, prepareStudentProgram, type ProgramSource } from './student-command.ts';

/** Not all of /usr, because containers often keep their work in /usr/src. */
const SYSTEM_PATHS = [
  '/bin',
  '/lib',
  '/lib64',
  '/usr/bin',
  '/usr/lib',
  '/usr/lib64',
  '/usr/libexec',
  '/usr/share',
  '/etc/alternatives',
  '/etc/ld.so.cache',
];

const ISOLATION = ['--unshare-all', '--cap-drop', 'ALL', '--die-with-parent', '--proc', '/proc', '--dev', '/dev'];

interface Toolchain {
  readonly executable: string;
  readonly paths: readonly string[];
  /** Further options for bubblewrap. */
  readonly options?: readonly string[];
}

/**
 * The address space of each process. Node, the JVM, and Go reserve about a gigabyte that they never use, so this leaves
 * each language roughly the same room.
 */
const ADDRESS_SPACE_MB = { python: 1024, others: 2048 };

/** Returns why bubblewrap can't run here; null if it can. */
export function findSandboxProblem(): string | null {
  const argv = [...ISOLATION, ...SYSTEM_PATHS.flatMap(readOnly), 'true'];
  const { error, status, stderr } = spawnSync('bwrap', argv, { encoding: 'utf8' });
  if (error !== undefined) return "bubblewrap (bwrap) isn't installed. It's available only for Linux";
  return status === 0 ? null : `bubblewrap can't run here (${stderr.trim()})`;
}

/**
 * Writes the program into the empty folder, and returns the command line that starts it, in the task's sandbox if it
 * has one. Throws InputError if it doesn't compile.
 */
export function prepareLaunch(task: ProgramSource & Pick<LabTask, 'sandbox'>, folder: string): string[] {
  if (task.sandbox === undefined) return prepareStudentProgram(task, folder);

  const isStrict = task.sandbox === 'strict';
  const limit = isStrict ? limitMemory(ADDRESS_SPACE_MB[extname(task.file) === '.py' ? 'python' : 'others']) : [];
  const wrapCompiler = (argv: readonly string[]): readonly string[] =>
    isStrict ? sandboxCommand(argv, folder, writable(folder), limit) : argv;
  const program = prepareStudentProgram(task, folder, wrapCompiler);

  // The grader's pipes will be in the real folder, so each process gets a scratch directory in its place.
  const ownFiles = readdirSync(folder).map((name) => join(folder, name));
  return sandboxCommand(program, folder, [...scratch(folder), ...ownFiles.flatMap(readOnly)], limit);
}

/** Returns the command line that runs `argv` in the sandbox. `mounts` provide `folder`, and `prefix` goes before `argv`. */
function sandboxCommand(
  [command = '', ...args]: readonly string[],
  folder: string,
  mounts: readonly string[],
  prefix: readonly string[],
): string[] {
  const { executable, paths, options = [] } = findToolchain(command, folder);
  const visible = [...SYSTEM_PATHS, ...paths];
  return [
    'bwrap',
    ...ISOLATION,
    ...scratch('/tmp'),
    ...visible.flatMap(readOnly),
    ...findZablabIn(visible).flatMap(scratch),
    ...options,
    ...mounts,
    '--chdir',
    folder,
    ...prefix,
    executable,
    ...args,
  ];
}

/** glibc would reserve 64 MB for each thread, which on a machine with many cores uses up the limit. */
function limitMemory(megabytes: number): string[] {
  return ['/bin/sh', '-c', `export MALLOC_ARENA_MAX=2; ulimit -v ${megabytes * 1024} && exec "$@"`, 'sh'];
}

const writable = (path: string): string[] => ['--bind', path, path];
const readOnly = (path: string): string[] => ['--ro-bind-try', path, path];
const scratch = (path: string): string[] => ['--tmpfs', path];

/** A global installation lies among the libraries, and has the labs' solutions. */
function findZablabIn(visible: readonly string[]): string[] {
  const zablab = realpathSync(packageFolder);
  return visible.filter(existsSync).flatMap((path) => {
    const real = realpathSync(path);
    return zablab.startsWith(real + sep) ? join(path, zablab.slice(real.length)) : [];
  });
}

function findToolchain(command: string, folder: string): Toolchain {
  // A compiled Go program needs nothing else.
  if (dirname(command) === folder) return { executable: command, paths: [] };
  if (command === 'java' || command === 'javac') return findJava(command);
  if (command === 'go') return findGo();

  // Version managers such as pyenv and nvm install an interpreter's libraries beside its bin directory.
  const executable = realpathSync(command);
  const prefix = dirname(dirname(executable));
  return { executable, paths: [executable, join(prefix, 'lib'), join(prefix, 'lib64')] };
}

function findJava(command: 'java' | 'javac'): Toolchain {
  const showSettings = `${command === 'javac' ? '-J' : ''}-XshowSettings:properties`;
  const { error, stderr } = spawnSync(command, [showSettings, '-version'], { encoding: 'utf8' });
  const home = error === undefined ? /java\.home = (.+)/.exec(stderr)?.[1] : undefined;
  if (home === undefined) throw new MissingToolError(`couldn't run \`${command}\`. Install a JDK and grade again`);

  // Distributions move a JDK's configuration to /etc.
  const settings = readdirSync('/etc').filter((name) => /^(java|crypto-policies)/.test(name));
  return { executable: join(home, 'bin', command), paths: [home, ...settings.map((name) => join('/etc', name))] };
}

/** Only the compiler sees Go's cache. Without that, it would build the standard library again for each student. */
function findGo(): Toolchain {
  const { status, stdout } = spawnSync('go', ['env', 'GOROOT', 'GOCACHE'], { encoding: 'utf8' });
  const [root = '', cache = ''] = status === 0 ? stdout.split('\n') : [];
  if (!isAbsolute(root) || !isAbsolute(cache)) {
    throw new MissingToolError("couldn't run `go`, or it has no GOCACHE. Install Go and grade again");
  }

  mkdirSync(cache, { recursive: true });
  const variables = Object.entries({ GOROOT: root, GOCACHE: cache, GOTMPDIR: '/tmp', TMPDIR: '/tmp' });
  const executable = realpathSync(join(root, 'bin', 'go'));
  return {
    executable,
    paths: [root, executable],
    options: [...writable(cache), ...variables.flatMap((variable) => ['--setenv', ...variable])],
  };
}
