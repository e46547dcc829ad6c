/**
 * Derives the zoo.cfg that each ZooKeeper service in a Compose file would generate, and accounts for each of its
 * variables.
 */

import { readYaml } from '../scenario/yaml-text.ts';
import { findImage, guessRepository, type ImageStart } from './images.ts';

export interface ComposeService {
  readonly name: string;
  /** Release from the image's tag; null if it doesn't name one. */
  readonly release: string | null;
  /** What the image's startup script does, or why the Compose file alone doesn't determine it. */
  readonly start: ImageStart | { readonly unknown: string };
  /** Variables that look like settings, but that the image doesn't read. */
  readonly ignored: readonly string[];
  /** The host's ports that it takes, such as 2181 or 127.0.0.1:2181. */
  readonly published: readonly string[];
  /** False if it shares the network of its host or of another container. */
  readonly hasOwnNetwork: boolean;
}

type Entries = ReadonlyMap<string, unknown>;

/**
 * `skipped` names the services that don't run a ZooKeeper server, and `hasIncludes` says whether other files add more.
 * Throws InputError if the file isn't valid YAML.
 */
export function parseComposeFile(
  text: string,
  file: string,
): { readonly servers: ComposeService[]; readonly skipped: string[]; readonly hasIncludes: boolean } {
  const top = entriesOf(readYaml(text, file).plain);
  const all = [...(top.has('services') ? entriesOf(top.get('services')) : top)].map(([name, value]) => ({
    name,
    server: parseService(name, entriesOf(value)),
  }));
  return {
    servers: all.flatMap(({ server }) => server ?? []),
    skipped: all.flatMap(({ name, server }) => (server === null ? name : [])),
    hasIncludes: top.has('include'),
  };
}

/** Variables that only a server has. Applications have ZOOKEEPER_SERVERS too. */
const SERVER_ID_VARIABLES = ['ZOO_MY_ID', 'ZOO_SERVER_ID', 'ZOOKEEPER_SERVER_ID'];
/** Variables that don't affect whether a server starts. */
const HARMLESS =
  /^(?:TZ|LANG|LANGUAGE|LC_\w+|BITNAMI_DEBUG|ZOO_HC_TIMEOUT|ZOO_LOG_LEVEL|ZOO_LOG4J_PROP|ZOOKEEPER_(?:TOOLS_)?LOG4J_\w+)$/;
/** Variables that the scripts may read, for what lies outside the zoo.cfg. */
const OUTSIDE_CONFIG =
  /^ZOO_(?:CONF_DIR|LOG_DIR|HEAP_SIZE|FIPS_MODE|NOEXEC|DATADIR_\w+|DAEMON\w*|ADMIN_SERVER_ADDRESS|TLS_\w+_TYPE)$/;
/** Keys of a service that are read here, or that don't affect whether its server starts. */
const KNOWN_KEYS = new Set(
  [
    'image environment volumes configs ports expose hostname container_name restart networks links depends_on healthcheck labels logging',
    'profiles extra_hosts stop_grace_period stop_signal tty stdin_open init pull_policy',
  ].flatMap((line) => line.split(' ')),
);
/** Variables that take a setting from a file in the container. */
const FROM_FILE = /^ZOO_\w+(?<!STORE)_FILE$/;
const WITH_DEFAULT = /(?<!\$)\$\{(\w+):?-([^}]*)\}/g;
const RESOLVE_ADVICE = 'Check the output of `docker compose config` instead';

function parseService(name: string, service: Entries): ComposeService | null {
  const reference = textOf(service.get('image')).replace(WITH_DEFAULT, '$2');
  const [, repository = '', tag = ''] = /^(.*?)(?::([^:/@]*))?(?:@.*)?$/s.exec(reference) ?? [];
  const written = environmentOf(service.get('environment'));
  const hasOwnNetwork = !/^(?:host$|service:|container:)/.test(textOf(service.get('network_mode')));
  const unknown = (why: string): ComposeService => ({
    name,
    release: null,
    start: { unknown: why },
    ignored: [],
    published: [],
    hasOwnNetwork,
  });

  const isHidden = /^(?:zookeeper|zoo|zk)[-_]?\d*$/.test(name) && (reference === '' || reference.includes('$'));
  const hasServerVariables = [...written.keys()].some(
    (key) => SERVER_ID_VARIABLES.includes(key) || (isHidden && key.startsWith('ZOO')),
  );
  const isServer = repository.endsWith('zookeeper') || hasServerVariables;
  const guess = isServer && findImage(repository) === null ? guessRepository([...written.keys()]) : null;
  const image = findImage(guess ?? repository);
  if (image === null) {
    return isHidden
      ? unknown(
          "it doesn't name the official, Bitnami, or Confluent image. Copy its zoo.cfg out of the container, and check that",
        )
      : null;
  }

  const values = new Map([...written].map(([key, value]) => [key, value.replace(WITH_DEFAULT, '$2')]));
  const read = new Set<string>();
  const release = image.isTaggedByRelease ? (/^3\.\d+(?:\.\d+)?/.exec(tag)?.[0] ?? null) : null;
  const get = (key: string): string | undefined => {
    read.add(key);
    return values.get(key) || undefined;
  };

  const start = allowForChanges(image.start({ names: [...values.keys()], get }, release), service, guess);
  const used = [...values].filter(([key]) => read.has(key));
  const others = [...values.keys()].filter((key) => !read.has(key) && !HARMLESS.test(key));
  const why = findUnknownPart(service, used);
  if (why !== null) return unknown(why);

  const ignored = others.filter(
    (key) =>
      /^(?:ZOO|ZOOKEEPER|ALLOW)_/.test(key) && !OUTSIDE_CONFIG.test(key) && !FROM_FILE.test(key) && guess === null,
  );

  const unchecked = [
    ...start.unchecked,
    ...others.filter((key) => !ignored.includes(key)),
    ...used.flatMap(([key, value]) => (value === '' ? `the empty ${key}` : [])),
    ...used.flatMap(([key]) =>
      [...(written.get(key) ?? '').matchAll(WITH_DEFAULT)].map(([, outer]) => `other values of $${outer}`),
    ),
    ...(tag.includes('$') ? ["the image's tag"] : []),
    ...[...service.keys()].flatMap((key) => (KNOWN_KEYS.has(key) || key.startsWith('x-') ? [] : `its "${key}"`)),
  ];

  return {
    name,
    release,
    start: { ...start, unchecked },
    ignored,
    published: publishedPortsOf(service),
    hasOwnNetwork,
  };
}

