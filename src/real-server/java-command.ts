/** Finds Java as ZooKeeper's zkEnv.sh does. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the `java` in JAVA_HOME, or else the name to look up on the PATH. */
export function javaCommand(): string {
  const home = process.env['JAVA_HOME'] ?? '';
  const inHome = join(home, 'bin', process.platform === 'win32' ? 'java.exe' : 'java');
  return home !== '' && existsSync(inHome) ? inHome : 'java';
}
