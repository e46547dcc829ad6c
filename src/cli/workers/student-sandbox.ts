/**
 * Puts a student's program in bubblewrap, where it has no network, sees no other process, and can read only its own
 * files, its interpreter, and the system's programs and libraries.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { packageFolder } from '../package-root.ts';
import { MissingToolError } from './student-command.ts';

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
}

/** Returns why bubblewrap can't run here; null if it can. */
export function findSandboxProblem(): string | null {
  const argv = [...ISOLATION, ...SYSTEM_PATHS.flatMap(readOnly), 'true'];
  const { error, status, stderr } = spawnSync('bwrap', argv, { encoding: 'utf8' });
  if (error !== undefined) return "bubblewrap (bwrap) isn't installed. It's available only for Linux";
  return status === 0 ? null : `bubblewrap can't run here (${stderr.trim()})`;
}

/** Returns the command line that runs `argv` in the sandbox. `folder` must hold the program's files and nothing else. */
export function sandboxCommand([command = '', ...args]: readonly string[], folder: string): string[] {
  const { executable, paths } = findToolchain(command, folder);
  const visible = [...SYSTEM_PATHS, ...paths];

  // The grader's pipes will be in the real folder, so each process gets a scratch directory in its place.
  const ownFiles = readdirSync(folder).map((name) => join(folder, name));
  return [
    'bwrap',
    ...ISOLATION,
    ...['/tmp', folder].flatMap(scratch),
    ...visible.flatMap(readOnly),
    ...findZablabIn(visible).flatMap(scratch),
    ...ownFiles.flatMap(readOnly),
    '--chdir',
    folder,
    executable,
    ...args,
  ];
}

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
  if (command === 'java') return findJava();

  // Version managers such as pyenv and nvm install an interpreter's libraries beside its bin directory.
  const executable = realpathSync(command);
  const prefix = dirname(dirname(executable));
  return { executable, paths: [executable, join(prefix, 'lib'), join(prefix, 'lib64')] };
}

function findJava(): Toolchain {
  const { error, stderr } = spawnSync('java', ['-XshowSettings:properties', '-version'], { encoding: 'utf8' });
  const home = error === undefined ? /java\.home = (.+)/.exec(stderr)?.[1] : undefined;
  if (home === undefined) throw new MissingToolError("couldn't run `java`. Install a JDK and grade again");

  // Distributions move a JDK's configuration to /etc.
  const settings = readdirSync('/etc').filter((name) => /^(java|crypto-policies)/.test(name));
  return { executable: join(home, 'bin', 'java'), paths: [home, ...settings.map((name) => join('/etc', name))] };
}
