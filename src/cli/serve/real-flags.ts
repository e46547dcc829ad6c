/** Checks `--real` and `--jar`, which select the real server and its Java code. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describeIgnoredJavaHome } from '../../real-server/java-command.ts';
import { jarError } from '../../real-server/release.ts';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { scenarioServers } from '../../simulation/ensemble-spec.ts';
import type { Terminal } from '../io/terminal.ts';

export function checkRealServerName(real: string, { document }: Scenario): void {
  const names = scenarioServers(document).map(({ name }) => name);
  if (!names.includes(real)) {
    throw new InputError({ file: '--real', line: 0, column: 0 }, unknownNameMessage('server', real, names));
  }
}

export function warnOfIgnoredJavaHome(terminal: Pick<Terminal, 'err'>): void {
  const warning = describeIgnoredJavaHome();
  if (warning !== null) terminal.err(`zablab: warning: ${warning}\n`);
}

/** Jars of Debian's ZooKeeper package. */
const DEBIAN_JARS = ['/usr/share/java/zookeeper.jar', '/usr/share/java/slf4j-simple.jar'];
const ADVICE = 'Pass the directory of an unpacked binary release of ZooKeeper, a directory of jars, or a class path.';

/**
 * Returns the Java class path. `jar` is a class path itself, a directory of jars, or the directory of an unpacked
 * release.
 */
export function resolveClassPath(jar: string | undefined): string {
  if (jar === undefined) {
    if (DEBIAN_JARS.every(existsSync)) return DEBIAN_JARS.join(delimiter);
    throw jarError(`${DEBIAN_JARS[0]} doesn't exist. ${ADVICE}`);
  }

  if (jar === '') throw jarError(`the value is empty, perhaps because a shell variable isn't set. ${ADVICE}`);
  const first = firstClassPathEntry(jar, delimiter);
  if (!existsSync(first)) throw jarError(`${first} doesn't exist. ${ADVICE}`);
  if (first !== jar || !isFolder(jar)) return jar;

  const folders = [jar, join(jar, 'lib')].filter(
    (folder) => isFolder(folder) && readdirSync(folder).some((name) => /\.jar$/i.test(name)),
  );
  if (folders.length === 0) throw jarError(`there are no jars in ${jar} or ${join(jar, 'lib')}. ${ADVICE}`);
  return folders.map((folder) => join(folder, '*')).join(delimiter);
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/**
 * Returns the first file or directory of a class path, without its wildcard. Windows separates entries with `;`, since
 * `:` follows a drive letter.
 */
export function firstClassPathEntry(classPath: string, separator: string): string {
  return (classPath.split(separator)[0] ?? '').replace(/[\\/]\*$/, '');
}
