/** Reads who may log in with SASL from the JAAS file, as ServerCnxnFactory.configureSaslLogin does (SASL-01, SASL-03). */

import { EOL, homedir, userInfo } from 'node:os';
import { delimiter, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { InputError } from '../../scenario/input-error.ts';
import type { RawSetting } from '../../scenario/settings/setting-handlers.ts';
import { parseJaas } from './jaas.ts';
import { readFileNamedBySetting, decodeCredentials, type RelativeFileReader } from './read-file.ts';

/**
 * Password of each user, or the reason why nobody can log in: the file offers only Kerberos, or FIPS mode rules out
 * DIGEST-MD5.
 */
export type SaslLogins = ReadonlyMap<string, string> | 'kerberos' | 'fips-mode';

export interface SaslLoginSource {
  /** The setting java.security.auth.login.config. */
  readonly setting: RawSetting;
  readonly section: string;
  /** Replaces the password of the user `super`, if the file has one. */
  readonly superPassword: string | undefined;
  /** System properties, which `${name}` in a value refers to. */
  readonly properties: readonly RawSetting[];
  readonly readBeside: RelativeFileReader;
}

const USE_DIGEST =
  'Use DIGEST-MD5 instead, which gives clients the same sasl: identities. Put org.apache.zookeeper.server.auth.DigestLoginModule in both JAAS files, with user_alice="secret" for the server and username="alice" password="secret" for the client';

/** Returns null if the file lacks the section, which leaves SASL off. Throws InputError if the file can't be read. */
export function readSaslLogins(source: SaslLoginSource, warn: (line: string) => void): SaslLogins | null {
  const { setting, section, superPassword } = source;
  const file = pathOf(setting.value);
  const bytes = readFileNamedBySetting(setting, file, source.readBeside);
  const sections = parseJaas(decodeCredentials(bytes, file), file);
  if (getBOMEncoding(bytes) !== null) {
    warn(
      `${file}: a real server misreads this file because it starts with a byte order mark. Save it as UTF-8 without one`,
    );
  }

  const modules = sections.get(section);
  if (modules === undefined) {
    const others = sections.size === 0 ? '' : ` (only ${[...sections.keys()].join(', ')})`;
    warn(
      `${file}: SASL is off because there's no section named ${section}${others}. Add one, or set zookeeper.sasl.serverconfig`,
    );
    return null;
  }

  const users = new Map<string, string>();
  for (const [key, value] of modules.flatMap(({ options }) => [...options])) {
    if (key.startsWith('user_')) {
      users.set(key.slice('user_'.length), expandProperties(value, key, file, source.properties));
    }
  }

  if (superPassword !== undefined && users.has('super')) users.set('super', superPassword);
  if (modules.some(({ className }) => className.endsWith('Krb5LoginModule'))) {
    warn(
      `${file}: Zablab doesn't support Kerberos (Krb5LoginModule), so it rejects clients that use it. ${USE_DIGEST}`,
    );
    if (users.size === 0) return 'kerberos';
  }

  if (users.size === 0) {
    warn(`${file}: nobody can log in because the section ${section} has no users. Add user_alice="secret" to it`);
  }

  return users;
}

/** Java also accepts a URL, and a leading `=` that overrides the JVM's other login configurations. */
function pathOf(value: string): string {
  const path = value.replace(/^=/, '');
  try {
    return path.startsWith('file:/') ? fileURLToPath(path) : path.replace(/^file:/, '');
  } catch {
    return path;
  }
}

/** System properties that every JVM sets, except those that describe the JVM itself. `/` is short for file.separator. */
const BUILT_IN_PROPERTIES: ReadonlyMap<string, () => string> = new Map([
  ['/', () => sep],
  ['file.separator', () => sep],
  ['path.separator', () => delimiter],
  ['line.separator', () => EOL],
  ['user.name', currentUserName],
  ['user.home', homedir],
  ['user.dir', () => process.cwd()],
]);

/** In a container, the user may have no name. Java then uses a question mark. */
function currentUserName(): string {
  try {
    return userInfo().username;
  } catch {
    return '?';
  }
}

function expandProperties(value: string, key: string, file: string, properties: readonly RawSetting[]): string {
  return value.replace(/\$\{(?!\{)([^}]*)\}/g, (_, name: string) => {
    const property = properties.findLast((each) => each.key === name)?.value ?? BUILT_IN_PROPERTIES.get(name)?.();
    if (property !== undefined) return property;
    throw new InputError(
      { file, line: 0, column: 0 },
      `${key} refers to a system property (\${…}) that isn't set. Set it with -D.`,
    );
  });
}