/**
 * The image's own checks count only if its script surely runs, and sees these variables. `guess` is the image that was
 * assumed.
 */
function allowForChanges(start: ImageStart, service: Entries, guess: string | null): ImageStart {
  const fromFiles = [...environmentOf(service.get('environment')).keys()].filter((key) => FROM_FILE.test(key));
  const mayDiffer =
    guess !== null || fromFiles.length > 0 || ['build', 'entrypoint', 'command'].some((key) => service.has(key));
  const hasOwnId = /\/myid\b/.test(mountsOf(service)) || fromFiles.includes('ZOO_SERVER_ID_FILE');
  const unchecked = [...start.unchecked];
  if (guess !== null) unchecked.push(`whether its image starts like "${guess}"`);
  if (hasOwnId) unchecked.push("the file with the server's ID");
  if (mayDiffer) {
    unchecked.push(...start.refusals.map((refusal) => `whether the usual startup script stops it (${refusal})`));
  }

  return { sid: hasOwnId ? null : start.sid, lines: start.lines, refusals: mayDiffer ? [] : start.refusals, unchecked };
}

function mountsOf(service: Entries): string {
  return JSON.stringify([service.get('volumes') ?? '', service.get('configs') ?? '']);
}

function publishedPortsOf(service: Entries): string[] {
  // Only one profile may be in use at a time.
  if (service.has('profiles')) return [];
  return [service.get('ports')].flat().flatMap((port) => {
    const long = entriesOf(port);
    const host =
      typeof port === 'string'
        ? /^(.*):\d+(?:\/tcp)?$/.exec(port)?.[1]
        : `${textOf(long.get('host_ip'))}:${textOf(long.get('published'))}`;
    return /^(?:[\d.]*:)?[1-9]\d*$/.test(host ?? '') ? (host ?? '').replace(/^(?:0\.0\.0\.0)?:/, '') : [];
  });
}

function findUnknownPart(service: Entries, used: readonly (readonly [string, string])[]): string | null {
  const settings = used.flatMap(([key, value]) => (key.includes('PASSWORD') ? [] : value.replaceAll('$$', '')));
  const variable = /\$\{?\w+\}?/.exec(settings.join(' '))?.[0];
  if (variable !== undefined) return `it depends on ${variable}. ${RESOLVE_ADVICE}`;

  if (service.has('env_file') || service.has('extends')) {
    return `it takes settings from another file. ${RESOLVE_ADVICE}`;
  }

  const hasOwnConfig = /zoo\.cfg|zookeeper\.properties|(?:[:"]|zookeeper)\/conf\b/.test(mountsOf(service));
  return hasOwnConfig ? 'it mounts its own zoo.cfg. Check that file instead' : null;
}

/** Compose takes the environment as a mapping or as a list of NAME=value. A name alone takes its value from the shell. */
function environmentOf(value: unknown): Map<string, string> {
  if (!Array.isArray(value)) return new Map([...entriesOf(value)].map(([name, each]) => [name, textOf(each)]));
  return new Map(
    value.map((each) => {
      const [name = '', ...rest] = textOf(each).split('=');
      return [name, rest.length === 0 ? `$${name}` : rest.join('=')];
    }),
  );
}

/** A mapping's entries, including those that it merges with `<<`. */
function entriesOf(value: unknown): Map<string, unknown> {
  if (typeof value !== 'object' || value === null) return new Map();
  const own = new Map<string, unknown>(Object.entries(value));
  const merged = [own.get('<<')].flat().flatMap((each) => [...entriesOf(each)]);
  own.delete('<<');
  return new Map([...merged, ...own]);
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
