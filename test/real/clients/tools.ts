// Finds the real clients that are installed on this machine.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Tool } from '../../support/suites.ts';

/** Debian's own Python. Any other Python does not find Debian's packages. */
const python = '/usr/bin/python3';
const zookeeperJar = '/usr/share/java/zookeeper.jar';
const shellOfC = '/usr/lib/zookeeper/bin/cli_mt';

export function findKazoo(): Tool<string> {
  const has = canPython(finds('pytest', 'kazoo.tests', 'gevent', 'eventlet'));
  return has ? { found: python } : { install: 'on Debian: apt-get install python3-kazoo python3-pytest' };
}

/** Debian's pytest is too old for subtests. */
export function findPytest9(): Tool<string> {
  const found = process.env['ZABLAB_PYTEST9_PYTHON'] ?? '';
  const install =
    'micromamba create -p DIR -c conda-forge "pytest>=9" kazoo, then set ZABLAB_PYTEST9_PYTHON=DIR/bin/python';
  return existsSync(found) ? { found } : { install };
}

export function findZkCli(): Tool<string> {
  const has = existsSync(zookeeperJar) && spawnSync('java', ['-version']).status === 0;
  return has ? { found: zookeeperJar } : { install: 'on Debian: apt-get install zookeeper' };
}

/** Returns the class path of JUnit 5 and Curator. Debian's jars name their own dependencies. */
export function findCurator(): Tool<string> {
  const names = [
    'curator-client',
    'curator-framework',
    'curator-recipes',
    'junit-jupiter-api',
    'junit-jupiter-engine',
    'junit-platform-console',
  ];
  const jars = [...names, 'slf4j-nop'].map((name) => `/usr/share/java/${name}.jar`);
  const has = jars.every((jar) => existsSync(jar)) && spawnSync('javac', ['-version']).status === 0;
  return has
    ? { found: jars.join(':') }
    : { install: 'on Debian: apt-get install default-jdk-headless junit5 libcurator-recipes-java' };
}

export function findCShell(): Tool<string> {
  return existsSync(shellOfC) ? { found: shellOfC } : { install: 'on Debian: apt-get install zookeeper-bin' };
}

/** Finds the C library for Python's ctypes. It is in the same package as the shell. */
export function findCLibrary(): Tool<string> {
  const has = canPython(`${finds('pytest')}; import ctypes; ctypes.CDLL("libzookeeper_mt.so.2")`);
  return has ? { found: python } : { install: 'on Debian: apt-get install zookeeper-bin python3-pytest' };
}

/**
 * Returns a program that fails if a module is missing. It only looks for the modules, because importing them takes a
 * second.
 */
function finds(...modules: readonly string[]): string {
  return `from importlib.util import find_spec; assert all(map(find_spec, ${JSON.stringify(modules)}))`;
}

function canPython(program: string): boolean {
  return existsSync(python) && spawnSync(python, ['-c', program]).status === 0;
}
