/** Finds Java as ZooKeeper's zkEnv.sh does. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the `java` in JAVA_HOME, or else the name to look up on the PATH. */
export function javaCommand(): string {
  const inHome = javaInHome();
  return inHome !== null && existsSync(inHome) ? inHome : 'java';
}

/** Returns a warning if JAVA_HOME is set but has no Java; otherwise null. */
export function describeIgnoredJavaHome(): string | null {
  const inHome = javaInHome();
  if (inHome === null || existsSync(inHome)) return null;
  return `JAVA_HOME is ignored because ${inHome} doesn't exist, so Zablab looks for Java on the PATH`;
}

function javaInHome(): string | null {
  const home = process.env['JAVA_HOME'] ?? '';
  return home === '' ? null : join(home, 'bin', process.platform === 'win32' ? 'java.exe' : 'java');
}
