/** Detects which ZooKeeper release the jars contain, and recognizes a class path that can't run a server. */

import { spawnSync } from 'node:child_process';
import { isPreset } from '../mutations/presets.ts';
import { modeledRelease } from '../mutations/releases.ts';
import { InputError } from '../scenario/input-error.ts';
import { lastExceptionLine } from './startup-failure.ts';

export interface ZooKeeperRelease {
  /** The version that the server reports, such as `3.9.4`. */
  readonly version: string;
  /** The preset that models it. For a release that's newer than Zablab, this is the latest one of its line. */
  readonly preset: string;
}

const SUPPORTED_RELEASE_LINES: readonly string[] = ['3.6', '3.7', '3.8', '3.9'];
/** The version of a build from ZooKeeper's master branch. */
const MASTER_VERSION = '3.10.0-SNAPSHOT';
const VERSION_CLASS = 'org.apache.zookeeper.Version';
const VERSION_MS_MAX = 120_000;
const CLASS_PATH_ADVICE =
  "Pass the directory of an unpacked binary release, or a directory with ZooKeeper's jars and their dependencies.";

/** Whether `confirm` can run the release that this preset models. */
export function canRunAsRealServer(preset: string): boolean {
  return (
    preset === 'master' || (isPreset(preset) && SUPPORTED_RELEASE_LINES.some((line) => preset.startsWith(`${line}.`)))
  );
}

/** Throws an InputError if Java or ZooKeeper is missing, or if the release isn't supported. */
export function detectRelease(classPath: string): ZooKeeperRelease {
  const { error, stdout, stderr } = spawnSync(
    'java',
    ['-XX:TieredStopAtLevel=1', '-cp', classPath, VERSION_CLASS, '--short'],
    {
      encoding: 'utf8',
      timeout: VERSION_MS_MAX,
    },
  );
  if (error !== undefined) {
    throw new InputError(
      { file: '--real', line: 0, column: 0 },
      `couldn't run \`java\` (${error.message}). Install Java 11 or later.`,
    );
  }
  return parseVersionOutput(`${stdout}\n${stderr}`, classPath);
}

/** Parses the output of ZooKeeper's Version class. */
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
  if (version === MASTER_VERSION) return { version, preset: 'master' };

  if (!canRunAsRealServer(number)) {
    throw jarError(
      `ZooKeeper ${version} isn't supported as a real server. Use a release from ${SUPPORTED_RELEASE_LINES[0]} to ${SUPPORTED_RELEASE_LINES.at(-1)}.`,
    );
  }

  return { version, preset: modeledRelease(number) };
}

/**
 * Returns the error for a server log that shows an incomplete class path, or null. Such a failure says nothing about
 * ZooKeeper.
 */
export function findClassPathError(log: string): InputError | null {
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

export function jarError(message: string): InputError {
  return new InputError({ file: '--jar', line: 0, column: 0 }, message);
}
