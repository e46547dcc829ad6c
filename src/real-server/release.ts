/** Detects which ZooKeeper release the jars contain, and recognizes a class path that can't run a server. */

import { spawnSync } from 'node:child_process';
import { NEWEST_LINE } from '../base/release-lines.ts';
import { isInReleases, isRelease, modeledRelease } from '../mutations/releases.ts';
import { javaCommand } from './java-command.ts';
import { SetupError } from './setup-error.ts';
import { lastExceptionLine } from './startup-failure.ts';

export interface ZooKeeperRelease {
  /** The version that the server reports, such as `3.9.4`. */
  readonly version: string;
  /** The preset that models it. For a release that's newer than Zablab, it's an assumption. */
  readonly preset: string;
}

const OLDEST_LINE = '3.6';
const VERSION_CLASS = 'org.apache.zookeeper.Version';
const VERSION_MS_MAX = 120_000;
const CLASS_PATH_ADVICE =
  "Pass the directory of an unpacked binary release, or a directory with ZooKeeper's jars and their dependencies.";

/** Whether `confirm` can run the release that this preset models. */
export function canRunAsRealServer(preset: string): boolean {
  return isRelease(preset) && isInReleases(`${OLDEST_LINE}.0-master`, preset);
}

/** Returns the jars' release. Throws a SetupError if Java or ZooKeeper is missing, or if the release isn't supported. */
export function detectRelease(classPath: string): ZooKeeperRelease {
  const { error, stdout, stderr } = spawnSync(
    javaCommand(),
    ['-XX:TieredStopAtLevel=1', '-cp', classPath, VERSION_CLASS, '--short'],
    {
      encoding: 'utf8',
      timeout: VERSION_MS_MAX,
    },
  );
  if (error !== undefined) {
    throw new SetupError(
      `couldn't run Java (${error.message}). Install Java 11 or later, so that \`java\` is in $JAVA_HOME/bin or on the PATH.`,
    );
  }
  return parseVersionOutput(`${stdout}\n${stderr}`, classPath);
}

/** Returns the release in the output of ZooKeeper's Version class. */
export function parseVersionOutput(output: string, classPath: string): ZooKeeperRelease {
  const [, number, snapshot = ''] = /^(\d+\.\d+\.\d+)(-SNAPSHOT)?/m.exec(output) ?? [];
  if (number === undefined) {
    if (output.includes(`ClassNotFoundException: ${VERSION_CLASS}`)) {
      throw jarError(`${classPath} doesn't contain ZooKeeper. ${CLASS_PATH_ADVICE}`);
    }
    throw (
      findClassPathError(output) ??
      jarError(`Java couldn't read ZooKeeper's version from ${classPath}: ${lastExceptionLine(output)}`)
    );
  }

  const version = number + snapshot;
  if (!canRunAsRealServer(number)) {
    throw jarError(
      `ZooKeeper ${version} isn't supported as a real server. Use a release from ${OLDEST_LINE} to ${NEWEST_LINE}.`,
    );
  }

  return { version, preset: modeledRelease(number) };
}

/**
 * Returns the error for a server log that shows an incomplete class path, or null. Such a failure says nothing about
 * ZooKeeper.
 */
export function findClassPathError(log: string): SetupError | null {
  const [, missing] =
    /(?:NoClassDefFoundError: |Could not find or load main class )([\w$]+(?:[./][\w$]+)+)/.exec(log) ?? [];
  if (missing !== undefined) {
    return jarError(`the class ${missing.replaceAll('/', '.')} is missing from the class path. ${CLASS_PATH_ADVICE}`);
  }

  const [mismatch] =
    /\b(?:NoSuchMethod|NoSuchField|AbstractMethod|UnsupportedClassVersion)Error: .{1,200}/.exec(log) ?? [];
  if (mismatch !== undefined) {
    return jarError(`the jars don't match each other or this version of Java (${mismatch}). ${CLASS_PATH_ADVICE}`);
  }

  if (/^SLF4J.*no-operation \(NOP\) logger/m.test(log)) {
    return jarError(
      "the class path has no SLF4J binding, so the server's log would be empty. Add one, such as slf4j-simple.jar.",
    );
  }

  return null;
}

export function jarError(message: string): SetupError {
  return new SetupError(message, '--jar');
}
